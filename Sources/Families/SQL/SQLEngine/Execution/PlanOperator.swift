import EngineAPI

/// What runs at a node of a plan: a filter, a sort, a way to join.
///
///     planning    Planner ─► PlanNode(running: Sort(input: …, order: …))
///     execution   open(context) ─► BatchStream ─► next() ─► batch, batch, …, nil
///
/// An operator is a value without any state of an execution: ``open(_:)`` makes that, mostly as an
/// object whose name ends in `Run`. So one plan can run many times, and inside of itself.
protocol PlanOperator {
  /// Begins an execution.
  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream

  /// The scan from which a column comes as it is, if rows that are left out there because of its
  /// value take no rows with other values along. See ``JoinRuntimeFilter``.
  /// - Parameter place: among the columns that are put out.
  func source(ofColumnAt place: Int) -> JoinRuntimeFilter.Source?
}

extension PlanOperator {
  func source(ofColumnAt place: Int) -> JoinRuntimeFilter.Source? { nil }
}
