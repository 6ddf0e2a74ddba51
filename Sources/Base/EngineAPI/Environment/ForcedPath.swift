/// A way to run statements that a test can force. None may change a result.
public enum ForcedPath: Sendable {
  /// No fast path and no plan cache.
  case general
  /// A statement gets a cached, generic plan on its first run.
  case cachedPlans
  case rows, batches
  case noIndexes
}

extension StatementBudget {
  /// Always false in an optimized program.
  public func forces(_ path: ForcedPath) -> Bool {
    #if DEBUG
      forcedPath == path
    #else
      false
    #endif
  }
}
