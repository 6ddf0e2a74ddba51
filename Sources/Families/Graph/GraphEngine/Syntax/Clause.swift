/// A part of a query. Each takes rows in and gives rows out.
enum Clause: Equatable, Sendable {
  case match(Match)
  case unwind(Expression, variable: String, Place)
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
  /// Whether a WITH must stand between it and a MATCH.
  var needsWith: Bool {
    switch self {
    case .create, .merge, .set, .remove, .delete, .forEach: true
    case .match, .unwind, .project, .call, .subquery, .loadCSV: false
    }
  }

  /// `CALL { … } IN TRANSACTIONS`
  var parts: SubqueryCall? {
    if case .subquery(let call) = self, call.transactions != nil { call } else { nil }
  }
}

struct Match: Equatable, Sendable {
  var isOptional: Bool
  var patterns: [PathPattern]
  var condition: Expression?
  var hints: [PlannerHint] = []
  var place: Place
}

/// `USING INDEX n:Label(key)`, `USING SCAN n:Label` or `USING JOIN ON n`.
struct PlannerHint: Equatable, Sendable {
  enum Access: Equatable, Sendable {
    /// The kind is nil if any index will do.
    case index(IndexDefinition.Kind?, label: String, keys: [String])
    case scan(label: String)
    case join
  }

  var variable: String
  var access: Access
  var place: Place
}

/// `WITH` and `RETURN`.
struct Projection: Equatable, Sendable {
  struct Item: Equatable, Sendable {
    var expression: Expression
    /// Behind `AS`, or the expression's own text.
    var name: String
    var isAliased: Bool
  }

  struct SortItem: Equatable, Sendable {
    var expression: Expression
    var isDescending: Bool
  }

  /// `RETURN` ends a query.
  var isReturn: Bool
  /// ORDER BY, SKIP or LIMIT as a clause of its own, which passes on all variables.
  var isImplicit = false
  var isDistinct = false
  /// `*`
  var takesAll = false
  var items: [Item] = []
  var order: [SortItem] = []
  var skip: Expression?
  var limit: Expression?
  var condition: Expression?
  var place: Place
}

struct Merge: Equatable, Sendable {
  var pattern: PathPattern
  var onCreate: [SetItem] = []
  var onMatch: [SetItem] = []
  var place: Place
}

enum SetItem: Equatable, Sendable {
  case property(Expression, String, Expression)
  /// `n[key] = value`
  case dynamicProperty(Expression, Expression, Expression)
  /// `n = {…}`, and `n += {…}`, which leaves the other properties.
  case properties(String, Expression, keepsOthers: Bool, Place)
  /// `n:A:$(name)`. A label that is spelled out is a string literal.
  case labels(String, [Expression], Place)
}

enum RemoveItem: Equatable, Sendable {
  case property(Expression, String)
  /// `n[key]`
  case dynamicProperty(Expression, Expression)
  case labels(String, [Expression], Place)
}

struct ProcedureCall: Equatable, Sendable {
  struct Yield: Equatable, Sendable {
    var column: String
    var variable: String
    var place: Place
  }

  var name: String
  /// Nil where there are no parentheses: then parameters of the same names are taken.
  var arguments: [Expression]?
  /// Nil for all columns of a call that stands alone.
  var yields: [Yield]?
  var condition: Expression?
  /// The call is the whole statement, and returns the columns that it yields.
  var isStandalone = false
  var isOptional = false
  var place: Place
}

/// `CALL { … }`
struct SubqueryCall: Equatable, Sendable {
  var query: Query
  /// Of `CALL (a, b) { … }`; nil where the subquery begins with a WITH of its own.
  var imports: [String]?
  var transactions: TransactionParts?
  var isOptional = false
  var place: Place
}

/// `IN TRANSACTIONS OF 100 ROWS ON ERROR CONTINUE REPORT STATUS AS s`
struct TransactionParts: Equatable, Sendable {
  enum Failure: Sendable {
    /// The whole query ends; parts before stay.
    case ends
    /// The next part goes on.
    case isSkipped
    /// No further part runs, but the query does.
    case stopsParts
  }

  /// Nil for 1,000 rows.
  var rowCount: Expression?
  /// Of `IN 4 CONCURRENT TRANSACTIONS`. It is only checked, because batches run one at a time.
  var concurrency: Expression?
  var failure = Failure.ends
  var statusVariable: String?
}

struct LoadCSV: Equatable, Sendable {
  var hasHeaders: Bool
  var address: Expression
  var variable: String
  var separator: UInt8
  var place: Place
}

/// Clauses one after the other; several of these are joined by UNION.
struct Query: Equatable, Sendable {
  struct Part: Equatable, Sendable {
    var clauses: [Clause]
    var place: Place
  }

  var parts: [Part]
  /// `UNION ALL`; without it rows that are equal are one.
  var keepsDuplicates = true

  var isWriting: Bool { parts.contains { $0.clauses.contains(where: \.isWriting) } }
}
