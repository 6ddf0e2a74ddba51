/// How far a transaction is kept apart from others.
enum IsolationLevel: String, Sendable {
  case readUncommitted = "read uncommitted"
  case readCommitted = "read committed"
  case repeatableRead = "repeatable read"
  case serializable = "serializable"

  /// One view of the data for the whole transaction.
  var keepsReadView: Bool { self == .repeatableRead || self == .serializable }
}
