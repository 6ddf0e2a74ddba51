import EngineAPI

/// The properties that are set on a message, keyed by their AMQP names.
///
/// **Source:** AMQP 0-9-1, class basic.
package struct MessageProperties: Equatable, Sendable {
  /// The data type of a property.
  package enum Kind: Sendable {
    case text, octet, timestamp, table
  }

  /// All properties, in wire order.
  package static let kinds: [(name: String, kind: Kind, summary: String)] = [
    ("content_type", .text, "the body's MIME type, such as application/json"),
    ("content_encoding", .text, "the body's encoding, such as gzip"),
    ("headers", .table, "application headers, as JSON"),
    ("delivery_mode", .octet, "2: persistent, survives a restart in a durable queue"),
    ("priority", .octet, "higher values are delivered first in a queue with x-max-priority"),
    ("correlation_id", .text, "identifies the request that a reply belongs to"),
    ("reply_to", .text, "the queue to send the reply to"),
    ("expiration", .text, "the message's TTL in milliseconds"),
    ("message_id", .text, "an ID that lets consumers detect duplicates"),
    ("timestamp", .timestamp, "seconds since 1970"),
    ("type", .text, "an application-defined message type"),
    ("user_id", .text, "the publishing user; checked against the connection's user"),
    ("app_id", .text, "the publishing application"),
    ("cluster_id", .text, "deprecated"),
  ]

  package var fields: FieldTable

  package init(_ fields: FieldTable = []) { self.fields = fields }

  static func kind(of name: String) -> Kind? { kinds.first { $0.name == name }?.kind }

  /// Sets a property from a value that was entered as JSON or as plain text.
  /// - Throws: a `usage` error if the property is unknown or the value has the wrong type.
  mutating func set(_ name: String, _ value: FieldValue) throws(EngineError) {
    guard let kind = Self.kind(of: name) else {
      throw .usage(
        "messages have no property '\(name)'",
        hint: NearestName.hint(name, among: Self.kinds.map(\.name))
          ?? "Put custom properties in headers={…}.")
    }
    fields.set(name, try Self.checked(value, kind, name))
  }

  private static func checked(_ value: FieldValue, _ kind: Kind, _ name: String) throws(EngineError)
    -> FieldValue
  {
    switch (kind, value) {
    case (.text, .longString(let bytes)):
      if bytes.count <= 255 { return value }
      throw .usage("property '\(name)' is limited to 255 bytes")
    case (.text, .integer), (.text, .double): return .text(value.json.serialized())
    case (.octet, .integer(0...255, _)), (.timestamp, .integer(0..., _)), (.timestamp, .timestamp),
      (.table, .table):
      return value
    case (.octet, .longString), (.timestamp, .longString):
      if let number = Int64(value.string ?? "") { return try checked(.number(number), kind, name) }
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
    get { fields[field: "headers"]?.table ?? [] }
    set { fields.set("headers", .table(newValue)) }
  }

  var priority: Int { Int(fields[field: "priority"]?.integer ?? 0) }

  var expiration: String? { fields[field: "expiration"]?.string }

  var isPersistent: Bool { fields[field: "delivery_mode"]?.integer == 2 }

  /// Returns the routing keys in a `CC` or `BCC` header.
  /// - Returns: nil if the header is not an array.
  func keys(inHeader name: String) -> [String]? {
    guard let value = headers[field: name] else { return [] }
    guard case .array(let elements) = value else { return nil }
    return elements.compactMap(\.string)
  }
}

/// A delivery's record carries the properties themselves. The prompt shows them as a document, and
/// the wire protocol reads them with their AMQP types.
extension MessageProperties: EncodedDocument {
  package var recordValue: Value { .encoded(Value.Encoded(self)) }

  package init(recordValue: Value?) {
    if case .encoded(let encoded)? = recordValue, let properties = encoded.document as? Self {
      self = properties
    } else {
      self.init()
    }
  }

  package var decoded: Value { FieldValue.table(fields).displayValue }

  package func write(to output: inout [UInt8]) { fields.json.write(to: &output, spaced: true) }
}
