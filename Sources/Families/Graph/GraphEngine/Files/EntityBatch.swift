import EngineAPI

/// A batch of `\import`: nodes or relationships with typed properties, attached to a call of
/// `db.import.batch()`.
///
///     keys │ entity, one value for each key │ entity, … │ …
///
/// Values are in their stored encoding, and a null sets no property.
struct EntityBatch {
  private enum Entity: UInt8 {
    case node, nodeWithPreviousLabels
    /// Followed by its type, and the ID space and identifier of each end.
    case relationship
  }

  /// A URL, so that no file has this name.
  private static let attachmentName = "import://batch"

  private var bytes: [UInt8] = []

  init(keys: [String], capacity: Int) {
    bytes.reserveCapacity(capacity)
    bytes.append(list: keys) { $0.append(text: $1) }
  }

  var statement: RawStatement {
    let call = Array("CALL \(Self.procedure.name)();".utf8)
    return .text(AttachedFiles.joined(call, [(Self.attachmentName, bytes)]))
  }

  /// - Parameter labels: nil for those of the previous node.
  mutating func beginNode(labels: [String]?) {
    bytes.append((labels == nil ? Entity.nodeWithPreviousLabels : .node).rawValue)
    if let labels { bytes.append(list: labels) { $0.append(text: $1) } }
  }

  mutating func beginRelationship(type: String, ends: [(space: String, id: GraphValue)]) {
    assert(ends.count == 2, "a relationship has a start and an end")
    bytes.append(Entity.relationship.rawValue)
    bytes.append(text: type)
    for end in ends {
      bytes.append(text: end.space)
      append(end.id)
    }
  }

  mutating func append(_ value: GraphValue) { value.appendStored(to: &bytes) }

  mutating func append(text: UnsafeBufferPointer<UInt8>) {
    GraphValue.appendStored(text: text, to: &bytes)
  }

  static let procedure = GraphProcedure(
    name: "db.import.batch", summary: "one batch of a table that \\import is loading", columns: [],
    isWriting: true
  ) { (_, frame, _) throws(EngineError) in
    guard let content = frame.context.files.attachment(named: attachmentName) else {
      throw .argument("db.import.batch() is internal; use \\import to load a file")
    }
    try content.withUnsafeBufferPointer { (bytes) throws(EngineError) in
      var reader = Reader(record: RecordReader(UnsafeRawBufferPointer(bytes)), frame: frame)
      try reader.createAll()
    }
  }

  private struct Reader {
    var record: RecordReader
    let frame: Frame
    var names: [String] = []
    /// A name is interned when it first has a value.
    var keys: [UInt32?] = []

    mutating func createAll() throws(EngineError) {
      names = try texts()
      keys = names.map { _ in nil }
      let transaction = frame.context.transaction
      var previous: UInt32?
      while !record.isAtEnd {
        try frame.context.step()
        let entity = Entity(
          rawValue: try read { (record) throws(RecordError) in try record.byte() })
        if entity == .relationship {
          let type = frame.store.types.intern(try text())
          let (start, end) = (try node(), try node())
          _ = try transaction.createRelationship(
            type, from: start, to: end, properties: try properties())
        } else {
          if entity == .node { previous = frame.store.labelSet(try texts()) }
          let labelSet = previous ?? frame.store.labelSet([])
          _ = try transaction.createNode(labelSet: labelSet, properties: try properties())
        }
      }
    }

    private mutating func properties() throws(EngineError) -> [Property] {
      var properties: [Property] = []
      properties.reserveCapacity(keys.count)
      for index in keys.indices {
        let value = try value()
        if value.isNull { continue }
        let key = keys[index] ?? frame.store.keys.intern(names[index])
        keys[index] = key
        // If two columns have one name, the later one wins.
        if let earlier = properties.firstIndex(where: { $0.key == key }) {
          properties.remove(at: earlier)
        }
        properties.append(Property(key: key, value: try QueryCompiler.storable(value)))
      }
      return properties
    }

    private mutating func node() throws(EngineError) -> NodeID {
      let space = try text()
      return try ImportedNodes.find(try value(), in: .text(space), frame.store)
    }

    private mutating func value() throws(EngineError) -> GraphValue {
      try read { (record) throws(RecordError) in try GraphValue(readingStored: &record) }
    }

    private mutating func text() throws(EngineError) -> String {
      try read { (record) throws(RecordError) in try record.text() }
    }

    private mutating func texts() throws(EngineError) -> [String] {
      try read { (record) throws(RecordError) in
        try record.list { (record) throws(RecordError) in try record.text() }
      }
    }

    private mutating func read<Value>(_ body: (inout RecordReader) throws(RecordError) -> Value)
      throws(EngineError) -> Value
    {
      do throws(RecordError) { return try body(&record) } catch {
        throw .argument("The batch is damaged: \(error.reason)")
      }
    }
  }
}
