import EngineAPI
import Experiments
import Simulation

/// `\shake` and `\replay`. It tests a family's real engines in their cluster, and passes a protocol
/// on to ``Nemesis``.
package enum Shake {
  /// Settings for completion.
  package static let words =
    ["level=one", "skew=2s", "commitlog_sync=periodic", "hints=off", "read_repair=off"]
    + ShakePlan.names.map { "workload=\($0)" } + ["membership=on", "isolation=serializable"]

  /// - Parameter current: the engine in use. If it is a cluster, it is the default subject.
  package static func run(
    _ arguments: [String], among families: [Family], current: (any Engine)?,
    _ budget: StatementBudget
  ) throws(EngineError) -> any ViewModel {
    var (count, words) = try Nemesis.count(in: arguments)
    if words.first?.contains("=") ?? true, let engine = current as? ClusterEngine {
      words = subject(of: engine, adding: words, among: families, budget)
    }
    guard let name = words.first, !Nemesis.subjects.contains(name) else {
      return try Nemesis.shake(arguments, seed: 0, budget.interrupt)
    }
    let target = try ShakeTarget(words, among: families, budget)
    var (report, smallest) = try test(target, seeds: 0..<UInt64(count), budget.interrupt)
    if let guarantee = report.breaks.first?.property, let schedule = smallest[guarantee] {
      let (shortest, _) = Shrinking.shortest(schedule) {
        (try? trial($0, on: target, budget.interrupt))?.violations[guarantee] != nil
      }
      report.shortest = shortest
      report.witness = try trial(shortest, on: target, budget.interrupt).violations[guarantee]?.text
    }
    return report
  }

  /// The arguments that describe a running cluster. Of two values for a setting, the later counts.
  static func subject(
    of engine: ClusterEngine, adding extra: [String], among families: [Family],
    _ budget: StatementBudget
  ) -> [String] {
    func words(_ more: [String]) -> [String] {
      let own: [String] = engine.capabilities.shake?.shakeSettings ?? []
      let all = engine.cluster.topology.settings + own + more
      let names = all.map { NamedValue($0).name + (NamedValue($0).hasValue ? "=" : "") }
      return [engine.cluster.family.name]
        + all.indices.filter { names.lastIndex(of: names[$0]) == $0 }.map { all[$0] }
    }
    // After a join or leave, `nodes=` has changed, unless the other settings determine it.
    let count = engine.model.memberNodes.count
    let size = [[], ["nodes=\(count)"]].first {
      (try? ShakeTarget(words($0), among: families, budget))?.nodeCount == count
    }
    return words((size ?? []) + extra)
  }

  /// - Returns: the report, and for each violated guarantee the schedule with the fewest faults.
  static func test(_ target: ShakeTarget, seeds: Range<UInt64>, _ interrupt: InterruptFlag)
    throws(EngineError) -> (report: ShakeReport, smallest: [Guarantee: ClusterSchedule])
  {
    var report = try target.emptyReport(for: target.schedule(seed: 0), isReplay: false)
    var smallest: [Guarantee: ClusterSchedule] = [:]
    for seed in seeds {
      let schedule = target.schedule(seed: seed)
      let trial = try trial(schedule, on: target, interrupt)
      report.add(trial, seed: seed)
      for guarantee in trial.violations.keys
      where schedule.steps.count < smallest[guarantee]?.steps.count ?? .max {
        smallest[guarantee] = schedule
      }
    }
    return (report, smallest)
  }

  /// The minimized schedule in a result of ``run(_:among:current:_:)``, if it has one.
  package static func schedule(in report: any ViewModel) -> String? {
    (report as? ShakeReport)?.shortest?.lines.joined(separator: "\n")
      ?? Nemesis.schedule(in: report)
  }

  package static func replay(_ text: String, among families: [Family], _ budget: StatementBudget)
    throws(EngineError) -> any ViewModel
  {
    guard let (schedule, target) = try ClusterSchedule.parse(text, among: families, budget) else {
      return try Nemesis.replay(text)
    }
    var report = try target.emptyReport(for: schedule, isReplay: true)
    let trial = try trial(schedule, on: target, budget.interrupt)
    report.add(trial, seed: schedule.seed)
    let script = (trial.operations, report.breaks.first.flatMap { trial.violations[$0.property] })
    report.frames = DeferredFrames { [interrupt = budget.interrupt] in
      let parsed = try? ClusterSchedule.parse(
        text, among: families, StatementBudget(interrupt: interrupt))
      return parsed.flatMap { try? $0.1.run($0.0, recording: script).frames } ?? []
    }
    return report
  }

  private static func trial(
    _ schedule: ClusterSchedule, on target: ShakeTarget, _ interrupt: InterruptFlag
  ) throws(EngineError) -> TrialResult {
    guard !interrupt.isSet else { throw .interrupted() }
    let result = Result { () throws(EngineError) in
      try target.run(schedule)
    }
    guard !interrupt.isSet else { throw .interrupted() }
    return try result.mapError {
      var error = $0
      error.message = "the schedule with seed \(schedule.seed) could not finish: \(error.message)"
      return error
    }.get()
  }
}
