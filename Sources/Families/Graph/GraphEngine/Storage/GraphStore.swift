/// A property of a node or a relationship.
struct Property: Sendable {
  /// Its name in ``GraphStore/keys``.
  var key: UInt32
  var value: GraphValue
}

/// A property graph in memory: what is there now, whoever has changed it.
///
///     nodes          0        1        2          labels, links out, links in, properties
///                    │
///                    └─► links out: [rel 0 → node 2] [rel 3 → node 1]      (``AdjacencyList``)
///     relationships  0: node 0 ─KNOWS─► node 2
///
/// Invariants:
/// 1. A link is in the lists of both of its nodes, or in none.
/// 2. Numbers are given out in order and never twice, but for those of a transaction taken back.
/// 3. Lists of links, label scans and indexes follow from the records alone: two graphs with the
///    same
///    records are read in the same order.
final class GraphStore {
  /// The label set of a node that is gone.
  static let deletedMark = UInt32.max

  var labels = NameTable()
  var types = NameTable()
  var keys = NameTable()

  /// Sets of labels, each by the names' order; number 0 is the empty one.
  private(set) var labelSets: [[UInt32]] = [[]]
  private var labelSetNumbers: [[UInt32]: UInt32] = [[]: 0]

  // Nodes.
  private(set) var labelSetOfNode = RawColumn<UInt32>()
  private(set) var outgoing = RawColumn<AdjacencyList>()
  private(set) var incoming = RawColumn<AdjacencyList>()
  private(set) var nodeProperties = RawColumn<PropertyList>()
  private(set) var nodeCount = 0
  private(set) var countOfLabelSet = [0]
  /// The first node that was written, or that gained or lost an outgoing relationship, since this
  /// was last cleared.
  var firstChangedNode: UInt32?

  // Relationships.
  struct Relationship {
    /// Stays readable when the relationship is gone.
    var type: UInt32
    var start: UInt32
    var end: UInt32
    var isDeleted: Bool
  }

  private(set) var relationships = RawColumn<Relationship>()
  private(set) var relationshipProperties = RawColumn<PropertyList>()
  private(set) var relationshipCount = 0
  private(set) var countOfType: [Int] = []
  /// The self-loops of the nodes that have any.
  private(set) var loopCounts: [UInt32: Int] = [:]

  private(set) var scans: [LabelScan] = []
  var indexes: [PropertyIndex] = []
  var constraints: [ConstraintDefinition] = []
  /// Grows with each change of names of labels, indexes and constraints: plans made before may be
  /// bad ones.
  var schemaVersion = 0
  /// Grows with each change of nodes and relationships.
  private(set) var version = 0
  /// The number of transactions that a cluster has committed; 0 outside a cluster.
  var transactionID = 0
  var outgrown = OutgrownLinks()
  /// What the statement that runs has made up.
  var virtual = VirtualGraph()

  deinit {
    outgrown.isWalked = false
    for index in 0..<outgoing.count {
      outgoing.base[index].free(leaving: &outgrown)
      incoming.base[index].free(leaving: &outgrown)
      nodeProperties.base[index].free()
    }
    for index in 0..<relationships.count { relationshipProperties.base[index].free() }
    labelSetOfNode.free()
    outgoing.free()
    incoming.free()
    nodeProperties.free()
    relationships.free()
    relationshipProperties.free()
  }

  // Labels.

  /// The number of a set of labels.
  func labelSet(_ names: [String]) -> UInt32 {
    let numbers = Set(names).sorted().map { labels.intern($0) }
    while scans.count < labels.names.count {
      scans.append(LabelScan())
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
    let set = labelSetOfNode.base[Int(node)]
    guard set != Self.deletedMark else { return false }
    return labelSets[Int(set)].contains(label)
  }

  func scan(of label: String) -> LabelScan? {
    labels.number(of: label).flatMap { Int($0) < scans.count ? scans[Int($0)] : nil }
  }

  // Reading.

  @inline(__always)
  func isThere(_ node: NodeID) -> Bool {
    Int(node.number) < labelSetOfNode.count
      && labelSetOfNode.base[Int(node.number)] != Self.deletedMark
  }

  @inline(__always)
  func isThere(_ relationship: RelationshipID) -> Bool {
    Int(relationship.number) < relationships.count
      && !relationships.base[Int(relationship.number)].isDeleted
  }

  /// Numbers from here on are free.
  var nextNode: Int { labelSetOfNode.count }
  var nextRelationship: Int { relationships.count }

  func value(of key: UInt32, _ node: NodeID) -> GraphValue {
    nodeProperties.base[Int(node.number)].find(key)?.pointee.value ?? .null
  }

  func value(of key: UInt32, _ relationship: RelationshipID) -> GraphValue {
    relationshipProperties.base[Int(relationship.number)].find(key)?.pointee.value ?? .null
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

  // Changing. What calls these keeps the states before, so that all can be taken back.

  /// Puts a node at its number, which may be new.
  func put(_ node: NodeID, labelSet: UInt32, properties: [Property]) {
    version &+= 1
    let index = Int(node.number)
    while labelSetOfNode.count <= index {
      labelSetOfNode.append(Self.deletedMark)
      outgoing.append(AdjacencyList())
      incoming.append(AdjacencyList())
      nodeProperties.append(PropertyList())
    }
    if firstChangedNode == nil { firstChangedNode = node.number }
    let old = labelSetOfNode[index]
    if old != Self.deletedMark { removeFromIndexes(node.number, labelSets[Int(old)]) }
    if old == Self.deletedMark { nodeCount += 1 }
    labelSetOfNode[index] = labelSet
    nodeProperties.base[index].free()
    nodeProperties[index] = PropertyList(properties)
    moveBetweenScans(node.number, from: old, to: labelSet)
    addToIndexes(node.number, labelSets[Int(labelSet)])
  }

  /// - Precondition: it has no relationships.
  func remove(_ node: NodeID) {
    version &+= 1
    let index = Int(node.number)
    let old = labelSetOfNode[index]
    guard old != Self.deletedMark else { return }
    removeFromIndexes(node.number, labelSets[Int(old)])
    labelSetOfNode[index] = Self.deletedMark
    nodeProperties.base[index].free()
    outgoing.base[index].free(leaving: &outgrown)
    incoming.base[index].free(leaving: &outgrown)
    nodeCount -= 1
    moveBetweenScans(node.number, from: old, to: Self.deletedMark)
  }

  private func moveBetweenScans(_ node: UInt32, from old: UInt32, to new: UInt32) {
    guard old != new else { return }
    if old != Self.deletedMark { countOfLabelSet[Int(old)] -= 1 }
    if new != Self.deletedMark { countOfLabelSet[Int(new)] += 1 }
    let before = old == Self.deletedMark ? [] : labelSets[Int(old)]
    let after = new == Self.deletedMark ? [] : labelSets[Int(new)]
    for label in before where !after.contains(label) {
      scans[Int(label)].remove(node) { hasLabel(label, $0) }
    }
    for label in after where !before.contains(label) { scans[Int(label)].insert(node) }
  }

  /// Puts a relationship at its number, which may be new.
  func put(
    _ id: RelationshipID, type: UInt32, from start: NodeID, to end: NodeID, properties: [Property]
  ) {
    version &+= 1
    let index = Int(id.number)
    if firstChangedNode == nil { firstChangedNode = start.number }
    let isNewest = relationships.count <= index
    while relationships.count <= index {
      relationships.append(Relationship(type: 0, start: 0, end: 0, isDeleted: true))
      relationshipProperties.append(PropertyList())
    }
    if relationships[index].isDeleted {
      relationships[index] = Relationship(
        type: type, start: start.number, end: end.number, isDeleted: false)
      outgoing.base[Int(start.number)].insert(
        .init(relationship: id.number, type: type, neighbour: end.number), isNewest: isNewest,
        leaving: &outgrown)
      incoming.base[Int(end.number)].insert(
        .init(relationship: id.number, type: type, neighbour: start.number), isNewest: isNewest,
        leaving: &outgrown)
      relationshipCount += 1
      while countOfType.count <= type { countOfType.append(0) }
      countOfType[Int(type)] += 1
      if start.number == end.number { loopCounts[start.number, default: 0] += 1 }
    } else {
      removeFromIndexes(id)
    }
    relationshipProperties.base[index].free()
    relationshipProperties[index] = PropertyList(properties)
    addToIndexes(id)
  }

  func remove(_ id: RelationshipID) {
    version &+= 1
    let index = Int(id.number)
    let relationship = relationships[index]
    guard !relationship.isDeleted else { return }
    removeFromIndexes(id)
    relationships.base[index].isDeleted = true
    relationshipProperties.base[index].free()
    outgoing.base[Int(relationship.start)].remove(relationship: id.number)
    incoming.base[Int(relationship.end)].remove(relationship: id.number)
    relationshipCount -= 1
    countOfType[Int(relationship.type)] -= 1
    if relationship.start == relationship.end, let count = loopCounts[relationship.start] {
      loopCounts[relationship.start] = count > 1 ? count - 1 : nil
    }
    if firstChangedNode == nil { firstChangedNode = relationship.start }
  }

  /// Gives numbers back that a transaction took and did not keep.
  func truncate(nodes: Int, relationships relationshipNumber: Int) {
    if labelSetOfNode.count > nodes {
      labelSetOfNode.truncate(to: nodes)
      outgoing.truncate(to: nodes)
      incoming.truncate(to: nodes)
      nodeProperties.truncate(to: nodes)
    }
    if relationships.count > relationshipNumber {
      relationships.truncate(to: relationshipNumber)
      relationshipProperties.truncate(to: relationshipNumber)
    }
  }

  /// Makes numbers up to a point taken, as a file says that they once were.
  func reserve(nodes: Int, relationships relationshipNumber: Int) {
    while labelSetOfNode.count < nodes {
      labelSetOfNode.append(Self.deletedMark)
      outgoing.append(AdjacencyList())
      incoming.append(AdjacencyList())
      nodeProperties.append(PropertyList())
    }
    while relationships.count < relationshipNumber {
      relationships.append(Relationship(type: 0, start: 0, end: 0, isDeleted: true))
      relationshipProperties.append(PropertyList())
    }
  }
}
