import EngineAPI

/// The physical operator of a plan node, such as a filter, a sort or a join algorithm.
///
///     planning    Planner ─► PlanNode(running: Sort(input: …, order: …))
///     execution   open(context) ─► BatchStream ─► next() ─► batch, batch, …, nil
///
/// An operator holds no execution state. ``open(_:)`` creates that state, usually as an object
/// whose name ends in `Run`, so a plan can run repeatedly and reentrantly.
protocol PlanOperator {
  /// Starts an execution and returns its output stream.
  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream

  /// The scan that supplies a column unchanged, if filtering that scan by the column's value cannot
  /// affect rows with other values. See ``JoinRuntimeFilter``.
  /// - Parameter position: the column's index in the operator's output.
  func source(ofColumnAt position: Int) -> JoinRuntimeFilter.Source?

  var rowOperator: (any RowOperator)? { get }
}

extension PlanOperator {
  var rowOperator: (any RowOperator)? { nil }
  func source(ofColumnAt position: Int) -> JoinRuntimeFilter.Source? { nil }
}
