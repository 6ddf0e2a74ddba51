import Core
import Workbench

/// One channel of a connection: a session of its own, and the message that is coming in.
final class AMQPChannel {
  /// A message whose parts come in frames of their own.
  struct Publication {
    var options: [String]
    var isMandatory: Bool
    var properties: JSON?
    var bodySizeBytes = 0
    var body: [UInt8] = []
  }

  /// Messages after which the broker is told that they were read: it holds back what is piled up.
  private static let sentCountMax = 1000

  let number: Int
  let session: ClientSession
  private unowned let dialogue: AMQPHandler
  /// What is being published.
  var publication: Publication?
  /// Closed by the broker; the client has not agreed yet, and nothing that it says counts.
  var isClosing = false
  private var isConfirming = false
  private var publicationCount = 0
  private var sentCount = 0

  init(_ number: Int, _ session: ClientSession, _ dialogue: AMQPHandler) {
    (self.number, self.session, self.dialogue) = (number, session, dialogue)
  }

  // What clients say.

  func run(_ method: AMQPMethod) {
    session.run(words: method.words) { [unowned self] answer in
      switch answer {
      case .success(let outcome):
        if method.classID == 85 { isConfirming = true }
        write(outcome, to: method)
      case .failure(let error): dialogue.refuse(error, method.classID, method.methodID, on: self)
      }
    }
  }

  /// All of a message is there.
  func publish(_ publication: Publication) {
    publicationCount += 1
    let tag = publicationCount
    var words = [Array("basic.publish".utf8), publication.body]
    words += publication.options.map { Array($0.utf8) }
    if case .object(let members)? = publication.properties, !members.isEmpty {
      words.append(Array("properties=".utf8) + Array(JSON.object(members).serialized().utf8))
    }
    session.run(words: words) { [unowned self] answer in
      switch answer {
      case .success(.records(let records)) where isConfirming:
        // What comes back does so before its confirm.
        if publication.isMandatory { session.takePushes() }
        let isTaken = records.first?[field: "confirm"] == .text("ack")
        var writer = AMQPWriter(60, isTaken ? 80 : 120)
        writer.number(tag, 8)
        writer.number(0, 1)
        dialogue.send(writer, on: number)
      case .success where isConfirming:
        // `\undo` has taken back `confirm.select`; the client would wait forever for its confirm.
        let text = "PRECONDITION_FAILED - the channel is no longer in confirm mode"
        dialogue.close(self, code: 406, text: text, 60, 40)
      case .success: break
      case .failure(let error): dialogue.refuse(error, 60, 40, on: self)
      }
    }
  }

  private func write(_ outcome: Outcome, to method: AMQPMethod) {
    guard !method.isQuiet else { return }
    let record = if case .records(let records) = outcome { records.first } else { Record?.none }
    var writer = AMQPWriter(
      method.classID,
      method.methodID == 40 && method.classID == 40
        ? 51 : method.methodID + 1)
    switch method.answer {
    case .none: return
    case .plain: break
    case .queueDeclared:
      writer.short(record?.text("queue") ?? "")
      writer.number(record?.number("messages") ?? 0, 4)
      writer.number(record?.number("consumers") ?? 0, 4)
    case .messageCount: writer.number(record?.number("messages") ?? 0, 4)
    case .consumerTag: writer.short(record?.text("consumer_tag") ?? "")
    case .fetched:
      guard let record, record[field: "empty"] == nil else {
        writer = AMQPWriter(60, 72)
        writer.short("")
        break
      }
      writer.delivery(of: record)
      writer.number(record.number("message_count"), 4)
      return dialogue.send(writer, with: record, on: number)
    }
    dialogue.send(writer, on: number)
  }

  // What the broker says unasked.

  func take(_ record: Record) {
    if let tag = record[field: "deliver"]?.string {
      var writer = AMQPWriter(60, 60)
      writer.short(tag)
      writer.delivery(of: record)
      dialogue.send(writer, with: record, on: number)
      sentCount += 1
      if sentCount % Self.sentCountMax == 0 {
        session.run(words: [Array("channel.open".utf8)]) { _ in }
      }
    } else if record[field: "return"] != nil {
      var writer = AMQPWriter(60, 50)
      writer.number(record.number("return"), 2)
      for name in ["text", "exchange", "routing_key"] { writer.short(record.text(name)) }
      dialogue.send(writer, with: record, on: number)
    } else if let tag = record[field: "cancel"]?.string {
      var writer = AMQPWriter(60, 30)
      writer.short(tag)
      writer.number(1, 1)
      dialogue.send(writer, on: number)
    } else if record[field: "close"] != nil {
      dialogue.close(self, code: record.number("close"), text: record.text("text"), 0, 0)
    }
  }
}

extension AMQPWriter {
  fileprivate mutating func delivery(of record: Record) {
    number(record.number("delivery_tag"), 8)
    number(record[field: "redelivered"] == .boolean(true) ? 1 : 0, 1)
    short(record.text("exchange"))
    short(record.text("routing_key"))
  }
}

extension Record {
  subscript(field name: String) -> Value? { fields.first { $0.name == name }?.value }

  func text(_ name: String) -> String { self[field: name]?.string ?? "" }

  func number(_ name: String) -> Int {
    switch self[field: name] {
    case .int32(let number)?: Int(number)
    case .int64(let number)?: Int(number)
    default: 0
    }
  }
}

extension Value {
  var string: String? { if case .text(let text) = self { text } else { nil } }
}
