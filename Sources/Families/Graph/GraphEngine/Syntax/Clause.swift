/// A clause of a query. Each clause consumes rows and produces rows.
enum Clause: Equatable, Sendable {
  case match(Match)
  case unwind(Expression, variable: String, CypherSpan)
  case project(Projection)
  case create([PathPattern])
  case merge(Merge)
  case set([SetItem])
  case remove([RemoveItem])
  case delete([Expression], isDetaching: Bool)
  case forEach(variable: String, in: Expression, [Clause])
  case call(ProcedureCall)
  case subquery(SubqueryCall)
  case loadCSV(LoadCSV)

  /// Whether it changes the graph.
  var isWriting: Bool {
    switch self {
    case .create, .merge, .set, .remove, .delete, .forEach: true
    case .subquery(let call): call.query.isWriting
    case .call(let call): GraphProcedure.all[call.name]?.isWriting ?? false
    case .match, .unwind, .project, .loadCSV: false
    }
  }
}

extension Clause {
  /// Whether a WITH is required between this clause and a following MATCH.
  var needsWith: Bool {
    switch self {
    case .create, .merge, .set, .remove, .delete, .forEach: true
    case .match, .unwind, .project, .call, .subquery, .loadCSV: false
    }
  }

  /// The subquery call, if this clause is `CALL { … } IN TRANSACTIONS`.
  var batchedCall: SubqueryCall? {
    if case .subquery(let call) = self, call.transactions != nil { call } else { nil }
  }
}

struct Match: Equatable, Sendable {
  var isOptional: Bool
  var patterns: [PathPattern]
  var condition: Expression?
  var hints: [PlannerHint] = []
  var span: CypherSpan
}

/// `USING INDEX n:Label(key)`, `USING SCAN n:Label` or `USING JOIN ON n`.
struct PlannerHint: Equatable, Sendable {
  enum Access: Equatable, Sendable {
    /// The kind is nil if an index of any kind may be used.
    case index(IndexDefinition.Kind?, label: String, keys: [String])
    case scan(label: String)
    case join
  }

  var variable: String
  var access: Access
  var span: CypherSpan
}

/// A `WITH` or `RETURN` clause.
struct Projection: Equatable, Sendable {
  struct Item: Equatable, Sendable {
    var expression: Expression
    /// The alias after `AS`, or else the expression's source text.
    var name: String
    var isAliased: Bool
  }

  struct SortItem: Equatable, Sendable {
    var expression: Expression
    var isDescending: Bool
  }

  /// True for `RETURN`, which ends a query; false for `WITH`.
  var isReturn: Bool
  /// Whether this is a standalone ORDER BY, SKIP or LIMIT clause, which passes on all variables.
  var isImplicit = false
  var isDistinct = false
  /// Whether the projection includes `*`.
  var includesStar = false
  var items: [Item] = []
  var order: [SortItem] = []
  var skip: Expression?
  var limit: Expression?
  var condition: Expression?
  var span: CypherSpan
}

struct Merge: Equatable, Sendable {
  var pattern: PathPattern
  var onCreate: [SetItem] = []
  var onMatch: [SetItem] = []
  var span: CypherSpan
}

enum SetItem: Equatable, Sendable {
  case property(Expression, String, Expression)
  /// `n[key] = value`
  case dynamicProperty(Expression, Expression, Expression)
  /// `n = {…}`, or `n += {…}`, which keeps the other properties.
  case properties(String, Expression, keepsOthers: Bool, CypherSpan)
  /// `n:A:$(name)`. A static label is represented as a string literal.
  case labels(String, [Expression], CypherSpan)
}

enum RemoveItem: Equatable, Sendable {
  case property(Expression, String)
  /// `n[key]`
  case dynamicProperty(Expression, Expression)
  case labels(String, [Expression], CypherSpan)
}

struct ProcedureCall: Equatable, Sendable {
  struct Yield: Equatable, Sendable {
    var column: String
    var variable: String
    var span: CypherSpan
  }

  var name: String
  /// Nil if the call has no parentheses; the arguments then come from parameters of the same names.
  var arguments: [Expression]?
  /// Nil for a standalone call that yields all columns.
  var yields: [Yield]?
  var condition: Expression?
  /// The call is the whole statement, and returns the columns that it yields.
  var isStandalone = false
  var isOptional = false
  var span: CypherSpan
}

/// A `CALL { … }` subquery.
struct SubqueryCall: Equatable, Sendable {
  var query: Query
  /// The variables of `CALL (a, b) { … }`; nil if the subquery uses an importing WITH instead.
  var imports: [String]?
  var transactions: TransactionBatching?
  var isOptional = false
  var span: CypherSpan
}

/// The options of `IN TRANSACTIONS OF 100 ROWS ON ERROR CONTINUE REPORT STATUS AS s`.
struct TransactionBatching: Equatable, Sendable {
  enum ErrorBehavior: Sendable {
    /// `ON ERROR FAIL`: the query fails, but earlier batches stay committed.
    case failQuery
    /// `ON ERROR CONTINUE`: execution continues with the next batch.
    case skipBatch
    /// `ON ERROR BREAK`: the remaining batches are skipped, but the query continues.
    case skipRemainingBatches
  }

  /// The batch size; nil for the default of 1,000 rows.
  var rowCount: Expression?
  /// The count in `IN 4 CONCURRENT TRANSACTIONS`. It is only validated, as batches run one at a
  /// time.
  var concurrency: Expression?
  var onError = ErrorBehavior.failQuery
  var statusVariable: String?
}

struct LoadCSV: Equatable, Sendable {
  var hasHeaders: Bool
  var address: Expression
  var variable: String
  var separator: UInt8
  var span: CypherSpan
}

/// A query: one or more clause sequences joined by UNION.
struct Query: Equatable, Sendable {
  struct Part: Equatable, Sendable {
    var clauses: [Clause]
    var span: CypherSpan
    var hasUseClause = false
  }

  var parts: [Part]
  /// True for `UNION ALL`. Plain `UNION` removes duplicate rows.
  var keepsDuplicates = true

  var isWriting: Bool { parts.contains { $0.clauses.contains(where: \.isWriting) } }
}
