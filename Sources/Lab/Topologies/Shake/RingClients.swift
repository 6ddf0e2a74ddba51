import ConsistencyCheckers
import EngineAPI
import Simulation

/// Sends the requests of a schedule to a cluster, and records the clients' history.
final class RingClients {
  private(set) var history = RingHistory()
  private(set) var unavailableCount = 0
  private(set) var timeoutCount = 0
  /// The first error that faults do not explain.
  private(set) var failure: EngineError?
  /// The requests that have had neither a result nor an error.
  private(set) var openCount = 0
  /// Marks the reads that follow as reads of the final state.
  var isFinal = false

  private let cluster: RingCluster
  private let workload: RegisterWorkload
  private let start: Tick
  /// Sessions without a pending request, by coordinator: for plain and for serial statements.
  private var idle: [[[RingSession]]]
  private var sessionCount = 0
  private var lastValue = 0
  /// The value that the next compare-and-set expects, which is the last one that a client saw.
  private var expectedValue = 0

  /// The conditional key must already have the value 0.
  init(_ cluster: RingCluster, _ workload: RegisterWorkload) {
    (self.cluster, self.workload, start) = (cluster, workload, cluster.network.now)
    idle = cluster.members.map { _ in [[], []] }
    guard workload.conditional != nil else { return }
    let index = history.begin(nil, on: ClusterSchedule.conditionalKey, at: 0, isFinal: false, 0)
    history.end(index, as: .write(0), 0)
  }

  private var now: Tick { cluster.network.now - start }

  /// Sends a request. Like a driver, it skips coordinators that are not running.
  func send(_ kind: ClusterSchedule.Request.Kind, key: Int, preferring node: Int)
    throws(EngineError)
  {
    let nodes = cluster.members.indices.map { (node + $0) % cluster.members.count }
    guard let coordinator = nodes.first(where: cluster.isRunning) else { return }
    let (text, action) = statement(kind, key: key)
    let pool = kind == .serialRead ? 1 : 0
    let session =
      if let unused = idle[coordinator][pool].popLast() { unused } else {
        try openSession(on: coordinator, isSerial: kind == .serialRead)
      }
    let index = history.begin(action, on: key, at: coordinator, isFinal: isFinal, now)
    openCount += 1
    session.submit(ClientStatement(Array(text.utf8))) { [self] result in
      openCount -= 1
      idle[coordinator][pool].append(session)
      do throws(EngineError) {
        history.end(index, as: try completed(action, by: try result.get(), key: key), now)
      } catch { record(error, of: index, kind) }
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
    if error.hint?.hasSuffix(RingCluster.notSentNote) == true {
      unavailableCount += 1
      if kind == .write { history.end(index, as: nil, now) }
    } else if [cluster.errors.unconfirmed.code, cluster.errors.unconfirmedRead.code].contains(
      error.code)
    {
      timeoutCount += 1
    } else {
      failure = failure ?? error
    }
    if isFinal { failure = failure ?? error }
  }

  private func openSession(on node: Int, isSerial: Bool) throws(EngineError) -> RingSession {
    sessionCount += 1
    let session = try RingSession("c\(sessionCount)@n\(node + 1)", of: cluster)
    for text in isSerial ? workload.conditional?.readSetup ?? [] : workload.sessionSetup {
      _ = try ClientStatement(Array(text.utf8)).run(in: session)
    }
    return session
  }
}
