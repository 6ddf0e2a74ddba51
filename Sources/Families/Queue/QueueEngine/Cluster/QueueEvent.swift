import EngineAPI

/// A queue's result for one ``QueueCommand``.
struct QueueResult {
  var error: EngineError?
  /// False if the queue rejected a published message.
  var isAccepted = true
  /// The number of ready messages; for a purge, the number before it.
  var readyCount = 0
  var consumerCount = 0
  /// The tag of a new consumer.
  var tag = ""
  /// Fetched messages. Each one's `sequence` is the queue's delivery tag.
  var entries: [QueuedMessage] = []
}

/// An event that a queue sends to a client's node.
package struct QueueEvent {
  enum Content {
    /// The result of the oldest pending command.
    case result(QueueResult)
    /// The entry's `sequence` is the queue's delivery tag.
    case delivery(QueuedMessage, channel: String, consumer: String)
    /// The queue lost contact with the node, and delivers nothing until it receives `resume`.
    case suspension
  }

  let content: Content

  package var name: String {
    switch content {
    case .result: "reply"
    case .delivery: "deliver"
    case .suspension: "suspected_down"
    }
  }

  func write(to bytes: inout [UInt8]) {
    switch content {
    case .result(let result):
      bytes.append(0)
      bytes.append(optional: result.error) { bytes, error in
        bytes.append(text: error.code)
        bytes.append(text: error.message)
      }
      bytes.append(flag: result.isAccepted)
      bytes.append(number: result.readyCount)
      bytes.append(number: result.consumerCount)
      bytes.append(text: result.tag)
      bytes.append(list: result.entries) { TransientStateWriter.append($1, to: &$0) }
    case .delivery(let entry, let channel, let consumer):
      bytes.append(1)
      TransientStateWriter.append(entry, to: &bytes)
      bytes.append(text: channel)
      bytes.append(text: consumer)
    case .suspension: bytes.append(2)
    }
  }

  static func read(_ reader: inout RecordReader) throws(RecordError) -> QueueEvent {
    switch try reader.byte() {
    case 0:
      let result = QueueResult(
        error: try reader.optional(readError), isAccepted: try reader.flag(),
        readyCount: try reader.number(), consumerCount: try reader.number(), tag: try reader.text(),
        entries: try reader.list(TransientStateReader.entry))
      return QueueEvent(content: .result(result))
    case 1:
      return QueueEvent(
        content: .delivery(
          try TransientStateReader.entry(&reader), channel: try reader.text(),
          consumer: try reader.text()))
    case 2: return QueueEvent(content: .suspension)
    default: throw reader.makeError("a queue event has an unknown kind")
    }
  }

  private static func readError(_ reader: inout RecordReader) throws(RecordError) -> EngineError {
    let code = Int(try reader.text()).flatMap { ReplyCode(rawValue: $0) }
    var error = EngineError.amqp(code ?? .preconditionFailed, "")
    error.message = try reader.text()
    return error
  }
}
