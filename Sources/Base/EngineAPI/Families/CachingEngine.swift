/// An engine with caches that statements can observe, such as a buffer cache, and that a restart
/// empties. The undo history keeps their contents beside each disk image.
public protocol CachingEngine: Engine {
  /// The contents of the caches, in a form that only this kind of engine reads.
  var savedCaches: any Sendable { get }
  /// Refills the caches. The engine has the same data as the one that saved them.
  func restoreCaches(_ saved: any Sendable)
}
