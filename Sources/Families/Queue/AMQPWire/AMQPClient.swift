import Core
import RemoteClient

/// The client's side of AMQP 0-9-1: one channel, which the next command opens anew when the broker
/// has closed it.
///
/// A method that has no answer is followed by one that has. So what the broker refuses is told at
/// the statement that caused it. Confirm mode, transaction mode and prefetch limits are restored on
/// the next channel.
final class AMQPClient: ProtocolClient {
  private static let channel = 1
  /// For questions whose "no" closes the channel that they are asked on.
  private static let askingChannel = 2

  private let frames: AMQPFrames
  private var openChannels: Set<Int> = []
  private var state = ChannelState()
  private var events: [DriverEvent] = []
  /// The requests that set the channel's modes.
  private var modes = SessionState()
  private var hasExclusiveQueue = false
  /// Why the broker returned a message during the current request.
  private var returned: EngineError?

  /// What goes with the channel.
  private struct ChannelState {
    var isConfirming = false
    var isTransactional = false
    var hasUncommittedWork = false
    /// Tags of the deliveries that are not settled, in order.
    var held: [Int] = []
    /// By their tags: whether what they get is settled when it is sent.
    var consumers: [String: Bool] = [:]
  }

  init(_ dialer: Dialer) throws(EngineError) {
    var opened: AMQPFrames?
    _ = try dialer.dial { (wire) throws(EngineError) in opened = try AMQPFrames(wire, dialer) }
    guard let opened else { throw .unreadableAnswer() }
    frames = opened
  }

  var wire: Wire { frames.wire }

  var product: String { frames.product }

  var isInTransaction: Bool { state.isTransactional }

  var isListening: Bool { !state.consumers.isEmpty }

  var sessionState: SessionState {
    SessionState(
      setup: modes.setup, hasTransaction: state.hasUncommittedWork,
      unrestorable: hasExclusiveQueue ? "exclusive queues" : nil)
  }

  /// Whether a method ends a transaction.
  static func ending(_ words: [[UInt8]]) -> SessionState.Ending? {
    ["tx.commit": .commit, "tx.rollback": .rollback("tx.rollback-ok")][(words.first ?? []).text]
  }

  /// - Parameter words: the name of a method, its fields as JSON, a message's body.
  func ask(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    if !openChannels.contains(Self.channel) {
      for request in modes.setup { _ = try perform(request) }
    }
    returned = nil
    let outcome = try perform(words)
    if let returned { throw returned }
    return outcome
  }

  private func perform(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    guard words.count == 3, let json = try? JSON(parsing: words[1]) else {
      throw .onlyHere("this request")
    }
    let (name, values) = (words[0].text, Value(field: json))
    switch name {
    case "queue.exists", "exchange.exists": return .value(.boolean(try exists(name, values)))
    case "basic.publish": return try publish(values, words[2])
    case "basic.get": return try fetch(values)
    case "basic.ack", "basic.nack", "basic.reject": return try settle(name, values)
    case "channel.open": _ = try call("channel.flow", [:])
    default:
      let fields = try call(name, values)
      note(name, values, Record(fields))
      if ["confirm.select", "tx.select", "basic.qos"].contains(name) { modes.remember(words) }
      if !fields.isEmpty { return .records([Record(fields)]) }
    }
    return .tag("\(name)-ok", notices: [])
  }

  private func note(_ name: String, _ values: Value, _ answer: Record) {
    switch name {
    case "confirm.select": state.isConfirming = true
    case "tx.select": state.isTransactional = true
    case "basic.recover": state.held = []
    case "basic.consume": state.consumers[answer.text("consumer_tag")] = values["no_ack"] == true
    case "basic.cancel": state.consumers[answer.text("consumer_tag")] = nil
    case "tx.commit", "tx.rollback": state.hasUncommittedWork = false
    case "queue.declare" where values["exclusive"] == true: hasExclusiveQueue = true
    case "channel.close":
      forget(Self.channel)
      modes = SessionState()
    default: break
    }
  }

  private func forget(_ channel: Int) {
    openChannels.remove(channel)
    if channel == Self.channel { state = ChannelState() }
  }

  // Commands.

  private func exists(_ name: String, _ values: Value) throws(EngineError) -> Bool {
    let kind = String(name.prefix { $0 != "." })
    do throws(EngineError) {
      _ = try call(
        "\(kind).declare", [kind: values[kind] ?? "", "passive": true], on: Self.askingChannel)
      return true
    } catch {
      guard error.scope == .channel else { throw error }
      // A queue that is another connection's own is there.
      return error.code == "405"
    }
  }

  private func publish(_ values: Value, _ body: [UInt8]) throws(EngineError) -> Outcome {
    _ = try send("basic.publish", values, on: Self.channel)
    try frames.send(properties: values["properties"], body: body, on: Self.channel)
    state.hasUncommittedWork = state.isTransactional
    if state.isConfirming {
      guard try answer().methodID == 80 else {
        throw EngineError("nack", .usage, "the broker rejected the message (basic.nack)")
      }
      return .records([["confirm": "ack"]])
    }
    _ = try call("channel.flow", [:])
    return .tag(state.isTransactional ? "waits for tx.commit" : "sent", notices: [])
  }

  /// Our own broker says where a message has gone; by the protocol it is only sent.
  static func withoutRoute(_ line: String) -> String {
    ["to ", "dropped: ", "refused: ", "held back"].contains(where: line.hasPrefix) ? "sent" : line
  }

  private func fetch(_ values: Value) throws(EngineError) -> Outcome {
    _ = try send("basic.get", values, on: Self.channel)
    var method = try answer()
    guard method.methodID == 71 else { return .records([["empty": true]]) }
    let fields = try delivery(&method, "message_count:4", isSettled: values["no_ack"] == true)
    return .records([Record(fields)])
  }

  /// Without a tag, the message that has been held the longest is meant.
  private func settle(_ name: String, _ values: Value) throws(EngineError) -> Outcome {
    let typed = values["tag"]?.string
    guard let tag = typed.map({ Int($0) }) ?? state.held.first, tag >= 0 else {
      throw EngineError(
        "usage", .usage,
        typed.map { "a delivery tag is a number, not '\($0)'" } ?? "this channel holds no message")
    }
    let (isMultiple, isRequeued) = (values["multiple"] == true, values["requeue"] != false)
    let settled = Set(state.held.filter { $0 == tag || isMultiple && ($0 < tag || tag == 0) })
    let fields: Value = [
      "tag": .int64(Int64(tag)), "multiple": .boolean(isMultiple), "requeue": .boolean(isRequeued),
    ]
    _ = try send(name, fields, on: Self.channel)
    _ = try call("channel.flow", [:])
    state.held.removeAll(where: settled.contains)
    state.hasUncommittedWork = state.isTransactional
    guard !state.isTransactional else { return .tag("waits for tx.commit", notices: []) }
    let fate = name == "basic.ack" ? "done" : isRequeued ? "back in the queue" : "rejected"
    return .tag("\(counted(settled.count, "message")) \(fate)", notices: [])
  }

  // Methods.

  private func send(_ name: String, _ values: Value, on channel: Int) throws(EngineError)
    -> AMQPRequest
  {
    guard let request = AMQPRequest.all[name] else { throw .onlyHere("'\(name)'") }
    let method = try request.method(values)
    if openChannels.insert(channel).inserted { _ = try call("channel.open", [:], on: channel) }
    try frames.send(method, on: channel)
    return request
  }

  /// Sends a method, and reads the fields of the one that answers it.
  private func call(_ name: String, _ values: Value, on channel: Int = AMQPClient.channel)
    throws(EngineError) -> [Value.Field]
  {
    let request = try send(name, values, on: channel)
    var method = try answer()
    return try method.fields(request.answer ?? "")
  }

  private func answer() throws(EngineError) -> AMQPFrames.Method {
    while true {
      if let method = try read() { return method }
    }
  }

  /// Reads a method, and does what the broker says unasked.
  /// - Returns: nil for such a one.
  /// - Throws: why the broker closes a channel or the connection.
  private func read() throws(EngineError) -> AMQPFrames.Method? {
    var method = try frames.read()
    var fields: [Value.Field]
    switch (method.classID, method.methodID) {
    case (10, 50):
      try? frames.send(AMQPWriter(10, 51), on: 0)
      throw try method.refusal(.connection)
    case (20, 40):
      try frames.send(AMQPWriter(20, 41), on: method.channel)
      forget(method.channel)
      throw try method.refusal(.channel)
    case (60, 60):
      fields = try method.fields("deliver")
      let isSettled = state.consumers[Record(fields).text("deliver")] ?? false
      fields += try delivery(&method, "", isSettled: isSettled)
    case (60, 50):
      fields = try method.fields("return:2 text exchange routing_key")
      let reason = Record(fields)
      returned = EngineError(
        "\(reason.number("return"))", .reference,
        "\(reason.text("text")) - the broker returned the message")
      let (body, properties) = try frames.readMessage()
      fields += [.init("body", body), .init("properties", properties)]
    case (60, 30):
      fields = try method.fields("cancel")
      state.consumers[Record(fields).text("cancel")] = nil
    default: return method
    }
    events.append(.pushed(.record(Record(fields))))
    return nil
  }

  /// A message with what its method says, in the order that the family's own records have.
  private func delivery(_ method: inout AMQPFrames.Method, _ more: String, isSettled: Bool)
    throws(EngineError) -> [Value.Field]
  {
    let told = try method.fields("delivery_tag:8 redelivered? exchange routing_key \(more)")
    let (body, properties) = try frames.readMessage()
    if !isSettled { state.held.append(Record(told).number("delivery_tag")) }
    return [told[0], .init("body", body), told[2], told[3], told[1]] + told.dropFirst(4)
      + [.init("properties", properties)]
  }

  func takeEvents(withinMilliseconds milliseconds: Int) throws(EngineError) -> [DriverEvent] {
    while events.count < Self.eventCountMax, try wire.hasInput() { _ = try read() }
    defer { events = [] }
    return events
  }

  func close() {
    var goodbye = AMQPWriter(10, 50)
    goodbye.number(200, 2)
    goodbye.number(0, 5)
    try? frames.send(goodbye, on: 0)
    wire.patienceMilliseconds = 1000
    _ = try? answer()
  }
}
