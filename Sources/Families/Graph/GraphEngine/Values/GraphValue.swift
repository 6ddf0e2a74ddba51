/// A Cypher value.
///
/// Payloads larger than eight bytes are stored on the heap, so a value fits in two words and rows
/// are cheap to copy.
enum GraphValue: Sendable {
  case null
  case boolean(Bool)
  case integer(Int64)
  case float(Double)
  /// A string as UTF-8 bytes.
  case text([UInt8])
  case list([GraphValue])
  /// A byte array from a driver. Expressions treat it as a list of integers; see ``unpacked``.
  case bytes([UInt8])
  case map(GraphMap)
  case node(NodeID)
  case relationship(RelationshipID)
  case path(GraphPath)
  indirect case temporal(Temporal)
  indirect case point(Point)

  static func text(_ text: String) -> GraphValue { .text(Array(text.utf8)) }

  var isNull: Bool { if case .null = self { true } else { false } }

  /// Converts a byte array to a list of integers. Any other value is returned unchanged.
  var unpacked: GraphValue {
    if case .bytes(let bytes) = self { .list(bytes.map { .integer(Int64($0)) }) } else { self }
  }

  /// The type's name in Neo4j's error messages.
  var typeName: String {
    switch self {
    case .null: "Null"
    case .boolean: "Boolean"
    case .integer: "Integer"
    case .float: "Float"
    case .text: "String"
    case .list, .bytes: "List"
    case .map: "Map"
    case .node: "Node"
    case .relationship: "Relationship"
    case .path: "Path"
    case .temporal(let value): value.typeName
    case .point: "Point"
    }
  }

  /// The type's name as it is used in a sentence: `a String`, `an Integer`.
  var typeNameWithArticle: String {
    (typeName.first.map("AEIOU".contains) == true ? "an " : "a ") + typeName
  }
}

/// A node's ID. IDs are not reused.
struct NodeID: Hashable, Comparable, Sendable {
  var number: UInt32

  static func < (a: NodeID, b: NodeID) -> Bool { a.number < b.number }
}

/// A relationship's ID. IDs are not reused.
struct RelationshipID: Hashable, Comparable, Sendable {
  var number: UInt32

  static func < (a: RelationshipID, b: RelationshipID) -> Bool { a.number < b.number }
}

/// A map from strings to values that preserves insertion order.
struct GraphMap: Sendable {
  struct Entry: Sendable {
    var name: String
    var value: GraphValue
  }

  var entries: [Entry] = []

  subscript(name: String) -> GraphValue? { entries.first { $0.name.isSameName(as: name) }?.value }

  /// Sets the value for a key, replacing any existing value.
  mutating func set(_ name: String, _ value: GraphValue) {
    if let index = entries.firstIndex(where: { $0.name.isSameName(as: name) }) {
      entries[index].value = value
    } else {
      entries.append(Entry(name: name, value: value))
    }
  }
}

/// A path: an alternating sequence of nodes and relationships.
struct GraphPath: Sendable, Equatable {
  /// The IDs in the order `node, relationship, node, …`. The count is always odd.
  private(set) var numbers: [UInt32]

  init(from node: NodeID) { numbers = [node.number] }

  init(numbers: [UInt32]) { self.numbers = numbers }

  mutating func append(_ relationship: RelationshipID, to node: NodeID) {
    numbers.append(relationship.number)
    numbers.append(node.number)
  }

  /// The number of relationships in the path.
  var length: Int { numbers.count / 2 }

  var nodes: [NodeID] {
    stride(from: 0, to: numbers.count, by: 2).map { NodeID(number: numbers[$0]) }
  }

  var relationships: [RelationshipID] {
    stride(from: 1, to: numbers.count, by: 2).map { RelationshipID(number: numbers[$0]) }
  }
}
