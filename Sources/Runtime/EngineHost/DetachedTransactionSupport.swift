import EngineAPI

/// For a family whose transactions outlive their connections. No session reports such a
/// transaction, but it postpones an image as any other does. A copy of the data omits it.
package struct DetachedTransactionSupport: Sendable {
  let isOpen: @Sendable (any Engine) -> Bool

  package init(isOpen: @escaping @Sendable (any Engine) -> Bool) { self.isOpen = isOpen }
}
