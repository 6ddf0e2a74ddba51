import EngineAPI
import SQLSyntax

/// A query or DML statement whose names, types and privileges are resolved. It can be planned many
/// times.
struct BoundStatement {
  typealias Lock = (relation: ObjectID, mode: LockMode)

  let statement: Statement
  let context: PlanContext
  private(set) var query: BoundQuery
  /// The types of the `$n` parameters; nil where unknown.
  let parameterTypes: [SQLType?]
  let write: PlannedWrite?
  /// The relations, functions and sequences that the statement references.
  let referencedObjects: Set<ObjectID>
  /// The time that a literal such as `'now'` stands for; nil if there is no such literal.
  let literalTime: Int64?
  let bindings: Planner.Bindings
  /// See ``Planner/pullsRows``.
  var pullsRows = false
  /// The statement's source text in a routine body.
  var text: String?

  /// - Parameter shaping: transforms the bound query, to coerce its columns.
  init(
    _ statement: Statement, _ binder: Binder,
    shaping: ((BoundQuery, Binder) throws(EngineError) -> BoundQuery)? = nil
  ) throws(EngineError) {
    // Read first, because the catalog can change while binding waits for a lock.
    context = binder.session.planContext
    self.statement = statement
    query = try binder.bindStatement(statement)
    if let shaping { query = try shaping(query, binder) }
    query.plan = try QueryRewriter(binder: binder).rewritten(query)
    bindings = try Planner.Bindings(binder)
    (parameterTypes, literalTime) = (binder.inputs.parameterTypes, binder.inputs.literalTime)
    write = PlannedWrite(statement, binder)
    referencedObjects = binder.lookup.resolvedNames.objects.union(
      binder.lookup.resolvedNames.relations.values)
  }

  /// Whether a literal such as `'now'` would still have the same value.
  func hasCurrentTime(in session: any PlanningContext) -> Bool {
    literalTime == nil || literalTime == session.evaluation.transactionTime
  }

  func planner(_ session: any PlanningContext) -> Planner {
    let planner = Planner(session, bindings, for: query.plan, outputs: query.columns.map(\.id))
    planner.pullsRows = pullsRows
    return planner
  }

  /// Whether a parameter is in a position where its value can affect the plan.
  var hasParameters: Bool {
    var isFound = false
    func visit(_ expression: BoundExpression) -> BoundExpression {
      isFound = isFound || expression.isParameter
      return isFound ? expression : expression.mapChildren(visit)
    }
    _ = query.plan.mapExpressions(visit)
    return isFound
  }

  /// The statement as if it had been written with these values as literals.
  func inlining(_ values: [SQLValue], _ session: any PlanningContext) -> BoundStatement {
    guard !values.isEmpty else { return self }
    var result = self
    result.query.plan = query.plan.mapExpressions { $0.inlining(values, session) }
    return result
  }
}

extension BoundExpression {
  /// The expression with its parameters replaced by their values.
  /// - Parameter session: nil to leave the casts of those values unevaluated.
  func inlining(_ values: [SQLValue], _ session: (any PlanningContext)? = nil) -> BoundExpression {
    if case .parameter(let number, let type) = self, values.indices.contains(number - 1) {
      return .constant(values[number - 1], type)
    }
    let result = mapChildren { $0.inlining(values, session) }
    if case .field(.constant(.record(let record), _), let index, let type) = result,
      index < record.values.count
    {
      return .constant(record.values[index], type)
    }
    // A cast of a literal has been folded already, if that is possible.
    if case .cast(.constant, _, _) = self { return result }
    return session.map(result.foldingCast) ?? result
  }

  /// Folds a cast of a constant, if the result cannot differ at run time.
  func foldingCast(_ session: any BindingContext) -> BoundExpression {
    guard case .cast(.constant(let value, let source), let target, let isExplicit) = self
    else { return self }
    if value.isNull { return .constant(.null, target) }
    guard source.id != .unknown, [.int2, .int4, .int8, .numeric, .float8].contains(target.id),
      let result = try? CastRegistry.cast(
        value, from: source, to: target, isExplicit: isExplicit, &session.evaluation)
    else { return self }
    return .constant(result, target)
  }
}

/// A plan that holds no execution state, so that it can run many times.
protocol ReusablePlan: AnyObject {
  init(_ bound: BoundStatement, _ planner: Planner) throws(EngineError)
  var node: PlanNode { get }
}

extension ReusablePlan {
  /// Makes a custom plan, which is right only for these values.
  init(_ bound: BoundStatement, for values: [SQLValue], _ session: any PlanningContext)
    throws(EngineError)
  {
    let custom = bound.inlining(values, session)
    try self.init(custom, custom.planner(session))
  }
}

/// The value of a parameter in LIMIT or OFFSET.
struct LimitValue {
  var number: Int
  var count: Int64

  func isAmong(_ values: [SQLValue]) -> Bool {
    if number <= values.count, case .int(count) = values[number - 1] { true } else { false }
  }
}

extension BoundStatement {
  func limitValues(in values: [SQLValue]) -> [LimitValue] {
    var (pending, found) = ([query.plan], [LimitValue]())
    while let plan = pending.popLast() {
      pending += plan.subplans
      guard case .limit(let node) = plan else { continue }
      for number in [node.count, node.offset].flatMap({ $0?.parameterNumbers ?? [] }) {
        guard values.indices.contains(number - 1), case .int(let count) = values[number - 1] else {
          continue
        }
        found.append(LimitValue(number: number, count: count))
      }
    }
    return found
  }

  /// The statement with only these parameters replaced by their values.
  func fixing(_ limits: [LimitValue], _ session: any PlanningContext) -> BoundStatement {
    func fixed(_ expression: BoundExpression) -> BoundExpression {
      guard case .parameter(let number, let type) = expression else {
        return expression.mapChildren(fixed).foldingCast(session)
      }
      return limits.first { $0.number == number }.map { .constant(.int($0.count), type) }
        ?? expression
    }
    var result = self
    result.query.plan = query.plan.mapExpressions(fixed)
    return result
  }
}
