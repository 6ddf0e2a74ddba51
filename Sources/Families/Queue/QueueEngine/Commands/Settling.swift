import Core

extension CommandTable {
  private static let multiple = Command.Option.flag("multiple", "and all before it")
  private static let requeue = Command.Option.flag(
    "requeue", "false: it is dead, and does not come back to the queue")

  /// What has become of messages.
  static let settlingCommands: [Command] = [
    Command(name: "basic.ack", words: [.tag], options: [multiple]) { (call) throws(EngineError) in
      try settle(call, as: .acknowledge)
    },
    Command(name: "ack", words: [.tag], optionalCount: 1, options: [multiple]) {
      (call) throws(EngineError) in try settle(call, as: .acknowledge)
    },
    Command(name: "basic.nack", words: [.tag], options: [multiple, requeue]) {
      (call) throws(EngineError) in try settle(call, as: try refusal(call))
    },
    Command(name: "nack", words: [.tag], optionalCount: 1, options: [multiple, requeue]) {
      (call) throws(EngineError) in try settle(call, as: try refusal(call))
    },
    Command(name: "basic.reject", words: [.tag], options: [requeue]) {
      (call) throws(EngineError) in try settle(call, as: try refusal(call))
    },
    Command(name: "reject", words: [.tag], optionalCount: 1, options: [requeue]) {
      (call) throws(EngineError) in try settle(call, as: try refusal(call))
    },
    Command(
      name: "basic.recover", words: [],
      options: [.flag("requeue", "false is not supported by RabbitMQ")]
    ) { (call) throws(EngineError) in
      guard try call.flag("requeue") ?? true else { throw .amqp(.notImplemented, "requeue=false") }
      let held = call.channel.unacked.takeAll()
      try call.broker.settle(held, as: .requeue, on: call.channel)
      return .tag("basic.recover-ok", notices: [])
    },
  ]

  private static func refusal(_ call: Call) throws(EngineError) -> Transaction.Verdict {
    try call.flag("requeue") ?? true ? .requeue : .discard
  }

  /// Without a tag, the message that has been held the longest is meant.
  private static func settle(_ call: Call, as verdict: Transaction.Verdict) throws(EngineError)
    -> Outcome
  {
    let channel = call.channel
    let isMultiple = try call.flag("multiple") ?? false
    let tag: UInt64
    if call.wordCount > 0 {
      guard let number = UInt64(call.word(0)) else {
        throw .usage("a delivery tag is a number, not '\(call.word(0))'")
      }
      tag = number
    } else {
      guard let oldest = channel.unacked.oldest else {
        throw .usage("this channel holds no message", hint: "get QUEUE fetches one")
      }
      tag = oldest.tag
    }
    let held: [Delivery]?
    if tag == 0, isMultiple {
      held = channel.unacked.takeAll()
    } else if isMultiple {
      held = channel.unacked.take(upTo: tag)
    } else {
      held = channel.unacked.take(tag).map { [$0] }
    }
    guard let held else {
      throw .precondition(
        "unknown delivery tag \(tag)",
        hint: "tags count on each channel by themselves, and hold until they are settled")
    }
    let count = held.count == 1 ? "1 message" : "\(held.count) messages"
    if channel.transaction != nil {
      channel.transaction?.verdicts.append((verdict, held))
      call.broker.changeCount += 1
      return .tag("waits for tx.commit", notices: [])
    }
    try call.broker.settle(held, as: verdict, on: channel)
    return switch verdict {
    case .acknowledge: .tag("\(count) done", notices: [])
    case .requeue: .tag("\(count) back in the queue", notices: [])
    case .discard: .tag("\(count) rejected", notices: [])
    }
  }
}
