import EngineAPI

/// Assigns IDs to Avro schemas and stores them in the `_schemas` topic, as Confluent's Schema
/// Registry does. Each value starts with its schema ID:
///
///     00 │ 00 00 00 01 │ 02 06 74 65 61 …
///     ── │ ─────────── │ ────────────────
///        │ schema ID   │ Avro
final class SchemaRegistry {
  static let topicName = "_schemas"

  private struct Entry {
    var id: Int32
    /// The subject name, such as `orders-value`.
    var subject: String
    var version: Int
    var text: String
    var schema: AvroSchema?
  }

  private var entries: [Entry] = []
  /// The offset up to which `_schemas` has been read.
  private var offset: Int64 = 0

  var count: Int { entries.count }

  /// Reads the records appended to `_schemas` since the last refresh.
  func refresh(_ broker: Broker) throws(EngineError) {
    guard let log = broker.topics[Self.topicName]?.partitions.first else {
      if offset > 0 { (entries, offset) = ([], 0) }
      return
    }
    try log.checkLeader()
    if log.endOffset < offset { (entries, offset) = ([], 0) }
    while offset < log.lastStableOffset {
      let fetched = try log.fetch(
        from: max(offset, log.startOffset), isCommittedOnly: true, limit: .init(recordCount: 1000))
      for message in fetched.messages { load(message) }
      guard fetched.nextOffset > offset else { return }
      offset = fetched.nextOffset
    }
  }

  private func load(_ message: Message) {
    guard let value = message.value, let json = try? JSON(parsing: value),
      let subject = json["subject"]?.stringValue, let text = json["schema"]?.stringValue,
      case .number(let id)? = json["id"], let number = Int32(id)
    else { return }
    var entry = Entry(id: number, subject: subject, version: 1, text: text)
    if case .number(let version)? = json["version"] { entry.version = Int(version) ?? 1 }
    entry.schema = (try? JSON(parsing: text)).flatMap { AvroSchema($0) }
    entries.append(entry)
  }

  /// Returns the columns of the latest value schema for a topic.
  func columns(of topic: String) -> [QueryType.Member]? {
    let entry = entries.last { $0.subject == Self.subject(topic) }
    guard case .structure(let members)? = entry?.schema?.queryType else { return nil }
    return members
  }

  /// Returns the columns of the latest schema with these names that a statement registered.
  func columns(of topic: String, named names: [String]) -> [QueryType.Member]? {
    for entry in entries.reversed() where entry.subject == Self.subject(topic) {
      let members = AvroSchema.members(ofGenerated: (try? JSON(parsing: entry.text)) ?? .null)
      if members.map(\.name) == names, AvroSchema.text(of: members) == entry.text { return members }
    }
    return nil
  }

  func schemaID(of text: String, topic: String) -> Int32? {
    entries.last { $0.subject == Self.subject(topic) && $0.text == text }?.id
  }

  private static func subject(_ topic: String) -> String { "\(topic)-value" }

  /// Registers a schema and returns its ID. Identical schemas share one ID across topics.
  func stage(
    _ text: String, topic: String, _ broker: Broker, in set: inout ChangeSet
  ) throws(EngineError) -> Int32 {
    if let number = schemaID(of: text, topic: topic) { return number }
    let subject = Self.subject(topic)
    let number =
      entries.first { $0.text == text }?.id ?? (entries.map(\.id).max() ?? 0) &+ 1
    let version = (entries.filter { $0.subject == subject }.map(\.version).max() ?? 0) + 1
    let key: JSON = [
      "keytype": "SCHEMA", "subject": .string(subject), "version": .int(version), "magic": 1,
    ]
    let value: JSON = [
      "subject": .string(subject), "version": .int(version), "id": .int(number),
      "schema": .string(text), "deleted": false,
    ]
    let message = Message(
      timestamp: broker.now, key: Array(key.serialized().utf8),
      value: Array(value.serialized().utf8))
    var own = broker.topics[Self.topicName]
    if own == nil {
      own = try broker.newTopic(
        Self.topicName, partitionCount: 1,
        configuration: [.init(name: "cleanup.policy", value: "compact")],
        number: broker.nextTopicNumber + set.newTopics.count, in: &set)
    }
    try broker.stage([message], for: own?.partitions.first, in: &set)
    return number
  }

  // MARK: - Values

  /// Decodes an Avro value to JSON; nil if it is malformed or its schema is unknown.
  func json(of bytes: [UInt8]) -> JSON? {
    guard bytes.count >= 5, bytes[0] == 0 else { return nil }
    let number = bytes[1..<5].reduce(Int32(0)) { $0 << 8 | Int32($1) }
    guard let schema = entries.first(where: { $0.id == number })?.schema else { return nil }
    return AvroReader.value(bytes[5...], schema)
  }

  /// Returns the prefix of an Avro value: a zero magic byte and the schema ID.
  static func header(_ number: Int32) -> [UInt8] {
    [0] + (0..<4).map { UInt8(truncatingIfNeeded: number >> (24 - 8 * $0)) }
  }
}

/// Registries are compared by identity, so that `QuerySource` can be equatable.
extension SchemaRegistry: Equatable {
  static func == (a: SchemaRegistry, b: SchemaRegistry) -> Bool { a === b }
}
