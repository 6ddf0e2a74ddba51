import EngineAPI

/// A family's support for `\export`, if reading all rows takes several statements.
package struct ExportSupport: Sendable {
  /// Runs a statement in the user's session.
  package typealias Execute = (String) throws(EngineError) -> Outcome
  package typealias Rows = @Sendable (_ name: String, Execute) throws(EngineError) -> any RowSource

  package let rows: Rows

  package init(rows: @escaping Rows) { self.rows = rows }
}
