import EngineAPI

/// An identifier, folded to lowercase unless it was quoted.
struct Identifier: Equatable, Sendable {
  var text: String
  var span: SourceSpan
}

/// The name of a table, view, index, type or function, with an optional keyspace.
struct QualifiedName: Equatable, Sendable {
  /// Nil for the session's current keyspace.
  var keyspace: String?
  var name: String
  var span: SourceSpan
  /// For the table of a query or a write: all quoted identifiers of that statement.
  var quotedNames: [Identifier] = []

  /// `keyspace.name`, or just `name` if it is unqualified.
  var text: String { keyspace.map { "\($0).\(name)" } ?? name }
}
