import EngineAPI
import Experiments
import Simulation

/// The configuration in one line, and its checks before the first schedule.
typealias ShakeGuarantees = (summary: String, checks: [ShakeCheck])

/// The requests of one workload in a ``Trial``, and its checkers.
protocol TrialWorkload: AnyObject {
  func guarantees(under schedule: ClusterSchedule) throws(EngineError) -> ShakeGuarantees
  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)]
  /// Waits until a healed cluster has recovered.
  func awaitRecovery()
  /// Reads the final state, and judges the history.
  func check(_ result: inout TrialResult) throws(EngineError)
}

/// One run of a schedule on a new cluster: faults and requests, then healing, and then the checks.
final class Trial {
  /// The results of an earlier run, which a recording of the same schedule shows.
  typealias Script = (operations: [Recording.Operation], witness: Witness?)

  let engine: ClusterEngine
  private var start: Tick = 0
  private(set) lazy var clients = TrialClients(self)
  /// The clients' next actions. They run between events, never in the middle of a model's step.
  private var ready: [() -> Void] = []
  private var schemaChangeCount = 0
  /// A leave can fail halfway, so the operator repeats it after healing.
  private var failedLeaves: [ClusterSchedule.Step] = []
  private var totals = ShakeTotals()

  init(_ engine: ClusterEngine) {
    assert(engine.cluster.runsSchedule)
    self.engine = engine
  }

  var cluster: Cluster { engine.cluster }
  var ranges: RangeCluster? { engine.model as? RangeCluster }
  var now: Tick { cluster.network.now - start }

  func run(_ schedule: ClusterSchedule, _ workload: any TrialWorkload, recording: Script? = nil)
    throws(EngineError) -> TrialResult
  {
    defer { clients.close() }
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
    for request in workload.requests(of: schedule).sorted(by: { $0.time < $1.time }) {
      try applySteps(until: request.time)
      run(for: request.time - now)
      request.send()
    }
    try applySteps(until: .max)
    run(for: 100 * Ticks.millisecond)
    try heal()
    workload.awaitRecovery()
    if !failedLeaves.isEmpty {
      for step in failedLeaves { try apply(step) }
      workload.awaitRecovery()
    }
    let waiting = clients.awaitResponses()
    var result = TrialResult(totals: clients.totals, operationCount: clients.requestCount)
    result.judge(.responsiveness, examined: clients.requestCount, waiting)
    result.splitCount = ranges?.splitCount ?? 0
    result.schemaChangeCount = schemaChangeCount
    try workload.check(&result)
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

  /// Runs a client's next action when the current event has ended.
  func afterEvent(_ action: @escaping () -> Void) { ready.append(action) }

  func dropActions() { ready = [] }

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

  /// The requests that change the schema. Faults and conflicts may abort them.
  func requests(changing profile: ShakeProfile, in schedule: ClusterSchedule)
    -> [(time: Tick, send: () -> Void)]
  {
    var random = schedule.random(stream: 104)
    return profile.schemaChanges.map { statement in
      var request = TrialClients.Request(
        "change the schema", [statement], isWrite: false, to: random.below(schedule.nodeCount),
        setup: profile.sessionSetup)
      request.take = { [self] _, _ in schemaChangeCount += 1 }
      return (schedule.duringBurst(&random), { [self, request] in clients.send(request) })
    }
  }

  /// Why the clocks of a schedule void the guarantees of replicated ranges. A new leader with such
  /// a clock can commit below a snapshot that its predecessor has served.
  func clockReason(under schedule: ClusterSchedule) -> String? {
    guard let settings = ranges?.settings, schedule.exceedsClockError(settings.epsilon) else {
      return nil
    }
    return settings.staleReason(exceedsEpsilon: true)
  }
}
