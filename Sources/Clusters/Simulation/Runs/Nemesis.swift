import EngineAPI
import Experiments

/// The results of `\shake`, which runs a number of random fault schedules.
public struct NemesisReport: ViewModel {
  struct Violation: Equatable, Sendable {
    /// The violated property, such as `durability`.
    var property: String
    var count: Int
    var firstSeed: UInt64
  }

  var subject: SimulationSubject
  var runCount: Int
  var operationCount: Int
  /// The total number of events in all runs.
  public internal(set) var eventCount: Int
  var breaks: [Violation]
  /// For each notable event, the number of runs in which it occurred.
  var occurrences: [String: Int]
  /// The failing schedule with the fewest faults, minimized. `witness` describes its violation.
  var shortest: Schedule?
  var witness: String?
  var judgment = Judgment.unchecked(reason: "no schedule has run")

  /// Whether operations have succeeded, and no run violated a property.
  public var holds: Bool { judgment.evidence != nil }

  public var claim: Claim? {
    guard let shortest, let witness else {
      return Claim(
        judgment.text(pass: "no violation of \(subject)'s guarantees").plain, .observation)
    }
    let faults = counted(shortest.steps.count, "fault is", "faults are")
    return Claim("\(faults) enough to violate \(witness)", .observation)
  }

  public func figure() -> Figure {
    var parts: [Figure] = [
      .text("\(subject): \(subject.replication.summary)"),
      .text("\(counted(operationCount, "operation")), \(counted(eventCount, "event"))"),
    ]
    let frequent = occurrences.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
    parts += frequent.map { .text("\($0.key) in \($0.value) of \(counted(runCount, "run"))") }
    if !breaks.isEmpty {
      let rows = breaks.map {
        FigureTable.Row([$0.property, "\($0.count)", "\($0.firstSeed)"], role: .bad)
      }
      parts.append(
        .table(
          FigureTable(
            [
              .init("broken"), .init("runs", alignsRight: true),
              .init("first seed", alignsRight: true),
            ], rows: rows)))
    }
    if let shortest {
      parts.append(
        .text("This is the minimized schedule. Save it to a file to run it with \\replay:"))
      parts += shortest.text.split(separator: "\n").map { .text("  \($0)") }
    }
    return .panel(
      Figure.Panel(
        title: "shake", subject: "\(subject)", facts: [counted(runCount, "schedule")],
        body: .stack(parts), claim: claim))
  }
}

/// Implements `\shake` and `\replay`. Named after Jepsen's fault injector.
public enum Nemesis {
  public static let countMax = 1_000_000
  /// The protocol names that may follow the schedule count, for completion.
  public static let subjects = SimulationSubject.Replication.allCases.map(\.rawValue)

  /// Runs random fault schedules and checks each result.
  /// - Parameters:
  ///   - words: the number of schedules, the protocol and an injected defect, all optional.
  ///   - seed: the seed of the first schedule. The others use consecutive seeds.
  /// - Throws: `usage`; `interrupted`.
  public static func shake(_ words: [String], seed: UInt64, _ interrupt: InterruptFlag)
    throws(EngineError) -> NemesisReport
  {
    let (count, rest) = try count(in: words)
    let subject =
      rest.isEmpty
      ? SimulationSubject.standard
      : try SimulationSubject(parsing: rest.joined(separator: " ")[...])
    if let reason = subject.reasonForNoEffect {
      throw .cluster(
        "the defect would not change \(subject.replication.rawValue), which \(reason)",
        hint: "Inject it into raft instead.")
    }
    return try shake(subject, seeds: seed..<seed &+ UInt64(count), interrupt)
  }

  /// Splits the arguments of `\shake` into the number of schedules and the remaining words.
  package static func count(in words: [String]) throws(EngineError) -> (Int, [String]) {
    guard let number = words.first.flatMap({ Int($0) }) else { return (200, words) }
    guard (1...countMax).contains(number) else {
      throw .cluster("the number of schedules must be from 1 to \(countMax), not \(number)")
    }
    return (number, Array(words.dropFirst()))
  }

  static func shake(
    _ subject: SimulationSubject, seeds: Range<UInt64>, duration: Tick = 3 * Ticks.second,
    _ interrupt: InterruptFlag
  ) throws(EngineError) -> NemesisReport {
    var report = NemesisReport(
      subject: subject, runCount: seeds.count, operationCount: 0, eventCount: 0, breaks: [],
      occurrences: [:])
    var check = Check(.schedules, of: "completed operation")
    var best: (schedule: Schedule, property: String, isDueToDefect: Bool)?
    for seed in seeds {
      guard !interrupt.isSet else { throw .interrupted() }
      let schedule = Schedule.generated(subject, seed: seed, duration: duration)
      let result = schedule.run()
      report.operationCount += result.history.operations.count
      report.eventCount += result.eventCount
      result.examine(in: &check)
      for occurrence in result.occurrences { report.occurrences[occurrence, default: 0] += 1 }
      guard let property = violatedProperty(in: result) else { continue }
      let isShorter = schedule.steps.count < best?.schedule.steps.count ?? .max
      if isShorter || best?.isDueToDefect == false {
        let isDue = isDueToDefect(property, in: schedule)
        if isDue || isShorter && best?.isDueToDefect != true { best = (schedule, property, isDue) }
      }
      if let index = report.breaks.firstIndex(where: { $0.property == property }) {
        report.breaks[index].count += 1
      } else {
        report.breaks.append(.init(property: property, count: 1, firstSeed: seed))
      }
    }
    report.judgment = check.conclude(ifEmpty: SimulationResult.emptyReason)
    if let best {
      func isBroken(_ schedule: Schedule) -> Bool {
        !interrupt.isSet && schedule.run().broken?.hasPrefix(best.property) == true
          && (!best.isDueToDefect || isDueToDefect(best.property, in: schedule))
      }
      var (shortest, _) = Shrinking.shortest(best.schedule, isBroken: isBroken)
      shortest.requests = Shrinking.subsequence(of: shortest.requests) { [shortest] requests in
        var candidate = shortest
        candidate.requests = requests
        return isBroken(candidate)
      }
      (report.shortest, report.witness) = (shortest, shortest.run().broken)
    }
    return report
  }

  static func violatedProperty(in result: SimulationResult) -> String? {
    result.broken.map { String($0.prefix { $0 != ":" }) }
  }

  /// Whether a violation disappears without the injected defect. `async` and `semi` can lose
  /// writes even then, which would say nothing about the defect.
  static func isDueToDefect(_ property: String, in schedule: Schedule) -> Bool {
    var sound = schedule
    return sound.subject.defect.take() != nil && violatedProperty(in: sound.run()) != property
  }

  /// The minimized schedule of a report, if it has one.
  package static func schedule(in report: any ViewModel) -> String? {
    (report as? NemesisReport)?.shortest?.text
  }

  /// Parses and runs a saved schedule.
  public static func replay(_ text: String) throws(EngineError) -> any ViewModel {
    let schedule = try Schedule(parsing: text)
    let result = schedule.run()
    var check = Check(.schedules, of: "completed operation")
    result.examine(in: &check)
    return ReplayReport(
      schedule: schedule, result: result,
      judgment: check.conclude(ifEmpty: SimulationResult.emptyReason))
  }
}

extension SimulationResult {
  fileprivate static let emptyReason = "no operation was completed"

  fileprivate func examine(in check: inout Check) {
    check.examine(history.operations.count { $0.hasSucceeded })
    guard let broken, let property = Nemesis.violatedProperty(in: self) else { return }
    check.report(Anomaly(property, witness: broken))
  }
}

/// The result of `\replay`.
struct ReplayReport: ViewModel {
  var schedule: Schedule
  var result: SimulationResult
  var judgment: Judgment

  var claim: Claim? {
    Claim(result.broken ?? judgment.text(pass: "no violation").plain, .observation)
  }

  var playback: Playback? {
    var frames: [Playback.Frame] = []
    _ = schedule.run { frames = $0.frames(limit: 80) }
    if let broken = result.broken, let last = frames.last {
      frames.append(Playback.Frame("Violation: \(broken)", last.figure, isFault: true))
      frames[frames.count - 1].label = "violation"
    }
    return Playback(replaying: "\(schedule.subject)", frames, result: figure())
  }

  func figure() -> Figure {
    let history = result.history
    let successCount = history.operations.count { $0.hasSucceeded }
    return .panel(
      Figure.Panel(
        title: "replay", subject: "\(schedule.subject)", facts: ["seed \(schedule.seed)"],
        body: .stack([
          .text(
            "\(successCount) of \(counted(history.operations.count, "operation")) completed, "
              + "\(counted(result.eventCount, "event")), trace "
              + "\(String(result.traceHash, radix: 16))"),
          .table(
            FigureTable(
              [.init("at", alignsRight: true), .init("fault")],
              rows: schedule.steps.map { .init([Ticks.text($0.time), "\($0.fault)"]) })),
        ]), claim: claim))
  }
}
