import EngineAPI
import JavaScript
import Simulation

/// Runs a learner's program under many schedules. It shrinks and explains the first failure, or
/// else measures the program's cost.
package final class LabJudge {
  /// The ``LabRun/work`` after which shrinking stops.
  private static let shrinkingWorkMax = 12_000_000
  /// If a shrunk failure has more events, the judge looks for a simpler one.
  private static let simpleEventCount = 20

  let program: NodeProgram
  let settings: LabSettings
  let budget: StatementBudget
  /// The compiled program for each node, which successive runs reuse.
  private var processes: [Int: ScriptProcess] = [:]
  private var shrinkingWork = 0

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
    var report = LabReport(file: program.path, workload: settings.workload.name)
    var simplest: LabReport?
    shrinkingWork = shrinks ? 0 : Self.shrinkingWorkMax
    for seed in settings.firstSeed..<settings.firstSeed + UInt64(settings.scheduleCount) {
      let run = LabRun(ScheduleGenerator.schedule(seed: seed, settings), for: self)
      let violation = run.play()
      report.runCount += 1
      report.operationCount += run.operations.count
      if let violation {
        let failure = explain(shrink(run.schedule, keeping: violation), violation, in: report)
        if failure.essentialEventCount < simplest?.essentialEventCount ?? .max {
          simplest = failure
        }
      }
      guard !budget.interrupt.isSet else { throw .interrupted() }
      guard let simplest else { continue }
      shrinkingWork += run.work
      if simplest.essentialEventCount <= Self.simpleEventCount { break }
      if shrinkingWork >= Self.shrinkingWorkMax { break }
    }
    if simplest == nil { addCosts(to: &report) }
    guard !budget.interrupt.isSet else { throw .interrupted() }
    return simplest ?? report
  }

  private func addCosts(to report: inout LabReport) {
    let nodeCount = settings.workload.hasDisk ? 1 : settings.nodeCount ?? 5
    // A failure in this run is repeated with a log, to find the call stack.
    for keepsLog in [false, true] where report.costs.isEmpty {
      let run = LabRun(LabSchedule(seed: 0, nodeCount: nodeCount), for: self, keepsLog: keepsLog)
      do throws(LabViolation) {
        for node in run.nodes.indices { try run.start(node) }
        report.costs = try settings.workload.costs(in: run)
      } catch {
        report.violation = error
        report.violation?.explanation += " This happened in the run that measures the cost."
      }
    }
    for index in report.costs.indices {
      report.costs[index].limit = settings.limits[report.costs[index].name]
    }
    guard let cost = report.costs.first(where: \.isOverBudget) else { return }
    report.violation = LabViolation(
      "over budget",
      "Every schedule passed, but the cost is \(LabCost.text(cost.value)) \(cost.unit). "
        + "The limit is \(LabCost.text(cost.limit)).")
  }

  // MARK: - Shrinking

  private func shrink(_ schedule: LabSchedule, keeping violation: LabViolation) -> LabSchedule {
    var (shortest, disturbed) = (schedule, [UInt64]())
    /// Keeps a change if the schedule still fails in the same way.
    @discardableResult
    func attempt(_ change: (inout LabSchedule) -> Void) -> Bool {
      guard shrinkingWork < Self.shrinkingWorkMax, !budget.interrupt.isSet else { return false }
      var candidate = shortest
      change(&candidate)
      let run = LabRun(candidate, for: self)
      defer { shrinkingWork += run.work }
      guard run.play()?.name == violation.name else { return false }
      (shortest, disturbed) = (candidate, run.disturbedMessages)
      return true
    }
    func removeSteps() {
      _ = Shrinking.subsequence(of: shortest.steps) { steps in attempt { $0.steps = steps } }
    }
    if !attempt({ $0.waitsInFull = false }) { attempt { _ in } }
    if settings.nodeCount == nil, schedule.nodeCount > 3 { attempt { $0.nodeCount = 3 } }
    // A wait selects the node for the steps after it, so they are first removed together.
    let moves = shortest.steps.reduce(into: [[LabSchedule.Step]()]) { moves, step in
      if step.isWait { moves.append([step]) } else { moves[moves.count - 1].append(step) }
    }
    _ = Shrinking.subsequence(of: moves) { moves in attempt { $0.steps = moves.flatMap(\.self) } }
    removeSteps()
    for case (let index, .wait(let activity, let time)) in shortest.steps.enumerated() {
      _ = [20, 400].first { shorter in
        shorter < time && attempt { $0.steps[index] = .wait(activity, milliseconds: shorter) }
      }
    }
    _ = Shrinking.subsequence(of: disturbed) { keys in attempt { $0.disturbedMessages = Set(keys) }
    }
    removeSteps()
    return shortest
  }

  // MARK: - Explaining

  private func explain(_ schedule: LabSchedule, _ found: LabViolation, in report: LabReport)
    -> LabReport
  {
    var report = report
    let run = LabRun(schedule, for: self, keepsLog: true)
    var violation = run.play() ?? LabViolation(found.name, found.explanation)
    if let name = run.missingHandler {
      violation.explanation += " A node had input for `\(name)`, but the file has no such function."
    }
    (report.violation, report.seed, report.nodeCount) = (
      violation, schedule.seed, schedule.nodeCount
    )
    report.essentialEventCount = run.story(of: violation).count
    report.events = events(of: run, violation)
    guard !report.events.isEmpty else { return report }
    report.frames = DeferredFrames { [program, settings, interrupt = budget.interrupt] in
      let judge = LabJudge(program, settings, StatementBudget(interrupt: interrupt))
      return LabRun(schedule, for: judge, keepsLog: true).playForFrames()
    }
    return report
  }

  /// The events that matter, with messages and disk calls if all fit, and the last printed lines.
  private func events(of run: LabRun, _ violation: LabViolation) -> [LabEvent] {
    if settings.listsAllEvents {
      return run.story(of: violation, with: [.output, .detail, .routine, .probe])
    }
    let hasRoom = run.story(of: violation, with: [.detail]).count <= EventLog.shownCountMax
    let events = run.story(of: violation, with: hasRoom ? [.output, .detail] : [.output])
    let omitted = Set(events.indices.filter { events[$0].kind == .output }.dropLast(20))
    return events.indices.filter { !omitted.contains($0) }.suffix(100).map { events[$0] }
  }
}
