/// The roles that a family can have in a ``ChangeFlow``: source, log or target.
package struct ChangeCaptureSupport: Sendable {
  /// The ways to capture a table's changes, beginning with the default.
  package let sources: (@Sendable (_ table: String) -> [any ChangeSource])?
  let log: (@Sendable (_ name: String, _ source: String) -> any ChangeLog)?
  let target: (any ChangeTarget)?

  package init(
    sources: (@Sendable (_ table: String) -> [any ChangeSource])? = nil,
    log: (@Sendable (_ name: String, _ source: String) -> any ChangeLog)? = nil,
    target: (any ChangeTarget)? = nil
  ) {
    (self.sources, self.log, self.target) = (sources, log, target)
  }
}
