import EngineAPI
import EngineHost
import Topologies

/// Searches for the faults under which an application fails. The caller runs the application.
///
///     init ─► run it ─► restartProgram ─► endFaults ─► check the data ─► finishRun ─► verdict
///               ▲──── true ───┘                                              │
///               └──────────────────── the next schedule ─────────────────────┘
///
/// The first run has no faults. A ``FaultPlan`` chooses the later schedules, and a
/// ``FailureDiagnosis`` those after a failure.
package final class ApplicationShake {
  package struct Settings: Equatable {
    package var runCount: Int
    /// The kinds of fault, separated by commas.
    package var faults: String?
    /// The only schedule to run: the arguments of `\fault`, separated by semicolons.
    package var replay: String?
    package var seed: UInt64?
    /// The most faults in one run.
    package var faultCountMax: Int?
    /// Whether `\trial` replies `incomplete` instead of `failed` to that verdict.
    package var repliesIncomplete = false
    /// Whether only writes like those of the first run fail. A lab's harness relies on that for its
    /// own requests.
    let failsOnlyWrites: Bool

    package init(runCount: Int, failsOnlyWrites: Bool = false) {
      self.runCount = runCount
      self.failsOnlyWrites = failsOnlyWrites
    }
  }

  package enum Verdict {
    case passed, failed, failedWithoutFaults
    /// A run failed, but its faults did not make it fail again.
    case unrepeatable
    /// No run failed, but the faults did not reach the program.
    case untested
    /// No run failed, but the search or the replay left out something that it should have tried.
    case incomplete
  }

  private static let chartLineCountMax = 20

  private unowned let workbench: Workbench
  private var injection: FaultInjection { workbench.hub.injection }
  private let settings: Settings
  private let baseline: Baseline
  private var plan: FaultPlan
  /// The last schedule of the plan, or that of the replay.
  private var planned: [ClientFault]
  private var log = RequestLog()
  /// The current run's faults. Once they have ended, only those that were injected.
  private var schedule: [ClientFault] = []
  /// The faults that the last run did not inject, with the number of their events that it had.
  private var missed: [ClientFault] = []
  private var failure: FailureDiagnosis?
  private var hasSwitchedClock = false
  private var verdict: Verdict?
  /// The runs so far, without those that confirm and shrink a failure.
  package private(set) var runCount = 1
  /// Whether the report describes the run that has just finished.
  package private(set) var isReportedRun = false

  /// Saves the workbench's state, and begins the first run.
  package init(_ workbench: Workbench, _ settings: Settings) throws(EngineError) {
    guard workbench.hub.injection.faults.isEmpty else {
      throw .usage(
        "each run sets its own faults, so none may be configured", hint: "Use \\fault off.")
    }
    self.workbench = workbench
    self.settings = settings
    plan = FaultPlan(
      try FaultKind.parse(settings.faults, for: workbench), settings,
      seed: settings.seed ?? workbench.options.seed)
    planned = try (settings.replay ?? "").split(separator: ";").map { (text) throws(EngineError) in
      try Self.requireOneFault(in: text, workbench)
      return try ClientFault(
        parsing: text.split(separator: " ").map(String.init), in: workbench, mayCrash: true)
    }
    baseline = try workbench.baselines.make()
    try begin(planned)
  }

  /// An error's message is free text, so it would swallow a fault that lacks its semicolon.
  private static func requireOneFault(in text: Substring, _ workbench: Workbench)
    throws(EngineError)
  {
    let words = text.replacing(",", with: ", ").split(separator: " ").map(String.init)
    for start in words.indices.dropFirst(3).dropLast(2)
    where words[start - 1].hasSuffix(",") || Int(words[start + 2]) != nil {
      let rest = words[start...].prefix(5).map { $0.replacing(",", with: "") }
      let isFault = (3...rest.count).contains {
        (try? ClientFault(parsing: Array(rest.prefix($0)), in: workbench, mayCrash: true)) != nil
      }
      if isFault { throw .usage("separate faults with semicolons: kv set 1 drop; kv get 2 drop") }
    }
  }

  /// Grows while the current run makes progress.
  package var progress: Int { (injection.requestLog ?? log).count + log.refusedCount }

  /// Whether a fault has given the program a reason to fail. Read it after ``endFaults()``.
  package var mayProgramFail: Bool { !schedule.isEmpty }

  private func begin(_ faults: [ClientFault]) throws(EngineError) {
    try workbench.baselines.restoreForRun(baseline)
    schedule = faults
    log = RequestLog()
    injection.faults = faults
    injection.requestLog = log
  }

  // MARK: - Crashes and outages

  /// Whether the caller has to kill the program.
  package var isCrashDue: Bool { log.programState != .running }

  /// Closes all connections until the restart, so that a crashed program cannot clean up.
  package func disconnectProgram() {
    guard isCrashDue else { return }
    log.programState = .disconnected
    for client in workbench.hub.clients where !log.survivesCrash(client) { client.disconnect() }
  }

  /// Call it whenever the program has ended.
  /// - Returns: whether to start it again, as a supervisor would after a crash, or after a failure
  ///   during an outage.
  package func restartProgram(hasFailed: Bool, named name: String = "the program") -> Bool {
    if isCrashDue {
      disconnectProgram()
      log.programState = .running
      log.note("\(name) is killed, and starts again")
      return true
    }
    guard hasFailed, injection.endOutages() else { return false }
    log.note("the program fails, and starts again after the outage")
    return true
  }

  // MARK: - Runs

  /// Delivers held requests, removes the faults, and lets the clusters settle.
  package func endFaults() {
    guard injection.requestLog === log else { return }
    disconnectProgram()
    log.programState = .running
    for client in workbench.hub.clients { client.heldRequest.take()?.run() }
    func isInjected(_ fault: ClientFault) -> Bool {
      fault.hasFired && (!fault.action.closesOtherConnections || log.idleConnections.hasClosedAny)
    }
    schedule = zip(schedule, injection.faults).filter { isInjected($1) }.map(\.0)
    missed = injection.faults.filter { !isInjected($0) }
    injection.faults = []
    injection.requestLog = RequestLog()
    // A cluster that the setup has left broken cannot settle, and the check decides what that
    // means.
    try? injection.endLags(dueBy: .max)
    for host in (try? workbench.clusters.hosts()) ?? [] {
      _ = try? workbench.clusters.run(.settle(limit: nil), in: host)
    }
  }

  /// - Returns: nil if the next run has begun.
  package func finishRun(hasPassed: Bool) throws(EngineError) -> Verdict? {
    endFaults()
    injection.requestLog = nil
    let step = failure?.next(hasPassed: hasPassed, injected: schedule, log) ?? search(hasPassed)
    isReportedRun = failure?.log === log || settings.replay != nil
    switch step {
    case .run(let faults, let switchesClock):
      if switchesClock { baseline.rewindsClock?.toggle() }
      try begin(faults)
    case .switchClock:
      baseline.rewindsClock?.toggle()
      failure = nil
      hasSwitchedClock = true
      try begin(planned)
    case .verdict(let found):
      verdict = found
      workbench.baselines.endRuns(from: baseline)
    }
    return verdict
  }

  private func search(_ hasPassed: Bool) -> FailureDiagnosis.Step {
    guard hasPassed else {
      failure = FailureDiagnosis(
        schedule, log, maySwitchClock: !hasSwitchedClock && !workbench.clock.isVirtual)
      if settings.replay != nil { return .verdict(.failed) }
      return runCount == 1 ? .verdict(.failedWithoutFaults) : .run([])
    }
    if settings.replay != nil {
      guard !schedule.isEmpty else { return .verdict(.untested) }
      return .verdict(schedule.count < planned.count ? .incomplete : .passed)
    }
    let next = plan.next(
      after: log, injectedCount: schedule.count, remainingRunCount: settings.runCount - runCount,
      in: workbench)
    guard let next else {
      return .verdict(plan.coverage.untestedReport(runCount: runCount) == nil ? .passed : .untested)
    }
    planned = next
    runCount += 1
    return .run(next)
  }

  // MARK: - The report

  /// The shrunk schedule, or else the current one, for ``Settings/replay``.
  package var failingSchedule: String { text(of: failure?.schedule ?? schedule) }

  private func text(of faults: [ClientFault]) -> String {
    faults.map {
      let server = workbench.families[$0.familyIndex].name + ($0.node.map { "@n\($0 + 1)" } ?? "")
      return "\(server) \($0.event) \($0.number) \($0.action.text)"
    }.joined(separator: "; ")
  }

  /// Why a pass may have missed a bug.
  var gaps: [String] { settings.replay == nil ? plan.coverage.gaps : [] }

  /// The verdict and its evidence.
  package var report: [String] {
    if let failure {
      let chart = failure.log.report(among: workbench.families, isDetailed: settings.replay != nil)
      let folds =
        settings.replay == nil && !settings.failsOnlyWrites && !failure.schedule.isEmpty
        && chart.count > Self.chartLineCountMax
      return summary(of: failure) + [""]
        + (folds ? RequestDigest(failure.log, workbench.families).aroundFaults : chart)
    }
    if settings.replay != nil {
      let reach = "reached \(schedule.count) of its \(counted(planned.count, "fault"))."
      let start =
        switch verdict {
        case .passed?: "The replay passed. It"
        case .incomplete?: "The replay is incomplete. It"
        default: "Nothing was tested. The replay"
        }
      return ["\(start) \(reach)"]
        + missed.flatMap { ["Not reached: \(text(of: [$0]))", "  " + reason(forMissing: $0)] }
    }
    if let lines = plan.coverage.untestedReport(runCount: runCount) { return lines }
    let clock =
      baseline.rewindsClock == true
      ? "The setup's data expired, so later runs began with the server's clock set back."
      : "The program needs the real time, so the setup's TTLs kept running between runs."
    let hasRaces = (settings.faults ?? "").split(separator: ",").contains {
      $0 == "race" || $0 == "all"
    }
    return plan.coverage.report(
      runCount: runCount, of: plan.kinds, hasRaces: hasRaces, in: workbench)
      + (hasSwitchedClock ? [clock] : [])
  }

  private func reason(forMissing fault: ClientFault) -> String {
    guard !fault.hasFired else {
      let owners = fault.action == .dropIdle ? "listener or worker" : "listener"
      return "At that request, no \(owners) had a connection to close."
    }
    let noun = fault.event == ClientFault.connection ? "connection" : "matching request"
    let hasOutage = schedule.contains { if case .outage = $0.action { true } else { false } }
    return "The run had \(counted(fault.seenCount, noun))."
      + (hasOutage ? " An outage lets no request through." : "")
  }

  private func summary(of failure: FailureDiagnosis) -> [String] {
    guard !failure.schedule.isEmpty else {
      let advice = "Run 1 passed. Look for a race, a timer, or state that outlives a run."
      return ["Run \(runCount) failed without any fault"] + (runCount > 1 ? [advice] : [])
    }
    let (count, failedCount) = failure.repetitions
    let repeats = "It failed in \(failedCount) of \(count) more runs with these faults"
    let faults = "\(counted(failure.schedule.count, "fault")): \(failingSchedule)"
    guard verdict != .unrepeatable else {
      return [
        "Run \(runCount) failed, but the failure does not repeat reliably", "It had \(faults)",
        "\(repeats). Look for a race or a timer.",
      ]
    }
    return ["Run \(runCount) failed with \(faults)"]
      + (failedCount < count ? ["\(repeats), and never without them."] : [])
  }
}
