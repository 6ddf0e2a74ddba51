import EngineAPI

/// Numbers for the schemas of Avro values. They are kept in the topic `_schemas`, as Confluent's
/// registry keeps them, and each value says the number of its own:
///
///     00 │ 00 00 00 01 │ 02 06 74 65 61 …
///     ── │ ─────────── │ ────────────────
///        │ number      │ Avro
final class SchemaRegistry {
  static let topicName = "_schemas"

  private struct Entry {
    var number: Int32
    /// `orders-value`
    var subject: String
    var version: Int
    var text: String
    var schema: AvroSchema?
  }

  private var entries: [Entry] = []
  /// How far the topic has been read.
  private var offset: Int64 = 0

  var count: Int { entries.count }

  /// Takes up what the topic has got since.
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
      for message in fetched.messages { note(message) }
      guard fetched.nextOffset > offset else { return }
      offset = fetched.nextOffset
    }
  }

  private func note(_ message: Message) {
    guard let value = message.value, let json = try? JSON(parsing: value),
      let subject = json["subject"]?.stringValue, let text = json["schema"]?.stringValue,
      case .number(let id)? = json["id"], let number = Int32(id)
    else { return }
    var entry = Entry(number: number, subject: subject, version: 1, text: text)
    if case .number(let version)? = json["version"] { entry.version = Int(version) ?? 1 }
    entry.schema = (try? JSON(parsing: text)).flatMap { AvroSchema($0) }
    entries.append(entry)
  }

  /// The columns of the newest schema of a topic's values.
  func columns(of topic: String) -> [QueryType.Member]? {
    let entry = entries.last { $0.subject == Self.subject(topic) }
    guard case .structure(let members)? = entry?.schema?.queryType else { return nil }
    return members
  }

  func number(of text: String, topic: String) -> Int32? {
    entries.last { $0.subject == Self.subject(topic) && $0.text == text }?.number
  }

  private static func subject(_ topic: String) -> String { "\(topic)-value" }

  /// Gives a schema a number. The same schema has the same one for all topics.
  func stage(
    _ text: String, topic: String, _ broker: Broker, in set: inout ChangeSet
  ) throws(EngineError) -> Int32 {
    if let number = number(of: text, topic: topic) { return number }
    let subject = Self.subject(topic)
    let number =
      entries.first { $0.text == text }?.number ?? (entries.map(\.number).max() ?? 0) &+ 1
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

  /// A value as JSON; nil if it is none, or its schema is not known.
  func json(of bytes: [UInt8]) -> JSON? {
    guard bytes.count >= 5, bytes[0] == 0 else { return nil }
    let number = bytes[1..<5].reduce(Int32(0)) { $0 << 8 | Int32($1) }
    guard let schema = entries.first(where: { $0.number == number })?.schema else { return nil }
    return AvroReader.value(bytes[5...], schema)
  }

  /// The bytes in front of a value.
  static func head(_ number: Int32) -> [UInt8] {
    [0] + (0..<4).map { UInt8(truncatingIfNeeded: number >> (24 - 8 * $0)) }
  }
}

/// A source is the same with the same registry.
extension SchemaRegistry: Equatable {
  static func == (a: SchemaRegistry, b: SchemaRegistry) -> Bool { a === b }
}
