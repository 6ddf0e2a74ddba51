/// The SQL transaction isolation levels.
enum IsolationLevel: String, Sendable {
  case readUncommitted = "read uncommitted"
  case readCommitted = "read committed"
  case repeatableRead = "repeatable read"
  case serializable = "serializable"

  /// Whether one snapshot is used for the whole transaction, like `IsolationUsesXactSnapshot`.
  var usesTransactionSnapshot: Bool { self == .repeatableRead || self == .serializable }
}
