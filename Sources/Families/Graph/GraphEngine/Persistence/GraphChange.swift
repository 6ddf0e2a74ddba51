import EngineAPI

/// An entry of a log record: the committed state of an entity, or a schema change.
///
/// A record is a list of entries and is applied atomically:
///
/// | kind | payload |
/// | --- | --- |
/// | 0 node | number, labels, properties (name, value) |
/// | 1 node deleted | number |
/// | 2 relationship | number, type, start, end, properties |
/// | 3 relationship deleted | number |
/// | 4 index, 5 constraint | its definition |
/// | 6 index dropped, 7 constraint dropped | its name |
/// | 8 numbers | the next free node and relationship numbers |
/// | 9 transaction ID | the last committed transaction; only on the servers of a cluster |
///
/// Integers are varints, and names are length-prefixed. Names are stored as text because their
/// token IDs are reassigned on every load.
enum GraphChange: Sendable {
  case node(NodeID, labels: [String], properties: [GraphMap.Entry])
  case nodeDeleted(NodeID)
  case relationship(
    RelationshipID, type: String, from: NodeID, to: NodeID, properties: [GraphMap.Entry])
  case relationshipDeleted(RelationshipID)
  case index(IndexDefinition)
  case constraint(ConstraintDefinition)
  case indexDropped(String)
  case constraintDropped(String)
  case numbers(nodes: Int, relationships: Int)
  case transactionID(Int)

  // Encoding.

  func append(to bytes: inout [UInt8]) {
    func head(_ kind: UInt8, _ number: UInt32) {
      bytes.append(kind)
      bytes.append(number: number)
    }
    switch self {
    case .node(let id, let labels, let properties):
      head(0, id.number)
      bytes.append(list: labels) { $0.append(text: $1) }
      Self.append(properties, to: &bytes)
    case .nodeDeleted(let id): head(1, id.number)
    case .relationship(let id, let type, let start, let end, let properties):
      head(2, id.number)
      bytes.append(text: type)
      bytes.append(number: start.number)
      bytes.append(number: end.number)
      Self.append(properties, to: &bytes)
    case .relationshipDeleted(let id): head(3, id.number)
    case .index(let index):
      bytes.append(4)
      Self.append(index, to: &bytes)
    case .constraint(let constraint):
      bytes.append(5)
      Self.append(constraint, to: &bytes)
    case .indexDropped(let name):
      bytes.append(6)
      bytes.append(text: name)
    case .constraintDropped(let name):
      bytes.append(7)
      bytes.append(text: name)
    case .numbers(let nodes, let relationships):
      bytes.append(8)
      bytes.append(number: nodes)
      bytes.append(number: relationships)
    case .transactionID(let id):
      bytes.append(9)
      bytes.append(number: id)
    }
  }

  private static func append(_ properties: [GraphMap.Entry], to bytes: inout [UInt8]) {
    bytes.append(list: properties) { bytes, entry in
      bytes.append(text: entry.name)
      entry.value.appendStored(to: &bytes)
    }
  }

  private static func append(_ index: IndexDefinition, to bytes: inout [UInt8]) {
    bytes.append(text: index.name)
    bytes.append(text: index.kind.rawValue)
    bytes.append(flag: index.isForRelationships)
    bytes.append(list: index.labels) { $0.append(text: $1) }
    bytes.append(list: index.keys) { $0.append(text: $1) }
    bytes.append(text: index.constraint ?? "")
    bytes.append(list: index.options.sorted { $0.key < $1.key }) { bytes, option in
      bytes.append(text: option.key)
      bytes.append(text: option.value)
    }
  }

  private static func append(_ constraint: ConstraintDefinition, to bytes: inout [UInt8]) {
    bytes.append(text: constraint.name)
    bytes.append(text: constraint.kind.name)
    if case .hasType(let type) = constraint.kind { bytes.append(text: type) }
    bytes.append(flag: constraint.isForRelationships)
    bytes.append(text: constraint.label)
    bytes.append(list: constraint.keys) { $0.append(text: $1) }
  }

  // Decoding.

  static func changes(in payload: [UInt8]) throws(RecordError) -> [GraphChange] {
    let result = payload.withUnsafeBytes { bytes -> Result<[GraphChange], RecordError> in
      var reader = RecordReader(bytes)
      var changes: [GraphChange] = []
      do throws(RecordError) {
        while !reader.isAtEnd { changes.append(try GraphChange(reading: &reader)) }
        return .success(changes)
      } catch { return .failure(error) }
    }
    return try result.get()
  }

  private init(reading reader: inout RecordReader) throws(RecordError) {
    switch try reader.byte() {
    case 0:
      let id = NodeID(number: try reader.number())
      let labels = try reader.list { (reader) throws(RecordError) in try reader.text() }
      self = .node(id, labels: labels, properties: try Self.properties(&reader))
    case 1: self = .nodeDeleted(NodeID(number: try reader.number()))
    case 2:
      let id = RelationshipID(number: try reader.number())
      let type = try reader.text()
      let start = NodeID(number: try reader.number())
      let end = NodeID(number: try reader.number())
      self = .relationship(
        id, type: type, from: start, to: end, properties: try Self.properties(&reader))
    case 3: self = .relationshipDeleted(RelationshipID(number: try reader.number()))
    case 4: self = .index(try Self.index(&reader))
    case 5: self = .constraint(try Self.constraint(&reader))
    case 6: self = .indexDropped(try reader.text())
    case 7: self = .constraintDropped(try reader.text())
    case 8:
      let nodes: Int = try reader.number()
      self = .numbers(nodes: nodes, relationships: try reader.number())
    case 9: self = .transactionID(try reader.number())
    default: throw reader.makeError("unknown kind of change")
    }
  }

  private static func properties(_ reader: inout RecordReader) throws(RecordError) -> [GraphMap
    .Entry]
  {
    try reader.list { (reader) throws(RecordError) in
      let name = try reader.text()
      return GraphMap.Entry(name: name, value: try GraphValue(readingStored: &reader))
    }
  }

  private static func index(_ reader: inout RecordReader) throws(RecordError) -> IndexDefinition {
    let name = try reader.text()
    guard let kind = IndexDefinition.Kind(rawValue: try reader.text()) else {
      throw reader.makeError("unknown kind of index")
    }
    let isForRelationships = try reader.flag()
    let labels = try reader.list { (reader) throws(RecordError) in try reader.text() }
    let keys = try reader.list { (reader) throws(RecordError) in try reader.text() }
    let constraint = try reader.text()
    let options = try reader.list { (reader) throws(RecordError) in
      (try reader.text(), try reader.text())
    }
    return IndexDefinition(
      name: name, kind: kind, isForRelationships: isForRelationships, labels: labels, keys: keys,
      constraint: constraint.isEmpty ? nil : constraint,
      options: Dictionary(options) { $1 })
  }

  private static func constraint(_ reader: inout RecordReader) throws(RecordError)
    -> ConstraintDefinition
  {
    let name = try reader.text()
    let kind: ConstraintDefinition.Kind
    switch try reader.text() {
    case "UNIQUENESS": kind = .isUnique
    case "PROPERTY_EXISTENCE": kind = .exists
    case "KEY": kind = .isKey
    case "PROPERTY_TYPE": kind = .hasType(try reader.text())
    default: throw reader.makeError("unknown kind of constraint")
    }
    let isForRelationships = try reader.flag()
    let label = try reader.text()
    return ConstraintDefinition(
      name: name, kind: kind, isForRelationships: isForRelationships, label: label,
      keys: try reader.list { (reader) throws(RecordError) in try reader.text() })
  }
}

extension GraphStore {
  /// Replays one logged change.
  func apply(_ change: GraphChange) {
    switch change {
    case .node(let id, let labels, let properties):
      put(id, labelSet: labelSet(labels), properties: stored(properties))
    case .nodeDeleted(let id): if contains(id) { remove(id) }
    case .relationship(let id, let type, let start, let end, let properties):
      put(id, type: types.intern(type), from: start, to: end, properties: stored(properties))
    case .relationshipDeleted(let id): if contains(id) { remove(id) }
    case .index(let definition): add(definition)
    case .constraint(let definition):
      constraints.append(definition)
      schemaVersion += 1
    case .indexDropped(let name):
      indexes.removeAll { $0.definition.name.isSameName(as: name) }
      schemaVersion += 1
    case .constraintDropped(let name):
      constraints.removeAll { $0.name.isSameName(as: name) }
      schemaVersion += 1
    case .numbers(let nodes, let relationships):
      reserve(nodes: nodes)
      reserve(relationships: relationships)
    case .transactionID(let id): transactionID = id
    }
  }

  private func stored(_ entries: [GraphMap.Entry]) -> [Property] {
    entries.map { Property(key: keys.intern($0.name), value: $0.value) }
  }

  // Encodes an entity's current state without building a ``GraphChange``, because a commit may
  // contain a million entities.

  func appendChange(of id: NodeID, to bytes: inout [UInt8]) {
    guard contains(id) else { return GraphChange.nodeDeleted(id).append(to: &bytes) }
    let names = labelSets[Int(labelSetOfNode[Int(id.number)])]
    bytes.append(0)
    Varint.append(UInt64(id.number), to: &bytes)
    bytes.append(count: names.count)
    for name in names { Self.append(labels[name], to: &bytes) }
    append(nodeProperties[Int(id.number)], to: &bytes)
  }

  func appendChange(of id: RelationshipID, to bytes: inout [UInt8]) {
    guard contains(id) else { return GraphChange.relationshipDeleted(id).append(to: &bytes) }
    let relationship = relationships[Int(id.number)]
    var type = types[relationship.type]
    type.withUTF8 { type in
      bytes.append(atMost: 1 + 4 * Varint.sizeBytesMax + type.count) { change in
        change.put(2)
        change.put(varint: UInt64(id.number))
        change.put(sized: UnsafeRawBufferPointer(type))
        change.put(varint: UInt64(relationship.start))
        change.put(varint: UInt64(relationship.end))
      }
    }
    append(relationshipProperties[Int(id.number)], to: &bytes)
  }

  private static func append(_ name: String, to bytes: inout [UInt8]) {
    bytes.append(count: name.utf8.count)
    bytes.append(contentsOf: name.utf8)
  }

  private func append(_ properties: PropertyList, to bytes: inout [UInt8]) {
    bytes.append(count: properties.items.count)
    for property in properties.items {
      Self.append(keys[property.key], to: &bytes)
      property.appendStored(to: &bytes)
    }
  }
}
