import EngineAPI

/// The wait-for graph of the sessions at one point in time.
struct Waits: Equatable, Sendable {
  /// A blocked session.
  struct Wait: Equatable, Sendable {
    var session: String
    /// The sessions that hold a conflicting lock or are ahead in the wait queue.
    var blockers: [String]
    /// True if the wait is for an advisory lock, which is released by unlocking rather than by
    /// ending a transaction.
    var isForAdvisoryLock: Bool
    /// The time until the wait times out, or nil if there is no timeout.
    var millisecondsLeft: Int64?
  }

  /// The maximum number of waits described from one chain.
  private static let describedWaitCountMax = 3

  /// All waits, in the order they began.
  var all: [Wait]
  /// The names of all open sessions.
  var sessions: [String]

  /// Explains what blocks `session`, or by default the session with the longest wait chain.
  /// - Returns: nil if there is no such wait.
  func claim(of session: String? = nil) -> Claim? {
    let waits = all.filter { !$0.blockers.isEmpty && (session == nil || $0.session == session) }
    guard let chain = waits.map({ self.chain(from: $0) }).max(by: { $0.count < $1.count }) else {
      return nil
    }
    var words = chain.prefix(Self.describedWaitCountMax).map { Self.describe($0, isAlone: false) }
    if let last = words.popLast(), !words.isEmpty {
      words = [words.joined(separator: ", ") + ", and " + last]
    } else {
      words = [Self.describe(chain[0], isAlone: true)]
    }
    if let left = chain[0].millisecondsLeft {
      words.append("; the wait will time out in \(LocksViewModel.time(left))")
    }
    return Claim(words.joined(), shownBy: steps(chain))
  }

  /// Returns `start` and the waits of its blockers, transitively.
  private func chain(from start: Wait) -> [Wait] {
    var found = [start]
    var next = 0
    while next < found.count {
      for name in found[next].blockers {
        guard let wait = all.first(where: { $0.session == name }), !found.contains(wait) else {
          continue
        }
        found.append(wait)
      }
      next += 1
    }
    return found
  }

  private static func describe(_ wait: Wait, isAlone: Bool) -> String {
    let blockers = wait.blockers.joined(separator: " and ")
    guard isAlone else { return "\(wait.session) is blocked by \(blockers)" }
    let isOne = wait.blockers.count == 1
    let end: String
    if wait.isForAdvisoryLock {
      end = isOne ? "releases the advisory lock" : "release the advisory lock"
    } else {
      end = isOne ? "commits or rolls back" : "commit or roll back"
    }
    return "\(wait.session) is blocked until \(blockers) \(end)"
  }

  /// Builds steps that verify the chain: the waits persist after unrelated sessions close, and end
  /// after the blockers do.
  private func steps(_ chain: [Wait]) -> [Experiment.Step] {
    var blockers: [String] = []
    for name in chain.reversed().flatMap(\.blockers) + chain.dropFirst().reversed().map(\.session)
    where !blockers.contains(name) && name != chain[0].session {
      blockers.append(name)
    }
    let others = sessions.filter { $0 != chain[0].session && !blockers.contains($0) }
    return others.map(Experiment.Step.close)
      + [.inspect("waitCount", of: "sql.locks", due: chain.count)]
      + blockers.map(Experiment.Step.ending) + [.inspect("waitCount", of: "sql.locks", due: 0)]
  }
}

extension Waits {
  init(_ engine: SQLEngine) {
    let graph = WaitGraph(engine: engine)
    let now = engine.environment.time.nowMilliseconds
    sessions = engine.sessions.map(\.name)
    all = engine.waiting.compactMap { session in
      guard let wait = session.run?.wait else { return nil }
      var blockers: [String] = []
      for edge in graph.edges(from: session.number) {
        guard let name = engine.holders.first(where: { $0.number == edge.blocker })?.name,
          !blockers.contains(name)
        else { continue }
        blockers.append(name)
      }
      return Wait(
        session: session.name, blockers: blockers, isForAdvisoryLock: wait.isForAdvisoryLock,
        millisecondsLeft: engine.deadline(of: session).map { max(0, $0.milliseconds - now) })
    }
  }
}

extension Wait {
  fileprivate var isForAdvisoryLock: Bool {
    switch self {
    case .lock(.advisory, _), .lock(.advisoryPair, _): true
    case .lock, .transactions, .safeSnapshot, .time, .disconnection, .shard, .store: false
    }
  }
}

extension Experiment.Step {
  /// Ends a blocker by closing its session or rolling back its prepared transaction.
  static func ending(_ holder: String) -> Experiment.Step {
    holder.hasPrefix("PREPARED ") ? .run("ROLLBACK " + holder) : close(holder)
  }

  /// Closes a session, ending its transaction and releasing its locks.
  static func close(_ session: String) -> Experiment.Step {
    Experiment.Step(.close(session: session))
  }
}
