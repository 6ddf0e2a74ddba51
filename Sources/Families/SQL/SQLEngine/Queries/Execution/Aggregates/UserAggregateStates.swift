import EngineAPI
import SQLSyntax

/// The per-group states of a user-defined aggregate.
///
/// Its functions use the session's own evaluation context; see
/// ``ExecutionContext/withEvaluation(for:_:)``.
struct UserAggregateStates: GroupedAccumulator {
  private let session: any RunContext
  private let transition: any Evaluator
  private let final: (any Evaluator)?
  private let initial: SQLValue
  /// Whether SFUNC is strict. If so, rows with NULLs are skipped, and the first value replaces a
  /// NULL initial state.
  private let isStrict: Bool
  private var states: [SQLValue] = []

  init(_ aggregate: UserAggregate, _ types: CallTypes, _ session: any RunContext)
    throws(EngineError)
  {
    self.session = session
    let binder = Binder(session: session, firstColumn: types.arguments.count + 1)
    binder.level.clause = .execute
    func call(_ name: QualifiedName, _ arguments: [BoundExpression]) throws(EngineError)
      -> BoundExpression
    {
      let resolved = try binder.calls.resolve(
        name.name.text, try binder.calls.functions(named: name), arguments, at: .none)
      return .call(resolved.call)
    }
    let state = BoundExpression.column(0, aggregate.stateType)
    let arguments = types.arguments.enumerated().map { BoundExpression.column($0 + 1, $1) }
    let step = try call(aggregate.transition, [state] + arguments)
    let layout = Array(0...types.arguments.count)
    let compiler = ExpressionCompiler(layout, session.plainPlanner())
    transition = try compiler.compile(try binder.coercion.require(step, aggregate.stateType))
    if case .call(let bound) = step { isStrict = bound.isStrict } else { isStrict = false }
    final = try aggregate.final.map { (name) throws(EngineError) in
      try compiler.compile(try call(name, [state]))
    }
    var evaluation = session.evaluation
    initial =
      try aggregate.initial.map { (text) throws(EngineError) in
        try TextForm.parse(Array(text.utf8), as: aggregate.stateType, &evaluation)
      } ?? .null
  }

  mutating func reserve(groupCount count: Int) {
    while states.count < count { states.append(initial) }
  }

  mutating func step(
    _ arguments: [ColumnVector], rows: [Int32], groups: [Int32], _ context: inout EvaluationContext
  ) throws(EngineError) {
    for (row, group) in zip(rows, groups) {
      try step(arguments.map { $0[Int(row)] }, group: Int(group), &context)
    }
  }

  mutating func step(_ arguments: [SQLValue], group: Int, _ context: inout EvaluationContext)
    throws(EngineError)
  {
    if isStrict {
      if arguments.contains(where: \.isNull) { return }
      if states[group].isNull, initial.isNull, let first = arguments.first {
        states[group] = first
        return
      }
    }
    let state = states[group]
    states[group] = .null
    states[group] = try transition.value([state] + arguments, session.plainContext())
  }

  func finish(group: Int, _ context: inout EvaluationContext) throws(EngineError) -> SQLValue {
    try final?.value([states[group]], session.plainContext()) ?? states[group]
  }

  mutating func reset(group: Int) { states[group] = initial }
}

extension ExecutionContext {
  /// Starts a built-in or user-defined aggregate that has no direct arguments.
  func accumulator(of definition: AggregateDefinition, _ types: CallTypes) throws(EngineError)
    -> any GroupedAccumulator
  {
    guard let id = definition.routine else {
      return try definition.makeAccumulator(types, [], &session.evaluation)
    }
    guard let routine = session.catalog.routine(id), case .aggregate(let aggregate) = routine.body
    else { throw .sql(.undefinedFunction, "function with OID \(id) does not exist") }
    try session.privileges.require(.execute, on: .routine(routine))
    return try UserAggregateStates(aggregate, types, session)
  }
}
