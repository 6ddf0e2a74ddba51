import EngineAPI
import Experiments
import Simulation

/// Runs a ``ListWorkload`` in a ``Trial``. A transaction reads two lists and appends to two.
final class ListTrial: TrialWorkload {
  private unowned let trial: Trial
  private let workload: ListWorkload
  private let profile: ShakeProfile
  private let fullRead = ListWorkload.keys.map { ListWorkload.Operation.read(key: $0) }
  private var history = ListHistory()
  private var lastElement = 0
  private var isolation: Isolation { profile.isolation ?? .readCommitted }

  init(_ trial: Trial, _ workload: ListWorkload, _ profile: ShakeProfile) throws(EngineError) {
    (self.trial, self.workload, self.profile) = (trial, workload, profile)
    try trial.execute(workload.schema)
    trial.run(for: 2 * Ticks.second)
  }

  func guarantees(under schedule: ClusterSchedule) -> ShakeGuarantees {
    let clocks = trial.clockReason(under: schedule)
    let strictness = trial.ranges.map {
      ShakeCheck(
        .strictSerializability, unless: clocks ?? $0.settings.staleReason(exceedsEpsilon: false))
    }
    let checks = [
      strictness, ShakeCheck(.durability, unless: profile.lossReason), ShakeCheck(.atomicity),
      ShakeCheck(.isolation, unless: profile.lossReason ?? clocks), ShakeCheck(.recovery),
    ]
    return ("\(profile.summary), \(isolation.rawValue)", checks.compactMap(\.self))
  }

  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    transactions(of: schedule) + trial.requests(changing: profile, in: schedule)
  }

  private func transactions(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    let hasSnapshots = workload.snapshotRead != nil
    return schedule.writesAndReads(isRouted: profile.isRouted).map { time, isRead, node in
      var random = schedule.random(stream: time)
      let operations = isRead && hasSnapshots ? fullRead : update(&random)
      let delay = ClusterSchedule.transactionDelay(&random)
      // A read on another node just after a commit is the most likely one to miss that commit.
      let checks = hasSnapshots && !isRead && random.chance(1, in: 2)
      let reader = checks ? random.below(schedule.nodeCount) : nil
      return (
        time + delay, { self.send(operations, to: node, isSnapshot: isRead, thenReadOn: reader) }
      )
    }
  }

  /// Every such transaction writes, so its commit also confirms what it read.
  private func update(_ random: inout SeededRandom) -> [ListWorkload.Operation] {
    var keys = ListWorkload.keys
    random.shuffle(&keys)
    // Saved schedules rely on the position of the later numbers in this sequence.
    _ = random.below(99)
    lastElement += 2
    return [
      .read(key: keys[2]), .append(key: keys[0], element: lastElement - 1),
      .read(key: keys[random.below(keys.count)]), .append(key: keys[1], element: lastElement),
    ]
  }

  private func send(
    _ operations: [ListWorkload.Operation], to node: Int?, isSnapshot: Bool = false,
    thenReadOn reader: Int? = nil
  ) {
    let index = history.entries.count
    history.entries.append(.init(operations: operations, start: trial.now))
    let readCount = operations.count(where: fullRead.contains)
    let statements =
      (isSnapshot ? workload.snapshotRead?(operations) : nil)
      ?? workload.statements(operations, index + 1)
    var request = TrialClients.Request(
      "T\(index + 1)", statements, isWrite: operations != fullRead, to: node,
      setup: profile.sessionSetup)
    request.take = { [self] (result, position) throws(EngineError) in
      guard let outcome = result.makeOutcome?() else { return }
      history.entries[index].reads += try workload.reads(outcome)
      if position == statements.count - 1, history.entries[index].reads.count != readCount {
        throw .cluster("a read returned no result")
      }
    }
    request.succeed = { [self] in
      history.entries[index].end = trial.now
      if let reader {
        trial.after(Ticks.microsecond) { [self] in send(fullRead, to: reader, isSnapshot: true) }
      }
      return "committed"
    }
    trial.clients.send(request)
  }

  func awaitRecovery() { trial.run(for: 2 * profile.failoverTime) }

  func check(_ result: inout TrialResult) {
    let clients = trial.clients
    var random = SeededRandom(seed: 0)
    func retry(_ operations: () -> [ListWorkload.Operation]) -> Bool {
      clients.retry(every: profile.failoverTime) {
        clients.succeeds { send(operations(), to: nil) }
      }
    }
    let canWrite = retry { update(&random) }
    // The commit reaches every replica and shard before the final read.
    trial.run(for: 2 * Ticks.second)
    guard canWrite, retry({ fullRead }) else {
      return result.judge(
        .recovery, examined: 2, "after healing, transactions kept failing: \(clients.lastFailure)")
    }
    result.judge(.recovery, examined: 2, nil)
    history.judge(at: isolation, isStrict: trial.ranges != nil, &result)
  }
}
