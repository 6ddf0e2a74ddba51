import EngineAPI

/// ON CONFLICT, compiled over the row that is there and the one that is proposed.
struct CompiledConflict {
  var action: ConflictAction
  var values: [(attribute: Int, value: any Evaluator)] = []
  private(set) var filter: (any Evaluator)?
  /// Attributes in the order of the columns of existing and proposed rows.
  var attributes: [Int] = []

  /// - Returns: nil without ON CONFLICT.
  init?(_ node: ModifyNode, _ planner: Planner) throws(EngineError) {
    guard case .insert(_, let action?) = node.action else { return nil }
    self.action = action
    guard let update = action.update else { return }
    let compiler = ExpressionCompiler(update.existing + update.proposed, planner)
    values = try compiler.compile(update.assignments)
    filter = try compiler.compile(ifAny: update.filter)
    attributes =
      planner.session.catalog.relation(node.relation)?.liveColumns.map(\.index) ?? []
  }
}
