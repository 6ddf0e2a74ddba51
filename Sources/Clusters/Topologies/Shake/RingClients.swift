import ConsistencyCheckers
import EngineAPI
import Experiments
import Simulation

/// The clients of a ``RegisterWorkload``. After healing, hint delivery and repair, they read every
/// key.
final class RingClients: TrialClients {
  unowned let trial: Trial
  let cluster: RingCluster
  let workload: RegisterWorkload
  private var history = RingHistory()
  private var totals = ShakeTotals()
  /// The first error that faults do not explain.
  private var failure: EngineError?
  /// Marks the reads that follow as reads of the final state.
  private var isFinal = false
  private var lastValue = 0
  /// The value that the next compare-and-set expects, which is the last one that a client saw.
  private var expectedValue = 0

  init(_ trial: Trial, _ workload: RegisterWorkload) throws(EngineError) {
    guard let ring = trial.engine.model as? RingCluster else { throw .cluster("this needs a ring") }
    (self.trial, cluster, self.workload) = (trial, ring, workload)
    try trial.execute(workload.sessionSetup + workload.schema)
    if let conditional = workload.conditional {
      let key = ClusterSchedule.conditionalKey
      try trial.execute(workload.sessionSetup + [conditional.create(key, 0)])
      history.end(history.begin(nil, on: key, at: 0, isFinal: false, 0), as: .write(0), 0)
    }
    for member in ring.members { try member.sync() }
  }

  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    schedule.requests(hasConditionals: workload.conditional != nil).map { request in
      (request.time, { self.send(request.kind, key: request.key, preferring: request.coordinator) })
    }
  }

  var operations: [Recording.Operation] { history.operations }

  /// Waits for requests to time out, and for gossip, hints and streaming.
  func awaitRecovery() {
    trial.run(for: RingCluster.readTimeout + RingCluster.writeTimeout)
    trial.run(for: 120 * Ticks.second) {
      let members = cluster.present
      return cluster.movement?.isFinished != false
        && members.allSatisfy { member in
          cluster.gossip.liveNodes[member.id].count == members.count
            && members.allSatisfy { member.hintCount(for: $0.id) == 0 }
        }
    }
  }

  func check() throws(EngineError) -> TrialResult {
    totals.divergentCount = try divergentCount()
    // The nodes' primary ranges together cover the ring.
    for table in cluster.database.tables {
      for member in cluster.present {
        let run = try cluster.begin("repair", at: member.id)
        var result: Result<RepairReport, EngineError>?
        cluster.repair(table, isPrimaryOnly: true, run) { result = $0 }
        cluster.cluster.wait(atMost: 3600 * Ticks.second) { result != nil }
        guard try result?.get() != nil else { throw .cluster("the repair did not finish") }
      }
    }
    let remainingCount = try divergentCount()
    isFinal = true
    for key in Set(history.entries.map(\.key)).sorted() {
      send(key == ClusterSchedule.conditionalKey ? .serialRead : .read, key: key, preferring: 0)
      trial.awaitResponses()
    }
    if let failure { throw failure }
    var result = TrialResult(
      totals: totals, operationCount: history.entries.count, violations: history.violations)
    if remainingCount > 0 {
      result.violations[.convergence] =
        "replicas still differed in \(counted(remainingCount, "partition")) after repair"
    }
    return result
  }

  /// The number of partitions whose replicas do not all store the same cells.
  private func divergentCount() throws(EngineError) -> Int {
    var count = 0
    for table in cluster.database.tables {
      var copies: [[UInt8]: [Int: PartitionData]] = [:]
      for member in cluster.members {
        try member.replica?.forEachPartition(of: table.id) {
          copies[$0.key, default: [:]][member.id] = $0
        }
      }
      count += copies.values.count { byNode in
        guard let token = byNode.values.first?.token else { return false }
        return Set(cluster.placement.replicas(of: token, table.strategy).map { byNode[$0]?.cells })
          .count > 1
      }
    }
    return count
  }

  /// Sends a request. Like a driver, it skips coordinators that are not running.
  private func send(_ kind: ClusterSchedule.Request.Kind, key: Int, preferring node: Int) {
    let count = cluster.members.count
    let nodes: [Int] = (node..<node + count).map { $0 % count }
    let serving = nodes.first { cluster.acceptsClients(on: $0) && cluster.isRunning($0) }
    guard let coordinator = serving else { return }
    let (text, action) = statement(kind, key: key)
    let setup = kind == .serialRead ? workload.conditional?.readSetup ?? [] : workload.sessionSetup
    let index = history.begin(action, on: key, at: coordinator, isFinal: isFinal, trial.now)
    trial.send([text], to: coordinator, setup: setup) { [self] (outcome, _) throws(EngineError) in
      history.end(index, as: try completed(action, by: outcome, key: key), trial.now)
    } fail: { [self] in
      record($0, of: index, kind)
    }
  }

  /// - Returns: the text, and its effect unless it is a read. Every write has a new value.
  private func statement(_ kind: ClusterSchedule.Request.Kind, key: Int) -> (
    String, RegisterHistory.Action?
  ) {
    guard kind == .write || kind == .compareAndSet else { return (workload.read(key), nil) }
    lastValue += 1
    guard kind == .compareAndSet, let conditional = workload.conditional else {
      return (workload.write(key, lastValue), .write(lastValue))
    }
    return (
      conditional.compareAndSet(key, expectedValue, lastValue),
      .compareAndSet(from: expectedValue, to: lastValue, hasSwapped: nil)
    )
  }

  private func completed(_ action: RegisterHistory.Action?, by outcome: Outcome, key: Int)
    throws(EngineError) -> RegisterHistory.Action
  {
    switch action {
    case .write(let value): return .write(value)
    case .compareAndSet(let from, let to, _):
      let isApplied = try workload.conditional?.isApplied(outcome)
      if isApplied == true { expectedValue = to }
      return .compareAndSet(from: from, to: to, hasSwapped: isApplied)
    case .read, nil:
      let value = try workload.value(outcome)
      if key == ClusterSchedule.conditionalKey, let value { expectedValue = value }
      return .read(found: value)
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
