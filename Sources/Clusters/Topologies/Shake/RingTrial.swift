import ConsistencyCheckers
import EngineAPI
import Experiments
import Simulation

/// Runs a ring's registers in a ``Trial``, with compare-and-set on one more key. After healing,
/// hint delivery and repair, a client reads every key.
final class RingTrial: TrialWorkload {
  private unowned let trial: Trial
  private let recovery: RingRecovery
  private let plan: RingPlan
  private var cluster: RingCluster { recovery.cluster }
  private var conditional: RingProfile.Conditional? { plan.profile.conditional }
  private var history = RingHistory()
  private var totals = ShakeTotals()
  /// The first error that faults do not explain.
  private var failure: EngineError?
  /// Marks the reads that follow as reads of the final state.
  private var isFinal = false
  private var lastValue = 0
  /// The value that the next compare-and-set expects, which is the last one that a client saw.
  private var expectedValue = 0

  init(_ trial: Trial, _ plan: RingPlan) throws(EngineError) {
    (self.trial, self.plan) = (trial, plan)
    recovery = try RingRecovery(trial)
    try trial.execute(plan.schema)
    if let conditional {
      let key = ClusterSchedule.conditionalKey
      try trial.execute(
        plan.profile.sessionSetup + [Workload.filling(conditional.create, with: [("key", key)])])
      history.end(history.begin(nil, on: key, at: 0, isFinal: false, 0), as: .write(0), 0)
    }
    for member in cluster.members { try member.sync() }
  }

  func guarantees(under schedule: ClusterSchedule) throws(EngineError) -> ShakeGuarantees {
    let own = try RingGuarantees(trial, plan)
    let loss = own.lossReason(under: schedule)
    var checks = [
      ShakeCheck(.durability, unless: loss),
      ShakeCheck(.staleness, unless: own.staleReason ?? loss),
      ShakeCheck(.monotonicity, unless: own.orderReason ?? loss), ShakeCheck(.validity),
    ]
    if conditional != nil {
      let moves = schedule.steps.contains { $0.command != nil }
      let reason = moves ? "a join or leave does not stream Paxos state" : own.unsyncedReason
      checks.append(
        ShakeCheck(.linearizability, unless: reason, title: "compare-and-set is linearizable"))
    }
    return (own.summary, checks + [ShakeCheck(.convergence)])
  }

  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    schedule.requests(hasConditionals: conditional != nil).map { request in
      (request.time, { self.send(request.kind, key: request.key, preferring: request.coordinator) })
    }
  }

  func awaitRecovery() { recovery.awaitHints() }

  func check(_ result: inout TrialResult) throws(EngineError) {
    result.totals = totals
    try recovery.repair(&result)
    isFinal = true
    for key in Set(history.entries.map(\.key)).sorted() {
      send(key == ClusterSchedule.conditionalKey ? .serialRead : .read, key: key, preferring: 0)
      trial.clients.awaitResponses()
    }
    if let failure { throw failure }
    result.operationCount = history.entries.count
    history.judge(&result)
  }

  /// Sends a request. Like a driver, it skips coordinators that are not running.
  private func send(_ kind: ClusterSchedule.Request.Kind, key: Int, preferring node: Int) {
    let count = cluster.members.count
    let nodes: [Int] = (node..<node + count).map { $0 % count }
    let serving = nodes.first { cluster.acceptsClients(on: $0) && cluster.isRunning($0) }
    guard let coordinator = serving else { return }
    let (name, text, action) = statement(kind, key: key)
    let setup = kind == .serialRead ? conditional?.readSetup ?? [] : plan.profile.sessionSetup
    let index = history.begin(action, on: key, at: coordinator, isFinal: isFinal, trial.now)
    var request = TrialClients.Request(
      name, [text], isWrite: action != nil, to: coordinator, setup: setup)
    var response = ""
    request.take = { [self] result, _ in
      let completed = completed(action, by: result.value, key: key)
      history.end(index, as: completed.action, trial.now)
      response = completed.response
    }
    request.succeed = { response }
    request.fail = { [self] error, _ in record(error, of: index, kind) }
    trial.clients.send(request)
  }

  /// - Returns: also the statement's effect, unless it is a read. Every write has a new value.
  private func statement(_ kind: ClusterSchedule.Request.Kind, key: Int)
    -> (name: String, text: String, RegisterHistory.Action?)
  {
    guard kind == .write || kind == .compareAndSet else {
      return ("read k\(key)", plan.read(key), nil)
    }
    lastValue += 1
    guard kind == .compareAndSet, let conditional else {
      return ("write k\(key)=\(lastValue)", plan.write(key, lastValue), .write(lastValue))
    }
    let values = [("key", key), ("old", expectedValue), ("n", lastValue)]
    return (
      "CAS k\(key) \(expectedValue)→\(lastValue)",
      Workload.filling(conditional.compareAndSet, with: values),
      .compareAndSet(from: expectedValue, to: lastValue, hasSwapped: nil)
    )
  }

  private func completed(_ action: RegisterHistory.Action?, by result: RecordedValue, key: Int)
    -> (action: RegisterHistory.Action, response: String)
  {
    switch action {
    case .write(let value): return (.write(value), "ok")
    case .compareAndSet(let from, let to, _):
      let isApplied = result.scalars.first?.lowercased() == "true"
      if isApplied { expectedValue = to }
      return (
        .compareAndSet(from: from, to: to, hasSwapped: isApplied),
        isApplied ? "applied" : "not applied"
      )
    case .read, nil:
      var numbers = ReadNumbers()
      numbers.add(result, in: plan.registers.format)
      let value = numbers.values.first
      if key == ClusterSchedule.conditionalKey, let value { expectedValue = value }
      return (.read(found: value), value.map { "\($0)" } ?? "no value")
    }
  }

  /// A write that timed out stays indeterminate. So does a compare-and-set that was unavailable,
  /// because an earlier attempt may have proposed its value.
  private func record(_ error: EngineError, of index: Int, _ kind: ClusterSchedule.Request.Kind) {
    if [RingCluster.notSentNote, RingCluster.chosenNote].contains(
      where: (error.hint ?? "").hasSuffix)
    {
      totals.unavailableCount += 1
      if kind == .write { history.end(index, as: nil, trial.now) }
    } else if [cluster.errors.unconfirmed.code, cluster.errors.unconfirmedRead.code].contains(
      error.code)
    {
      totals.timeoutCount += 1
    } else if [cluster.errors.lostTransactionCode, "unreachable"].contains(error.code) {
      totals.unansweredCount += 1
    } else {
      failure = failure ?? error
    }
    if isFinal { failure = failure ?? error }
  }
}
