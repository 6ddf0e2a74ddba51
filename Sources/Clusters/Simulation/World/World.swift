import EngineAPI

/// A simulated cluster: nodes with their disks and clocks, the network between them, and time.
///
///     events by time ─► next(until:) ─► node.step ─► effects ─► disk, timers, network ─► events
///
/// A world is a value, so a copy is an independent fork. The same seed and faults produce the same
/// trace in every process.
///
/// Invariants:
/// 1. Events are ordered by time and then by sequence number, so there are no ties.
/// 2. A node's messages leave it only after its earlier writes are durable.
/// 3. A stopped node receives nothing, and its unsent messages are lost.
package struct World<Node: NodeLogic>: Sendable {
  /// A message, request or reply in transit.
  struct Envelope: Sendable {
    enum Content: Sendable {
      case message(Node.Message)
      case request(ClientRequest)
      case reply(Int, CommandResult)
    }

    var content: Content
    /// The sending node; nil for a client.
    var sender: Int?
    var receiver: Int
    /// The send time, after the sender's disk has synced. An earlier crash cancels the send.
    var departure: Tick
    var senderIncarnation: Int
  }

  /// The outcome of processing one event.
  package enum StepResult: Equatable, Sendable {
    /// A node handled the event.
    case step(node: Int)
    /// A reply that was waiting for a disk sync reached its client.
    case reply
    /// A wakeup fired, with the tag that was passed to ``wake(at:with:)``.
    case wake(Int)
    /// The event had no effect, for example a lost message or a timer that was reset.
    case nothing
  }

  package private(set) var now: Tick = 0
  private(set) var eventCount = 0
  private var sequence = 0
  private var events = EventHeap()
  private var envelopes = SlotTable<Envelope>()
  package var network: Network
  package var members: [Member<Node>]
  package var random: RandomStreams
  package var trace = Trace()
  /// The effects of the most recent node step.
  private(set) var effects = Effects<Node.Message, Node.Record>()
  /// The number of messages sent between nodes.
  private(set) var messageCount = 0
  /// Replies that clients have not collected yet.
  package private(set) var replies: [Effects<Node.Message, Node.Record>.Reply] = []
  private var requestCount = 0

  /// - Parameter nodes: the nodes, which remain stopped until they are started.
  package init(_ nodes: [Node], latency: Latency, seed: UInt64) {
    network = Network(nodeCount: nodes.count, latency: latency)
    random = RandomStreams(seed: seed)
    members = nodes.enumerated().map { number, node in
      Member(node: node, random: RandomStreams.node(number, seed))
    }
  }

  var nodeCount: Int { members.count }

  package mutating func start() {
    for node in members.indices { start(node) }
  }

  // MARK: - Time

  /// Processes the next event.
  /// - Returns: nil if no event is due by `end`, in which case the clock advances to `end`.
  package mutating func next(until end: Tick) -> StepResult? {
    guard let first = events.first, first.time <= end, let event = events.removeFirst() else {
      now = max(now, end)
      return nil
    }
    now = event.time
    eventCount += 1
    // After an interrupt, no events are delivered, even if the caller keeps scheduling them.
    if eventCount & 1023 == 1, SimulationControl.interrupt?.isSet == true {
      (events, eventCount) = (EventHeap(), eventCount - 1)
      return nil
    }
    trace.mix(event)
    switch event.kind {
    case .wake: return .wake(Int(event.slot))
    case .timer: return fire(event)
    case .envelope: return deliver(event.slot)
    }
  }

  /// Processes all events up to `end`.
  package mutating func run(until end: Tick) {
    while next(until: end) != nil {}
  }

  /// Schedules a wakeup, for which ``next(until:)`` returns `.wake(number)`.
  package mutating func wake(at time: Tick, with number: Int) {
    insert(.wake, node: -1, slot: Int32(number), at: time)
  }

  private mutating func insert(_ kind: Event.Kind, node: Int, slot: Int32, at time: Tick) {
    sequence += 1
    events.insert(
      Event(
        time: max(time, now), sequence: sequence, slot: slot, node: Int32(node), kind: kind))
  }

  // MARK: - Clients

  /// Submits a client request to a node.
  /// - Returns: the request number, which identifies the reply if there is one.
  package mutating func submit(_ node: Int, for command: Command) -> Int {
    requestCount += 1
    let request = ClientRequest(number: requestCount, command: command)
    post(
      Envelope(
        content: .request(request), sender: nil, receiver: node, departure: now,
        senderIncarnation: 0),
      at: now)
    return requestCount
  }

  package mutating func takeReplies() -> [Effects<Node.Message, Node.Record>.Reply] {
    defer { if !replies.isEmpty { replies.removeAll(keepingCapacity: true) } }
    return replies
  }

  private mutating func post(_ envelope: Envelope, at time: Tick) {
    insert(.envelope, node: envelope.receiver, slot: envelopes.insert(envelope), at: time)
  }

  // MARK: - Node steps

  /// Runs `work` on a node and applies the resulting effects.
  package mutating func step(
    _ node: Int, _ work: (inout Node, inout Effects<Node.Message, Node.Record>) -> Void
  ) {
    begin(node)
    work(&members[node].node, &effects)
    finish(node)
  }

  /// Discards the effects of the last step.
  mutating func clearLastStep() { effects.clear() }

  private mutating func begin(_ node: Int) {
    effects.clear()
    effects.now = members[node].clock.reading(at: now)
    effects.random = members[node].random
    effects.isTracing = trace.isEnabled
  }

  private mutating func finish(_ node: Int) {
    members[node].random = effects.random
    if !effects.records.isEmpty || effects.replacesLog {
      if effects.replacesLog {
        members[node].disk.replace(with: effects.records, at: now, &random.disks)
      } else {
        members[node].disk.append(effects.records, at: now, &random.disks)
      }
    }
    for change in effects.timers { set(change, of: node) }
    let departure = max(now, members[node].disk.busyUntil)
    for reply in effects.replies {
      guard departure > now else {
        replies.append(reply)
        continue
      }
      let envelope = Envelope(
        content: .reply(reply.request, reply.result), sender: node, receiver: node,
        departure: departure, senderIncarnation: members[node].incarnation)
      post(envelope, at: departure)
    }
    for outgoing in effects.messages {
      send(outgoing, from: node, at: departure + outgoing.delay)
    }
    for remark in effects.remarks {
      trace.record(
        .init(time: now, location: Self.name(node), words: remark, kind: .remark(node: node)))
    }
  }

  private mutating func send(
    _ outgoing: Effects<Node.Message, Node.Record>.Outgoing, from node: Int, at departure: Tick
  ) {
    messageCount += 1
    let arrivals = network.arrivals(
      from: node, to: outgoing.receiver, departure: departure, &random.network)
    let envelope = Envelope(
      content: .message(outgoing.message), sender: node, receiver: outgoing.receiver,
      departure: departure, senderIncarnation: members[node].incarnation)
    guard let first = arrivals.first else {
      return traceLoss(of: envelope)
    }
    post(envelope, at: first)
    if let second = arrivals.second { post(envelope, at: second) }
  }

  /// Sends a message whose travel time the caller has chosen.
  /// - Parameter duration: nil to lose the message.
  mutating func transmit(
    _ message: Node.Message, from node: Int, to receiver: Int, taking duration: Tick?
  ) {
    let envelope = Envelope(
      content: .message(message), sender: node, receiver: receiver, departure: now,
      senderIncarnation: 0)
    guard let duration, !network.isCut(from: node, to: receiver) else {
      return traceLoss(of: envelope)
    }
    post(envelope, at: now + duration)
  }

  // MARK: - Delivery and timers

  private mutating func deliver(_ slot: Int32) -> StepResult {
    guard let envelope = envelopes.take(slot) else { return .nothing }
    let receiver = envelope.receiver
    if let sender = envelope.sender {
      let hasLeft = members[sender].hasSent(
        at: envelope.departure, inIncarnation: envelope.senderIncarnation)
      guard hasLeft, sender == receiver || !network.isCut(from: sender, to: receiver) else {
        if hasLeft { traceLoss(of: envelope) }
        return .nothing
      }
    }
    switch members[receiver].state {
    case .stopped:
      traceLoss(of: envelope)
      return .nothing
    case .paused:
      members[receiver].held.append(envelope)
      return .nothing
    case .running: break
    }
    if case .reply(let request, let result) = envelope.content {
      replies.append(.init(request: request, result: result))
      return .reply
    }
    traceArrival(of: envelope)
    begin(receiver)
    switch envelope.content {
    case .message(let message):
      members[receiver].node.receive(message, from: envelope.sender ?? receiver, &effects)
    case .request(let request): members[receiver].node.handle(request, &effects)
    case .reply: break
    }
    finish(receiver)
    return .step(node: receiver)
  }

  mutating func set(
    _ change: Effects<Node.Message, Node.Record>.TimerChange, of node: Int
  ) {
    let deadline = change.delay.map { now + members[node].clock.trueDuration(of: $0) }
    if let due = members[node].timers.set(change.timer, to: deadline) {
      insert(.timer, node: node, slot: Int32(change.timer), at: due)
    }
  }

  private mutating func fire(_ event: Event) -> StepResult {
    let (node, timer) = (Int(event.node), Int(event.slot))
    switch members[node].timers.fire(timer, at: event.time) {
    case .stale: return .nothing
    case .later(let deadline):
      insert(.timer, node: node, slot: event.slot, at: deadline)
      return .nothing
    case .due: break
    }
    guard members[node].state == .running else {
      members[node].missedTimers.append(timer)
      return .nothing
    }
    begin(node)
    members[node].node.wake(timer, &effects)
    finish(node)
    return .step(node: node)
  }

  // MARK: - Starting and resuming nodes

  /// Starts a stopped node from the records on its disk.
  package mutating func start(_ node: Int) {
    guard members[node].state == .stopped else { return }
    members[node].boot()
    let records = members[node].disk.records
    step(node) { node, effects in node.start(from: records, &effects) }
  }

  /// Resumes a paused node. Its missed timers and messages are delivered immediately.
  mutating func resume(_ node: Int) {
    guard members[node].state == .paused else { return }
    members[node].state = .running
    let (held, timers) = members[node].takeMissed()
    for timer in timers { set(.init(timer: timer, delay: 0), of: node) }
    for envelope in held { post(envelope, at: now) }
  }

  // MARK: - Tracing

  package static func name(_ node: Int) -> String { "n\(node + 1)" }

  private mutating func traceArrival(of envelope: Envelope) {
    guard trace.isEnabled, let sender = envelope.sender,
      case .message(let message) = envelope.content
    else { return }
    trace.record(
      .init(
        time: now, location: "\(Self.name(sender)) → \(Self.name(envelope.receiver))",
        words: Node.summary(for: message),
        kind: .arrival(from: sender, to: envelope.receiver, sent: envelope.departure)))
  }

  private mutating func traceLoss(of envelope: Envelope) {
    guard trace.isEnabled, let sender = envelope.sender,
      case .message(let message) = envelope.content
    else { return }
    trace.record(
      .init(
        time: now, location: "\(Self.name(sender)) ⇥ \(Self.name(envelope.receiver))",
        words: Node.summary(for: message) + ", lost",
        kind: .loss(from: sender, to: envelope.receiver, sent: envelope.departure)))
  }
}
