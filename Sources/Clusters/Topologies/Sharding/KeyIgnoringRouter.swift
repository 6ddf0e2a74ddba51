/// A router that accepts more keys in `by=` than it can use.
package protocol KeyIgnoringRouter: ShardRouter {
  /// Names the keys that have no effect, for `\nodes`; nil if there are none.
  func ignoredKeysNotice(of cluster: ShardedCluster) -> String?
}
