import EngineAPI
import JavaScript
import Simulation

/// One run of a learner's program under one schedule.
///
///     schedule ─► faults, requests ─► World ─► Mailbox ─► ScriptNode ─► operations ─► workload
///                                       ▲                     │
///                                       └── messages, timers ─┘
///
/// Invariants:
/// 1. The program, the settings and the schedule determine the run. A log does not change it.
/// 2. Every run ends: handlers, messages, timers and bytes all have limits.
final class LabRun {
  /// The time that nodes get to recover after the last fault.
  static let recoveryTime = 10 * Ticks.second
  /// The time within which a node must respond, where the workload requires a response.
  static let responseTime = 2 * Ticks.second
  private static let actionCountPerSecondMax = 20_000
  private static let workMax = 60_000_000
  private static let crashCode = "crash"

  let program: NodeProgram
  let settings: LabSettings
  let schedule: LabSchedule
  let budget: StatementBudget
  let names: [String]
  var world: World<Mailbox>
  private(set) var nodes: [ScriptNode] = []
  private(set) var operations: [LabOperation] = []
  private(set) var messages: [(from: Int, to: Int, value: FrozenValue)] = []
  var disk = TextDisk()
  /// Nil unless the run is being explained.
  var log: EventLog?
  /// A measure of the processor time used, in about the cost of a loop iteration.
  private(set) var work = 0
  private var actionCount = (second: 0, count: 0)
  private var orderCount = 0
  /// The first handler that had an input, but that the file does not define.
  var missingHandler: String?
  /// The last value that the workload has generated.
  var lastValue = 0

  /// The node of each role.
  var roles: [Int]
  var noise = LabSchedule.Noise()
  var crashesBeforeSave = false
  var powerFailures: [LabSchedule.PowerFailure] = []
  /// The keys of the messages that noise has affected.
  private(set) var disturbedMessages: [UInt64] = []
  var lastFaultTime: Tick = 0
  /// What the running handler has done so far.
  private var activity: LabSchedule.Activity = []
  private var firstMessage = 0
  private var diskChanges = (count: 0, appendsInARow: 0)
  private var isStarting = false

  var now: Tick { world.now }
  var workload: any LabWorkload { settings.workload }

  init(_ schedule: LabSchedule, for judge: LabJudge, keepsLog: Bool = false) {
    (self.schedule, program) = (schedule, judge.program)
    (settings, budget) = (judge.settings, judge.budget)
    roles = Array(0..<schedule.nodeCount)
    names = roles.map(World<Mailbox>.name)
    world = World(roles.map { _ in Mailbox() }, latency: .constant(0), seed: schedule.seed)
    world.random.network.shuffle(&roles)
    nodes = names.indices.map { ScriptNode($0, of: self, judge.process($0, tracesCalls: keepsLog)) }
    if keepsLog { log = EventLog(&world) }
  }

  // MARK: - Time

  /// Runs until a handler does one of the activities, or for `duration`.
  /// - Returns: the node of that handler.
  @discardableResult
  func advance(by duration: Tick, until awaited: LabSchedule.Activity = []) throws(LabViolation)
    -> Int?
  {
    let end = now + duration
    while let result = world.nextEvent(until: end) {
      if case .wake(let node) = result { try start(node) }
      guard case .step(let node) = result else { continue }
      try dispatch(at: node)
      if !activity.isDisjoint(with: awaited) { return node }
    }
    return nil
  }

  /// Passes the input in a node's mailbox to its handler.
  func dispatch(at index: Int) throws(LabViolation) {
    guard let input = world.takeInput(of: index) else { return }
    let node = nodes[index]
    (activity, firstMessage, diskChanges) = ([], messages.count, (0, 0))
    isStarting = if case .start = input { true } else { false }
    if log != nil { noteStart(of: input, at: node) }
    let stepCount = isStarting ? 0 : node.process.realm?.stepCount ?? 0
    defer {
      work += (isStarting ? 1000 : 50) + (node.process.realm?.stepCount ?? 0) - stepCount
      if log != nil { noteEnd(at: node) }
    }
    do throws(ScriptProcess.Failure) { try node.handle(input) } catch {
      guard error.error.code == Self.crashCode else { throw violation(error, at: index) }
      stop(index)
      world.wake(at: now + Ticks.millisecond, with: index)
    }
    classifyMessages(of: node, after: input)
    guard work < Self.workMax else {
      throw LabViolation("too slow", "The handlers do too much work for one schedule.")
    }
  }

  private func violation(_ failure: ScriptProcess.Failure, at node: Int) -> LabViolation {
    let error = failure.error
    // An error without a position, such as a repeated declaration, points at the first comment.
    let stack = failure.stack.filter { !program.lines[$0.line - 1].hasPrefix("//") }
    let location = program.path + (stack.first.map { ":\($0.line): " } ?? ": ")
    let text = location + error.message.shortened(to: 400) + ". " + (error.hint ?? "")
    var violation = LabViolation(
      error.code == "EndlessLoop" ? "endless loop" : error.code, text.trimmed)
    log?.markHandler()
    for (function, line) in stack {
      let name = function.isEmpty ? "a callback" : function
      let code = program.lines[line - 1].trimmed.shortened(to: 100)
      let entry = "at \(name) (\(program.path):\(line)): \(code)"
      if entry != violation.stack.last { violation.stack.append(entry) }
    }
    return violation
  }

  private func classifyMessages(of node: ScriptNode, after input: Mailbox.Input) {
    guard firstMessage < messages.count else { return }
    let tag = messages[firstMessage].value.tag
    var receivers = NodeSet()
    for message in messages[firstMessage...] { receivers.insert(message.to) }
    defer { node.lastTag = tag }
    guard receivers.count >= nodes.count - 1 else {
      if tag != node.lastTag { activity.insert(.response) }
      return
    }
    defer { node.lastRound = (tag, now) }
    guard tag != node.lastRound.tag else { return }
    activity.insert(.newRound)
    switch input {
    case .message: activity.insert(.nextPhase)
    // Some leaders send their first heartbeat from a timer.
    case .timer where now - node.lastRound.time < 130 * Ticks.millisecond:
      activity.insert(.nextPhase)
    default: break
    }
  }

  // MARK: - Clients

  /// Sends a request without waiting for its response.
  /// - Parameter isProbe: whether the report can omit it unless it shows the violation.
  @discardableResult
  func submit(_ request: LabOperation.Request, to node: Int, isProbe: Bool = false) -> Int {
    orderCount += 1
    work += 100
    let index = world.submit(node, for: .nothing) - 1
    operations.append(
      LabOperation(
        index: index, node: node, request: request, call: (now, orderCount),
        isExcused: world.members[node].state != .running))
    note(isProbe ? .probe : .essential, operations[index].text, operation: index)
    return index
  }

  /// Sends a request and waits for its response.
  @discardableResult
  func ask(
    _ request: LabOperation.Request, at node: Int, timeout: Tick = responseTime,
    isProbe: Bool = true
  ) throws(LabViolation) -> LabOperation {
    let (index, end) = (submit(request, to: node, isProbe: isProbe), now + timeout)
    try advance(by: 0)
    while operations[index].outcome == nil, !operations[index].isExcused, now < end {
      try advance(by: Ticks.millisecond)
    }
    return operations[index]
  }

  func stop(_ node: Int, isPause: Bool = false) {
    apply(isPause ? .pause(node) : .stop(node))
    for operation in operations.reversed().prefix(while: { $0.call.time + Self.responseTime > now })
    where operation.node == node && operation.outcome == nil {
      operations[operation.index].isExcused = true
    }
  }

  // MARK: - What handlers do

  /// Only the first response to an operation counts. It may come from any node, and at any time.
  func complete(_ index: Int, with outcome: LabOperation.Outcome) {
    guard operations[index].outcome == nil else { return }
    orderCount += 1
    (operations[index].outcome, operations[index].end) = (outcome, (now, orderCount))
    if case .ok = outcome { activity.insert(.reply) }
    note(.response, operations[index].story, operation: index)
  }

  func countAction(sizeBytes: Int = 0) throws(ScriptError) {
    if actionCount.second != now / Ticks.second { actionCount = (now / Ticks.second, 0) }
    actionCount.count += 1
    work += 10 + sizeBytes / 2
    guard actionCount.count > Self.actionCountPerSecondMax || work > Self.workMax else { return }
    throw .aborted(
      EngineError(
        "flood", .limit, "the nodes send, save or schedule more than the simulator allows",
        hint: "Look for a loop, or for a message that causes several others each time."))
  }

  func send(_ value: FrozenValue, from sender: Int, to receiver: Int) throws(ScriptError) {
    try countAction(sizeBytes: value.sizeBytes)
    messages.append((sender, receiver, value))
    activity.insert(.send)
    // Each link has a constant latency, so only a fault reorders its messages.
    let link = StableHash.hash(UInt64(sender * 16 + receiver), seed: schedule.seed)
    let (index, latency) = (messages.count - 1, (3000 + Int(link % 2000)) * Ticks.microsecond)
    guard noise != .init(), !world.network.isCut(from: sender, to: receiver) else {
      return transmit(index, taking: latency)
    }
    let key = StableHash.hash(UInt64(now + index - firstMessage), seed: link)
    var random = SeededRandom(seed: key)
    let kind = [noise.lost, noise.delayed, noise.duplicated].firstIndex {
      random.chance($0, in: 100)
    }
    guard let kind, schedule.disturbedMessages?.contains(key) != false else {
      return transmit(index, taking: latency)
    }
    let delay = (1 + random.below(noise.delayMillisecondsMax)) * Ticks.millisecond
    disturbedMessages.append(key)
    lastFaultTime = max(lastFaultTime, now + delay)
    if kind == 2 { transmit(index, taking: latency) }
    transmit(index, taking: kind == 0 ? nil : latency + delay)
    note(
      .fault,
      ["lost", "delayed by \(Ticks.text(delay))", "duplicated \(Ticks.text(delay)) later"][kind]
        + ": \(text(ofMessage: index))")
  }

  func transmit(_ index: Int, taking duration: Tick?) {
    let (sender, receiver, value) = messages[index]
    let label = log == nil ? "" : Self.label(of: value)
    world.send(index, label: label, from: sender, to: receiver, taking: duration)
  }

  func willSave(_ value: FrozenValue, at node: Int) throws(ScriptError) {
    try countAction(sizeBytes: value.sizeBytes)
    if crashesBeforeSave, !activity.isDisjoint(with: [.send, .reply]) {
      crashesBeforeSave = false
      let action = activity.contains(.reply) ? "reply" : "send"
      note(.fault, "\(names[node]) crashes between \(action) and save(\(value.json.source))")
      throw .aborted(EngineError(Self.crashCode, .device, ""))
    }
    activity.insert(.save)
    note(.detail, "\(names[node]) saves \(value.json.source)")
  }

  func willCallDisk(_ call: TextDisk.Call, _ texts: [String], _ text: @autoclosure () -> String)
    throws(ScriptError)
  {
    let data = call == .read ? disk.files[texts[0]]?.synced : texts.last
    try countAction(sizeBytes: data?.utf8.count ?? 0)
    // A failure before a read, or before one more append, would leave no new kind of state.
    guard call != .read, call != .list else { return }
    diskChanges.appendsInARow = call == .append ? diskChanges.appendsInARow + 1 : 0
    if diskChanges.appendsInARow <= 2 { diskChanges.count += 1 }
    let due = powerFailures.firstIndex {
      $0.position == diskChanges.count && $0.isInRecovery == isStarting
    }
    guard let due else { return }
    losePower(" before \(text())", seed: powerFailures.remove(at: due).seed)
    throw .aborted(EngineError(Self.crashCode, .device, ""))
  }

  func losePower(_ occasion: String = "", seed: UInt64) {
    let damage = disk.losePower(seed: seed, corrupts: settings.faults.contains(.corruption))
    note(.fault, (["the power fails\(occasion)"] + damage).joined(separator: "; "))
  }
}
