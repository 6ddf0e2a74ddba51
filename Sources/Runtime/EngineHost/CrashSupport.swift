import EngineAPI

/// For a family that stores data which the real system loses in a crash. The files must keep it,
/// because `\undo` also opens files that were never closed.
package struct CrashSupport: Sendable {
  /// Removes that data from an engine that has just recovered, and returns whether there was any.
  let discard: @Sendable (any Engine) throws(EngineError) -> Bool

  package init(discard: @escaping @Sendable (any Engine) throws(EngineError) -> Bool) {
    self.discard = discard
  }
}
