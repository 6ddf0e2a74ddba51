import EngineAPI
import Experiments
import JavaScript
import Simulation

/// Runs a learner's program under many schedules. It shrinks and explains the first failure, or
/// else measures the program's cost.
package final class LabJudge {
  /// The ``LabRun/work`` after which shrinking stops.
  private static let shrinkingWorkMax = 6_000_000
  /// The work that the default number of schedules may take, so that no file holds up a class.
  private static let totalWorkMax = 400_000_000
  /// The work after which no further burst begins. A simple program's work is quadratic in a burst.
  private static let burstWorkMax = 1_500_000
  /// A program that is over budget after this many schedules does not wait for the others.
  private static let scheduleCountBeforeCosts = 40
  /// If a shrunk failure has more events, the judge looks for a simpler one.
  private static let simpleEventCount = 20

  let program: NodeProgram
  let settings: LabSettings
  let budget: StatementBudget
  /// The compiled program for each node, which successive runs reuse.
  private var processes: [Int: ScriptProcess] = [:]
  private var shrinkingWork = 0
  /// See ``RoundDetector``.
  private(set) var interimKinds: Set<UInt64> = []
  /// Whether any node proposes operations, instead of leaving them to a leader.
  private var isLeaderless = false

  /// - Throws: if the workload or a setting is invalid.
  package convenience init(
    _ program: NodeProgram, settings: [String], budget: StatementBudget, callDepthMax: Int
  )
    throws(EngineError)
  {
    self.init(program, try LabSettings(settings, for: program, callDepthMax: callDepthMax), budget)
  }

  private init(_ program: NodeProgram, _ settings: LabSettings, _ budget: StatementBudget) {
    (self.program, self.settings, self.budget) = (program, settings, budget)
  }

  func process(_ node: Int, tracesCalls: Bool) -> ScriptProcess {
    if !tracesCalls, let known = processes[node] { return known }
    let process = ScriptProcess(Array(program.text.utf8), tracesCalls: tracesCalls)
    if !tracesCalls { processes[node] = process }
    return process
  }

  /// - Parameter shrinks: false if only the verdict is needed.
  /// - Throws: `interrupted`.
  package func report(shrinks: Bool = true) throws(EngineError) -> LabReport {
    var check = Check(.schedules, of: "operation")
    var report = try search(shrinks: shrinks, &check)
    report.conclude(check, ifEmpty: "no operation has succeeded in these schedules")
    return report
  }

  private func search(shrinks: Bool, _ check: inout Check) throws(EngineError) -> LabReport {
    var report = LabReport(file: program.path, workload: settings.workload.name)
    var simplest: LabReport?
    var measured: (costs: [LabCost], violation: LabViolation?)?
    shrinkingWork = shrinks ? 0 : Self.shrinkingWorkMax
    let cycleCount = 1 + (settings.scheduleCount - 1) / settings.workload.scheduleCount
    var (workLeft, burstWorkLeft) = (Self.totalWorkMax * cycleCount, Self.burstWorkMax * cycleCount)
    if settings.workload.design == .log {
      report.untested =
        "whether the nodes' logs agree, because the program never calls node.applied"
    }
    observeElection()
    observeProposers()
    for seed in settings.firstSeed..<settings.firstSeed + UInt64(settings.scheduleCount) {
      let schedule = schedule(seed: seed)
      let run = LabRun(schedule, for: self)
      let isSkipped = schedule.isBurst && burstWorkLeft <= 0
      let violation = isSkipped ? nil : run.play()
      guard !budget.interrupt.isSet else { throw .interrupted() }
      if isSkipped || run.isAbandoned {
        burstWorkLeft = 0
        report.untested =
          report.untested
          ?? "bursts from \(schedule.burstSize) requests on, because the handlers do too much work"
        continue
      }
      report.runCount += 1
      report.operationCount += run.operations.count
      check.examine(run.operations.count { $0.result != nil })
      if let violation {
        // Each attempt to shrink an endless loop would run it to the limit again.
        if violation.name == "endless loop" { shrinkingWork = Self.shrinkingWorkMax }
        let failure = explain(shrink(run.schedule, keeping: violation), violation, in: report)
        if failure.essentialEventCount < simplest?.essentialEventCount ?? .max {
          simplest = failure
        }
      }
      if schedule.isBurst { burstWorkLeft -= run.work } else { workLeft -= run.work }
      guard simplest != nil || workLeft > 0 else {
        report.violation = LabViolation(
          "too slow",
          "The handlers reached the limit on work after \(counted(report.runCount, "schedule")). "
            + "Look for a short timer, or for code that copies all data at each step.")
        return report
      }
      if settings.workload.design == .log, run.applied.highestIndex != nil { report.untested = nil }
      if simplest == nil, report.runCount == Self.scheduleCountBeforeCosts {
        measured = measureCosts()
        if measured?.costs.contains(where: \.isOverBudget) == true { break }
      }
      guard let simplest else { continue }
      shrinkingWork += run.work
      if simplest.essentialEventCount <= Self.simpleEventCount { break }
      if shrinkingWork >= Self.shrinkingWorkMax / 2 { break }
    }
    if simplest == nil { add(measured ?? measureCosts(), to: &report) }
    guard !budget.interrupt.isSet else { throw .interrupted() }
    return simplest ?? report
  }

  private func schedule(seed: UInt64) -> LabSchedule {
    isLeaderless && seed % 3 == 2
      ? CompetingProposers.schedule(seed: seed, settings)
      : settings.workload.schedule(seed: seed, settings)
  }

  /// Sends a write to each node without faults. A leader's followers do not talk to each other.
  private func observeProposers() {
    guard settings.workload.design == .log, settings.faults.isSuperset(of: [.loss, .reordering])
    else { return }
    let run = LabRun(LabSchedule(), for: self)
    do throws(LabViolation) {
      for node in run.nodes.indices { try run.start(node) }
      try run.advance(by: 3 * Ticks.second)
      let idleCount = run.messages.count
      for role in run.roles {
        try run.perform(.write(role))
        try run.perform(.delay(300))
      }
      let sent = run.messages[idleCount...]
      isLeaderless = run.roles.allSatisfy { node in
        sent.contains { $0.from != $0.to && $0.from != node && $0.to != node }
      }
    } catch {
      // The schedules will report the error.
    }
  }

  /// Watches one election without faults or requests, to learn how many rounds it has.
  private func observeElection() {
    guard [.election, .log].contains(settings.workload.design) else { return }
    let run = LabRun(LabSchedule(), for: self)
    do throws(LabViolation) {
      for node in run.nodes.indices { try run.start(node) }
      try run.advance(by: 5 * Ticks.second, until: .nextPhase)
      try run.advance(by: 12 * Ticks.millisecond, until: .nextPhase)
      // A round that follows a commit only announces it.
      if run.applied.highestIndex == nil { interimKinds.formUnion(run.rounds.chainedKinds) }
    } catch {
      // The schedules begin in the same way, and will report the error.
    }
  }

  private func measureCosts() -> (costs: [LabCost], violation: LabViolation?) {
    let run = LabRun(nil, for: self)
    let violation = run.play()
    var costs = run.costs
    for index in costs.indices { costs[index].limit = settings.limits[costs[index].name] }
    return (costs, violation)
  }

  private func add(
    _ measured: (costs: [LabCost], violation: LabViolation?), to report: inout LabReport
  ) {
    if let violation = measured.violation {
      report = explain(nil, violation, in: report)
      report.violation?.explanation += " This happened in the run that measures the cost."
      return
    }
    report.costs = measured.costs
    guard let cost = report.costs.first(where: \.isOverBudget) else { return }
    report.violation = LabViolation(
      "over budget",
      "The cost is \(LabCost.text(cost.value)) \(cost.unit). "
        + "The limit is \(LabCost.text(cost.limit)).")
  }

  // MARK: - Shrinking

  private func shrink(_ schedule: LabSchedule, keeping violation: LabViolation)
    -> LabSchedule
  {
    var (shortest, disturbed) = (schedule, [UInt64]())
    var passing: [LabSchedule] = []
    /// Keeps a change if the schedule still fails in the same way.
    @discardableResult
    func attempt(_ change: (inout LabSchedule) -> Void) -> Bool {
      guard shrinkingWork < Self.shrinkingWorkMax, !budget.interrupt.isSet else { return false }
      var candidate = shortest
      change(&candidate)
      guard !passing.contains(candidate) else { return false }
      let run = LabRun(candidate, for: self)
      defer { shrinkingWork += run.work }
      guard run.play()?.name == violation.name else {
        passing = passing.suffix(200) + [candidate]
        return false
      }
      (shortest, disturbed) = (candidate, run.disturbedMessages)
      return true
    }
    func removeSteps() {
      _ = Shrinking.subsequence(of: shortest.steps) { steps in attempt { $0.steps = steps } }
    }
    if !attempt({ $0.waitsInFull = false }) { attempt { _ in } }
    // Cutting off the end changes nothing before it, and makes all further attempts cheaper.
    _ = Array(schedule.steps.indices).partitionPoint { count in
      !attempt { $0.steps = Array(schedule.steps.prefix(count)) }
    }
    if settings.nodeCount == nil, schedule.nodeCount > 3 { attempt { $0.nodeCount = 3 } }
    for fault in LabSettings.FaultKind.allCases
    where shortest.steps.contains(where: { $0.fault == fault }) {
      attempt { $0.steps.removeAll { $0.fault == fault } }
    }
    // A wait selects the node for the steps after it, so they are first removed together.
    let moves = shortest.steps.reduce(into: [[LabSchedule.Step]()]) { moves, step in
      if step.isWait { moves.append([step]) } else { moves[moves.count - 1].append(step) }
    }
    _ = Shrinking.subsequence(of: moves) { moves in attempt { $0.steps = moves.flatMap(\.self) } }
    removeSteps()
    for case (let index, .common(.wait(let activity, let time))) in shortest.steps.enumerated() {
      _ = [20, 400].first { shorter in
        shorter < time
          && attempt { $0.steps[index] = .common(.wait(activity, milliseconds: shorter)) }
      }
    }
    _ = Shrinking.subsequence(of: disturbed) { keys in attempt { $0.disturbedMessages = Set(keys) }
    }
    removeSteps()
    return shortest
  }

  // MARK: - Explaining

  /// - Parameter schedule: nil for the run that measures the costs.
  private func explain(_ schedule: LabSchedule?, _ found: LabViolation, in report: LabReport)
    -> LabReport
  {
    var report = report
    let run = LabRun(schedule, for: self, keepsLog: true)
    var violation = run.play() ?? LabViolation(found.name, found.explanation)
    if let name = run.missingHandler {
      violation.explanation += " A node had input for `\(name)`, but the file has no such function."
    }
    (report.violation, report.seed, report.nodeCount) = (
      violation, schedule?.seed, run.nodes.count
    )
    report.untested = nil
    report.essentialEventCount = run.story(of: violation).count
    report.events = events(of: run, violation)
    guard !report.events.isEmpty else { return report }
    report.frames = DeferredFrames {
      [program, settings, interimKinds, interrupt = budget.interrupt] in
      let judge = LabJudge(program, settings, StatementBudget(interrupt: interrupt))
      judge.interimKinds = interimKinds
      return LabRun(schedule, for: judge, keepsLog: true).playForFrames(judge)
    }
    return report
  }

  /// The events that matter, with messages and disk calls if all fit, and the last printed lines.
  private func events(of run: LabRun, _ violation: LabViolation) -> [LabEvent] {
    if settings.listsAllEvents {
      return run.story(of: violation, with: [.output, .detail, .routine, .probe])
    }
    let hasRoom = run.story(of: violation, with: [.detail]).count <= EventLog.shownCountMax
    let events = run.story(of: violation, with: hasRoom ? [.output, .detail] : [.output, .disk])
    let omitted = Set(events.indices.filter { events[$0].kind == .output }.dropLast(20))
    let kept = events.indices.filter { !omitted.contains($0) }.map { events[$0] }
    let count = run.measuresCosts || run.workload.hasDisk ? EventLog.shownCountMax : 100
    let cited = kept.dropLast(count).filter {
      $0.operation.map(violation.operations.contains) == true
    }
    guard kept.count > count + cited.count else { return kept }
    let gap = LabEvent(
      nanoseconds: kept[kept.count - count].nanoseconds, kind: .routine,
      text: "(only a trace lists the other events up to here)")
    return cited + [gap] + kept.suffix(count)
  }
}
