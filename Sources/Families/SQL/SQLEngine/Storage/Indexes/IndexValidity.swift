import EngineAPI
import SQLSyntax

/// An index is either complete or unusable. Every reader and writer asks here.
extension Database {
  func state(of index: IndexDefinition) -> IndexDefinition.State {
    guard let tree = indexes[index.storage], tree.failure == nil else { return .unbuilt }
    return index.state
  }

  /// The tree that a plan scans.
  func tree(_ storage: ObjectID) throws(EngineError) -> BTreeIndex {
    if let tree = indexes[storage], tree.failure == nil { return tree }
    throw .sql(.objectNotInPrerequisiteState, "an index became unusable while a query needed it")
  }

  /// The heap that a plan scans.
  func heap(_ storage: ObjectID) throws(EngineError) -> Heap {
    if let heap = heaps[storage] { return heap }
    throw .sql(.objectNotInPrerequisiteState, "a table was replaced while a query needed it")
  }
}

extension EngineError {
  /// Refuses a write that a unique or exclusion constraint could not check.
  static func unusableConstraint(_ index: IndexDefinition, _ failure: String) -> EngineError {
    .sql(
      .objectNotInPrerequisiteState,
      "index \"\(index.name)\" cannot enforce its constraint, because it could not be rebuilt",
      hint: "Correct the cause and run REINDEX, or drop the index.", detail: failure)
  }
}
