import Core

/// A method as a client sends it, from a line that tells its fields.
///
/// | field | is |
/// | --- | --- |
/// | `_` | two bytes that are reserved |
/// | `queue` | a short text |
/// | `tag:8` | a number of so many bytes |
/// | `durable,exclusive` | bits that share a byte; `-` is one that is never set |
/// | `arguments` | a table |
///
/// **Source:** AMQP 0-9-1, XML specification, with RabbitMQ's extensions.
struct AMQPRequest {
  var classID: Int
  var methodID: Int
  private var fields: String
  /// The fields of the method that answers it, by the names that records have; nil if none does.
  var answer: String?

  private init(_ classID: Int, _ methodID: Int, _ fields: String, answer: String? = "") {
    (self.classID, self.methodID, self.fields, self.answer) = (classID, methodID, fields, answer)
  }

  static let all: [String: AMQPRequest] = [
    "channel.open": .init(20, 10, "reserved"), "channel.flow": .init(20, 20, "active,-"),
    "channel.close": .init(20, 40, "code:2 text _ _"),
    "exchange.declare": .init(
      40, 10, "_ exchange type passive,durable,auto_delete,internal arguments"),
    "exchange.delete": .init(40, 20, "_ exchange if_unused,-"),
    "exchange.bind": .init(40, 30, "_ destination source routing_key -,- arguments"),
    "exchange.unbind": .init(40, 40, "_ destination source routing_key -,- arguments"),
    "queue.declare": .init(
      50, 10, "_ queue passive,durable,exclusive,auto_delete arguments",
      answer: "queue messages:4 consumers:4"),
    "queue.bind": .init(50, 20, "_ queue exchange routing_key -,- arguments"),
    "queue.purge": .init(50, 30, "_ queue -,-", answer: "messages:4"),
    "queue.delete": .init(50, 40, "_ queue if_unused,if_empty", answer: "messages:4"),
    "queue.unbind": .init(50, 50, "_ queue exchange routing_key arguments"),
    "basic.qos": .init(60, 10, "prefetch_size:4 prefetch_count:2 global,-"),
    "basic.consume": .init(
      60, 20, "_ queue consumer_tag no_local,no_ack,exclusive arguments", answer: "consumer_tag"),
    "basic.cancel": .init(60, 30, "consumer_tag -,-", answer: "consumer_tag"),
    "basic.publish": .init(60, 40, "_ exchange routing_key mandatory,immediate", answer: nil),
    "basic.get": .init(60, 70, "_ queue no_ack,-"),
    "basic.ack": .init(60, 80, "tag:8 multiple,-", answer: nil),
    "basic.reject": .init(60, 90, "tag:8 requeue,-", answer: nil),
    "basic.recover": .init(60, 110, "requeue,-"),
    "basic.nack": .init(60, 120, "tag:8 multiple,requeue", answer: nil),
    "confirm.select": .init(85, 10, "-,-"), "tx.select": .init(90, 10, ""),
    "tx.commit": .init(90, 20, ""), "tx.rollback": .init(90, 30, ""),
  ]

  /// What is meant where nothing is said.
  private static let usual: Value = [
    "type": "direct", "requeue": true, "active": true, "code": 200,
  ]

  func method(_ values: Value) throws(EngineError) -> AMQPWriter {
    func value(_ name: Substring) -> Value? { values[String(name)] ?? Self.usual[String(name)] }
    var writer = AMQPWriter(classID, methodID)
    for field in fields.split(separator: " ") {
      let parts = field.split(separator: ":")
      if field == "_" {
        writer.number(0, 2)
      } else if field == "arguments" {
        if case .document(let table)? = value(field) {
          writer.table(table)
        } else {
          writer.table([])
        }
      } else if field.contains(",") {
        let bits = field.split(separator: ",").reversed().map { value($0) == true ? 1 : 0 }
        writer.number(bits.reduce(0) { $0 << 1 | $1 }, 1)
      } else if parts.count == 2 {
        writer.number(Record([.init("", value(parts[0]) ?? 0)]).number(""), Int(parts[1]) ?? 0)
      } else {
        let text = value(field)?.string ?? ""
        guard text.utf8.count < 256 else {
          throw EngineError("usage", .usage, "\(field) has more than 255 bytes")
        }
        writer.short(text)
      }
    }
    return writer
  }
}

extension AMQPReader {
  /// Fields as a line tells them: `name` is a short text, `name:4` a number, `name?` a bit.
  mutating func fields(_ line: String) throws(Fault) -> [Value.Field] {
    var fields: [Value.Field] = []
    for field in line.split(separator: " ") {
      let name = String(field.prefix { $0 != ":" && $0 != "?" })
      if let size = Int(field.dropFirst(name.count + 1)) {
        fields.append(.init(name, .int64(Int64(try number(size)))))
      } else {
        let isBit = field.hasSuffix("?")
        fields.append(.init(name, isBit ? .boolean(try bits() & 1 == 1) : .text(try shortText())))
      }
    }
    return fields
  }
}

extension Value {
  /// A field of a table that was written as JSON.
  init(field json: JSON) {
    switch json {
    case .null: self = .null
    case .bool(let flag): self = .boolean(flag)
    case .string(let text): self = .text(text)
    case .number(let digits):
      self = Int64(digits).map { Value(integerLiteral: $0) } ?? .double(Double(digits) ?? 0)
    case .array(let elements): self = .array(elements.map { Value(field: $0) })
    case .object(let members):
      self = .document(members.map { .init($0.name, Value(field: $0.value)) })
    }
  }
}
