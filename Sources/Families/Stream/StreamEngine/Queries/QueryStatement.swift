/// A statement of the query language.
enum QueryStatement {
  case createSource(SourceDefinition)
  case createAs(QueryDefinition)
  case select(QuerySelect)
  case insert(into: String, columns: [String], values: [QueryExpression])
  /// `INSERT INTO s SELECT …`, which starts a persistent query.
  case insertAs(into: String, QuerySelect)
  case drop(name: String, isTable: Bool, ifExists: Bool, deletesTopic: Bool)
  case terminate(String)
  case show(String)
  case describe(String)
  case describeFunction(String)
  /// `PRINT 'orders' FROM BEGINNING`
  case records(topic: String, isFromBeginning: Bool, limit: Int?)
  case explain(String)
  case set(name: String, value: String?)

  /// `CREATE STREAM s (…) WITH (…)`
  struct SourceDefinition {
    var name: String
    var isTable: Bool
    var columns: [SourceColumn]
    var properties: [String: String]
    var ifNotExists: Bool
  }

  struct SourceColumn: Equatable, Sendable {
    var name: String
    var type: QueryType
    var isKey = false
  }

  /// `CREATE TABLE t WITH (…) AS SELECT …`
  struct QueryDefinition {
    var name: String
    var isTable: Bool
    var properties: [String: String]
    var select: QuerySelect
    var ifNotExists: Bool
  }
}

/// The syntax tree of a SELECT statement.
struct QuerySelect {
  struct Source {
    var name: String
    var alias: String
  }

  struct Join {
    var source: Source
    /// Whether unmatched left rows are kept, as in an outer join. `keepsRight` is the same for
    /// right rows.
    var keepsLeft = false
    var keepsRight = false
    var within: Span?
    var condition: QueryExpression
  }

  /// The join window: how far the right record's timestamp may be before and after the left one's.
  struct Span: Equatable, Sendable {
    var beforeMilliseconds: Int64
    var afterMilliseconds: Int64
    var graceMilliseconds: Int64?
  }

  struct Item {
    /// The selected expression; nil for `*`.
    var expression: QueryExpression?
    var alias: String?
  }

  /// The window type of a windowed aggregation.
  enum Window: Equatable, Sendable {
    case tumbling(sizeMilliseconds: Int64)
    case hopping(sizeMilliseconds: Int64, advanceMilliseconds: Int64)
    case session(gapMilliseconds: Int64)
  }

  static let defaultGraceMilliseconds: Int64 = 86_400_000

  var items: [Item]
  var source: Source
  var joins: [Join] = []
  var window: Window?
  var graceMilliseconds = QuerySelect.defaultGraceMilliseconds
  var condition: QueryExpression?
  var partitionBy: QueryExpression?
  var groupBy: [QueryExpression] = []
  var having: QueryExpression?
  var emitsChanges = false
  /// `EMIT FINAL`: emits only each window's final result.
  var emitsFinal = false
  var limit: Int?
}
