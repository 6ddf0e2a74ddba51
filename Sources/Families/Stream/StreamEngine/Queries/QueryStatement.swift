/// A statement of the query language.
enum QueryStatement {
  case createSource(SourceDefinition)
  case createAs(QueryDefinition)
  case select(QuerySelect)
  case insert(into: String, columns: [String], values: [QueryExpression])
  /// `INSERT INTO s SELECT …`: goes on by itself.
  case insertAs(into: String, QuerySelect)
  case drop(name: String, isTable: Bool, isForced: Bool, deletesTopic: Bool)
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
    var isForced: Bool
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
    var isForced: Bool
  }
}

/// A query: where its records come from, and what becomes of them.
struct QuerySelect {
  struct Source {
    var name: String
    var alias: String
  }

  struct Join {
    var source: Source
    /// Rows stay that find no partner: of the left side, of the right one.
    var keepsLeft = false
    var keepsRight = false
    var within: Span?
    var condition: QueryExpression
  }

  /// How far the right record may be in front of the left one, and behind it.
  struct Span: Equatable, Sendable {
    var beforeMilliseconds: Int64
    var afterMilliseconds: Int64
    var graceMilliseconds: Int64?
  }

  struct Item {
    /// Nil for `*`.
    var expression: QueryExpression?
    var alias: String?
  }

  /// How records are put together by time.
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
  /// Only what windows have at their end.
  var emitsFinal = false
  var limit: Int?
}
