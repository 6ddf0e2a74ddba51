import EngineAPI
import SQLSyntax

/// Replaces calls of simple SQL functions with their bodies: table functions in FROM, and scalar
/// functions in conditions.
///
/// **Source:** PostgreSQL 15, `inline_set_returning_function` and `inline_function`.
struct FunctionInliner: BindingJob {
  private static let depthMax = 8

  let binder: Binder
  /// The functions whose bodies are being inlined.
  var enclosing: [ObjectID] = []

  func inlined(in plan: LogicalPlan) throws(EngineError) -> LogicalPlan {
    try session.checkStack()
    var isCondition = false
    switch plan {
    case .functions(let scan): if let rows = try rows(of: scan) { return rows }
    case .filter, .join: isCondition = true
    default: break
    }
    // The inputs come first, so that their tables' indexes are known.
    let node = try plan.mapNode(
      expressions: { (same) throws(EngineError) in same }, inputs: inlined)
    return try node.mapNode { (expression) throws(EngineError) in
      let result = try expression.mapSubqueries { (subquery) throws(EngineError) in
        try inlined(in: subquery.plan.plan)
      }
      return isCondition ? try inliningScalars(in: result) : result
    } inputs: { (same) throws(EngineError) in
      same
    }
  }

  private func rows(of scan: FunctionScan) throws(EngineError) -> LogicalPlan? {
    let commonTableCount = binder.nextCommonTable
    guard scan.items.count == 1, scan.ordinality == nil, let item = scan.items.first,
      case .call(let call) = item.call, call.returnsSet, !call.isStrict,
      call.volatility != .volatile, let (routine, syntax) = definition(of: call),
      let query = try bind(syntax, of: routine), query.plan.isRepeatable
    else { return nil }
    // A subquery that reads a CTE counts as uncorrelated, even if that CTE uses an outer column.
    guard binder.nextCommonTable == commonTableCount || item.call.columns.isEmpty else {
      return nil
    }
    let types =
      item.isComposite ? binder.fields(of: item.call)?.map(\.type) ?? [] : [call.types.result]
    guard call.types.fields.isEmpty, types.count == item.outputs.count,
      types.count == query.columns.count, let first = query.columns.first,
      first.type.id != .record, !item.isComposite || first.type.id != call.types.result.id
    else { return nil }
    var items: [LogicalPlan.Computed] = []
    for (index, column) in query.columns.enumerated() {
      guard let value = coerced(.column(column.id, column.type), to: types[index]) else {
        return nil
      }
      items.append(.init(id: item.outputs[index], expression: value))
    }
    let body = query.plan.mapExpressions { $0.passing(call.arguments) }
    return .project(try inside(routine).inlined(in: body), items)
  }

  private func inliningScalars(in expression: BoundExpression) throws(EngineError)
    -> BoundExpression
  {
    if case .subquery = expression { return expression }
    let result = try expression.mapChildren(inliningScalars)
    guard case .call(let call) = result, !call.returnsSet,
      let (routine, syntax) = definition(of: call), case .select(let core) = syntax.body,
      core.from.isEmpty, call.types.result.id != .record, binder.fields(of: result) == nil,
      !call.arguments.contains(where: \.callsRoutine), !isInKey(routine.id)
    else { return result }
    // Another binder, so that a body that is not inlined leaves no requests for privileges.
    let trial = FunctionInliner(binder: Binder(session: session))
    guard case .project(.single, let items)? = try trial.bind(syntax, of: routine)?.plan,
      items.count == 1, trial.binder.inputs.literalTime == nil,
      let body = coerced(items[0].expression, to: call.types.result), !body.hasSubquery,
      !body.isVolatile, !call.isStrict || body.isStrict(inParameters: call.arguments.count)
    else { return result }
    return try inside(routine).inliningScalars(in: body.passing(call.arguments))
  }

  private func inside(_ routine: Routine) -> FunctionInliner {
    FunctionInliner(binder: binder, enclosing: enclosing + [routine.id])
  }

  private func coerced(_ value: BoundExpression, to type: SQLType) -> BoundExpression? {
    (try? binder.coercion.coerced(value, to: type, in: .assignment))?.collated(type.collation)
  }

  /// Whether an index or a partition key of the statement's tables calls a function. A condition
  /// must keep such a call to match it.
  private func isInKey(_ id: ObjectID) -> Bool {
    binder.lookup.locks.compactMap { session.catalog.relation($0.relation) }.contains { table in
      let indexed = table.indexes.compactMap(session.catalog.index).flatMap(\.expressions)
      return (indexed + (table.partitioning?.keys.map(\.bound) ?? [])).contains { key in
        key.contains { if case .call(let call) = $0 { call.routineID == id } else { false } }
      }
    }
  }

  /// The function's only query, if it means the same inside the calling statement.
  private func definition(of call: BoundCall) -> (Routine, Query)? {
    guard let id = call.routineID, !enclosing.contains(id), enclosing.count < Self.depthMax,
      session.transitionTables == nil, let routine = session.catalog.routine(id),
      !routine.isSecurityDefiner, routine.settings.isEmpty, routine.result.id != .void,
      case .statements(let statements) = routine.body, statements.count == 1,
      case .query(let query) = statements[0],
      routine.arguments.map(\.type.id) == call.arguments.map(\.type.id),
      call.arguments.allSatisfy({
        !$0.isVolatile && !$0.hasSubquery && $0.type.collation?.ofColumn?.isDefault != false
      }), (try? session.privileges.require(.execute, on: .routine(routine))) != nil
    else { return nil }
    return (routine, query)
  }

  /// Binds a body, in which `$n` is the function's argument.
  /// - Returns: nil if it is invalid, which the call reports when it runs.
  private func bind(_ query: Query, of routine: Routine) throws(EngineError) -> BoundQuery? {
    let (lookup, types) = (binder.lookup, routine.arguments.map(\.type))
    let outer = (binder.inputs, binder.variables, binder.commonTables)
    let names = (lookup.resolvedNames, lookup.dependencies)
    defer {
      let time = binder.inputs.literalTime
      (binder.inputs, binder.variables, binder.commonTables) = outer
      binder.inputs.literalTime = binder.inputs.literalTime ?? time
      (lookup.resolvedNames, lookup.dependencies) = names
    }
    (binder.inputs, binder.commonTables) = (StatementInputs(parameterTypes: types), [])
    binder.variables = ParameterScope(
      routine: routine.name, names: routine.arguments.map(\.name), types: types)
    do throws(EngineError) {
      return try binder.queries.bindQuery(query, parent: nil)
    } catch {
      // Other errors, such as those that end a wait for a lock, end the statement.
      guard ["42", "22", "0A", "3F"].contains(error.code.prefix(2)) else { throw error }
      return nil
    }
  }
}

extension BoundExpression {
  /// A function's body with the caller's arguments in place of its parameters.
  fileprivate func passing(_ arguments: [BoundExpression]) -> BoundExpression {
    if case .parameter(let number, let type) = self, arguments.indices.contains(number - 1) {
      return arguments[number - 1].collated(type.collation)
    }
    let result = mapChildren { $0.passing(arguments) }
    guard case .subquery(var subquery) = result else { return result }
    // The same text is another subquery in another call.
    subquery.syntax = nil
    return .subquery(subquery)
  }

  fileprivate var callsRoutine: Bool {
    contains { if case .call(let call) = $0 { call.routineID != nil } else { false } }
  }

  /// Whether the result is NULL whenever a parameter is.
  fileprivate func isStrict(inParameters count: Int) -> Bool {
    var numbers: Set<Int> = []
    let hasLaxPart = contains { part in
      switch part {
      case .parameter(let number, _): numbers.insert(number)
      case .call(let call): return !call.isStrict
      case .constant, .cast, .not: break
      default: return true
      }
      return false
    }
    return !hasLaxPart && numbers.count == count
  }
}
