/// An engine in which a query can have lasting effects that ``Engine/changeCount`` does not count,
/// such as pruning a page or sending a message. An undo skips only a query that had none.
public protocol ReadEffects: Engine {
  /// Changes with each such effect.
  var effectsHash: UInt64 { get }
}
