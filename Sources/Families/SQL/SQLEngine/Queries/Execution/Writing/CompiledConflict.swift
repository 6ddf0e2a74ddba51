import EngineAPI

/// An ON CONFLICT clause, compiled against the existing row and the proposed (`excluded`) row.
struct CompiledConflict {
  var action: ConflictAction
  var values: [(attribute: Int, value: any Evaluator)] = []
  private(set) var shared = SharedValues()
  private(set) var filter: (any Evaluator)?
  /// The attribute number of each column in the existing and proposed rows.
  var attributes: [Int] = []

  /// - Returns: nil if the statement has no ON CONFLICT clause.
  init?(_ node: ModifyNode, _ planner: Planner) throws(EngineError) {
    guard case .insert(_, let action?) = node.action else { return nil }
    self.action = action
    guard let update = action.update else { return }
    let compiler = ExpressionCompiler(update.existing + update.proposed, planner)
    values = try compiler.compile(update.assignments)
    shared = try SharedValues(update.shared, compiler)
    filter = try compiler.compile(ifAny: update.filter)
    attributes =
      planner.session.catalog.relation(node.relation)?.liveColumns.map(\.index) ?? []
  }
}
