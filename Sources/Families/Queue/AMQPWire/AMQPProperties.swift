import Core

/// The header of a message: flags tell which properties follow, in this order.
enum AMQPProperties {
  private enum Kind { case text, octet, timestamp, table }

  private static let kinds: [(name: String, kind: Kind)] = [
    ("content_type", .text), ("content_encoding", .text), ("headers", .table),
    ("delivery_mode", .octet), ("priority", .octet), ("correlation_id", .text),
    ("reply_to", .text), ("expiration", .text), ("message_id", .text), ("timestamp", .timestamp),
    ("type", .text), ("user_id", .text), ("app_id", .text), ("cluster_id", .text),
  ]

  static func read(_ reader: inout AMQPReader) throws(AMQPReader.Fault) -> JSON {
    let flags = try reader.number(2)
    var members: [JSON.Member] = []
    for (index, property) in kinds.enumerated() where flags >> (15 - index) & 1 == 1 {
      let value: JSON =
        switch property.kind {
        case .text: .string(try reader.shortText())
        case .octet: .int(Int64(try reader.number(1)))
        case .timestamp: .int(Int64(try reader.number(8)))
        case .table: try reader.table()
        }
      members.append(JSON.Member(property.name, value))
    }
    return .object(members)
  }

  static func write(_ properties: Value?, to writer: inout AMQPWriter) {
    var flags = 0
    var values = AMQPWriter()
    for (index, property) in kinds.enumerated() {
      guard let value = properties?[property.name] else { continue }
      switch (property.kind, value) {
      case (.text, .text(let text)): values.short(text)
      case (.octet, .int32(let number)): values.number(Int(number), 1)
      case (.timestamp, .int32(let number)): values.number(Int(number), 8)
      case (.timestamp, .int64(let number)): values.number(Int(number), 8)
      case (.table, .document(let fields)): values.table(fields)
      default: continue
      }
      flags |= 1 << (15 - index)
    }
    writer.number(flags, 2)
    writer.append(values.bytes)
  }
}
