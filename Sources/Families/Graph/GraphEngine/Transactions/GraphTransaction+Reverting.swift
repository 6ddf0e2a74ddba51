import EngineAPI

/// Reverting the changes: permanently in a rollback, or temporarily while another session reads.
extension GraphTransaction {
  /// Sets entities to the given states and returns their previous states.
  private func exchange(
    _ nodes: [UInt32: NodeState?], _ relationships: [UInt32: RelationshipState?]
  ) -> (nodes: [UInt32: NodeState?], relationships: [UInt32: RelationshipState?]) {
    var nodesNow: [UInt32: NodeState?] = [:]
    var relationshipsNow: [UInt32: RelationshipState?] = [:]
    for number in nodes.keys { nodesNow[number] = .some(state(of: NodeID(number: number))) }
    for number in relationships.keys {
      relationshipsNow[number] = .some(state(of: RelationshipID(number: number)))
    }
    // Remove relationships before their nodes and restore them afterward. Adjacency lists are
    // sorted by ID, so this order changes each list only at its end.
    let numbers = relationships.keys.sorted()
    for number in numbers.reversed() { store.remove(RelationshipID(number: number)) }
    for (number, state) in nodes {
      let id = NodeID(number: number)
      if let state {
        store.put(id, labelSet: state.labelSet, properties: state.properties)
      } else {
        store.remove(id)
      }
    }
    for number in numbers {
      guard case let state?? = relationships[number] else { continue }
      store.put(
        RelationshipID(number: number), type: state.type, from: state.start, to: state.end,
        properties: state.properties)
    }
    return (nodesNow, relationshipsNow)
  }

  /// The before-image of every changed entity; nil for one that did not exist.
  private var statesBefore:
    (nodes: [UInt32: NodeState?], relationships: [UInt32: RelationshipState?])
  {
    var nodes = nodesBefore.mapValues { Optional($0) }
    var relationships = relationshipsBefore.mapValues { Optional($0) }
    if let firstNew {
      for number in firstNew.node..<store.nextNode { nodes[UInt32(number)] = .some(nil) }
      for number in firstNew.relationship..<store.nextRelationship {
        relationships[UInt32(number)] = .some(nil)
      }
    }
    return (nodes, relationships)
  }

  func rollBack() {
    deferredDeletions = []
    guard let firstNew else { return }
    let before = statesBefore
    _ = exchange(before.nodes, before.relationships)
    store.truncate(nodes: firstNew.node, relationships: firstNew.relationship)
    counts = committedCounts
    markCommitted()
  }

  /// Runs `body` with this transaction's changes hidden.
  /// - Parameter budget: charged for the memory of a copy; nil to forbid copying.
  func withChangesHidden<Result, Failure>(
    copyingWithin budget: StatementBudget? = nil, _ body: () throws(Failure) -> Result
  ) throws(Failure) -> Result {
    guard hasChanges else { return try body() }
    let recorder = store.itemRecorder.take()
    defer { store.itemRecorder = recorder }
    if let committedCopy {
      store.swapContents(with: committedCopy)
      defer { store.swapContents(with: committedCopy) }
      return try body()
    }
    let before = statesBefore
    let (nodes, relationships) = exchange(before.nodes, before.relationships)
    defer { _ = exchange(nodes, relationships) }
    // Reverting and restoring an entity costs about as much as copying four.
    let entityCount = store.nodeCount + store.relationshipCount
    if let budget, 4 * revertedCount > entityCount {
      if budget.poll(taking: 256 * entityCount) == nil { committedCopy = store.copyContents() }
      revertedCount = 0
    }
    revertedCount += changeCount
    return try body()
  }
}
