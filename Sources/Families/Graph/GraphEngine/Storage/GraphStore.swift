import UnicodeText
import EngineAPI

/// A property of a node or a relationship.
struct Property: Sendable {
  /// The ID of the property key in ``GraphStore/keys``.
  var key: UInt32
  var value: GraphValue
}

/// An in-memory property graph. It holds the current state, including uncommitted changes.
///
///     nodes          0        1        2          labels, links out, links in, properties
///                    │
///                    └─► links out: [rel 0 → node 2] [rel 3 → node 1]      (``AdjacencyList``)
///     relationships  0: node 0 ─KNOWS─► node 2
///
/// Invariants:
/// 1. A relationship is in the adjacency lists of both of its nodes, or of neither.
/// 2. IDs are assigned sequentially and never reused, except those of a rolled-back transaction.
/// 3. Adjacency lists, label scans and indexes are derived only from the records, so two graphs
///    with the same records are read in the same order.
/// 4. A deleted relationship's type and endpoints stay readable until its statement ends.
final class GraphStore {
  /// The label set ID that marks a deleted node.
  static let deletedMark = UInt32.max

  var labels = NameTable()
  var types = NameTable()
  var keys = NameTable()
  /// The last node that recovery applied from the log or the snapshot.
  var lastReplayedNode: NodeID?

  /// The distinct label sets, each sorted by label name. Set 0 is empty.
  private(set) var labelSets: [[UInt32]] = [[]]
  private var labelSetNumbers: [[UInt32]: UInt32] = [[]: 0]

  // Node storage.
  private(set) var nodeSpace = IDSpace()
  private(set) var labelSetOfNode = PagedColumn(blank: GraphStore.deletedMark)
  // These are `let` constants so that reading them needs no reference counting.
  let outgoing = AdjacencyColumn()
  let incoming = AdjacencyColumn()
  private(set) var nodeProperties = PagedColumn(blank: PropertyList())
  private(set) var nodeCount = 0
  private(set) var countOfLabelSet = [0]
  /// The first node that was written, or that gained or lost an outgoing relationship, since this
  /// was last cleared.
  var firstChangedNode: UInt32?
  /// The nodes that the running statement has written since it built its first ``JoinTable``.
  var writtenNodes: [UInt32]?

  // Relationship storage.
  struct Relationship {
    var type: UInt32
    var start: UInt32
    var end: UInt32
    var isDeleted: Bool
  }

  private(set) var relationshipSpace = IDSpace()
  private(set) var relationships = PagedColumn(
    blank: Relationship(type: 0, start: 0, end: 0, isDeleted: true))
  private(set) var relationshipProperties = PagedColumn(blank: PropertyList())
  private(set) var relationshipCount = 0
  private(set) var countOfType: [Int] = []
  /// The number of self-loops of each node that has any.
  private(set) var loopCounts: [UInt32: Int] = [:]

  /// For each label, the nodes that have it.
  private(set) var scans: [NumberList<UInt32>] = []
  var indexes: [PropertyIndex] = []
  var constraints: [ConstraintDefinition] = []
  /// Incremented when labels, indexes or constraints change, which makes cached plans stale.
  var schemaVersion = 0
  /// Incremented on every change to a node or relationship.
  private(set) var version = 0
  /// The number of transactions that a cluster has committed; 0 outside a cluster.
  var transactionID = 0
  /// The virtual nodes and relationships created by the running statement.
  var virtual = VirtualGraph()
  /// Nil while uncommitted changes are hidden from a reader, which changes no item.
  var itemRecorder: ItemRecorder?

  deinit {
    for number in nodeNumbers {
      outgoing.free(at: number)
      incoming.free(at: number)
      nodeProperties[number].free()
    }
    for number in relationshipNumbers { relationshipProperties[number].free() }
    labelSetOfNode.free()
    outgoing.lists.free()
    incoming.lists.free()
    nodeProperties.free()
    relationships.free()
    relationshipProperties.free()
  }

  // Label sets.

  /// Interns a set of labels and returns its ID.
  func labelSet(_ names: [String]) -> UInt32 {
    let numbers = Set(names.map(ExactText.init)).sorted().map { labels.intern($0.text) }
    while scans.count < labels.names.count {
      scans.append(NumberList())
      schemaVersion += 1
    }
    if let number = labelSetNumbers[numbers] { return number }
    let number = UInt32(labelSets.count)
    labelSets.append(numbers)
    countOfLabelSet.append(0)
    labelSetNumbers[numbers] = number
    return number
  }

  func labelNames(of set: UInt32) -> [String] {
    set == Self.deletedMark ? [] : labelSets[Int(set)].map { labels[$0] }
  }

  func labelNames(of node: NodeID) -> [String] {
    if node.isVirtual { return virtual[node]?.labels ?? [] }
    return labelNames(of: labelSetOfNode[Int(node.number)])
  }

  @inline(__always)
  func hasLabel(_ label: UInt32, _ node: UInt32) -> Bool {
    let set = labelSetOfNode[Int(node)]
    guard set != Self.deletedMark else { return false }
    return labelSets[Int(set)].contains(label)
  }

  func scan(of label: String) -> NumberList<UInt32>? {
    labels.number(of: label).flatMap { Int($0) < scans.count ? scans[Int($0)] : nil }
  }

  // Reading entities.

  @inline(__always)
  func contains(_ node: NodeID) -> Bool {
    Int(node.number) < nextNode
      && labelSetOfNode[Int(node.number)] != Self.deletedMark
  }

  @inline(__always)
  func contains(_ relationship: RelationshipID) -> Bool {
    Int(relationship.number) < nextRelationship
      && !relationships[Int(relationship.number)].isDeleted
  }

  /// The lowest unassigned node ID.
  var nextNode: Int { nodeSpace.next }
  var nextRelationship: Int { relationshipSpace.next }

  var nodeNumbers: LiveIDs { LiveIDs(self, ofNodes: true) }
  var relationshipNumbers: LiveIDs { LiveIDs(self, ofNodes: false) }

  func value(of key: UInt32, _ node: NodeID) -> GraphValue {
    nodeProperties[Int(node.number)].find(key)?.pointee.value ?? .null
  }

  func value(of key: UInt32, _ relationship: RelationshipID) -> GraphValue {
    relationshipProperties[Int(relationship.number)].find(key)?.pointee.value ?? .null
  }

  /// All properties, in the order in which they were set.
  func properties(of node: NodeID) -> [Property] {
    if node.isVirtual { return virtual[node]?.properties ?? [] }
    return nodeProperties[Int(node.number)].properties
  }

  func properties(of relationship: RelationshipID) -> [Property] {
    if relationship.isVirtual { return virtual[relationship]?.properties ?? [] }
    return relationshipProperties[Int(relationship.number)].properties
  }

  // Mutation. Callers must save the previous state so that they can roll back.

  /// Creates or overwrites the node with the given ID.
  func put(_ node: NodeID, labelSet: UInt32, properties: [Property]) {
    if let itemRecorder {
      return reportWrite(of: [.node(node)], to: itemRecorder) {
        put(node, labelSet: labelSet, properties: properties)
      }
    }
    version &+= 1
    let index = Int(node.number)
    reserve(nodes: index + 1)
    if firstChangedNode == nil { firstChangedNode = node.number }
    writtenNodes?.append(node.number)
    let old = labelSetOfNode[index]
    var oldProperties = nodeProperties[index]
    defer { oldProperties.free() }
    if old == labelSet {
      nodeProperties[index] = PropertyList(properties)
      return updateIndexes(node.number, labelSets[Int(old)], from: oldProperties)
    }
    if old == Self.deletedMark {
      nodeCount += 1
      if let page = nodeSpace.use(index) {
        labelSetOfNode.allocate(page: page)
        outgoing.lists.allocate(page: page)
        incoming.lists.allocate(page: page)
        nodeProperties.allocate(page: page)
      }
    } else {
      removeFromIndexes(node.number, labelSets[Int(old)])
    }
    labelSetOfNode[index] = labelSet
    nodeProperties[index] = PropertyList(properties)
    moveBetweenScans(node.number, from: old, to: labelSet)
    addToIndexes(node.number, labelSets[Int(labelSet)])
  }

  /// - Precondition: the node has no relationships.
  func remove(_ node: NodeID) {
    if let itemRecorder {
      return reportWrite(of: [.node(node)], to: itemRecorder) { remove(node) }
    }
    version &+= 1
    let index = Int(node.number)
    let old = labelSetOfNode[index]
    guard old != Self.deletedMark else { return }
    removeFromIndexes(node.number, labelSets[Int(old)])
    labelSetOfNode[index] = Self.deletedMark
    nodeProperties[index].free()
    outgoing.free(at: index)
    incoming.free(at: index)
    nodeSpace.release(index)
    nodeCount -= 1
    moveBetweenScans(node.number, from: old, to: Self.deletedMark)
  }

  private func moveBetweenScans(_ node: UInt32, from old: UInt32, to new: UInt32) {
    if old != Self.deletedMark { countOfLabelSet[Int(old)] -= 1 }
    if new != Self.deletedMark { countOfLabelSet[Int(new)] += 1 }
    let before = old == Self.deletedMark ? [] : labelSets[Int(old)]
    let after = new == Self.deletedMark ? [] : labelSets[Int(new)]
    for label in before where !after.contains(label) { scans[Int(label)].remove(node) }
    for label in after where !before.contains(label) { scans[Int(label)].insert(node) }
  }

  /// Creates or overwrites the relationship with the given ID.
  func put(
    _ id: RelationshipID, type: UInt32, from start: NodeID, to end: NodeID, properties: [Property]
  ) {
    if let itemRecorder {
      return reportWrite(of: items(of: id, ends: (start, end)), to: itemRecorder) {
        put(id, type: type, from: start, to: end, properties: properties)
      }
    }
    version &+= 1
    let index = Int(id.number)
    if firstChangedNode == nil { firstChangedNode = start.number }
    let isNewest = nextRelationship <= index
    reserve(relationships: index + 1)
    if relationships[index].isDeleted {
      if let page = relationshipSpace.use(index) {
        relationships.allocate(page: page)
        relationshipProperties.allocate(page: page)
      }
      relationships[index] = Relationship(
        type: type, start: start.number, end: end.number, isDeleted: false)
      outgoing.insert(
        .init(relationship: id.number, type: type, neighbor: end.number), at: Int(start.number),
        isNewest: isNewest)
      incoming.insert(
        .init(relationship: id.number, type: type, neighbor: start.number), at: Int(end.number),
        isNewest: isNewest)
      relationshipCount += 1
      while countOfType.count <= type { countOfType.append(0) }
      countOfType[Int(type)] += 1
      if start.number == end.number { loopCounts[start.number, default: 0] += 1 }
    } else {
      removeFromIndexes(id)
    }
    relationshipProperties[index].free()
    if !properties.isEmpty { relationshipProperties[index] = PropertyList(properties) }
    addToIndexes(id)
  }

  func remove(_ id: RelationshipID) {
    if let itemRecorder {
      return reportWrite(of: items(of: id, ends: ends(of: id)), to: itemRecorder) { remove(id) }
    }
    version &+= 1
    let index = Int(id.number)
    let relationship = relationships[index]
    guard !relationship.isDeleted else { return }
    removeFromIndexes(id)
    relationships[index].isDeleted = true
    relationshipProperties[index].free()
    outgoing.remove(relationship: id.number, at: Int(relationship.start))
    incoming.remove(relationship: id.number, at: Int(relationship.end))
    relationshipSpace.release(index)
    relationshipCount -= 1
    countOfType[Int(relationship.type)] -= 1
    if relationship.start == relationship.end, let count = loopCounts[relationship.start] {
      loopCounts[relationship.start] = count > 1 ? count - 1 : nil
    }
    if firstChangedNode == nil { firstChangedNode = relationship.start }
  }

  // IDs and memory.

  /// Releases the IDs that a rolled-back transaction allocated.
  func truncate(nodes: Int, relationships: Int) {
    nodeSpace.truncate(to: nodes)
    relationshipSpace.truncate(to: relationships)
  }

  /// Marks the node IDs below `end` as assigned.
  func reserve(nodes end: Int) {
    guard nodeSpace.reserve(upTo: end) else { return }
    labelSetOfNode.cover(pageCount: nodeSpace.pageCount)
    outgoing.lists.cover(pageCount: nodeSpace.pageCount)
    incoming.lists.cover(pageCount: nodeSpace.pageCount)
    nodeProperties.cover(pageCount: nodeSpace.pageCount)
  }

  func reserve(relationships end: Int) {
    guard relationshipSpace.reserve(upTo: end) else { return }
    relationships.cover(pageCount: relationshipSpace.pageCount)
    relationshipProperties.cover(pageCount: relationshipSpace.pageCount)
  }

  /// Keeps memory that a running statement may still read until ``reclaimMemory()``.
  func retainMemory() {
    outgoing.retired.isQueryRunning = true
    incoming.retired.isQueryRunning = true
  }

  /// Frees the pages of deleted entities and other memory that only a running statement needs.
  func reclaimMemory() {
    outgoing.retired.isQueryRunning = false
    incoming.retired.isQueryRunning = false
    writtenNodes = nil
    for page in nodeSpace.takeEmptiedPages() {
      labelSetOfNode.release(page: page)
      outgoing.lists.release(page: page)
      incoming.lists.release(page: page)
      nodeProperties.release(page: page)
    }
    for page in relationshipSpace.takeEmptiedPages() {
      relationships.release(page: page)
      relationshipProperties.release(page: page)
    }
  }

  // Copying the store.

  /// A store with the same nodes, relationships and indexes, for ``swapContents(with:)``.
  func copyContents() -> GraphStore {
    let copy = GraphStore()
    copy.labelSets = labelSets
    copy.catchUp(with: self)
    for number in nodeNumbers {
      let id = NodeID(number: UInt32(number))
      copy.put(id, labelSet: labelSetOfNode[number], properties: properties(of: id))
    }
    for number in relationshipNumbers {
      let id = RelationshipID(number: UInt32(number))
      let (start, end) = ends(of: id)
      copy.put(
        id, type: relationships[number].type, from: start, to: end, properties: properties(of: id))
    }
    copy.indexes = indexes
    return copy
  }

  /// Adds the IDs, labels and types that another store has assigned, without any entities.
  private func catchUp(with other: GraphStore) {
    reserve(nodes: other.nextNode)
    reserve(relationships: other.nextRelationship)
    while scans.count < other.scans.count { scans.append(NumberList()) }
    while countOfLabelSet.count < other.countOfLabelSet.count { countOfLabelSet.append(0) }
    while countOfType.count < other.countOfType.count { countOfType.append(0) }
  }

  /// Exchanges nodes, relationships and indexes with a copy. The name tables stay, so compiled
  /// plans remain valid.
  /// - Precondition: no index has been created or dropped since the copy was made.
  func swapContents(with copy: GraphStore) {
    version &+= 1
    copy.catchUp(with: self)
    swap(&nodeSpace, &copy.nodeSpace)
    swap(&labelSetOfNode, &copy.labelSetOfNode)
    outgoing.swapContents(with: copy.outgoing)
    incoming.swapContents(with: copy.incoming)
    swap(&nodeProperties, &copy.nodeProperties)
    swap(&nodeCount, &copy.nodeCount)
    swap(&countOfLabelSet, &copy.countOfLabelSet)
    swap(&relationshipSpace, &copy.relationshipSpace)
    swap(&relationships, &copy.relationships)
    swap(&relationshipProperties, &copy.relationshipProperties)
    swap(&relationshipCount, &copy.relationshipCount)
    swap(&countOfType, &copy.countOfType)
    swap(&loopCounts, &copy.loopCounts)
    swap(&scans, &copy.scans)
    swap(&indexes, &copy.indexes)
  }
}
