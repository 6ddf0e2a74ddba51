import EngineAPI

/// Property and element access on nodes, relationships, maps and other composite values.
enum Entities {
  /// Evaluates the property access `owner.name`.
  static func property(_ name: String, _ key: UInt32, of owner: GraphValue, _ frame: Frame)
    throws(EngineError) -> GraphValue
  {
    switch owner {
    case .null: return .null
    case .node(let id):
      if let made = frame.store.virtual[id] { return value(of: key, in: made.properties) }
      guard frame.store.contains(id) else { throw .deleted("Node with id \(id.number)") }
      return frame.store.value(of: key, id)
    case .relationship(let id):
      if let made = frame.store.virtual[id] { return value(of: key, in: made.properties) }
      guard frame.store.contains(id) else { throw .deleted("Relationship with id \(id.number)") }
      return frame.store.value(of: key, id)
    case .map(let map): return map[name] ?? .null
    case .temporal(let value):
      guard let part = value[name] else {
        throw .argument("No such field: \(name)")
      }
      return part
    case .point(let point):
      guard let part = point[name] ?? point[name.lowercased()] else {
        throw .argument("Field: \(name) is not available on point: \(point.text)")
      }
      return part
    default:
      throw .type(
        "Type mismatch: expected a map, node or relationship but was \(owner.typeName)")
    }
  }

  private static func value(of key: UInt32, in properties: [Property]) -> GraphValue {
    properties.first { $0.key == key }?.value ?? .null
  }

  /// Evaluates the subscript `owner[index]`.
  static func element(of owner: GraphValue, at index: GraphValue, _ frame: Frame)
    throws(EngineError) -> GraphValue
  {
    if owner.isNull || index.isNull { return .null }
    switch (owner, index) {
    case (.list(let values), .integer(let position)):
      let offset = position < 0 ? Int64(values.count) + position : position
      return values.indices.contains(Int(clamping: offset)) ? values[Int(offset)] : .null
    case (.bytes, _): return try element(of: owner.unpacked, at: index, frame)
    case (.list, _): throw .type("Cannot access a list with \(index.typeNameWithArticle)")
    case (.map, .text(let name)), (.node, .text(let name)), (.relationship, .text(let name)):
      let name = String(decoding: name, as: UTF8.self)
      return try property(name, frame.store.keys.number(of: name) ?? .max, of: owner, frame)
    case (.map, _), (.node, _), (.relationship, _):
      throw .type(
        "Cannot access \(owner.typeNameWithArticle.lowercased()) with \(index.typeNameWithArticle)")
    default:
      throw .type("`\(ValueText.excerpt(of: owner))` is not a collection or a map")
    }
  }

  /// All properties of a map, node or relationship, in the order in which they were set.
  static func properties(of owner: GraphValue, _ frame: Frame) throws(EngineError) -> GraphMap {
    switch owner {
    case .map(let map): return map
    case .node(let id):
      guard frame.store.isKnown(id) else { throw .deleted("Node with id \(id.number)") }
      return frame.store.map(of: frame.store.properties(of: id))
    case .relationship(let id):
      guard frame.store.isKnown(id) else { throw .deleted("Relationship with id \(id.number)") }
      return frame.store.map(of: frame.store.properties(of: id))
    default: throw .type("Expected a map, node or relationship but was \(owner.typeName)")
    }
  }
}

extension GraphStore {
  func map(of properties: [Property]) -> GraphMap {
    GraphMap(entries: properties.map { .init(name: keys[$0.key], value: $0.value) })
  }

  func type(of id: RelationshipID) -> String {
    if id.isVirtual { return virtual[id]?.type ?? "" }
    return types[relationships[Int(id.number)].type]
  }

  func ends(of id: RelationshipID) -> (start: NodeID, end: NodeID) {
    if id.isVirtual {
      let none = NodeID(number: .max)
      return virtual[id].map { ($0.start, $0.end) } ?? (none, none)
    }
    let relationship = relationships[Int(id.number)]
    return (NodeID(number: relationship.start), NodeID(number: relationship.end))
  }
}
