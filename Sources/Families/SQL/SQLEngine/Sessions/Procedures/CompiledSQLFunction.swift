import EngineAPI
import SQLSyntax

/// The compiled body of a LANGUAGE sql function. Its last statement produces the result.
///
/// **Source:** PostgreSQL 15, executor/functions.c: check_sql_fn_retval, fmgr_sql.
final class CompiledSQLFunction: CompiledRoutine {
  private enum Step {
    case plan(CachedStatement<PreparedPlan>)
    /// A utility statement, such as DDL or SET, which has no plan.
    case utility(Statement)
  }

  /// How the last statement's rows are converted to the function's result.
  private enum Shape {
    case nothing
    case scalar
    /// The columns are combined into a record.
    case record([TypeInfo.Field], TypeID)
    /// The single column already holds the record.
    case wholeRecord
  }

  private let routine: Routine
  private let inputTypes: [SQLType]
  private let resultType: SQLType
  /// The output parameters, with polymorphic types resolved.
  private let outputs: [TypeInfo.Field]
  private let scope: ParameterScope
  private var steps: [Step] = []
  private var shape = Shape.nothing
  /// An error that was detected during compilation and is thrown when the function is called.
  private var deferredError: EngineError?
  /// The relations, functions and sequences that the statements reference.
  private(set) var referencedObjects: Set<ObjectID> = []

  init(
    _ routine: Routine, _ statements: [Statement], _ types: CallTypes, _ session: SQLSession
  ) throws(EngineError) {
    self.routine = routine
    let inputs = routine.parameters.filter(\.isInput)
    var actual = inputs.map(\.type)
    for index in actual.indices where actual[index].id.isPolymorphic {
      if index < types.arguments.count { actual[index] = types.arguments[index] }
    }
    actual = actual.map { session.collations.inRoutine($0, calledWith: types.collation) }
    inputTypes = actual
    scope = ParameterScope(
      routine: routine.name, names: inputs.map(\.name), types: actual)
    let result = routine.result.id.isPolymorphic ? types.result : routine.result
    resultType = result
    outputs = routine.outputs.map { field in
      guard field.type.id.isPolymorphic else { return field }
      let id = BoundCall.concreteType(
        field.type.id, of: routine.definition, types, session.typeCatalog)
      return TypeInfo.Field(name: field.name, type: SQLType(id))
    }
    let last = statements.lastIndex { $0.isPlanned }
    for (index, statement) in statements.enumerated() {
      guard statement.isPlanned else {
        if case .transaction = statement {
          throw .sql(
            .featureNotSupported, "\(statement.commandName) is not allowed in an SQL function")
        }
        if deferredError == nil { deferredError = volatilityError(statement) }
        steps.append(.utility(statement))
        continue
      }
      let cached = try bind(statement, isLast: index == statements.count - 1, session)
      if deferredError == nil { deferredError = volatilityError(statement) }
      steps.append(.plan(cached))
      referencedObjects.formUnion(cached.bound.referencedObjects)
    }
    let hasResult = last == statements.count - 1 && last != nil
    if !hasResult, result.id != .void, routine.kind == .function {
      throw mismatch(
        session.access.displayName(of: result),
        "Function's final statement must be SELECT or INSERT/UPDATE/DELETE RETURNING.")
    }
  }

  private func bind(_ statement: Statement, isLast: Bool, _ session: SQLSession) throws(EngineError)
    -> CachedStatement<PreparedPlan>
  {
    let binder = Binder(session: session, parameterTypes: inputTypes)
    binder.variables = scope
    var bound = try BoundStatement(statement, binder) { (query, binder) throws(EngineError) in
      isLast ? try self.shaped(query, binder, self.resultType) : query
    }
    bound.pullsRows = isLast && !routine.returnsSet && bound.query.plan.hasEffects
    return CachedStatement(bound)
  }

  /// The error for a statement that a non-volatile function may not contain; nil if it is allowed.
  private func volatilityError(_ statement: Statement) -> EngineError? {
    guard routine.volatility != .volatile, !statement.isQuery else { return nil }
    return .sql(
      .featureNotSupported, "\(statement.commandName) is not allowed in a non-volatile function")
  }

  private func mismatch(_ type: String, _ detail: String) -> EngineError {
    .sql(
      .invalidFunctionDefinition, "return type mismatch in function declared to return \(type)",
      detail: detail)
  }

  /// Coerces the last query's columns to the function's result type.
  private func shaped(_ query: BoundQuery, _ binder: Binder, _ result: SQLType)
    throws(EngineError) -> BoundQuery
  {
    if result.id == .void { return query }
    let name = binder.typeName(result)
    guard !query.columns.isEmpty else {
      if routine.kind == .procedure { return query }
      throw mismatch(
        name, "Function's final statement must be SELECT or INSERT/UPDATE/DELETE RETURNING.")
    }
    if case .composite(let fields)? = binder.typeInfo(result)?.kind {
      if query.columns.count == 1, query.columns[0].type.id == result.id {
        shape = .wholeRecord
        return query
      }
      shape = .record(fields, result.id)
      return try coerced(query, to: fields.map(\.type), binder, name)
    }
    if result.id == .record {
      if query.columns.count == 1, query.columns[0].type.id == .record,
        routine.outputs.count != 1
      {
        shape = .wholeRecord
        return query
      }
      let declared = outputs
      let fields =
        declared.isEmpty || declared.contains { $0.type.id.isPolymorphic }
        ? query.columns.enumerated().map { index, column in
          TypeInfo.Field(
            name: index < declared.count ? declared[index].name : column.name, type: column.type)
        } : declared
      shape = .record(fields, .record)
      return try coerced(query, to: fields.map(\.type), binder, name)
    }
    guard query.columns.count == 1 else {
      throw mismatch(name, "Final statement must return exactly one column.")
    }
    shape = .scalar
    return try coerced(query, to: [result], binder, name)
  }

  private func coerced(
    _ query: BoundQuery, to types: [SQLType], _ binder: Binder, _ name: String
  ) throws(EngineError) -> BoundQuery {
    guard query.columns.count == types.count else {
      throw mismatch(
        name,
        query.columns.count < types.count
          ? "Final statement returns too few columns."
          : "Final statement returns too many columns.")
    }
    guard zip(query.columns, types).contains(where: { $0.type != $1 }) else { return query }
    var items: [LogicalPlan.Computed] = []
    var columns: [PlanColumn] = []
    for (index, (column, type)) in zip(query.columns, types).enumerated() {
      let value = BoundExpression.column(column.id, column.type)
      guard let converted = try binder.coercion.coerced(value, to: type, in: .assignment) else {
        let actual = binder.typeName(column.type)
        throw mismatch(
          name,
          types.count == 1
            ? "Actual return type is \(actual)."
            : "Final statement returns \(actual) instead of \(binder.typeName(type)) "
              + "at column \(index + 1).")
      }
      let id = binder.newColumn()
      items.append(LogicalPlan.Computed(id: id, expression: converted))
      columns.append(PlanColumn(id: id, name: column.name, type: type))
    }
    return BoundQuery(plan: .project(query.plan, items), columns: columns)
  }

  // MARK: - Execution

  func value(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> SQLValue
  {
    var result = SQLValue.null
    try run(arguments, session, visibility) { (cursor) throws(EngineError) in
      if let row = try cursor.row() { result = try self.result(row, session) }
      // A query stops after its first row, but a DML statement runs to completion.
      if !cursor.isQuery { _ = try cursor.drain() }
    }
    return result
  }

  func rows(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> [SQLValue]
  {
    var results: [SQLValue] = []
    try run(arguments, session, visibility) { (cursor) throws(EngineError) in
      while let row = try cursor.row() { results.append(try result(row, session)) }
    }
    return results
  }

  private func result(_ row: [SQLValue], _ session: SQLSession) throws(EngineError) -> SQLValue {
    switch shape {
    case .nothing: .null
    case .wholeRecord where outputs.count > 1:
      try session.converter.conformed(row[0], to: outputs, casts: false)
    case .scalar, .wholeRecord: row.first ?? .null
    case .record(let fields, let type):
      .record(SQLRecord(type: type, fields: fields, values: row))
    }
  }

  private func run(
    _ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?,
    last: (PreparedPlan.Cursor) throws(EngineError) -> Void
  ) throws(EngineError) {
    if let deferredError {
      session.routines.addErrorContext("SQL function \"\(routine.name)\" during startup")
      throw deferredError
    }
    let inputs = Array(arguments.prefix(inputTypes.count))
    for index in steps.indices {
      do throws(EngineError) {
        try run(step: index, inputs, session, visibility, last: last)
      } catch {
        session.routines.addErrorContext("SQL function \"\(routine.name)\" statement \(index + 1)")
        throw error
      }
    }
  }

  private func run(
    step index: Int, _ inputs: [SQLValue], _ session: SQLSession,
    _ visibility: Visibility?, last: (PreparedPlan.Cursor) throws(EngineError) -> Void
  ) throws(EngineError) {
    let isLast = index == steps.count - 1
    switch steps[index] {
    case .utility(let statement):
      _ = try session.nested(visibility) { (_) throws(EngineError) in
        try session.perform(statement, [])
      }
    case .plan(let cached):
      let plan: PreparedPlan
      if cached.bound.hasCurrentTime(in: session),
        let known = try cached.planIfCurrent(for: inputs, session)
      {
        plan = known
      } else {
        let fresh = try bind(cached.bound.statement, isLast: isLast, session)
        steps[index] = .plan(fresh)
        plan = try fresh.plan(for: inputs, session)
      }
      if visibility != nil { try plan.refuseWrites() }
      try session.nested(visibility) { (visibility) throws(EngineError) in
        let cursor = try plan.open(
          inputs, session, visibility,
          reading: isLast && hasResult && !routine.returnsSet ? 1 : .max)
        if isLast, hasResult {
          try last(cursor)
        } else {
          _ = try cursor.drain()
        }
      }
    }
  }

  private var hasResult: Bool { if case .nothing = shape { false } else { true } }
}
