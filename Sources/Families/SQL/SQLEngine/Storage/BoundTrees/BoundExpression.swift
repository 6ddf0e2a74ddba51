import SQLSyntax

/// An expression whose names, types and coercions are resolved.
indirect enum BoundExpression: Sendable {
  case constant(SQLValue, SQLType)
  /// A column of the current query's row or of an outer query's row.
  case column(ColumnID, SQLType)
  /// The parameter `$n`, numbered from 1.
  case parameter(Int, SQLType)
  case call(BoundCall)
  case cast(BoundExpression, to: SQLType, isExplicit: Bool)
  /// Coerces a value to a domain and checks the domain's constraints.
  case domain(BoundExpression, SQLType)
  case and([BoundExpression])
  case or([BoundExpression])
  case not(BoundExpression)
  case isNull(BoundExpression, isNegated: Bool)
  /// IS TRUE, IS FALSE, IS UNKNOWN (nil).
  case isTruth(BoundExpression, Bool?, isNegated: Bool)
  case distinct(BoundExpression, BoundExpression, isNegated: Bool)
  case conditional([Branch], otherwise: BoundExpression, SQLType)
  case coalesce([BoundExpression], SQLType)
  case extreme(isGreatest: Bool, [BoundExpression], SQLType)
  /// NULLIF: NULL if the equality call (the second operand) is true, else the first operand.
  case nullIf(BoundExpression, BoundExpression, SQLType)
  case quantified(BoundQuantified)
  case row([BoundExpression], [TypeInfo.Field], SQLType)
  case array([BoundExpression], SQLType, isNested: Bool)
  case subscripts(BoundExpression, [Subscript], SQLType)
  case field(BoundExpression, Int, SQLType)
  case subquery(BoundSubquery)

  struct Branch: Sendable {
    var condition: BoundExpression
    var result: BoundExpression
  }

  enum Subscript: Sendable {
    case element(BoundExpression)
    case slice(BoundExpression?, BoundExpression?)
    /// A jsonb subscript: an object key or an array index.
    case member(BoundExpression)
  }
}

/// A function or operator call whose overload has been resolved.
struct BoundCall: Sendable {
  enum Body: Sendable {
    case scalar(ScalarBody)
    case reentrant(ScalarBody)
    case typed(TypedScalarBody)
    case set(SetBody)
    /// A user-defined function.
    case routine(ObjectID, returnsSet: Bool)
  }

  var name: String
  var body: Body
  var vectorBody: VectorBody?
  var arguments: [BoundExpression]
  var types: CallTypes
  var isStrict: Bool
  var volatility: Volatility
  /// The output columns if the call returns a row; empty for a scalar.
  var outputs: [TypeInfo.Field] = []
  var isOperator = false

  var returnsSet: Bool {
    switch body {
    case .set, .routine(_, returnsSet: true): true
    case .scalar, .reentrant, .typed, .routine: false
    }
  }
}

/// `left op ANY (array)`.
struct BoundQuantified: Sendable {
  var left: BoundExpression
  var array: BoundExpression
  /// The comparison operator, applied to `left` and each array element.
  var call: BoundCall
  var isAll: Bool
}

/// A subquery inside an expression.
struct BoundSubquery: Sendable {
  enum Kind: Sendable {
    case scalar, exists, array
    /// Quantified comparisons, which evaluate ``test`` for each row of the subquery.
    case any, all
    /// `(a, b) = (SELECT …)`, which evaluates ``test`` for the subquery's only row.
    case row
  }

  var kind: Kind
  var plan: PlanBox
  var columns: [ColumnID]
  /// For `any`, `all` and `row`, the comparison of the left operand with one subquery row.
  var test: BoundExpression?
  var type: SQLType
  /// The original syntax, used to recognize identical subqueries.
  var syntax: Expression?

  /// Whether the subquery is uncorrelated. It then runs only once, even if it is volatile.
  var isClosed: Bool { plan.plan.freeColumns.isEmpty }

  /// Whether it is computed once for a statement, like PostgreSQL's InitPlan.
  var isInitPlan: Bool { test == nil && isClosed }
}

/// Boxes a plan so that an expression can contain it.
final class PlanBox: Sendable {
  let plan: LogicalPlan

  init(_ plan: LogicalPlan) { self.plan = plan }
}

/// An aggregate call, computed over the rows of each group.
struct AggregateCall: Sendable {
  var id: ColumnID
  var name: String
  var definition: AggregateDefinition
  var types: CallTypes
  var arguments: [BoundExpression]
  var directArguments: [BoundExpression]
  var isDistinct: Bool
  var orderBy: [SortTerm]
  var filter: BoundExpression?
}

/// A window function call.
struct WindowCall: Sendable {
  enum Function: Sendable {
    case native(WindowFunction)
    case aggregate(AggregateDefinition)
  }

  var id: ColumnID
  var name: String
  var function: Function
  var types: CallTypes
  var arguments: [BoundExpression]
  var filter: BoundExpression?
  var partitionBy: [BoundExpression]
  var orderBy: [SortTerm]
  var frame: Frame

  struct Frame: Sendable {
    enum Bound: Sendable {
      case unbounded
      case currentRow
      /// `offset PRECEDING` or `offset FOLLOWING`.
      case offset(BoundExpression, isPreceding: Bool, inRange: RangeOffset?)
    }

    /// Describes the sort key to which a RANGE offset is applied.
    struct RangeOffset: Sendable {
      /// The type of the window's ORDER BY key.
      var key: TypeID
    }

    var mode: WindowFrame.Mode
    var start: Bound
    var end: Bound
    var exclusion: WindowFrame.Exclusion
  }
}
