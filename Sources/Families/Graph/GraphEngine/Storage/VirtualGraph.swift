import EngineAPI

/// Virtual nodes and relationships that a query creates for its result. They are not stored, cannot
/// be matched, and are discarded when the next statement starts.
struct VirtualGraph {
  /// The first virtual ID. All stored entities have lower IDs.
  static let firstNumber: UInt32 = 0xF000_0000
  static let countMax = 10_000_000

  struct Node {
    var labels: [String]
    var properties: [Property]
  }

  struct Relationship {
    var type: String
    var start: NodeID
    var end: NodeID
    var properties: [Property]
  }

  private var nodes: [Node] = []
  private var relationships: [Relationship] = []

  var isEmpty: Bool { nodes.isEmpty && relationships.isEmpty }

  subscript(id: NodeID) -> Node? {
    guard id.isVirtual else { return nil }
    let index = Int(id.number - Self.firstNumber)
    return index < nodes.count ? nodes[index] : nil
  }

  subscript(id: RelationshipID) -> Relationship? {
    guard id.isVirtual else { return nil }
    let index = Int(id.number - Self.firstNumber)
    return index < relationships.count ? relationships[index] : nil
  }

  private func number(after count: Int) throws(EngineError) -> UInt32 {
    guard count < Self.countMax else {
      throw EngineError(
        "LimitExceeded", .limit, "a query can create at most \(Self.countMax) virtual nodes")
    }
    return Self.firstNumber + UInt32(count)
  }

  mutating func add(_ node: Node) throws(EngineError) -> NodeID {
    let id = NodeID(number: try number(after: nodes.count))
    nodes.append(node)
    return id
  }

  /// - Parameter id: an ID returned by ``add(_:)``.
  mutating func replace(_ id: NodeID, with node: Node) {
    nodes[Int(id.number - Self.firstNumber)] = node
  }

  mutating func add(_ relationship: Relationship) throws(EngineError) -> RelationshipID {
    let id = RelationshipID(number: try number(after: relationships.count))
    relationships.append(relationship)
    return id
  }
}

extension NodeID {
  /// Whether this is the ID of a virtual node.
  @inline(__always)
  var isVirtual: Bool { number >= VirtualGraph.firstNumber }
}

extension RelationshipID {
  @inline(__always)
  var isVirtual: Bool { number >= VirtualGraph.firstNumber }
}

extension GraphStore {
  /// Whether the node exists, either stored or virtual.
  func isKnown(_ id: NodeID) -> Bool { contains(id) || virtual[id] != nil }

  func isKnown(_ id: RelationshipID) -> Bool { contains(id) || virtual[id] != nil }
}
