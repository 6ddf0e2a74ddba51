import EngineAPI
import Experiments
import Simulation

/// The clients of a ``TransactionWorkload``. They transfer money and read all balances, or they
/// read two lists and append to two.
final class TransactionClients: TrialClients {
  private unowned let trial: Trial
  private let workload: TransactionWorkload
  private let isBank: Bool
  private let configuration: SetWorkload
  private var history = TransactionHistory()
  private var lastElement = 0
  private var schemaChangeCount = 0
  private var ranges: RangeCluster? { trial.engine.model as? RangeCluster }

  init(_ trial: Trial, _ workload: TransactionWorkload, isBank: Bool, configuration: SetWorkload)
    throws(EngineError)
  {
    (self.trial, self.workload) = (trial, workload)
    (self.isBank, self.configuration) = (isBank, configuration)
    try trial.execute(workload.schema)
    trial.run(for: 2 * Ticks.second)
  }

  func guarantees(under schedule: ClusterSchedule) -> (
    summary: String, reasons: [(Guarantee, String?)]
  ) {
    let (level, loss) = (workload.isolation, configuration.lossReason)
    let skew =
      level.forbids("G-single") ? nil : "with \(level.rawValue), a read can see half of a transfer"
    let isBeyond = ranges.map { schedule.exceedsClockError($0.settings.epsilon) } ?? false
    let stale = ranges?.settings.staleReason(exceedsEpsilon: isBeyond)
    // A new leader with such a clock can commit below a snapshot that its predecessor has served.
    let clocks = isBeyond ? stale : nil
    var reasons: [(Guarantee, String?)] =
      isBank
      ? [(.balance, nil), (.snapshotBalance, skew ?? clocks)]
      : [(.durability, loss), (.atomicity, nil), (.isolation, loss ?? clocks)]
    if ranges != nil, !isBank { reasons.insert((.strictSerializability, stale), at: 0) }
    return ("\(configuration.summary), \(level.rawValue)", reasons + [(.recovery, nil)])
  }

  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    var random = schedule.random(stream: 104)
    return transactions(of: schedule)
      + workload.schemaChanges.map { statement in
        let node = random.below(schedule.nodeCount)
        return (schedule.duringBurst(&random), { self.changeSchema(statement, on: node) })
      }
  }

  /// Faults and conflicts may abort the change, like any transaction.
  private func changeSchema(_ statement: String, on node: Int) {
    trial.send(
      [statement], to: node, setup: configuration.sessionSetup,
      take: { [self] _, _ in schemaChangeCount += 1 }, fail: { _ in })
  }

  private func transactions(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    let hasSnapshots = workload.snapshotRead != nil
    return schedule.writesAndReads(isRouted: configuration.isRouted).map { time, isRead, node in
      var random = schedule.random(stream: time)
      let operations = isRead && (isBank || hasSnapshots) ? fullRead : update(&random)
      // Within a burst, most transactions conflict and abort, so half of them come later.
      let delay = random.chance(1, in: 2) ? random.below(800 * Ticks.millisecond) : 0
      // A read on another node just after a commit is the most likely one to miss that commit.
      let checks = hasSnapshots && !isRead && random.chance(1, in: 2)
      let reader = checks ? random.below(schedule.nodeCount) : nil
      return (
        time + delay, { self.send(operations, to: node, isSnapshot: isRead, thenReadOn: reader) }
      )
    }
  }

  private var fullRead: [TransactionWorkload.Operation] {
    TransactionWorkload.keys.map { isBank ? .readBalance(key: $0) : .readList(key: $0) }
  }

  /// Every transaction on lists writes, so its commit also confirms what it read.
  private func update(_ random: inout SeededRandom) -> [TransactionWorkload.Operation] {
    var keys = TransactionWorkload.keys
    random.shuffle(&keys)
    let amount = 1 + random.below(99)
    if isBank { return [.add(key: keys[0], amount: -amount), .add(key: keys[1], amount: amount)] }
    lastElement += 2
    return [
      .readList(key: keys[2]), .append(key: keys[0], element: lastElement - 1),
      .readList(key: keys[random.below(keys.count)]), .append(key: keys[1], element: lastElement),
    ]
  }

  private func send(
    _ operations: [TransactionWorkload.Operation], to node: Int?, isSnapshot: Bool = false,
    thenReadOn reader: Int? = nil
  ) {
    let index = history.entries.count
    history.entries.append(.init(operations: operations, start: trial.now))
    let readCount = operations.count(where: fullRead.contains)
    let statements =
      (isSnapshot ? workload.snapshotRead?(operations) : nil)
      ?? workload.statements(operations, index + 1, workload.isolation)
    trial.send(statements, to: node, setup: configuration.sessionSetup) {
      [self] (outcome, isLast) throws(EngineError) in
      history.entries[index].reads += try workload.reads(outcome)
      guard isLast else { return }
      guard history.entries[index].reads.count == readCount else {
        throw .cluster("a read returned no result")
      }
      history.entries[index].end = trial.now
      guard let reader else { return }
      trial.after(Ticks.microsecond) { [self] in send(fullRead, to: reader, isSnapshot: true) }
    } fail: { [self] in
      history.entries[index].failure = $0.message
    }
  }

  func awaitRecovery() { trial.run(for: 2 * configuration.failoverTime) }

  var operations: [Recording.Operation] {
    history.entries.enumerated().map { index, entry in
      Recording.Operation(
        client: "clients", request: "T\(index + 1)", start: entry.start,
        end: entry.end ?? entry.start,
        response: entry.end == nil ? "will fail or time out" : "committed",
        hasSucceeded: entry.end != nil)
    }
  }

  func check() -> TrialResult {
    let entries = history.entries
    var (result, random) = (TrialResult(operationCount: entries.count), SeededRandom(seed: 0))
    result.totals.acknowledgedCount = entries.count { $0.end != nil && $0.operations != fullRead }
    result.totals.failedCount = entries.count { $0.failure != nil }
    result.totals.unansweredCount = entries.count { $0.end == nil && $0.failure == nil }
    result.splitCount = ranges?.splitCount ?? 0
    result.schemaChangeCount = schemaChangeCount
    func retry(_ operations: () -> [TransactionWorkload.Operation]) -> Bool {
      trial.retry(every: configuration.failoverTime) {
        send(operations(), to: nil)
      } until: {
        history.entries.last?.end != nil
      }
    }
    let canWrite = retry { update(&random) }
    // The commit reaches every replica and shard before the final read.
    trial.run(for: 2 * Ticks.second)
    guard canWrite, retry({ fullRead }) else {
      let failure = history.entries.last?.failure ?? "no response"
      result.violations[.recovery] = "after healing, transactions kept failing: \(failure)"
      return result
    }
    result.violations =
      isBank
      ? history.bankViolations
      : history.appendViolations(at: workload.isolation, isStrict: ranges != nil)
    return result
  }
}
