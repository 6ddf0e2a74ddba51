import EngineAPI
import QueueEngine
import RemoteClient

/// An AMQP 0-9-1 client. It uses one channel, which the next command reopens if the broker has
/// closed it.
///
/// Each asynchronous method is followed by a synchronous one, so a broker error is reported at the
/// statement that caused it. Confirm mode, transaction mode and prefetch limits are restored on the
/// reopened channel.
final class AMQPClient: ProtocolClient {
  private static let channel = 1
  /// A separate channel for existence checks, because a failed check closes its channel.
  private static let probeChannel = 2

  private let dialer: Dialer
  private let frames: AMQPFrames
  private var openChannels: Set<Int> = []
  private var state = ChannelState()
  private var events: [DriverEvent] = []
  /// The requests that set the channel's modes.
  private var modes = SessionState()
  private var hasExclusiveQueue = false
  /// Why the broker returned a message during the current request.
  private var returned: EngineError?

  /// State that is lost when the channel closes.
  private struct ChannelState {
    var isConfirming = false
    var isTransactional = false
    var hasUncommittedWork = false
    /// The delivery tags of unacknowledged messages, in order.
    var unackedTags: [UInt64] = []
    /// The tags that the open transaction has settled. A rollback makes them unacknowledged again.
    var uncommittedTags: Set<UInt64> = []
    /// For each consumer tag, whether the consumer uses automatic acknowledgment.
    var consumers: [String: Bool] = [:]
  }

  init(_ dialer: Dialer) throws(EngineError) {
    var opened: AMQPFrames?
    _ = try dialer.dial { (wire) throws(EngineError) in opened = try AMQPFrames(wire, dialer) }
    guard let opened else { throw .malformedResponse() }
    (self.dialer, frames) = (dialer, opened)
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

  /// - Parameter words: stored words, or `queue.exists` or `exchange.exists` and a name.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    if !openChannels.contains(Self.channel) {
      for request in modes.setup { _ = try perform(request) }
    }
    returned = nil
    let outcome = try perform(words)
    if let returned { throw returned }
    return outcome
  }

  private func perform(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    if words.count == 2, words[0].text.hasSuffix(".exists") {
      let isQueue = words[0].text == "queue.exists"
      return .value(.boolean(try exists(ShortString.text(of: words[1]), isQueue: isQueue)))
    }
    let request = try QueueRequest(words: words)
    switch request.method {
    case .publish: return try publish(request)
    case .get: return try fetch(request)
    case .ack, .nack, .reject: return try settle(request)
    case .channelOpen: try awaitBroker()
    case .connectionOpen, .connectionClose: throw .builtInOnly("'\(request.method.rawValue)'")
    default:
      let fields = try call(request)
      trackState(request, Record(fields))
      if [.confirmSelect, .txSelect, .qos].contains(request.method) { modes.remember(words) }
      if !fields.isEmpty { return .records([Record(fields)]) }
    }
    return .tag("\(request.method.rawValue)-ok", notices: [])
  }

  private func trackState(_ request: QueueRequest, _ reply: Record) {
    switch request.method {
    case .confirmSelect: state.isConfirming = true
    case .txSelect: state.isTransactional = true
    case .recover: state.unackedTags = []
    case .consume: state.consumers[reply.text("consumer_tag")] = request.has(.noAck)
    case .cancel: state.consumers[reply.text("consumer_tag")] = nil
    case .txCommit, .txRollback:
      if request.method == .txRollback {
        state.unackedTags = state.uncommittedTags.union(state.unackedTags).sorted()
      }
      (state.hasUncommittedWork, state.uncommittedTags) = (false, [])
    case .queueDeclare where request.has(.exclusive): hasExclusiveQueue = true
    case .channelClose:
      forget(Self.channel)
      modes = SessionState()
    default: break
    }
  }

  private func forget(_ channel: Int) {
    openChannels.remove(channel)
    if channel == Self.channel { state = ChannelState() }
  }

  // MARK: - Commands

  private func exists(_ name: String, isQueue: Bool) throws(EngineError) -> Bool {
    let request = QueueRequest(
      isQueue ? .queueDeclare : .exchangeDeclare, [.queue: name, .exchange: name, .type: "direct"],
      flags: [.passive])
    do throws(EngineError) {
      _ = try call(request, on: Self.probeChannel)
      return true
    } catch {
      guard error.scope == .channel else { throw error }
      // RESOURCE_LOCKED means that the queue exists but is exclusive to another connection.
      return error.code == "405"
    }
  }

  private func publish(_ request: QueueRequest) throws(EngineError) -> Outcome {
    try send(try request.encoded())
    try frames.send(properties: request.properties, body: request.body, on: Self.channel)
    state.hasUncommittedWork = state.isTransactional
    if state.isConfirming {
      guard try readReply().methodID == 80 else {
        throw EngineError("nack", .usage, "the broker rejected the message (basic.nack)")
      }
      return .records([["confirm": "ack"]])
    }
    try awaitBroker()
    return .tag(state.isTransactional ? "waits for tx.commit" : "sent", notices: [])
  }

  /// Replaces the routing outcome that Loupe's broker reports with `sent`, since AMQP does not
  /// report routing.
  static func withoutRoute(_ line: String) -> String {
    ["to ", "dropped: ", "refused: ", "held back"].contains(where: line.hasPrefix) ? "sent" : line
  }

  private func fetch(_ request: QueueRequest) throws(EngineError) -> Outcome {
    try send(try request.encoded())
    var method = try readReply()
    guard method.methodID == 71 else { return .records([["empty": true]]) }
    let fields = try delivery(&method, "message_count:4", isSettled: request.has(.noAck))
    return .records([Record(fields)])
  }

  /// Acknowledges or rejects a delivery. Without a tag, it uses the oldest unacknowledged message.
  private func settle(_ request: QueueRequest) throws(EngineError) -> Outcome {
    guard let tag = request.deliveryTag ?? state.unackedTags.first else {
      throw EngineError("usage", .usage, "this channel has no unacknowledged message")
    }
    var request = request
    request.deliveryTag = tag
    let (isMultiple, isRequeued) = (request.has(.multiple), request.has(.requeue))
    let settled = Set(
      state.unackedTags.filter { $0 == tag || isMultiple && ($0 < tag || tag == 0) })
    try send(try request.encoded())
    try awaitBroker()
    state.unackedTags.removeAll(where: settled.contains)
    state.hasUncommittedWork = state.isTransactional
    guard !state.isTransactional else {
      state.uncommittedTags.formUnion(settled)
      return .tag("waits for tx.commit", notices: [])
    }
    let outcome = request.method == .ack ? "acknowledged" : isRequeued ? "requeued" : "rejected"
    return .tag("\(counted(settled.count, "message")) \(outcome)", notices: [])
  }

  // MARK: - AMQP methods

  /// Sends a method, and first opens the channel if necessary.
  private func send(_ method: AMQPWriter, on channel: Int = AMQPClient.channel) throws(EngineError)
  {
    if openChannels.insert(channel).inserted {
      var open = AMQPWriter(20, 10)
      open.short("")
      try frames.send(open, on: channel)
      _ = try readReply()
    }
    try frames.send(method, on: channel)
  }

  /// Waits until the broker has processed everything sent so far. `channel.flow` has no other
  /// effect.
  private func awaitBroker() throws(EngineError) {
    var flow = AMQPWriter(20, 20)
    flow.number(1, 1)
    try send(flow)
    _ = try readReply()
  }

  /// Sends a request, and reads the fields of the broker's reply.
  private func call(_ request: QueueRequest, on channel: Int = AMQPClient.channel)
    throws(EngineError) -> [Value.Field]
  {
    var method = try request.encoded()
    if request.method == .channelClose {
      method.number(200, 2)
      method.number(0, 5)
    }
    try send(method, on: channel)
    var reply = try readReply()
    return switch request.method {
    case .queueDeclare: try reply.fields("queue messages:4 consumers:4")
    case .queuePurge, .queueDelete: try reply.fields("messages:4")
    case .consume, .cancel: try reply.fields("consumer_tag")
    default: []
    }
  }

  private func readReply() throws(EngineError) -> AMQPFrames.Method {
    while true {
      if let method = try read() { return method }
    }
  }

  /// Reads one method, and handles it if it is server-initiated.
  /// - Returns: nil for a server-initiated method.
  /// - Throws: the broker's error if it closes the channel or the connection.
  private func read() throws(EngineError) -> AMQPFrames.Method? {
    var method = try frames.read()
    var fields: [Value.Field]
    switch (method.classID, method.methodID) {
    case (10, 50):
      try? frames.send(AMQPWriter(10, 51), on: 0)
      throw try method.closeError(.connection)
    case (10, 60):
      // The broker has stopped reading, so an unlimited wait would look like a hang.
      let reason = Record(try method.fields("reason")).text("reason")
      dialer.warn("the broker has blocked this connection: \(reason)")
      wire.waitLimitMilliseconds = dialer.settings.amqp.blockedTimeoutMilliseconds
      return nil
    case (10, 61):
      dialer.notify("the broker has unblocked this connection")
      wire.waitLimitMilliseconds = nil
      return nil
    case (20, 40):
      try frames.send(AMQPWriter(20, 41), on: method.channel)
      forget(method.channel)
      throw try method.closeError(.channel)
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

  /// Reads a delivered message and its method's fields, in the field order of the queue engine's
  /// records.
  private func delivery(_ method: inout AMQPFrames.Method, _ more: String, isSettled: Bool)
    throws(EngineError) -> [Value.Field]
  {
    let methodFields = try method.fields("delivery_tag:8 redelivered? exchange routing_key \(more)")
    let (body, properties) = try frames.readMessage()
    if !isSettled {
      state.unackedTags.append(
        UInt64(truncatingIfNeeded: Record(methodFields).number("delivery_tag")))
    }
    return [
      methodFields[0], .init("body", body), methodFields[2], methodFields[3], methodFields[1],
    ] + methodFields.dropFirst(4)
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
    wire.waitLimitMilliseconds = 1000
    _ = try? readReply()
  }
}
