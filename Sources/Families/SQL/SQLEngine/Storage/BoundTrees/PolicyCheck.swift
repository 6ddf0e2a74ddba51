import EngineAPI
import SQLSyntax

/// A policy condition whose failure raises an error, for a new row or an existing row that must not
/// be skipped silently.
struct PolicyCheck: Sendable {
  enum Event: Int, Sendable {
    /// The row being inserted.
    case inserted
    /// The new version of an updated row.
    case updated
    /// The existing row that ON CONFLICT is about to update.
    case conflicting
    /// The existing row that MERGE is about to update or delete.
    case mergeUpdate, mergeDelete
  }

  var event: Event
  var condition: BoundExpression
}
