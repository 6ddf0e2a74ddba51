import Experiments
import EngineAPI
import Simulation

/// The clients of one workload in a ``Trial``, with their history and its checkers.
protocol TrialClients: AnyObject {
  /// The configuration in one line, and for each check the reason why it may fail, if any.
  func guarantees(under schedule: ClusterSchedule) throws(EngineError)
    -> (summary: String, reasons: [(Guarantee, String?)])
  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)]
  /// Waits until a healed cluster has recovered.
  func awaitRecovery()
  var operations: [Recording.Operation] { get }
  /// Reads the final state, and checks the history.
  func check() throws(EngineError) -> TrialResult
}

/// One run of a schedule on a new cluster: faults and requests, then healing, and then the checks.
final class Trial {
  /// The results of an earlier run, which a recording of the same schedule shows.
  typealias Script = (operations: [Recording.Operation], witness: Witness?)

  private typealias Client = (client: ExperimentClient, name: String, node: Int?, setup: [String])

  /// The maximum number of attempts after healing, spaced one failover time apart.
  static let attemptCountMax = 20
  /// How long after healing a client may still wait. Every system's own timeouts are shorter.
  private static let responseTimeMax = 300 * Ticks.second

  let engine: ClusterEngine
  private var start: Tick = 0
  private var idle: [Client] = []
  private var busy: [Client] = []
  /// The clients' next actions. They run between events, never in the middle of a model's step.
  private var ready: [() -> Void] = []
  private var sessionCount = 0
  /// A leave can fail halfway, so the operator repeats it after healing.
  private var failedLeaves: [ClusterSchedule.Step] = []
  private var totals = ShakeTotals()

  init(_ engine: ClusterEngine) {
    assert(engine.cluster.runsSchedule)
    self.engine = engine
  }

  var cluster: Cluster { engine.cluster }
  var now: Tick { cluster.network.now - start }

  func run(_ schedule: ClusterSchedule, _ clients: any TrialClients, recording: Script? = nil)
    throws(EngineError) -> TrialResult
  {
    defer { closeSessions() }
    start = cluster.network.now
    let recorder = recording.map {
      TrialRecorder(self, operations: $0.operations, witness: $0.witness)
    }
    cluster.faultMemory.isEnabled = recorder != nil
    var steps = schedule.steps[...]
    func applySteps(until time: Tick) throws(EngineError) {
      while let step = steps.first, step.time <= time {
        run(for: step.time - now)
        try apply(steps.removeFirst())
      }
    }
    for request in clients.requests(of: schedule).sorted(by: { $0.time < $1.time }) {
      try applySteps(until: request.time)
      run(for: request.time - now)
      request.send()
    }
    try applySteps(until: .max)
    run(for: 100 * Ticks.millisecond)
    try heal()
    clients.awaitRecovery()
    if !failedLeaves.isEmpty {
      for step in failedLeaves { try apply(step) }
      clients.awaitRecovery()
    }
    run(for: Self.responseTimeMax) { busy.isEmpty }
    let waiting: Witness? = busy.first.map {
      "\($0.name) never got a response to `\($0.client.operation.text)`"
    }
    closeSessions()
    var result = try clients.check()
    result.violations[.responsiveness] = waiting
    result.frames = recorder?.finish() ?? []
    result.operations = clients.operations
    result.eventCount = cluster.network.eventCount
    result.totals.add(totals)
    return result
  }

  /// Ends all faults, and starts all nodes.
  private func heal() throws(EngineError) {
    for fault in [.heal] + cluster.present.map({ Fault.start($0.id) }) {
      try apply(.init(time: now, fault: fault))
    }
  }

  /// A cluster may refuse a command. Like a careful operator, the trial removes no failed node.
  private func apply(_ step: ClusterSchedule.Step) throws(EngineError) {
    if let fault = step.fault, !fault.nodes.contains(where: { cluster.nodes[$0].hasLeft }) {
      try cluster.uninterrupted { () throws(EngineError) in try cluster.apply(fault) }
    }
    guard let command = step.command else { return }
    switch command {
    case .leave(let name), .stopDuringCommit(let name, _), .split(let name, _):
      if let node = try? cluster.node(named: name), !cluster.isRunning(node.id) { return }
    default: break
    }
    let hasSucceeded = (try? FaultConsole(engine).run(command)) != nil
    switch (command, hasSucceeded) {
    case (.join, true): totals.joinCount += 1
    case (.leave, true): totals.leaveCount += 1
    case (.leave, false): failedLeaves.append(step)
    default: break
    }
  }

  /// Runs the cluster and its clients.
  func run(for duration: Tick, orUntil isDone: () -> Bool = { false }) {
    let end = cluster.network.now + duration
    while true {
      cluster.run(until: end) { !ready.isEmpty || isDone() }
      // A router's statement moves time itself. Other clients and faults get their turn then.
      guard !ready.isEmpty, cluster.network.now <= end else { return }
      ready.removeFirst()()
    }
  }

  // MARK: - Clients

  /// Schedules a client's next action.
  func after(_ delay: Tick, _ action: @escaping () -> Void) {
    cluster.network.after(delay, on: nil) { [weak self] in self?.ready.append(action) }
  }

  /// Runs statements in a new session, and waits for each.
  func execute(_ statements: [String]) throws(EngineError) {
    let session = try ClusterSession(ClientIdentity("setup"), of: engine)
    defer { session.close() }
    for statement in statements { _ = try session.execute(statement) }
  }

  /// Runs statements one after the other. After an error, the client closes its connection.
  /// - Parameters:
  ///   - setup: runs first in a new session.
  ///   - take: reads a statement's result, and is told whether that was the last one.
  func send(
    _ statements: [String], to node: Int?, setup: [String],
    take: @escaping (Outcome, _ isLast: Bool) throws(EngineError) -> Void,
    fail: @escaping (EngineError) -> Void
  ) {
    let reused = idle.lastIndex { $0.node == node && $0.setup == setup }
    let own: Client
    do throws(EngineError) {
      own = if let reused { idle.remove(at: reused) } else { try connect(to: node, setup: setup) }
    } catch { return fail(error) }
    func proceed(_ remaining: ArraySlice<String>) {
      guard let text = remaining.first else { return idle.append(own) }
      busy.append(own)
      own.client.submit(Array(text.utf8)) { [self] result in
        // The last statement decides. An earlier one, such as a refresh, may report an error.
        var failure = remaining.count == 1 ? result.failure : result.thrownError
        if remaining.count == 1 { failure = failure ?? own.client.uncommittedFailure }
        if failure == nil, remaining.count <= statements.count, let outcome = result.makeOutcome?()
        {
          do throws(EngineError) { try take(outcome, remaining.count == 1) } catch {
            failure = error
          }
        }
        ready.append { [self] in
          busy.removeAll { $0.client === own.client }
          guard let failure else { return proceed(remaining.dropFirst()) }
          fail(failure)
          own.client.close()
        }
      }
    }
    proceed(((reused == nil ? setup : []) + statements)[...])
  }

  private func connect(to node: Int?, setup: [String]) throws(EngineError) -> Client {
    sessionCount += 1
    let session = try ClusterSession(ClientIdentity("c\(sessionCount)", node: node), of: engine)
    let client = ExperimentClient(
      SessionConnection(session), cluster.family.outcomeSupport, reading: .deferred)
    return (client, session.name, node, setup)
  }

  /// Waits for the requests in flight, and then disconnects all clients.
  func awaitResponses() {
    run(for: Self.responseTimeMax) { busy.isEmpty }
    closeSessions()
  }

  /// Repeats a request in a healed cluster until it succeeds.
  func retry(every pause: Tick, _ request: () -> Void, until hasSucceeded: () -> Bool) -> Bool {
    for _ in 0..<Self.attemptCountMax {
      request()
      awaitResponses()
      if hasSucceeded() { return true }
      run(for: pause)
    }
    return false
  }

  private func closeSessions() {
    for own in busy + idle { own.client.close() }
    busy = []
    idle = []
    ready = []
  }
}
