import EngineAPI
import Experiments
import Simulation

/// The clients of a ``SetWorkload``. After healing, one writes again and reads the whole set.
final class SetClients: TrialClients {
  private unowned let trial: Trial
  private let workload: SetWorkload
  private var history = SetHistory()
  private var lastValue = 0

  init(_ trial: Trial, _ workload: SetWorkload) throws(EngineError) {
    (self.trial, self.workload) = (trial, workload)
    try trial.execute(workload.schema)
    // The schema reaches every disk before the first fault.
    trial.run(for: 2 * Ticks.second)
  }

  func guarantees(under schedule: ClusterSchedule) -> (
    summary: String, reasons: [(Guarantee, String?)]
  ) {
    var reasons: [(Guarantee, String?)] = [(.durability, workload.lossReason)]
    if !workload.isReadDestructive {
      reasons.append((.staleness, workload.staleReason ?? workload.lossReason))
    }
    reasons.append((.uniqueness, nil))
    if workload.isReadableOnEveryNode { reasons.append((.agreement, nil)) }
    return (workload.summary, reasons + [(.recovery, nil)])
  }

  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    schedule.writesAndReads(isRouted: workload.isRouted).compactMap { time, isRead, node in
      guard isRead else { return (time, { self.add(at: node) }) }
      return workload.isReadDestructive ? nil : (time, { self.read(self.workload.read, at: node) })
    }
  }

  func awaitRecovery() { trial.run(for: 2 * workload.failoverTime) }

  var operations: [Recording.Operation] { history.operations }

  func check() -> TrialResult {
    var result = TrialResult(totals: history.totals, operationCount: history.entries.count)
    let staleRead = history.staleRead
    result.violations = checkFinalState()
    result.violations[.staleness] = staleRead
    result.violations[.uniqueness] = history.unexpectedValue
    return result
  }

  private func checkFinalState() -> [Guarantee: Witness] {
    func retry(_ request: () -> Void) -> Bool {
      trial.retry(every: workload.failoverTime, request) { history.entries.last?.end != nil }
    }
    guard retry({ add(at: nil) }) else {
      return [.recovery: "after healing, writes kept failing: \(history.lastFailure)"]
    }
    let statements = workload.finalRead ?? workload.read
    guard retry({ read(statements, at: nil) }) else {
      return [.recovery: "after healing, reads kept failing: \(history.lastFailure)"]
    }
    var violations: [Guarantee: Witness] = [:]
    violations[.durability] = history.loss(by: history.entries.count - 1)
    let nodes = workload.isReadableOnEveryNode ? trial.cluster.present : []
    _ = trial.retry(every: workload.failoverTime) {
      for node in nodes { read(statements, at: node.id) }
    } until: {
      let sets = history.entries.suffix(nodes.count).map {
        $0.end == nil ? nil : $0.values.sorted()
      }
      violations[.agreement] = sets.firstIndex { $0 == nil || $0 != sets[0] }.map {
        sets[$0] == nil
          ? "after healing, reads on \(nodes[$0].name) kept failing: \(history.lastFailure)"
          : "after healing, \(nodes[0].name) and \(nodes[$0].name) kept returning different values"
      }
      return violations[.agreement] == nil
    }
    return violations
  }

  private func add(at node: Int?) {
    lastValue += 1
    send(workload.add(lastValue), adding: lastValue, to: node)
  }

  private func read(_ statements: [String], at node: Int?) {
    send(statements, adding: nil, to: node)
  }

  private func send(_ statements: [String], adding value: Int?, to node: Int?) {
    let index = history.begin(adding: value, at: node, trial.now)
    trial.send(statements, to: node, setup: workload.sessionSetup) {
      [self] (outcome, isLast) throws(EngineError) in
      guard isLast else { return }
      if value != nil, try !workload.isAcknowledged(outcome) {
        throw .cluster("the write was not acknowledged")
      }
      history.end(index, values: value == nil ? try workload.values(outcome) : [], trial.now)
    } fail: { [self] in
      history.fail(index, $0)
    }
  }
}
