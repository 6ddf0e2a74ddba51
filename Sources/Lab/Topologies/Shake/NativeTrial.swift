import EngineAPI
import Simulation

/// One run of a schedule on a new ``Cluster``: faults and requests, then healing, and then a
/// last write and a read of the whole set.
final class NativeTrial {
  /// The maximum number of client attempts after healing, spaced one failover time apart.
  private static let attemptCountMax = 20

  private let engine: NativeClusterEngine
  private let workload: SetWorkload
  private let start: Tick
  private var history = SetHistory()
  /// Sessions without a pending request, by the node that they are connected to.
  private var idle: [Int?: [NativeClusterSession]] = [:]
  private var busy: [NativeClusterSession] = []
  private var sessionCount = 0
  private var lastValue = 0

  init(_ engine: NativeClusterEngine, _ workload: SetWorkload) {
    (self.engine, self.workload, start) = (engine, workload, engine.cluster.network.now)
  }

  private var cluster: Cluster { engine.cluster }
  private var now: Tick { cluster.network.now - start }

  func run(_ schedule: ClusterSchedule, isRecorded: Bool) throws(EngineError) -> TrialResult {
    // Pending events refer to this object, and it refers to their cluster.
    defer {
      closeSessions()
      cluster.shutDown()
    }
    let recorder = isRecorded ? recorder("\(schedule.subject)") : nil
    var steps = schedule.steps[...]
    func applyFaults(until time: Tick) throws(EngineError) {
      while let step = steps.first, step.time <= time {
        cluster.run(until: start + step.time)
        try apply(steps.removeFirst().fault)
        recorder?.observe()
      }
    }
    for request in requests(of: schedule) {
      try applyFaults(until: request.time)
      cluster.run(until: start + request.time)
      if request.isRead { read(workload.read, at: request.node) } else { add(at: request.node) }
      recorder?.observe()
    }
    try applyFaults(until: .max)
    cluster.run(until: cluster.network.now + 100 * Ticks.millisecond)
    try apply(.heal)
    for node in cluster.nodes { try apply(.start(node.id)) }
    cluster.run(until: cluster.network.now + 2 * workload.failoverTime)
    var result = TrialResult(totals: history.totals, operationCount: history.entries.count)
    result.recording = recorder?.finish(with: history.operations)
    closeSessions()
    let staleRead = history.staleRead
    result.violations = checkFinalState()
    result.violations[.staleness] = staleRead
    result.violations[.uniqueness] = history.unexpectedValue
    result.eventCount = cluster.network.eventCount
    return result
  }

  private func recorder(_ title: String) -> TrialRecorder {
    TrialRecorder(title, cluster.network, nodeCount: cluster.nodes.count) { [engine] node in
      let status = engine.model.status.nodes[node]
      return FigureText(status?.role ?? "", status?.isLeader == true ? .accent : .plain)
    }
  }

  private func apply(_ fault: Fault) throws(EngineError) {
    try cluster.uninterrupted { () throws(EngineError) in try cluster.apply(fault) }
  }

  /// In each burst, every client adds a number, and half of them also read. Half of the requests go
  /// to a random node, as from a client with outdated routing.
  private func requests(of schedule: ClusterSchedule) -> [(time: Tick, isRead: Bool, node: Int?)] {
    var requests: [(time: Tick, isRead: Bool, node: Int?)] = []
    for client in 0..<schedule.clientCount {
      var random = schedule.random(stream: 2 + client)
      for start in schedule.bursts {
        for isRead in random.chance(1, in: 2) ? [false, true] : [false] {
          let time = start + random.below(ClusterSchedule.burstLength * (isRead ? 2 : 1))
          let node = random.chance(1, in: 2) ? random.below(schedule.nodeCount) : nil
          if !isRead || !workload.isReadDestructive { requests.append((time, isRead, node)) }
        }
      }
    }
    return requests.sorted { $0.time < $1.time }
  }

  // MARK: - The final state

  private func checkFinalState() -> [Guarantee: String] {
    guard retry({ add(at: nil) }) != nil else {
      return [.recovery: "after healing, writes kept failing: \(history.lastFailure)"]
    }
    let statements = workload.finalRead ?? workload.read
    guard let last = retry({ read(statements, at: nil) }) else {
      return [.recovery: "after healing, reads kept failing: \(history.lastFailure)"]
    }
    var violations: [Guarantee: String] = [:]
    violations[.durability] = history.loss(by: last)
    guard workload.isReadableOnEveryNode else { return violations }
    for _ in 0..<Self.attemptCountMax {
      let sets = cluster.nodes.map { node in
        attempt { read(statements, at: node.id) }.map { history.entries[$0].values.sorted() }
      }
      guard let other = sets.firstIndex(where: { $0 == nil || $0 != sets[0] }) else {
        violations[.agreement] = nil
        break
      }
      violations[.agreement] =
        sets[other] == nil
        ? "after healing, reads on n\(other + 1) kept failing: \(history.lastFailure)"
        : "after healing, n1 and n\(other + 1) kept returning different values"
      cluster.run(until: cluster.network.now + workload.failoverTime)
    }
    return violations
  }

  /// - Returns: the request's index in the history, if it succeeded.
  private func attempt(_ request: () -> Void) -> Int? {
    let index = history.entries.count
    request()
    cluster.run(until: cluster.network.now + 6 * workload.failoverTime) { self.busy.isEmpty }
    closeSessions()
    return history.entries[index].end == nil ? nil : index
  }

  private func retry(_ request: () -> Void) -> Int? {
    for _ in 0..<Self.attemptCountMax {
      if let index = attempt(request) { return index }
      cluster.run(until: cluster.network.now + workload.failoverTime)
    }
    return nil
  }

  // MARK: - Clients

  private func add(at node: Int?) {
    lastValue += 1
    let index = history.begin(adding: lastValue, at: node, now)
    send(workload.add(lastValue), to: node, index) { [self] (outcome) throws(EngineError) in
      guard try workload.isAcknowledged(outcome) else {
        throw .cluster("the write was not acknowledged")
      }
      history.end(index, values: [], now)
    }
  }

  private func read(_ statements: [String], at node: Int?) {
    let index = history.begin(adding: nil, at: node, now)
    send(statements, to: node, index) { [self] (outcome) throws(EngineError) in
      history.end(index, values: try workload.values(outcome), now)
    }
  }

  /// Runs statements one after the other. After an error, the client closes its connection.
  private func send(
    _ statements: [String], to node: Int?, _ index: Int,
    _ take: @escaping (Outcome) throws(EngineError) -> Void
  ) {
    var (session, remaining) = (idle[node]?.popLast(), statements[...])
    if session == nil {
      sessionCount += 1
      let name = "c\(sessionCount)" + (node.map { "@n\($0 + 1)" } ?? "")
      do throws(EngineError) { session = try NativeClusterSession(name, of: engine) } catch {
        return history.fail(index, error)
      }
      remaining = (workload.sessionSetup + statements)[...]
    }
    guard let session else { return }
    busy.append(session)
    proceed(remaining, in: session) { [self] result in
      busy.removeAll { $0 === session }
      do throws(EngineError) {
        try take(try result.get())
        idle[node, default: []].append(session)
      } catch {
        history.fail(index, error)
        session.close()
      }
    }
  }

  private func proceed(
    _ statements: ArraySlice<String>, in session: NativeClusterSession,
    _ done: @escaping Completion<Outcome>
  ) {
    guard let text = statements.first else { return }
    session.submit(ClientStatement(Array(text.utf8))) { [weak self, weak session] result in
      // The client reacts in an event of its own, because the model may be in the middle of a step.
      self?.cluster.network.after(0, on: nil) {
        guard let self, let session, self.busy.contains(where: { $0 === session }) else { return }
        guard statements.count > 1, case .success = result else { return done(result) }
        self.proceed(statements.dropFirst(), in: session, done)
      }
    }
  }

  private func closeSessions() {
    let sessions = busy + idle.values.joined().sorted { $0.name < $1.name }
    (busy, idle) = ([], [:])
    for session in sessions { session.close() }
  }
}
