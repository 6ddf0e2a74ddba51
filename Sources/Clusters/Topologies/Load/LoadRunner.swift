import Experiments
import EngineAPI
import Simulation

/// Sends the loads of one engine, which may be a cluster.
///
///     LoadSchedule ─► LoadPools: clients, one request each ─┬─► statistics ◄─ WriteLedger
///           ▲                                               ├─► LoadChecks
///           └─────────────── retries ───────────────────────┘
///
/// The model is open: requests arrive whether or not earlier ones have ended, and latency counts
/// from arrival. This avoids coordinated omission.
///
/// Invariants:
/// 1. Each request that has arrived is acknowledged, failed, in a schedule or with a client.
/// 2. Clients act between the network's events, never in the middle of a model's step.
/// 3. Only commands and the network's time decide what is sent, so a replay sends the same.
///
/// **Source:** Schroeder, Wierman and Harchol-Balter, "Open Versus Closed", NSDI 2006.
package final class LoadRunner: HostedLoad {
  /// The part of a runner that is stored with a disk image.
  struct State: SavedLoad {
    var loads: [LoadSchedule] = []
    var checks = LoadChecks()
    var statistics = LoadStatistics()
    /// The requests that were sent before the ``statistics`` began.
    var forgottenCount = 0
    var random: SeededRandom
    let family: Family
    let support: OutcomeSupport

    var requestCount: Int { forgottenCount + statistics.total.sent }

    func resumed(on engine: any Engine, clock: StatementClock, budget: StatementBudget)
      -> any HostedLoad
    { LoadRunner(engine, clock: clock, budget: budget, state: self) }
  }

  package static let loadCountMax = 16

  var state: State
  var clients = LoadPools()
  /// Whether the clients must act before time moves.
  var hasWork = false
  /// The interrupt or limit that has stopped the loads.
  var failure: EngineError?
  /// Receives the number of each acknowledged request, so that a test can look for its write.
  package var didAcknowledge: ((Int) -> Void)?
  /// Set on a real server.
  package var server: RealServer?
  /// The keys that a load on a real server has tried to write, which its removal needs.
  package internal(set) var writtenKeys: Set<Int> = []
  let ledger: WriteLedger
  let budget: StatementBudget
  private(set) var engine: (any Engine)?
  private(set) var clusterEngine: ClusterEngine?
  private let clock: StatementClock
  private var isPumping = false
  /// The network's time that ``LoadStatistics/now`` corresponds to, and that of the next timer.
  private var (networkTime, wakeTime) = (Tick(0), Tick(0))
  private var (actionCount, auditedInterval) = (0, 0)
  private var leaders: [String: Int] = [:]

  package convenience init(
    _ engine: any Engine, of family: Family, clock: StatementClock, budget: StatementBudget,
    seed: UInt64
  ) {
    let state = State(
      random: SeededRandom(seed: seed), family: family, support: family.outcomeSupport)
    self.init(engine, clock: clock, budget: budget, state: state)
  }

  private init(_ engine: any Engine, clock: StatementClock, budget: StatementBudget, state: State) {
    (self.clock, self.budget, self.state) = (clock, budget, state)
    ledger = (engine as? ClusterEngine)?.cluster.ledger ?? WriteLedger()
    ledger.didChange = { [weak self] receipt in
      guard let interval = receipt.interval else { return }
      self?.state.statistics.addLost(receipt.isLost ? 1 : -1, in: interval)
    }
    ledger.didSkip = { [weak self] in self?.state.statistics.untracked = $0 }
    attach(to: engine)
  }

  package var savedState: any SavedLoad {
    if !ledger.isExact { state.statistics.isLostExact = false }
    return state
  }

  package var now: Tick { state.statistics.now }
  package var checks: LoadChecks {
    var checks = state.checks
    checks.losses = state.statistics.losses
    return checks
  }
  package var isEmpty: Bool { state.loads.isEmpty }
  package var requestCount: Int { state.requestCount }
  package var sendingCount: Int { state.loads.count(where: \.isSending) }
  /// Whether requests are still arriving or waiting.
  package var isRunning: Bool { state.statistics.waiting > 0 || sendingCount > 0 }

  package func perform(_ command: LoadCommand) throws(EngineError) {
    followNetwork()
    switch command {
    case .start(let definition): if let own = definition as? LoadDefinition { start(own) }
    case .abandon: abandonRequests()
    case .stop:
      stopSending()
      for client in clients.all where client.request == nil { disconnect(client) }
    case .forget:
      disconnect()
      ledger.forget()
      state = State(
        forgottenCount: requestCount, random: state.random, family: state.family,
        support: state.support)
    case .run(let milliseconds): try run(for: Int(milliseconds) * Ticks.millisecond)
    }
  }

  private func start(_ definition: LoadDefinition) {
    let isAlone = !isRunning
    if sendingCount == 0 { state.statistics.endLoads() }
    if isAlone {
      disconnect()
      state.loads = []
      state.checks.endLoads()
    }
    // The ledger finds all losses of single statements that one leader runs.
    let canReplace =
      clusterEngine?.resolvesConflicts == true || definition.arrivesInPairs
      || clusterEngine != nil && definition.workload.operations[0].statements.count > 1
    let history = state.checks.add(
      definition, in: LoadStatistics.interval(of: now + 1),
      mayReplay: isAlone && server == nil && (canReplace || state.family.sendsMessages))
    let schedule = LoadSchedule(
      definition, history: history, generation: state.statistics.generation, at: now, &state.random)
    state.loads.append(schedule)
    if let writes = definition.untracked { ledger.noteUntracked(writes) }
    hasWork = true
  }

  func stopSending() { for index in state.loads.indices { state.loads[index].isSending = false } }

  // MARK: - Restarts

  package func didCrash() { ledger.crash() }

  package func didLoseUnloggedWrites() {
    ledger.noteUntracked("writes to unlogged tables, which recovery emptied")
  }

  /// Drops the sessions without notifying the engine, which is about to be replaced.
  package func detach() {
    clusterEngine?.cluster.load = nil
    clients = LoadPools()
    (engine, clusterEngine) = (nil, nil)
  }

  package func resume(on engine: any Engine, after cause: String) {
    state.statistics.mark(.fault, String(cause.drop { $0 == "\\" }))
    if isRunning { state.statistics.restartCount += 1 }
    attach(to: engine)
    ledger.restart(in: clusterEngine?.model)
  }

  private func attach(to engine: any Engine) {
    (self.engine, clusterEngine) = (engine, engine as? ClusterEngine)
    state.statistics.failWaiting(except: queuedAttempts, "the connection was lost")
    hasWork = true
    guard let clusterEngine else { return }
    let cluster = clusterEngine.cluster
    (cluster.load, cluster.ledger) = (self, ledger)
    (networkTime, wakeTime) = (cluster.network.now, 0)
    actionCount = cluster.network.history.actionCount
    leaders = WriteLedger.Audit(clusterEngine.model).leaders.mapValues(\.node)
  }

  // MARK: - Time

  /// The next arrival, retry or timeout, or the end of the interval, when losses are checked.
  private var nextTime: Tick {
    let length = LoadStatistics.intervalLength
    return state.loads.reduce(min(clients.deadline, (now / length + 1) * length)) {
      min($0, $1.nextTime)
    }
  }

  private var queuedAttempts: [LoadAttempt] {
    state.loads.flatMap { $0.backlogs.joined() + $0.retries }
  }

  private var mustAct: Bool { hasWork || !clients.finished.isEmpty }

  /// Runs a single engine and its timers, and leaves its clock at the end of that time.
  private func run(for duration: Tick) throws(EngineError) {
    guard let engine else { return }
    let (start, origin) = (now, clock.nowMilliseconds)
    while true {
      clock.nowMilliseconds = origin + Int64((now - start) / Ticks.millisecond)
      try engine.advance()
      serve()
      if let error = failure.take() { throw error }
      guard now < start + duration, isRunning else { return }
      var step = min(nextTime, start + duration) - now
      if let deadline = engine.nextDeadlineMilliseconds, deadline > clock.nowMilliseconds {
        step = min(step, Int(min(deadline - clock.nowMilliseconds, 1000)) * Ticks.millisecond)
      }
      state.statistics.pass(step)
    }
  }

  func followNetwork() {
    guard let time = clusterEngine?.cluster.network.now else { return }
    if isRunning { state.statistics.pass(time - networkTime) }
    networkTime = time
  }

  /// Lets the clients act. A cluster calls this between its events.
  func pump() {
    guard !isPumping, let clusterEngine else { return }
    let (cluster, network) = (clusterEngine.cluster, clusterEngine.cluster.network)
    let hasActions = network.history.actionCount != actionCount
    guard mustAct || hasActions || network.now >= wakeTime else { return }
    // The requests are no part of the statement or command during which time passes.
    let outer = (network.activity, network.observer, cluster.changes, cluster.requestedStop)
    let receipt = ledger.nextReceipt
    (isPumping, network.activity, network.observer) = (true, nil, nil)
    defer {
      (network.activity, network.observer, cluster.changes, cluster.requestedStop) = outer
      (isPumping, ledger.nextReceipt) = (false, receipt)
    }
    followNetwork()
    if hasActions || auditedInterval != state.statistics.currentInterval {
      audit(clusterEngine.model)
    }
    serve()
    guard isRunning else { return wakeTime = .max }
    let time = network.now + (mustAct ? 0 : max(0, nextTime - now))
    guard time < wakeTime || wakeTime <= network.now else { return }
    wakeTime = time
    network.at(time, on: nil) {}
  }

  /// Admits the requests that are due, and runs the clients until all of them wait.
  func serve() {
    let start = now
    // If a router has moved time itself, the caller must check its deadline first.
    repeat {
      hasWork = false
      for index in state.loads.indices { admitRequests(of: index) }
      collectEvents()
      runClients()
    } while mustAct && now == start
  }

  private func admitRequests(of load: Int) {
    while let attempt = state.loads[load].takeExpired(until: now) {
      fail(attempt, in: load, "no client was free within the timeout")
    }
    while true {
      var random = state.random
      let arrived = state.loads[load].takeArrival(until: now, &random)
      state.random = random
      if let arrived { state.statistics.arrive(arrived.kind) }
      guard let attempt = arrived ?? state.loads[load].takeRetry(until: now) else { return }
      if !state.loads[load].admit(attempt) {
        fail(attempt, in: load, "the backlog is full", isFinal: true)
      }
    }
  }

  /// Looks for lost writes, and marks faults and new leaders.
  private func audit(_ model: any ClusterModel) {
    let history = model.cluster.network.history
    for fault in history.actions.suffix(history.actionCount - actionCount).compactMap(\.fault) {
      let words = fault.description.drop { $0 == "\\" }.split(separator: " ")
      let text = words.prefix(words.count > 2 ? 1 : 2).joined(separator: " ")
      state.statistics.mark(fault.isRepair ? .repair : .fault, text)
    }
    (actionCount, auditedInterval) = (history.actionCount, state.statistics.currentInterval)
    for (id, leader) in ledger.audit(model).leaders.sorted(by: { $0.key < $1.key }) {
      if leaders.updateValue(leader.node, forKey: id) ?? leader.node != leader.node {
        state.statistics.mark(.failover, "n\(leader.node + 1)")
      }
    }
  }

  /// The current figures.
  /// - Parameter audits: false while the engine cannot be read.
  package func viewModel(audits: Bool) -> LoadViewModel {
    if audits, let clusterEngine { ledger.audit(clusterEngine.model) }
    var statistics = state.statistics
    if isRunning, let time = clusterEngine?.cluster.network.now {
      statistics.pass(time - networkTime)
    }
    if !ledger.isExact { statistics.isLostExact = false }
    let waiting = queuedAttempts + clients.all.compactMap(\.request?.attempt)
    var view = LoadViewModel(
      statistics, state.loads, waiting: waiting, sendsMessages: state.family.sendsMessages)
    view.hasConflictingWriters = clusterEngine?.resolvesConflicts == true
    let dataCenters = Set(clusterEngine?.cluster.network.links.dataCenters ?? [])
    view.hasRemoteWriters =
      view.hasConflictingWriters && dataCenters.count > 1 && view.loads.count == 1
    if let writes = statistics.untracked, !view.marks.isEmpty {
      (view.untracked, view.isLostExact) = (writes, false)
    }
    view.server = server?.description
    view.complete(with: checks)
    return view
  }
}
