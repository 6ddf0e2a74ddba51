import EngineAPI
import Simulation
import Topologies

/// Searches for an order of requests in which an application fails. The caller runs it.
///
///     warm-up ─► serial orders ─► one forced switch ─► two … ─► control ─► repeat ─► verdict
///
/// The warm-up fills the application's caches and pools, whose first use sends extra requests, and
/// provides the ``ProgramProfile``. After a failure, the control runs the first order again, which
/// shows whether the application now fails in any order.
final class ApplicationRace {
  typealias Verdict = ApplicationShake.Verdict

  private static let repeatCountMax = 3
  private static let stateAdvice =
    "Look for a timer, or for state that outlives a run, such as a file, a mock or a variable."

  private unowned let workbench: Workbench
  private let baseline: Baseline
  private let processes: ApplicationProcesses
  private let runCountMax: Int
  private let replay: RaceSchedule?
  private let profile = ProgramProfile()
  private var search = RaceSearch()
  private(set) var gate: RequestGate
  /// The orders so far, without the warm-up and the repeats of a failure.
  private(set) var runCount = 0
  private(set) var report: [String] = []
  /// Why a pass may have missed an order with one forced switch.
  private(set) var gaps: [String] = []
  private var failure: (gate: RequestGate, repeatCount: Int)?
  private var failedWarmUp: RequestLog?
  private var (interleavedCount, divergedCount, timedCount, toleratedCount) = (0, 0, 0, 0)
  private var (polledCount, concurrentCount) = (0, 0)
  private var isControlRun = false
  private(set) var hasSeenTwoActors = false
  private var hiddenRace: RaceSupport.HiddenRace?
  private var succeededProcesses: Set<Int> = []
  private var activeProcesses: Set<Int> = []

  init(
    _ workbench: Workbench, from baseline: Baseline, _ processes: ApplicationProcesses,
    runCount: Int, replay: RaceSchedule?
  ) throws(EngineError) {
    self.workbench = workbench
    self.baseline = baseline
    self.processes = processes
    runCountMax = runCount
    self.replay = replay
    try workbench.baselines.restoreForRun(baseline)
    gate = RequestGate(workbench, RaceRun(), processes, profile, isWarmUp: true)
  }

  var schedule: String { (failure?.gate ?? gate).run.schedule.description }

  private func begin(_ run: RaceRun) throws(EngineError) -> Verdict? {
    try workbench.baselines.restoreForRun(baseline)
    gate = RequestGate(workbench, run, processes, profile, isWarmUp: false)
    if failure == nil { runCount += 1 }
    return nil
  }

  /// - Parameter failed: the programs or actors that ended with an error.
  /// - Returns: nil if the next run has begun.
  func finishRun(hasPassed: Bool, failed: Set<Int>) throws(EngineError) -> Verdict? {
    workbench.hub.injection.requestLog = nil
    if let error = gate.failure { throw error }
    if gate.isWarmUp {
      for (shape, streak) in gate.actors.flatMap({ $0.loops }) {
        profile.loops[shape, default: .init()].raise(to: streak)
      }
      if !hasPassed { failedWarmUp = gate.log }
      if hasPassed, processes.actorCount == 0, gate.connections.count < 2 { return conclude() }
      return try begin(replay.map { RaceRun(following: $0) } ?? search.nextRun() ?? RaceRun())
    }
    profile.threadCounts = profile.threadCounts ?? gate.gathering.threadCounts
    if replay != nil { return hasPassed ? concludeReplay() : blame(gate) }
    if exchange(&isControlRun, with: false) {
      guard hasPassed else {
        let headline = "Order \(runCount) failed, but so did a repeat of order 1, which had passed."
        return end(.failedWithoutFaults, headline + "\n" + Self.stateAdvice, gate.log)
      }
    } else if let (first, count) = failure {
      guard hasPassed else { return blame(gate) }
      guard count < Self.repeatCountMax else {
        let repeats = "\(count) repeats of it (\(schedule)) passed"
        return end(.unrepeatable, "Order \(runCount) failed, but \(repeats).", first.log)
      }
      failure = (first, count + 1)
    } else if !hasPassed {
      failure = (gate, 1)
      isControlRun = runCount > 1
      if isControlRun { return try begin(RaceRun()) }
    }
    if let failure { return try begin(RaceRun(following: failure.gate.run.schedule)) }
    countPass(failed: failed)
    guard runCount < runCountMax, let next = search.nextRun() else { return conclude() }
    return try begin(next)
  }

  private func countPass(failed: Set<Int>) {
    search.finish(gate.run)
    succeededProcesses.formUnion(Set(0..<processes.programCount).subtracting(failed))
    if gate.actors.count(where: { $0.stepCount > 0 }) > 1 { hasSeenTwoActors = true }
    activeProcesses.formUnion(gate.actors.filter { $0.stepCount > 0 }.map(\.process))
    if gate.isInterleaved { interleavedCount += 1 }
    if hiddenRace != .oneWriter, runCount <= gate.actors.count { findHiddenRace() }
    if gate.run.hasDiverged { divergedCount += 1 }
    if gate.dependsOnTiming { timedCount += 1 }
    if gate.hasSkippedPoller { polledCount += 1 }
    if gate.hasConcurrentActor { concurrentCount += 1 }
    if !failed.isEmpty { toleratedCount += 1 }
  }

  /// Looks at one of the first orders for requests whose race no order can show.
  private func findHiddenRace() {
    let supports = workbench.families.map(\.raceSupport)
    var serializedActors: Set<String?> = []
    for entry in gate.log.entries {
      let text = entry.unredactedWords.joined(separator: " ")
      guard let race = supports[entry.familyIndex].hiddenRace(text) else { continue }
      if race == .oneWriter { serializedActors.insert(entry.column) }
      hiddenRace = serializedActors.count > 1 ? .oneWriter : .insideStatement
    }
  }

  private func end(_ verdict: Verdict, _ headline: String, _ log: RequestLog? = nil) -> Verdict {
    report = [headline] + (log.map { [""] + $0.report(among: workbench.families) } ?? [])
    return verdict
  }

  private func blame(_ gate: RequestGate) -> Verdict {
    failure = (gate, 0)
    let subject = replay == nil ? "Order \(runCount)" : "The replay"
    // Workers and a program's own threads run concurrently even in the first order.
    let canBeSerial = gate.actors.allSatisfy { $0.kind == .launched }
    guard gate.isInterleaved || !canBeSerial && (runCount > 1 || replay != nil) else {
      let cause = canBeSerial ? "a race, in a serial order" : "a forced switch"
      let order = schedule.isEmpty ? "" : " (\(schedule))"
      var headline = "\(subject) failed without \(cause)\(order)."
      if canBeSerial, runCount == 1, replay == nil, failedWarmUp == nil {
        headline += " The warm-up run passed.\n" + Self.stateAdvice
      }
      return end(.failedWithoutFaults, headline, gate.log)
    }
    let switches = Self.switches(gate.run.forcedSwitchCount)
    let verdict = end(.failed, "\(subject) failed with \(switches): \(schedule)")
    report += [""] + RaceConflict(gate.log, workbench.families).report
    if replay != nil {
      report +=
        ["", "All requests:"] + gate.log.report(among: workbench.families, isDetailed: true)
    }
    if gate.dependsOnTiming {
      report += ["", "This order depends on timing, because a silent actor lost its turn."]
    }
    return verdict
  }

  private static func switches(_ count: Int) -> String {
    "\(count) forced \(count == 1 ? "switch" : "switches")"
  }

  private func concludeReplay() -> Verdict {
    guard gate.actors.count(where: { $0.stepCount > 0 }) > 1 else { return conclude() }
    guard gate.hasLeftSchedule else { return end(.passed, "The replay passed.") }
    let headline = "The schedule was not tested, because the requests allowed only \(schedule)."
    return end(.untested, headline + " Search again.", gate.log)
  }

  private func conclude() -> Verdict {
    if let failedWarmUp {
      return end(.unrepeatable, "The warm-up run failed, but no later run did.", failedWarmUp)
    }
    if let reason = reasonForNoTest {
      return end(.untested, "No race was tested, because \(reason).")
    }
    findGaps()
    let coverage =
      if !gaps.isEmpty {
        ""
      } else if search.isExhaustive {
        polledCount == 0 ? " No other order was possible." : " The search found no other order."
      } else {
        " They include every order with at most \(Self.switches(search.completedBound ?? 0))."
      }
    report = ["\(counted(runCount, "order")) passed.\(coverage)"]
    if polledCount > 0 {
      report.append(
        "In \(counted(polledCount, "order")) an actor seemed to poll, and lost its turn.")
    }
    if toleratedCount > 0 {
      report.append("In \(counted(toleratedCount, "order")) an actor failed, and the check passed.")
    }
    let hasLongLease = profile.leases.values.contains { $0 > ProgramProfile.leaseMillisecondsMax }
    // The gate cannot always tell a function's second thread from another function.
    let threads = processes.actorCount > 0 ? " or between one actor's threads" : ""
    report.append(
      "Not tried: switches inside a request\(threads), races together with faults"
        + (hasLongLease ? ", the expiry of leases longer than a minute." : "."))
    return .passed
  }

  private func findGaps() {
    if divergedCount > 0 {
      gaps.append(
        "\(counted(divergedCount, "order")) left the schedule, because the requests change from "
          + "run to run. Orders may have been missed.")
    } else if !search.isExhaustive, search.completedBound ?? 0 == 0 {
      gaps.append("Some orders with 1 forced switch were not tried. Allow more runs.")
    }
    for process in 0..<processes.actorCount where !activeProcesses.contains(process) {
      gaps.append("Not tested: \(processes.name(of: process)) sent no requests to this server.")
    }
    if timedCount > 0 {
      gaps.append(
        "In \(counted(timedCount, "order")) a silent actor lost its turn, so timing mattered. It "
          + "may have waited for a mutex, or for an event loop that a blocking call holds.")
    }
    if concurrentCount > 0 {
      gaps.append(
        "In \(counted(concurrentCount, "order")) one actor sent concurrent requests, which were "
          + "not reordered.")
    }
  }

  private var reasonForNoTest: String? {
    guard hasSeenTwoActors else {
      return processes.actorCount > 0
        ? "fewer than two actors sent requests to this server"
        : "the program sent no concurrent requests to this server"
    }
    if let process = (0..<processes.programCount).first(where: { !succeededProcesses.contains($0) })
    {
      return "\(processes.name(of: process)) failed in every order"
    }
    if interleavedCount > 0 {
      return hiddenRace == .oneWriter
        ? "the real system can overlap these writes, but Loupe runs one writer at a time" : nil
    }
    guard search.isExhaustive else { return "the serial orders used up all runs" }
    return hiddenRace.map { _ in
      "the real system can overlap these requests, but Loupe cannot switch inside them"
    }
  }
}
