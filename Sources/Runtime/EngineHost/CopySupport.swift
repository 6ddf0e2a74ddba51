/// How a family's data is copied for `\save`, `\baseline`, a new cluster or a test.
package enum CopySupport: Sendable {
  /// The copy starts as after a restart. ``Engine/restoreStatements`` only serve the undo history.
  case filesOnly
}
