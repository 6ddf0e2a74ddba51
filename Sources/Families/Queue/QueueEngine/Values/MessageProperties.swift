import Core

/// The properties of a message: those that were set, by AMQP's names.
///
/// **Source:** AMQP 0-9-1, class basic.
struct MessageProperties: Equatable, Sendable {
  /// What a property holds.
  enum Kind {
    case text, octet, timestamp, table
  }

  static let kinds: [(name: String, kind: Kind, summary: String)] = [
    ("content_type", .text, "what the body is: application/json"),
    ("content_encoding", .text, "how the body is packed: gzip"),
    ("headers", .table, "a table of your own, as JSON"),
    ("delivery_mode", .octet, "2: persistent, survives a restart in a durable queue"),
    ("priority", .octet, "larger goes first, in a queue with x-max-priority"),
    ("correlation_id", .text, "which request an answer belongs to"),
    ("reply_to", .text, "the queue where an answer is awaited"),
    ("expiration", .text, "milliseconds after which the message is dead"),
    ("message_id", .text, "tells messages apart, where one may come twice"),
    ("timestamp", .timestamp, "seconds since 1970"),
    ("type", .text, "what kind of message it is"),
    ("user_id", .text, "who sent it; checked against the connection's user"),
    ("app_id", .text, "which program sent it"),
    ("cluster_id", .text, "of no use any more"),
  ]

  var fields: FieldTable = []

  init() {}

  init(_ fields: FieldTable) { self.fields = fields }

  static func kind(of name: String) -> Kind? { kinds.first { $0.name == name }?.kind }

  /// Sets a property that was written as JSON, or as bare text.
  /// - Throws: `usage` where the property has another type.
  mutating func set(_ name: String, _ value: Value) throws(EngineError) {
    guard let kind = Self.kind(of: name) else {
      throw .usage(
        "messages have no property '\(name)'",
        hint: NearestName.hint(name, among: Self.kinds.map(\.name))
          ?? "what is your own belongs into headers={…}")
    }
    fields.set(name, try Self.checked(value, kind, name))
  }

  private static func checked(_ value: Value, _ kind: Kind, _ name: String) throws(EngineError)
    -> Value
  {
    switch (kind, value) {
    case (.text, .text(let text)):
      if text.utf8.count <= 255 { return value }
      throw .usage("property '\(name)' has at most 255 bytes")
    case (.text, .int32), (.text, .int64), (.text, .double): return .text(value.json.serialized())
    case (.octet, .int32(0...255)), (.timestamp, .int32(0...)), (.timestamp, .int64(0...)),
      (.table, .document):
      return value
    case (.octet, .text(let text)):
      if let number = UInt8(text) { return .int32(Int32(number)) }
    case (.timestamp, .text(let text)):
      if let number = Int64(text), number >= 0 { return .int64(number) }
    default: break
    }
    let wanted =
      switch kind {
      case .text: "a text"
      case .octet: "a number from 0 to 255"
      case .timestamp: "seconds since 1970"
      case .table: "a JSON object"
      }
    throw .usage("property '\(name)' is \(wanted), not \(value.json.serialized())")
  }

  var headers: FieldTable {
    get { if case .document(let table)? = fields[field: "headers"] { table } else { [] } }
    set { fields.set("headers", .document(newValue)) }
  }

  var priority: Int { Int(fields[field: "priority"]?.integer ?? 0) }

  var expiration: String? { fields[field: "expiration"]?.string }

  var isPersistent: Bool { fields[field: "delivery_mode"]?.integer == 2 }

  /// The routing keys in a header (CC, BCC).
  /// - Returns: nil if the header is no array.
  func keys(inHeader name: String) -> [String]? {
    guard case .document(let table)? = fields[field: "headers"] else { return [] }
    guard let value = table[field: name] else { return [] }
    guard case .array(let elements) = value else { return nil }
    return elements.compactMap(\.string)
  }
}
