import Core

/// A method that stands for one of the family's commands, and what answers it.
///
/// **Source:** AMQP 0-9-1, XML specification; RabbitMQ's extensions `exchange.bind`, `basic.nack`
/// and `confirm.select`.
struct AMQPMethod {
  /// What a client gets for an answer.
  enum Answer {
    /// A method without fields of its own.
    case plain
    case queueDeclared, messageCount, consumerTag, fetched
    /// Nothing, as there is no such method.
    case none
  }

  var classID: Int
  var methodID: Int
  var words: [[UInt8]]
  var answer: Answer
  /// The client wants no answer.
  var isQuiet = false

  /// - Returns: nil for a method that has nothing to do with the broker's queues.
  init?(_ classID: Int, _ methodID: Int, _ reader: inout AMQPReader) throws(AMQPReader.Fault) {
    (self.classID, self.methodID, words, answer) = (classID, methodID, [], .plain)
    switch classID {
    case 40: try readExchange(&reader)
    case 50: try readQueue(&reader)
    case 60: try readBasic(&reader)
    case 85:
      isQuiet = try reader.bits() & 1 == 1
      set("confirm.select")
    case 90: set(methodID == 10 ? "tx.select" : methodID == 20 ? "tx.commit" : "tx.rollback")
    default: return nil
    }
    if words.isEmpty { return nil }
  }

  private mutating func set(_ name: String, _ names: [String] = [], _ options: [String] = []) {
    words = ([name] + names + options).map { Array($0.utf8) }
  }

  /// `name=true` for each bit that is set.
  private static func flags(_ bits: UInt8, _ names: [String]) -> [String] {
    names.enumerated().filter { bits >> $0.offset & 1 == 1 && !$0.element.isEmpty }
      .map { "\($0.element)=true" }
  }

  private static func arguments(_ reader: inout AMQPReader) throws(AMQPReader.Fault) -> [String] {
    guard case .object(let members) = try reader.table(), !members.isEmpty else { return [] }
    return ["arguments=" + JSON.object(members).serialized()]
  }

  private mutating func readExchange(_ reader: inout AMQPReader) throws(AMQPReader.Fault) {
    _ = try reader.number(2)
    let name = try reader.shortText()
    switch methodID {
    case 10:
      let type = try reader.shortText()
      let bits = try reader.bits()
      isQuiet = bits >> 4 & 1 == 1
      set(
        "exchange.declare", [name],
        ["type=\(type)"] + Self.flags(bits, ["passive", "durable", "auto_delete", "internal"])
          + (try Self.arguments(&reader)))
    case 20:
      let bits = try reader.bits()
      isQuiet = bits >> 1 & 1 == 1
      set("exchange.delete", [name], Self.flags(bits, ["if_unused"]))
    case 30, 40:
      let source = try reader.shortText()
      let key = try reader.shortText()
      isQuiet = try reader.bits() & 1 == 1
      set(
        methodID == 30 ? "exchange.bind" : "exchange.unbind", [name, source],
        ["routing_key=\(key)"] + (try Self.arguments(&reader)))
    default: break
    }
  }

  private mutating func readQueue(_ reader: inout AMQPReader) throws(AMQPReader.Fault) {
    _ = try reader.number(2)
    let name = try reader.shortText()
    switch methodID {
    case 10:
      let bits = try reader.bits()
      isQuiet = bits >> 4 & 1 == 1
      answer = .queueDeclared
      set(
        "queue.declare", [name],
        Self.flags(bits, ["passive", "durable", "exclusive", "auto_delete"])
          + (try Self.arguments(&reader)))
    case 20, 50:
      let exchange = try reader.shortText()
      let key = try reader.shortText()
      if methodID == 20 { isQuiet = try reader.bits() & 1 == 1 }
      set(
        methodID == 20 ? "queue.bind" : "queue.unbind", [name, exchange],
        ["routing_key=\(key)"] + (try Self.arguments(&reader)))
    case 30:
      isQuiet = try reader.bits() & 1 == 1
      answer = .messageCount
      set("queue.purge", [name])
    case 40:
      let bits = try reader.bits()
      isQuiet = bits >> 2 & 1 == 1
      answer = .messageCount
      set("queue.delete", [name], Self.flags(bits, ["if_unused", "if_empty"]))
    default: break
    }
  }

  private mutating func readBasic(_ reader: inout AMQPReader) throws(AMQPReader.Fault) {
    switch methodID {
    case 10:
      let (size, count) = (try reader.number(4), try reader.number(2))
      set(
        "basic.qos", [],
        ["prefetch_size=\(size)", "prefetch_count=\(count)"]
          + Self.flags(try reader.bits(), ["global"]))
    case 20:
      _ = try reader.number(2)
      let (queue, tag) = (try reader.shortText(), try reader.shortText())
      let bits = try reader.bits()
      isQuiet = bits >> 3 & 1 == 1
      answer = .consumerTag
      set(
        "basic.consume", [queue],
        (tag.isEmpty ? [] : ["consumer_tag=\(tag)"])
          + Self.flags(bits, ["no_local", "no_ack", "exclusive"]) + (try Self.arguments(&reader)))
    case 30:
      let tag = try reader.shortText()
      isQuiet = try reader.bits() & 1 == 1
      answer = .consumerTag
      set("basic.cancel", [tag])
    case 70:
      _ = try reader.number(2)
      let queue = try reader.shortText()
      answer = .fetched
      set("basic.get", [queue], Self.flags(try reader.bits(), ["no_ack"]))
    case 80: try readVerdict("basic.ack", ["multiple"], &reader)
    case 90: try readVerdict("basic.reject", ["requeue"], &reader)
    case 120: try readVerdict("basic.nack", ["multiple", "requeue"], &reader)
    case 100, 110:
      if methodID == 100 { answer = .none }
      set("basic.recover", [], try reader.bits() & 1 == 1 ? [] : ["requeue=false"])
    default: break
    }
  }

  private mutating func readVerdict(
    _ name: String, _ flags: [String], _ reader: inout AMQPReader
  ) throws(AMQPReader.Fault) {
    let tag = UInt64(bitPattern: Int64(try reader.number(8)))
    let bits = try reader.bits()
    answer = .none
    // What is not said means yes for `requeue` at the prompt, and no here.
    set(
      name, ["\(tag)"], flags.enumerated().map { "\($0.element)=\(bits >> $0.offset & 1 == 1)" })
  }
}
