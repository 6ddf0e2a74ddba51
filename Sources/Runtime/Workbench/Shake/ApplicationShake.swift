import EngineAPI

/// Searches for the faults under which an application fails. The caller runs the application.
///
///     init ─► run it ─► endFaults ─► check the data ─► finishRun ─► verdict
///               ▲─────────────── the next schedule ───────┘
///
/// The first run has no faults, and finds the writes. Later runs try each fault at each write, then
/// random combinations, and after a failure the same schedule with one fault less.
package final class ApplicationShake {
  package struct Settings: Equatable {
    package var runCount: Int
    /// The kinds of fault, separated by commas.
    package var faults: String?
    /// The only schedule to run: the arguments of `\fault`, separated by semicolons.
    package var replay: String?
    package var seed: UInt64?

    package init(runCount: Int) { self.runCount = runCount }
  }

  package enum Verdict { case passed, failed, failedWithoutFaults }

  /// In the order in which they are tried, the most revealing first.
  private static let defaultFaults = "drop-after,drop,failover,error"

  private unowned let workbench: Workbench
  private let settings: Settings
  /// Nil stands for the family's retryable error.
  private let actions: [ClientFault.Action?]
  private let baseline: Baseline
  private var random: SeededRandom
  /// Each fault at each write, with the write's index in the first run.
  private var singles: [(fault: ClientFault, request: Int)] = []
  private var requestCount = 0
  /// The indexes of the ``singles`` that were injected.
  private var tried: [Int] = []
  private var injectedCount = 0
  private var log = RequestLog()
  /// The current run's faults. Once they have ended, only those that were injected.
  private var schedule: [ClientFault] = []
  private var failure: (schedule: [ClientFault], log: RequestLog, necessaryCount: Int)?
  /// The runs so far, without those that shrink a failure.
  package private(set) var runCount = 1

  /// Saves the workbench's state, and begins the first run.
  package init(_ workbench: Workbench, _ settings: Settings) throws(EngineError) {
    guard workbench.clientFaults.isEmpty else {
      throw .usage(
        "each run sets its own faults, so none may be configured", hint: "Use \\fault off.")
    }
    (self.workbench, self.settings) = (workbench, settings)
    actions = try Self.actions(in: settings.faults ?? Self.defaultFaults)
    random = SeededRandom(seed: settings.seed ?? workbench.options.seed)
    let faults = try (settings.replay ?? "").split(separator: ";").map {
      (text) throws(EngineError) in
      try ClientFault(parsing: text.split(separator: " ").map(String.init), in: workbench)
    }
    if settings.faults != nil, actions.contains(.failover), try workbench.clusterHosts().isEmpty {
      throw .usage(
        "a failover needs a cluster", hint: "Start one with `\\topology FAMILY cluster`.")
    }
    baseline = try workbench.makeBaseline()
    try begin(faults)
  }

  private static func actions(in list: String) throws(EngineError) -> [ClientFault.Action?] {
    var actions: [ClientFault.Action?] = []
    for kind in list.split(separator: ",", omittingEmptySubsequences: false) {
      let words = kind.split { " -=".contains($0) }.map(String.init)
      switch (words.first, words.count) {
      case ("error", 1): actions.append(nil)
      case ("failover", 1): actions += [.failover, .failoverAfter]
      case ("delay", 1), ("hold", 1): actions.append(try ClientFault.action(words + ["1s"], nil))
      case ("drop", _), ("delay", _), ("hold", _):
        actions.append(try ClientFault.action(words, nil))
      default:
        throw .usage(
          "there is no kind of fault '\(kind)'",
          hint: "The kinds are drop, drop-after, error, failover, delay[=TIME] and hold[=TIME].")
      }
    }
    return actions
  }

  /// The number of requests in the current run, which shows whether it makes progress.
  package var progress: Int { (workbench.requestLog ?? log).count }

  private func begin(_ faults: [ClientFault]) throws(EngineError) {
    try workbench.restore(baseline)
    (schedule, log) = (faults, RequestLog())
    (workbench.clientFaults, workbench.requestLog) = (faults, log)
  }

  /// Delivers held requests, removes the faults, and lets the clusters settle.
  package func endFaults() {
    guard workbench.requestLog === log else { return }
    for client in workbench.clients { client.heldRequest.take()?.run() }
    schedule = zip(schedule, workbench.clientFaults).filter(\.1.hasFired).map(\.0)
    (workbench.clientFaults, workbench.requestLog) = ([], RequestLog())
    // A cluster that the setup has left broken cannot settle, and the check decides what that
    // means.
    for host in (try? workbench.clusterHosts()) ?? [] {
      _ = try? workbench.runClusterCommand("settle", in: host)
    }
  }

  /// - Returns: nil if the next run has begun.
  package func finishRun(hasPassed: Bool) throws(EngineError) -> Verdict? {
    endFaults()
    workbench.requestLog = nil
    if hasPassed { failure?.necessaryCount += 1 } else { failure = (schedule, log, 0) }
    if settings.replay != nil { return hasPassed ? .passed : .failed }
    if case (var faults, _, let index)? = failure {
      guard faults.count > 1, index < faults.count else {
        return faults.isEmpty ? .failedWithoutFaults : .failed
      }
      faults.remove(at: index)
      try begin(faults)
      return nil
    }
    if runCount == 1 { planSingles() }
    injectedCount += schedule.count
    if !schedule.isEmpty, runCount - 2 < singles.count { tried.append(runCount - 2) }
    guard runCount < settings.runCount, !singles.isEmpty else { return .passed }
    runCount += 1
    try begin(runCount - 2 < singles.count ? [singles[runCount - 2].fault] : combination())
    return nil
  }

  /// The first write of each shape comes before any repeat, so that a loop cannot use up the runs.
  private func planSingles() {
    var repeats: [UInt64: Int] = [:]
    var previous: UInt64 = 0
    var ranked: [(rank: (Int, Int, Int), fault: ClientFault)] = []
    for (index, entry) in log.entries.enumerated() where entry.isWrite {
      // All commits have the same shape, so the write before one tells them apart.
      let key = StableHash.hash(entry.shape.hash, seed: previous)
      previous = entry.shape.hash
      repeats[key, default: 0] += 1
      let (family, (word, number)) = (workbench.families[entry.familyIndex], entry.event)
      let error = family.support(FaultSupport.self)?.retryableCode(word).flatMap {
        try? ClientFault.action([$0], family)
      }
      for (kind, action) in actions.enumerated() {
        guard let action = action ?? error,
          entry.isOnNode || ![.failover, .failoverAfter].contains(action)
        else { continue }
        let fault = ClientFault(
          familyIndex: entry.familyIndex, event: word, number: number, action: action)
        ranked.append(((repeats[key] ?? 0, kind, index), fault))
      }
    }
    singles = ranked.sorted { $0.rank < $1.rank }.map { ($0.fault, $0.rank.2) }
    requestCount = log.count
  }

  /// A second fault at the same write moves to its next occurrence, which is usually the retry.
  private func combination() -> [ClientFault] {
    var faults: [ClientFault] = []
    for _ in 0..<2 + random.below(2) {
      var fault = singles[random.below(singles.count)].fault
      while faults.contains(where: {
        ($0.familyIndex, $0.event, $0.number) == (fault.familyIndex, fault.event, fault.number)
      }) {
        fault.number += 1
      }
      faults.append(fault)
    }
    return faults
  }

  /// The shrunk schedule, or else the current one, for ``Settings/replay``.
  package var failingSchedule: String {
    (failure?.schedule ?? schedule).map {
      "\(workbench.families[$0.familyIndex].name) \($0.event) \($0.number) \($0.action.text)"
    }.joined(separator: "; ")
  }

  /// The verdict and its evidence.
  package var report: [String] {
    if let failure {
      let cause =
        failure.schedule.isEmpty
        ? "without any fault"
        : "with \(counted(failure.schedule.count, "fault")): \(failingSchedule)"
      return ["Run \(runCount) failed \(cause)", ""]
        + failure.log.excerpt(among: workbench.families)
    }
    if let replay = settings.replay {
      let faults = counted(replay.split(separator: ";").count, "fault")
      return ["The replay passed. It reached \(schedule.count) of its \(faults)."]
    }
    let requests = counted(requestCount, "request")
    guard injectedCount > 0 else {
      return ["Nothing was tested: no fault was injected in \(requests)."]
    }
    let (writes, reached) = (
      Set(singles.map(\.request)).count, Set(tried.map { singles[$0].request }).count
    )
    let limit =
      requestCount > RequestLog.entryCountMax ? " in the first \(RequestLog.entryCountMax)" : ""
    return [
      "\(counted(runCount, "run")) passed, with \(counted(injectedCount, "fault")) injected.",
      "\(requests). Writes\(limit): \(reached) tried, \(writes - reached) not tried.",
      "Single faults: \(tried.count) tried, \(singles.count - tried.count) not tried.",
    ] + (runCount > singles.count ? [] : ["It takes \(singles.count + 1) runs to try all of them."])
  }
}
