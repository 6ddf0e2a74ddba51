import EngineAPI
import QueueEngine
import Workbench

/// An AMQP channel: its engine session and the message being received.
final class AMQPChannel {
  /// A published message being assembled from its frames.
  struct Publication {
    var request: QueueRequest
    /// Nil until the content header has arrived.
    var bodySizeBytes: Int?
  }

  /// The number of deliveries after which the broker is notified that they were sent. It pauses
  /// delivery while too many are outstanding.
  private static let sentCountMax = 1000

  let number: Int
  let session: ClientSession
  private unowned let handler: AMQPHandler
  /// The message currently being received from the publisher.
  var publication: Publication?
  /// Whether the broker has closed the channel and awaits `close-ok`. Other methods are ignored
  /// until then.
  var isClosing = false
  private var isConfirming = false
  /// The number of publishes since `confirm.select`, which is the tag of the latest confirm.
  private var confirmCount = 0
  private var sentCount = 0

  init(_ number: Int, _ session: ClientSession, _ handler: AMQPHandler) {
    (self.number, self.session, self.handler) = (number, session, handler)
  }

  // MARK: - Client methods

  func run(_ request: QueueRequest) {
    let method = request.method
    let hasReply =
      switch method {
      case .ack, .nack, .reject: false
      default: !request.has(.noWait)
      }
    session.run(request) { [unowned self] response in
      switch response {
      case .success(let outcome):
        if method == .confirmSelect { isConfirming = true }
        if hasReply { reply(to: method, outcome) }
      case .failure(let error):
        let layout = method.layout
        handler.refuse(error, layout.classID, layout.methodID, on: self)
      }
    }
  }

  /// Publishes a message whose frames have all arrived.
  func publish(_ request: QueueRequest) {
    let isMandatory = request.has(.mandatory)
    session.run(request) { [unowned self] response in
      switch response {
      case .success(.records(let records)) where isConfirming:
        // A `basic.return` must be sent before the message's confirm.
        if isMandatory { session.takePushes() }
        let isAcked = records.first?[field: "confirm"] == .text("ack")
        confirmCount += 1
        handler.sendBasic(isAcked ? 80 : 120, on: number) { writer in
          writer.number(confirmCount, 8)
          writer.number(0, 1)
        }
      case .success where isConfirming:
        // `\undo` has rolled back `confirm.select`, so the client would wait forever for its
        // confirm.
        let text = "PRECONDITION_FAILED - the channel is no longer in confirm mode"
        handler.close(self, code: 406, text: text, 60, 40)
      case .success: break
      case .failure(let error): handler.refuse(error, 60, 40, on: self)
      }
    }
  }

  private func reply(to method: AMQPMethod, _ outcome: Outcome) {
    let record = if case .records(let records) = outcome { records.first } else { Record?.none }
    let layout = method.layout
    var writer = AMQPWriter(layout.classID, method == .exchangeUnbind ? 51 : layout.methodID + 1)
    switch method {
    case .queueDeclare:
      writer.short(record?.text("queue") ?? "")
      writer.number(record?.number("messages") ?? 0, 4)
      writer.number(record?.number("consumers") ?? 0, 4)
    case .queuePurge, .queueDelete: writer.number(record?.number("messages") ?? 0, 4)
    case .consume, .cancel: writer.short(record?.text("consumer_tag") ?? "")
    case .get:
      guard let record, record[field: "empty"] == nil else {
        writer = AMQPWriter(60, 72)
        writer.short("")
        break
      }
      writer.delivery(of: record)
      writer.number(record.number("message_count"), 4)
      handler.send(writer, on: number)
      return handler.sendContent(of: record, on: number)
    default: break
    }
    handler.send(writer, on: number)
  }

  // MARK: - Server-initiated methods

  func handlePush(_ record: Record) {
    if case .text(let tag)? = record[field: "deliver"] {
      handler.sendBasic(60, on: number) { writer in
        writer.short(tag)
        writer.delivery(of: record)
      }
      handler.sendContent(of: record, on: number)
      sentCount += 1
      if sentCount % Self.sentCountMax == 0 {
        session.run(QueueRequest(.channelOpen)) { _ in }
      }
    } else if record[field: "return"] != nil {
      handler.sendBasic(50, on: number) { writer in
        writer.number(record.number("return"), 2)
        for name in ["text", "exchange", "routing_key"] { writer.short(record.text(name)) }
      }
      handler.sendContent(of: record, on: number)
    } else if case .text(let tag)? = record[field: "cancel"] {
      guard handler.login?.supports("consumer_cancel_notify") == true else { return }
      var writer = AMQPWriter(60, 30)
      writer.short(tag)
      writer.number(1, 1)
      handler.send(writer, on: number)
    } else if record[field: "close"] != nil {
      handler.close(self, code: record.number("close"), text: record.text("text"), 0, 0)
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
  func number(_ name: String) -> Int {
    switch self[field: name] {
    case .int32(let number)?: Int(number)
    case .int64(let number)?: Int(number)
    default: 0
    }
  }
}

extension ClientSession {
  func run(_ request: QueueRequest, then take: @escaping (StatementResult) -> Void) {
    run(request: request, recordedAs: .text(Array(request.line.utf8)), then: take)
  }
}
