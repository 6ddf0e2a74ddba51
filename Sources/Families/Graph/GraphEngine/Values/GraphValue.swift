/// A value of Cypher.
///
/// Whatever takes more than eight bytes lies elsewhere, so that a value fits into two words and
/// rows are copied fast.
enum GraphValue: Sendable {
  case null
  case boolean(Bool)
  case integer(Int64)
  case float(Double)
  /// UTF-8.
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

  /// The list of integers that a byte array stands for; any other value is returned unchanged.
  var unpacked: GraphValue {
    if case .bytes(let bytes) = self { .list(bytes.map { .integer(Int64($0)) }) } else { self }
  }

  /// What Neo4j calls the type in its messages.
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

/// The number of a node, given out once.
struct NodeID: Hashable, Comparable, Sendable {
  var number: UInt32

  static func < (a: NodeID, b: NodeID) -> Bool { a.number < b.number }
}

/// The number of a relationship, given out once.
struct RelationshipID: Hashable, Comparable, Sendable {
  var number: UInt32

  static func < (a: RelationshipID, b: RelationshipID) -> Bool { a.number < b.number }
}

/// Names with values, in the order in which they were given.
struct GraphMap: Sendable {
  struct Entry: Sendable {
    var name: String
    var value: GraphValue
  }

  var entries: [Entry] = []

  subscript(name: String) -> GraphValue? { entries.first { $0.name == name }?.value }

  /// Sets a value; the last one of a name counts.
  mutating func set(_ name: String, _ value: GraphValue) {
    if let index = entries.firstIndex(where: { $0.name == name }) {
      entries[index].value = value
    } else {
      entries.append(Entry(name: name, value: value))
    }
  }
}

/// Nodes and relationships in turn, as they follow each other.
struct GraphPath: Sendable, Equatable {
  /// `node, relationship, node, …`: an odd count.
  private(set) var numbers: [UInt32]

  init(from node: NodeID) { numbers = [node.number] }

  init(numbers: [UInt32]) { self.numbers = numbers }

  mutating func append(_ relationship: RelationshipID, to node: NodeID) {
    numbers.append(relationship.number)
    numbers.append(node.number)
  }

  /// How many relationships it has.
  var length: Int { numbers.count / 2 }

  var nodes: [NodeID] {
    stride(from: 0, to: numbers.count, by: 2).map { NodeID(number: numbers[$0]) }
  }

  var relationships: [RelationshipID] {
    stride(from: 1, to: numbers.count, by: 2).map { RelationshipID(number: numbers[$0]) }
  }
}
