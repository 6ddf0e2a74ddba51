import EngineAPI

/// Who waits for whom at one moment, and what follows from it.
struct Waits: Equatable, Sendable {
  /// A session whose statement waits.
  struct Wait: Equatable, Sendable {
    var session: String
    /// Sessions that hold what it wants, or stand ahead of it in line.
    var blockers: [String]
    /// Its blockers let go by unlocking, not by ending a transaction.
    var isForAdvisoryLock: Bool
    /// Until a time-out ends the wait; nil for never.
    var millisecondsLeft: Int64?
  }

  /// Links of a chain that are put into words.
  private static let linksToldMax = 3

  /// In the order in which they began.
  var all: [Wait]
  /// All sessions that are open.
  var sessions: [String]

  /// What holds a session up; without a name, the one at the end of the longest chain.
  /// - Returns: nil if nobody waits.
  func claim(of session: String? = nil) -> Claim? {
    let waits = all.filter { !$0.blockers.isEmpty && (session == nil || $0.session == session) }
    guard let chain = waits.map({ self.chain(from: $0) }).max(by: { $0.count < $1.count }) else {
      return nil
    }
    var words = chain.prefix(Self.linksToldMax).map { Self.words($0, isAlone: false) }
    if let last = words.popLast(), !words.isEmpty {
      words = [words.joined(separator: ", ") + ", and " + last]
    } else {
      words = [Self.words(chain[0], isAlone: true)]
    }
    if let left = chain[0].millisecondsLeft {
      words.append("; the wait will time out in \(LocksSnapshot.time(left))")
    }
    return Claim(words.joined(), shownBy: steps(chain))
  }

  /// A wait, those of its blockers, those of theirs, and so on.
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

  private static func words(_ wait: Wait, isAlone: Bool) -> String {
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

  /// Without all others the chain still waits; without its blockers the first goes on.
  private func steps(_ chain: [Wait]) -> [Experiment.Step] {
    var blockers: [String] = []
    for name in chain.reversed().flatMap(\.blockers) + chain.dropFirst().reversed().map(\.session)
    where !blockers.contains(name) && name != chain[0].session {
      blockers.append(name)
    }
    let others = sessions.filter { $0 != chain[0].session && !blockers.contains($0) }
    return others.map(Experiment.Step.close)
      + [.look("waitCount", of: "sql.locks", due: chain.count)]
      + blockers.map(Experiment.Step.ending) + [.look("waitCount", of: "sql.locks", due: 0)]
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
      for edge in graph.edges[session.number] ?? [] {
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
    case .lock, .parts, .safeSnapshot, .time, .departure: false
    }
  }
}

extension Experiment.Step {
  /// Ends what holds others up: a session, or a prepared transaction.
  static func ending(_ holder: String) -> Experiment.Step {
    holder.hasPrefix("PREPARED ") ? .run("ROLLBACK " + holder) : close(holder)
  }

  /// Ends a session, with its transaction and all that it has locked.
  static func close(_ session: String) -> Experiment.Step {
    Experiment.Step(.close(session: session))
  }
}
