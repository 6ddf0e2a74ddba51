/// An identifier, folded to lowercase unless quoted and truncated to 63 bytes.
public struct Identifier: Equatable, Sendable {
  public var text: String
  public var span: SyntaxSpan

  public init(_ text: String, span: SyntaxSpan = .none) {
    self.text = text
    self.span = span
  }
}

/// The optionally schema-qualified name of a relation, type, function or other object.
public struct QualifiedName: Equatable, Sendable {
  public var catalog: Identifier?
  public var schema: Identifier?
  public var name: Identifier

  public init(catalog: Identifier? = nil, schema: Identifier? = nil, _ name: Identifier) {
    self.catalog = catalog
    self.schema = schema
    self.name = name
  }

  /// Returns a name in `pg_catalog`, as the grammar generates for built-ins. For example, `int`
  /// becomes `pg_catalog.int4`.
  public static func system(_ name: String, span: SyntaxSpan = .none) -> QualifiedName {
    QualifiedName(schema: Identifier("pg_catalog", span: span), Identifier(name, span: span))
  }

  public var span: SyntaxSpan {
    (catalog ?? schema ?? name).span.through(name.span)
  }
}

/// A reference such as `column`, `table.column` or `schema.table.column`. An unqualified name may
/// also resolve to a whole-row reference.
public struct ColumnReference: Equatable, Sendable {
  public var table: QualifiedName?
  public var column: Identifier

  public init(table: QualifiedName? = nil, _ column: Identifier) {
    self.table = table
    self.column = column
  }

  public var span: SyntaxSpan { (table?.span ?? column.span).through(column.span) }
}

/// An operator name, such as `+`, `~~` or `OPERATOR(pg_catalog.=)`. As in PostgreSQL, `!=` is
/// normalized to `<>`.
public struct OperatorName: Equatable, Sendable {
  public var schema: Identifier?
  public var symbol: String
  /// The span of the symbol, which is the error position if the operator does not exist.
  public var span: SyntaxSpan

  public init(schema: Identifier? = nil, _ symbol: String, span: SyntaxSpan = .none) {
    self.schema = schema
    self.symbol = symbol
    self.span = span
  }
}
