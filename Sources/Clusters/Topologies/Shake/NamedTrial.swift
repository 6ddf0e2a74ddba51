import EngineAPI
import Experiments
import Simulation

/// Runs a ``Workload`` in a ``Trial``. After healing, a client writes once more and reads the data.
final class NamedTrial: TrialWorkload {
  /// Half of the writes to registers, and all reads, go to these first keys. Every other write has
  /// its own key, so that no later write can hide its loss.
  private static let sharedKeyCount = 2

  private unowned let trial: Trial
  private let profile: ShakeProfile
  private let ring: (plan: RingPlan, recovery: RingRecovery)?
  private let setup: [String]
  private var history: WorkloadHistory
  /// When a client got the response that a guarantee's witness describes.
  private var responseTimes: [Guarantee: [Tick]] = [:]
  private var workload: Workload { history.workload }
  private var clients: TrialClients { trial.clients }

  init(_ trial: Trial, _ workload: Workload, _ profile: ShakeProfile, ring: RingPlan?)
    throws(EngineError)
  {
    self.trial = trial
    self.profile = profile
    self.ring = if let ring { (ring, try RingRecovery(trial)) } else { nil }
    setup = workload.sessionSetup + profile.sessionSetup + (ring?.profile.sessionSetup ?? [])
    history = WorkloadHistory(workload)
    try trial.execute(workload.schemaStatements(replicaCount: ring?.profile.replicaCount ?? 1))
    // The schema reaches every disk before the first fault.
    trial.run(for: 2 * Ticks.second)
  }

  func guarantees(under schedule: ClusterSchedule) throws(EngineError) -> ShakeGuarantees {
    var (summary, loss, stale) = (profile.summary, profile.lossReason, profile.staleReason)
    var order: String?
    if let ring {
      let own = try RingGuarantees(trial, ring.plan)
      let skew = workload.model == .registers ? own.lossReason(under: schedule) : nil
      summary = own.summary
      loss = loss ?? skew ?? own.unsyncedReason
      stale = stale ?? own.staleReason
      order = own.orderReason
    }
    let clocks = trial.clockReason(under: schedule)
    stale = stale ?? loss ?? clocks
    let isolation = profile.isolation ?? .readCommitted
    let isTransactional = workload.model == .bank || workload.write?.results.lowerBound ?? 0 > 0
    if isTransactional { summary += ", \(isolation.rawValue)" }
    let skew = "with \(isolation.rawValue), a read can see half of a transfer"
    let redelivery = "a message whose acknowledgment is lost is delivered again, after later ones"
    let reasons: [Guarantee: String?] = [
      .durability: loss, .staleness: stale, .linearizability: stale ?? order,
      .snapshotBalance: isolation.forbids("G-single") ? clocks : skew,
      .order: workload.model == .queue ? redelivery : nil,
    ]
    var checked = history.verdicts.map(\.guarantee)
    if workload.read == nil { checked.removeAll { $0 == .staleness } }
    if profile.isReadableOnEveryNode { checked.append(.agreement) }
    if ring != nil { checked.append(.convergence) }
    return (summary, (checked + [.recovery]).map { ShakeCheck($0, unless: reasons[$0] ?? nil) })
  }

  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    let slots = schedule.writesAndReads(isRouted: profile.isRouted)
    let requests = slots.enumerated().compactMap { index, slot -> (time: Tick, send: () -> Void)? in
      guard let operation = slot.isRead ? workload.read : workload.write else { return nil }
      var random = schedule.random(stream: slot.time)
      var key = 1 + random.below(min(workload.keyCount, Workload.accounts.count))
      if workload.model == .registers {
        let isShared = slot.isRead || random.chance(1, in: 2)
        key = 1 + (isShared ? random.below(Self.sharedKeyCount) : Self.sharedKeyCount + index)
      }
      let delay = workload.model == .bank ? ClusterSchedule.transactionDelay(&random) : 0
      // A read on another node just after a commit is the most likely one to see a part of it.
      let checks = trial.ranges != nil && workload.model == .bank && !slot.isRead
      let reader = checks && random.chance(1, in: 2) ? random.below(schedule.nodeCount) : nil
      return (
        slot.time + delay, { [key] in self.send(operation, key: key, to: slot.node, then: reader) }
      )
    }
    return requests + trial.requests(changing: profile, in: schedule)
  }

  /// - Parameter reader: the node that gets a read as soon as this request has succeeded.
  private func send(_ operation: Workload.Operation, key: Int, to node: Int?, then reader: Int?) {
    var own = history.begin(operation, key: key, at: trial.now)
    let isWrite = operation.role == .write
    var request = TrialClients.Request(
      name(of: own), operation.statements, isWrite: isWrite, to: node, setup: setup)
    // Another client can then act between the read and the write of an increment.
    if isWrite, !operation.results.isEmpty { request.thinkTime = Ticks.millisecond }
    request.statement = { _ in own.nextStatement() ?? "" }
    request.take = { [self] (result, position) throws(EngineError) in
      if let failure = result.failure, isWrite || operation.results.contains(position) {
        throw failure
      }
      if isWrite, own.isComplete, !profile.isAcknowledged(result.value) {
        throw .cluster("the write was not acknowledged")
      }
      notingWitnesses { history.take(result.value, for: &own, at: trial.now) }
    }
    request.succeed = { [self] in
      notingWitnesses { history.finish(own, at: trial.now) }
      if let reader, let read = workload.read {
        trial.after(Ticks.microsecond) { [self] in send(read, key: 1, to: reader, then: nil) }
      }
      return isWrite ? "ok" : response(own.numbers.values)
    }
    request.fail = { [self] in history.fail(own, $1) }
    clients.send(request)
  }

  private func notingWitnesses(_ step: () -> Void) {
    func witnesses() -> [Guarantee: String?] {
      let found = history.findings
      return [
        .staleness: found.staleWitness, .linearizability: found.staleWitness ?? found.orderWitness,
        .snapshotBalance: found.skewWitness,
      ]
    }
    let before = witnesses()
    step()
    for (guarantee, text) in witnesses() where text != before[guarantee] {
      responseTimes[guarantee] = [trial.now]
    }
  }

  private func name(of request: WorkloadRequest) -> String {
    let own = request.arguments
    let hasKeys = workload.keyCount > 1 && workload.model != .bank && workload.model != .queue
    guard request.operation.role == .write else { return hasKeys ? "read k\(own.key)" : "read" }
    return switch workload.model {
    case .registers: "write k\(own.key)=\(own.value)"
    case .counters: "increment k\(own.key)"
    case .bank: "move \(own.amount) k\(own.key)→k\(own.target)"
    case .log, .queue: "send \(own.value)"
    case .sets, nil: "add \(own.value)"
    }
  }

  private func response(_ values: [Int]) -> String {
    switch workload.model {
    case .bank: "a total of \(values.reduce(0, +))"
    case .sets: counted(values.count, "value")
    default: values.isEmpty ? "no value" : values.map { "\($0)" }.joined(separator: ", ")
    }
  }

  func awaitRecovery() {
    if let ring { ring.recovery.awaitHints() } else { trial.run(for: 2 * profile.failoverTime) }
  }

  // MARK: - After healing

  func check(_ result: inout TrialResult) throws(EngineError) {
    let outage = try readFinalState(&result)
    result.judge(.recovery, examined: 2, outage)
    for verdict in history.verdicts { result.judgments[verdict.guarantee] = verdict.judgment }
    result.responseTimes.merge(responseTimes) { $1 }
    guard outage == nil, profile.isReadableOnEveryNode else { return }
    var disagreement: Witness?
    _ = clients.retry(every: profile.failoverTime) {
      disagreement = comparingNodes()
      return disagreement == nil
    }
    result.judge(.agreement, examined: finalKeys.count * trial.cluster.present.count, disagreement)
  }

  /// - Returns: a witness if the cluster does not recover.
  private func readFinalState(_ result: inout TrialResult) throws(EngineError) -> Witness? {
    // A new register, so that this write hides no loss.
    let key = workload.model == .registers ? (history.keys.max() ?? 0) + 1 : 1
    let canWrite = clients.retry(every: profile.failoverTime) {
      clients.succeeds {
        if let write = workload.write { send(write, key: key, to: nil, then: nil) }
      }
    }
    guard canWrite else { return "after healing, writes kept failing: \(clients.lastFailure)" }
    // The commit reaches every replica and shard before the final read.
    if workload.model != .sets { trial.run(for: 2 * Ticks.second) }
    try ring?.recovery.repair(&result)
    let canRead = clients.retry(every: profile.failoverTime) {
      var judged = history
      defer { history = judged }
      return judged.readFinal(by: [reader(on: nil)])
    }
    guard canRead else { return "after healing, reads kept failing: \(clients.lastFailure)" }
    if let lost = history.findings.lossTimes.first, let read = clients.lastResponseTime,
      finalKeys.count == 1
    {
      responseTimes[.durability] = [lost, read]
    }
    return nil
  }

  private var finalKeys: [Int] { workload.model == .bank ? [1] : history.keys }

  private func reader(on node: Int?) -> WorkloadReader {
    { [self, workload] statements in
      var results: [RecordedValue] = []
      var request = TrialClients.Request(
        "final read", statements, isWrite: false, to: node, setup: workload.sessionSetup)
      request.take = { (result, position) throws(EngineError) in
        if let failure = result.failure, workload.finalRead?.results.contains(position) == true {
          throw failure
        }
        results.append(result.value)
      }
      request.succeed = { [self] in
        var numbers = ReadNumbers()
        for result in results[workload.finalRead?.results ?? 0..<0] {
          numbers.add(result, in: workload.format)
        }
        return response(numbers.values)
      }
      return clients.succeeds { clients.send(request) } ? results : nil
    }
  }

  private func comparingNodes() -> Witness? {
    let nodes = trial.cluster.present
    for key in finalKeys {
      var first: [Int]?
      for node in nodes {
        guard var values = workload.numbers(of: key, readBy: reader(on: node.id))?.values else {
          return "after healing, reads on \(node.name) kept failing: \(clients.lastFailure)"
        }
        if workload.model == .sets { values.sort() }
        guard values == first ?? values else {
          return "after healing, \(nodes[0].name) and \(node.name) kept returning different values"
        }
        first = values
      }
    }
    return nil
  }
}
