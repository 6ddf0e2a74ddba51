import EngineAPI
import Simulation

/// `\shake` and `\replay`. It tests a family's real engines in their cluster, and passes a protocol
/// on to ``Nemesis``.
package enum Shake {
  /// Settings for completion.
  package static let words = [
    "level=one", "skew=2s", "commitlog_sync=periodic", "hints=off", "read_repair=off",
  ]

  /// - Parameter current: the engine in use. If it is a ring or a native cluster, it is the default
  ///   subject. Another kind of cluster is refused.
  package static func run(
    _ arguments: [String], among families: [Family], current: (any Engine)?,
    _ budget: StatementBudget
  ) throws(EngineError) -> any ViewModel {
    var (count, words) = try Nemesis.count(in: arguments)
    if words.isEmpty, let ring = current as? RingEngine {
      let settings = ring.topology.settings.dropFirst()
      let hasCount = ring.topology.ring.givenNames.contains("nodes")
      words =
        [ring.cluster.family.name] + (hasCount ? [] : ["nodes=\(ring.topology.nodeCount)"])
        + settings
    } else if words.isEmpty, let native = current as? NativeClusterEngine {
      words = [native.cluster.family.name] + native.topology.settings
    } else if words.isEmpty, current is any ClusterEngine {
      throw EngineError(
        "unsupported", .unsupported, "\\shake cannot test the current topology",
        hint: "Name a family's own cluster or a protocol. " + choices(among: families))
    }
    guard let name = words.first, !Nemesis.subjects.contains(name) else {
      return try Nemesis.shake(arguments, seed: 0, budget.interrupt)
    }
    guard families.index(named: name) != nil else {
      throw .cluster("there is no protocol or family '\(name)'", hint: choices(among: families))
    }
    let target = try target(words, among: families, budget)
    var (report, smallest) = try test(target, seeds: 0..<UInt64(count), budget.interrupt)
    if let guarantee = report.breaks.first?.property, let schedule = smallest[guarantee] {
      let (shortest, _) = Shrinking.shortest(schedule) {
        (try? trial($0, on: target, budget.interrupt))?.violations[guarantee] != nil
      }
      report.shortest = shortest
      report.witness = try trial(shortest, on: target, budget.interrupt).violations[guarantee]
    }
    return report
  }

  /// A family that has a ring and another cluster is tested on its ring, unless the second word is
  /// `cluster` or `replicas`.
  /// - Parameter words: a family's name, and settings.
  static func target(_ words: [String], among families: [Family], _ budget: StatementBudget)
    throws(EngineError) -> any ShakeTarget
  {
    let kinds = [Topology.Kind.cluster, .replicas].map(\.rawValue)
    let family = words.first.flatMap(families.index(named:)).map { families[$0] }
    var settings = words.dropFirst().map { $0.lowercased() }
    let hasKind = settings.first.map(kinds.contains) == true
    if let family, let support = family.support(ClusterSupport.self),
      hasKind || family.support(ShakeSupport.self) == nil
    {
      return try NativeTarget(family, support, (hasKind ? [] : [kinds[0]]) + settings, budget)
    }
    if settings.first == kinds[0] { settings.removeFirst() }
    return try RingTarget(words.prefix(1) + settings, among: families, budget)
  }

  /// - Returns: the report, and for each violated guarantee the schedule with the fewest faults.
  static func test(_ target: any ShakeTarget, seeds: Range<UInt64>, _ interrupt: InterruptFlag)
    throws(EngineError) -> (report: ShakeReport, smallest: [Guarantee: ClusterSchedule])
  {
    var report = try emptyReport(on: target, hasSkew: target.hasSkew, isReplay: false)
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

  package static func replay(_ text: String, among families: [Family], _ budget: StatementBudget)
    throws(EngineError) -> any ViewModel
  {
    guard let (schedule, target) = try ClusterSchedule.parse(text, among: families, budget) else {
      return try Nemesis.replay(text)
    }
    var report = try emptyReport(on: target, hasSkew: schedule.hasSkew, isReplay: true)
    let trial = try trial(schedule, on: target, budget.interrupt, isRecorded: true)
    report.add(trial, seed: schedule.seed)
    report.frames = trial.recording.map { recording in
      DeferredFrames { recording.frames(limit: 80, window: schedule.duration / 4) }
    }
    return report
  }

  /// A hint that lists what can be tested.
  static func choices(among families: [Family]) -> String {
    let names = families.filter {
      $0.support(ShakeSupport.self) != nil || $0.support(ClusterSupport.self) != nil
    }.map(\.name).sorted()
    return "Choose one of: \((names + Nemesis.subjects).joined(separator: ", "))."
  }

  private static func emptyReport(on target: any ShakeTarget, hasSkew: Bool, isReplay: Bool)
    throws(EngineError) -> ShakeReport
  {
    let expectations = try target.expectations(hasSkew: hasSkew)
    return ShakeReport(
      subject: target.subject, configuration: expectations.summary, isReplay: isReplay,
      checks: expectations.checks)
  }

  private static func trial(
    _ schedule: ClusterSchedule, on target: any ShakeTarget, _ interrupt: InterruptFlag,
    isRecorded: Bool = false
  ) throws(EngineError) -> TrialResult {
    guard !interrupt.isSet else { throw .interrupted() }
    let result = Result { () throws(EngineError) in
      try target.run(schedule, isRecorded: isRecorded)
    }
    guard !interrupt.isSet else { throw .interrupted() }
    return try result.mapError {
      var error = $0
      error.message = "the schedule with seed \(schedule.seed) could not finish: \(error.message)"
      return error
    }.get()
  }
}
