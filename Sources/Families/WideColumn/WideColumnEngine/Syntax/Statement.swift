import EngineAPI

/// A CQL statement or a cqlsh command.
enum Statement: Equatable, Sendable {
  case select(SelectStatement)
  case insert(InsertStatement)
  case update(UpdateStatement)
  case delete(DeleteStatement)
  case batch(BatchStatement)
  case use(Identifier)
  case truncate(QualifiedName)
  case createKeyspace(KeyspaceDefinition)
  case alterKeyspace(KeyspaceDefinition)
  case createTable(TableDefinition)
  case alterTable(TableAlteration)
  case createType(UserTypeDefinition)
  case alterType(UserTypeAlteration)
  case createIndex(IndexDefinition)
  case createView(ViewDefinition)
  case alterView(QualifiedName, TableOptions, toleratesAbsence: Bool)
  case createFunction(FunctionDefinition)
  case drop(DropStatement)
  case trigger(TriggerStatement)
  /// A role, user or permission statement, with its name, such as `CREATE ROLE`. It has no effect,
  /// because there is no authorization.
  case authorization(String)
  /// A statement that is recognized by the parser and rejected at execution.
  case unsupported(String, span: SourceSpan)
  case shell(ShellCommand)
}

/// A statement's syntax tree, with the metadata that the parser collected.
struct ParsedStatement: Equatable, Sendable {
  var statement: Statement
  /// The names of the bind markers, in order; nil for `?`.
  var markers: [String?]
  /// The quoted identifiers that name a keyspace, in source order.
  var quotedKeyspaces: [Identifier]
  var consistency: ConsistencyClause?
}
