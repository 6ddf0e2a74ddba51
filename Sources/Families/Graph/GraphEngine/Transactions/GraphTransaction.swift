import EngineAPI

/// A session's uncommitted changes.
///
/// Changes are applied to the graph in place, and the transaction keeps each entity's before-image.
/// A rollback restores the before-images; a commit logs each changed entity's current state.
///
/// Only one transaction may write at a time. While another session reads, the changes are reverted
/// for the duration of its statement. Once reverting has cost as much as copying the graph, readers
/// get a copy of the committed graph instead.
final class GraphTransaction {
  struct NodeState {
    var labelSet: UInt32
    var properties: [Property]
  }

  struct RelationshipState {
    var type: UInt32
    var start: NodeID
    var end: NodeID
    var properties: [Property]
  }

  /// The update counters reported in a statement's result.
  struct Counts: Equatable {
    var nodesCreated = 0
    var nodesDeleted = 0
    var relationshipsCreated = 0
    var relationshipsDeleted = 0
    var propertiesSet = 0
    var labelsAdded = 0
    var labelsRemoved = 0
  }

  let store: GraphStore
  var counts = Counts()
  /// The counters as of the last commit.
  private(set) var committedCounts = Counts()
  /// Before-images of the existing nodes that this transaction has modified.
  private(set) var nodesBefore: [UInt32: NodeState] = [:]
  private(set) var relationshipsBefore: [UInt32: RelationshipState] = [:]
  /// The first free IDs before the first change; entities with these or higher IDs are new. Nil if
  /// nothing has changed.
  private(set) var firstNew: (node: Int, relationship: Int)?
  /// The database that batches of `CALL { … } IN TRANSACTIONS` commit to. Nil for an explicit
  /// transaction, which commits all its changes together.
  private let database: GraphDatabase?
  /// The entities that were written since the constraints were last checked, if there are any
  /// constraints. An entity may be listed several times.
  var unchecked: (nodes: [UInt32], relationships: [UInt32]) = ([], [])
  /// How many entities have been reverted for readers.
  var revertedCount = 0
  var committedCopy: GraphStore?
  /// Nodes that are deleted once the following clauses have deleted their relationships.
  var deferredDeletions: [NodeID] = []

  init(_ store: GraphStore, committingTo database: GraphDatabase? = nil) {
    self.store = store
    self.database = database
  }

  /// Resets the update counters, which are per statement.
  func beginStatement() { (counts, committedCounts) = (Counts(), Counts()) }

  private func begin() -> (node: Int, relationship: Int) {
    let numbers = firstNew ?? (store.nextNode, store.nextRelationship)
    firstNew = numbers
    return numbers
  }

  var hasChanges: Bool { firstNew != nil }

  var changeCount: Int {
    guard let firstNew else { return 0 }
    let newCount = store.nextNode - firstNew.node + store.nextRelationship - firstNew.relationship
    return newCount + nodesBefore.count + relationshipsBefore.count
  }

  /// The approximate memory that must stay free for a rollback.
  var undoSizeBytes: Int { 160 * changeCount }

  /// Whether long strings or lists were written. Many entities may share one in memory, but the log
  /// stores a copy for each.
  private var hasLargeValues = false
  /// Whether a very long string was written to an indexed property since the last check.
  private var mayHaveLargeKeys = false

  private func noteLargeValues(_ properties: [Property]) {
    guard properties.contains(where: { $0.value.shallowSizeBytes > 256 }) else { return }
    hasLargeValues = true
    for property in properties {
      guard case .text(let text) = property.value, text.count > PropertyIndex.keySizeBytesMax else {
        continue
      }
      if store.indexes.contains(where: {
        $0.definition.kind == .range && $0.keys.contains(property.key)
      }) {
        mayHaveLargeKeys = true
      }
    }
  }

  /// Refuses strings that are too long for a range index of Neo4j.
  func checkIndexKeys(_ strictness: Strictness) throws(EngineError) {
    guard mayHaveLargeKeys else { return }
    mayHaveLargeKeys = false
    for index in store.indexes where index.definition.kind == .range {
      let lists: [[Property]] =
        if index.definition.isForRelationships {
          changedRelationships.compactMap { state(of: RelationshipID(number: $0)) }
            .filter { $0.type == index.label }.map(\.properties)
        } else {
          changedNodes.filter {
            store.contains(NodeID(number: $0)) && store.hasLabel(index.label, $0)
          }
          .map { store.properties(of: NodeID(number: $0)) }
        }
      for list in lists {
        let key = list.filter { index.keys.contains($0.key) }.map(\.value)
        for case .text(let text) in key
        where key.count == index.keys.count && text.count > PropertyIndex.keySizeBytesMax {
          try strictness.refuse(.tooLargeToIndex(text.count, in: index.definition.name))
        }
      }
    }
  }

  /// Checks that there is memory for ``record`` and for the log's copy of it.
  func checkRecordSize(_ budget: StatementBudget) throws(EngineError) {
    guard hasLargeValues else { return }
    var sizeBytes = 0
    func add(_ properties: [Property]?) throws(EngineError) {
      for property in properties ?? [] {
        sizeBytes += property.value.shallowSizeBytes
        guard case .list(let values) = property.value else { continue }
        try budget.checkLimits()
        for value in values { sizeBytes += value.shallowSizeBytes }
      }
    }
    for number in changedNodes { try add(state(of: NodeID(number: number))?.properties) }
    for number in changedRelationships {
      try add(state(of: RelationshipID(number: number))?.properties)
    }
    try budget.checkLimits(taking: 3 * sizeBytes)
  }

  /// The IDs of all modified, created and deleted nodes, in ascending order.
  var changedNodes: [UInt32] {
    nodesBefore.keys.sorted()
      + (firstNew.map { ($0.node..<store.nextNode).map { UInt32($0) } } ?? [])
  }

  var changedRelationships: [UInt32] {
    relationshipsBefore.keys.sorted()
      + (firstNew.map { ($0.relationship..<store.nextRelationship).map { UInt32($0) } } ?? [])
  }

  func commitBatch() throws(EngineError) {
    guard canCommitBatches else {
      throw EngineError(
        "TransactionStartFailed", .usage,
        "CALL { … } IN TRANSACTIONS can only be executed in an implicit transaction",
        hint: "Commit or roll back the one that is open."
      ).because(.needsImplicitTransaction)
    }
    try commitBatchIfAutoCommit()
  }

  /// Whether the transaction may commit batches before its statement ends.
  var canCommitBatches: Bool { database != nil }

  func commitBatchIfAutoCommit() throws(EngineError) {
    guard let database else { return }
    try checkConstraints()
    try checkIndexKeys(database.environment.strictness)
    try database.commit(self)
  }

  /// Discards the before-images after a commit.
  func markCommitted() {
    assert(deferredDeletions.isEmpty, "deferred deletions end before their transaction")
    nodesBefore = [:]
    relationshipsBefore = [:]
    firstNew = nil
    hasLargeValues = false
    unchecked = ([], [])
    (revertedCount, committedCopy) = (0, nil)
    committedCounts = counts
  }

  /// Marks the changes as committed, and returns a transaction that can still roll them back after
  /// all later changes have been rolled back.
  func detachChanges() -> GraphTransaction {
    let detached = GraphTransaction(store)
    detached.nodesBefore = nodesBefore
    detached.relationshipsBefore = relationshipsBefore
    detached.firstNew = firstNew
    markCommitted()
    return detached
  }

  // Before-images.

  func state(of id: NodeID) -> NodeState? {
    guard store.contains(id) else { return nil }
    let index = Int(id.number)
    return NodeState(
      labelSet: store.labelSetOfNode[index], properties: store.properties(of: id))
  }

  func state(of id: RelationshipID) -> RelationshipState? {
    guard store.contains(id) else { return nil }
    let (start, end) = store.ends(of: id)
    return RelationshipState(
      type: store.relationships[Int(id.number)].type, start: start, end: end,
      properties: store.properties(of: id))
  }

  private func saveBeforeImage(_ id: NodeID) {
    if !store.constraints.isEmpty { unchecked.nodes.append(id.number) }
    guard id.number < begin().node, nodesBefore[id.number] == nil else { return }
    nodesBefore[id.number] = state(of: id)
  }

  private func saveBeforeImage(_ id: RelationshipID) {
    if !store.constraints.isEmpty { unchecked.relationships.append(id.number) }
    guard id.number < begin().relationship, relationshipsBefore[id.number] == nil else { return }
    relationshipsBefore[id.number] = state(of: id)
  }

  /// The log record for a commit: the current state of every changed entity.
  var record: [UInt8] {
    var bytes: [UInt8] = []
    let relationships = changedRelationships.map { RelationshipID(number: $0) }
    let nodes = changedNodes.map { NodeID(number: $0) }
    bytes.reserveCapacity(24 * relationships.count + 64 * nodes.count)
    let firstNew = firstNew ?? (.max, .max)
    // Relationships are deleted before their nodes and created after them. Entities that were
    // created and then deleted are not logged.
    for id in relationships where !store.contains(id) && id.number < firstNew.relationship {
      store.appendChange(of: id, to: &bytes)
    }
    for id in nodes where store.contains(id) { store.appendChange(of: id, to: &bytes) }
    for id in relationships where store.contains(id) { store.appendChange(of: id, to: &bytes) }
    for id in nodes where !store.contains(id) && id.number < firstNew.node {
      store.appendChange(of: id, to: &bytes)
    }
    // The IDs of such entities must still never be reused.
    let isLastDeleted =
      nodes.last.map { !store.contains($0) && $0.number >= firstNew.node } == true
      || relationships.last.map { !store.contains($0) && $0.number >= firstNew.relationship }
        == true
    if isLastDeleted {
      GraphChange.numbers(nodes: store.nextNode, relationships: store.nextRelationship)
        .append(to: &bytes)
    }
    return bytes
  }

  // Mutations.

  func createNode(labelSet: UInt32, properties: [Property]) throws(EngineError) -> NodeID {
    guard store.nextNode < Int(VirtualGraph.firstNumber) else {
      throw EngineError(
        "LimitExceeded", .limit, "a graph can have at most \(VirtualGraph.firstNumber) nodes")
    }
    let id = NodeID(number: UInt32(store.nextNode))
    saveBeforeImage(id)
    noteLargeValues(properties)
    store.put(id, labelSet: labelSet, properties: properties)
    counts.nodesCreated += 1
    counts.labelsAdded += store.labelSets[Int(labelSet)].count
    counts.propertiesSet += properties.count
    return id
  }

  func createRelationship(
    _ type: UInt32, from start: NodeID, to end: NodeID, properties: [Property]
  ) throws(EngineError) -> RelationshipID {
    guard store.contains(start), store.contains(end) else {
      let gone = store.contains(start) ? end : start
      throw gone.isVirtual ? .virtualEntity() : .deleted("Node with id \(gone.number)")
    }
    guard store.nextRelationship < Int(VirtualGraph.firstNumber) else {
      throw EngineError(
        "LimitExceeded", .limit,
        "a graph can have at most \(VirtualGraph.firstNumber) relationships")
    }
    let id = RelationshipID(number: UInt32(store.nextRelationship))
    saveBeforeImage(id)
    noteLargeValues(properties)
    store.put(
      id, type: type, from: start, to: end, properties: properties)
    counts.relationshipsCreated += 1
    counts.propertiesSet += properties.count
    return id
  }

  func delete(_ id: RelationshipID) throws(EngineError) {
    guard store.contains(id) else { return }
    saveBeforeImage(id)
    store.remove(id)
    counts.relationshipsDeleted += 1
  }

  /// Deletes all relationships of a node.
  func detach(_ id: NodeID) throws(EngineError) {
    guard store.contains(id) else { return }
    let index = Int(id.number)
    for column in [store.outgoing, store.incoming] {
      // Delete from the end of the list, so that no links have to be moved.
      for relationship in column[index].links.map(\.relationship).reversed() {
        try delete(RelationshipID(number: relationship))
      }
    }
  }

  func delete(_ id: NodeID, mayDefer: Bool = false) throws(EngineError) {
    guard store.contains(id) else { return }
    let index = Int(id.number)
    guard store.outgoing.degree(of: index) == 0, store.incoming.degree(of: index) == 0 else {
      guard mayDefer else { throw .stillConnected(id) }
      return deferredDeletions.append(id)
    }
    saveBeforeImage(id)
    store.remove(id)
    counts.nodesDeleted += 1
  }

  func setLabels(of id: NodeID, to labelSet: UInt32) throws(EngineError) {
    guard store.contains(id) else { throw .deleted("Node with id \(id.number)") }
    let index = Int(id.number)
    let old = store.labelSetOfNode[index]
    guard old != labelSet else { return }
    saveBeforeImage(id)
    let (before, after) = (store.labelSets[Int(old)], store.labelSets[Int(labelSet)])
    counts.labelsAdded += after.count { !before.contains($0) }
    counts.labelsRemoved += before.count { !after.contains($0) }
    let properties = store.properties(of: id)
    noteLargeValues(properties)
    store.put(id, labelSet: labelSet, properties: properties)
  }

  func set(_ key: UInt32, of entity: GraphValue, to value: GraphValue) throws(EngineError) {
    try change(entity) { properties in
      if value.isNull {
        guard let index = properties.firstIndex(where: { $0.key == key }) else { return 0 }
        properties.remove(at: index)
      } else if let index = properties.firstIndex(where: { $0.key == key }) {
        properties[index].value = value
      } else {
        properties.append(Property(key: key, value: value))
      }
      return 1
    }
  }

  func setAll(
    of entity: GraphValue, keepsOthers: Bool, _ entries: [(key: UInt32, value: GraphValue)]
  ) throws(EngineError) {
    try change(entity) { properties in
      let removedCount = properties.count { old in
        entries.first { $0.key == old.key }?.value.isNull ?? !keepsOthers
      }
      if !keepsOthers { properties = [] }
      for (key, value) in entries {
        properties.removeAll { $0.key == key }
        if !value.isNull { properties.append(Property(key: key, value: value)) }
      }
      return removedCount + entries.count { !$0.value.isNull }
    }
  }

  /// - Parameter change: returns the number of properties that it has set or removed.
  private func change(_ entity: GraphValue, _ change: (inout [Property]) -> Int)
    throws(EngineError)
  {
    switch entity {
    case .node(let id):
      guard store.contains(id) else {
        throw id.isVirtual ? .virtualEntity() : .deleted("Node with id \(id.number)")
      }
      var properties = store.properties(of: id)
      let count = change(&properties)
      guard count > 0 else { return }
      noteLargeValues(properties)
      saveBeforeImage(id)
      counts.propertiesSet += count
      store.put(id, labelSet: store.labelSetOfNode[Int(id.number)], properties: properties)
    case .relationship(let id):
      guard store.contains(id) else {
        throw id.isVirtual ? .virtualEntity() : .deleted("Relationship with id \(id.number)")
      }
      var properties = store.properties(of: id)
      let count = change(&properties)
      guard count > 0 else { return }
      noteLargeValues(properties)
      saveBeforeImage(id)
      counts.propertiesSet += count
      let (start, end) = store.ends(of: id)
      store.put(
        id, type: store.relationships[Int(id.number)].type, from: start, to: end,
        properties: properties)
    default:
      throw .type(
        "Expected a Node or a Relationship to set a property of, got \(entity.typeNameWithArticle)")
    }
  }
}
