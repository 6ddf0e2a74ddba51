import EngineAPI
import Experiments
import Simulation

/// Counts of the faults' effects on requests and replicas.
struct ShakeTotals: Equatable, Sendable {
  var unavailableCount = 0
  var timeoutCount = 0
  /// Requests whose coordinator crashed.
  var unansweredCount = 0
  /// Partitions whose replicas differed after healing and hint delivery, but before repair.
  var divergentCount = 0
  /// In a cluster with leaders: the requests that got an error, and the acknowledged writes.
  var failedCount = 0
  var acknowledgedCount = 0
  /// The membership changes that the cluster accepted.
  var joinCount = 0
  var leaveCount = 0

  mutating func add(_ other: ShakeTotals) {
    unavailableCount += other.unavailableCount
    timeoutCount += other.timeoutCount
    unansweredCount += other.unansweredCount
    divergentCount += other.divergentCount
    failedCount += other.failedCount
    acknowledgedCount += other.acknowledgedCount
    joinCount += other.joinCount
    leaveCount += other.leaveCount
  }
}

/// The result of checking one guarantee in all schedules.
struct ShakeCheck: Equatable, Sendable {
  let property: Guarantee
  let isGuaranteed: Bool
  /// Why the configuration lacks the guarantee.
  let reason: String?
  /// The number of schedules that violated the guarantee.
  var count = 0
  var firstSeed: UInt64?
  var witness: String?

  fileprivate var row: FigureTable.Row {
    let (result, role): (String, Figure.Role) =
      switch (count > 0, isGuaranteed) {
      case (false, true): ("held", .good)
      case (false, false): ("no violation found", .plain)
      case (true, true): ("VIOLATED", .bad)
      case (true, false): ("violated, as expected", .warning)
      }
    return .init(
      [property.title, isGuaranteed ? "yes" : "no", result, count > 0 ? "\(count)" : ""], role: role
    )
  }
}

/// The result of `\shake FAMILY`, and of `\replay` for one of its schedules. It has the properties
/// of a ``NemesisReport`` too, for programs that read it as JSON.
struct ShakeReport: ViewModel {
  private static let splitOccurrence = "a range split"
  private static let schemaOccurrence = "the schema changed"

  let subject: ShakeSubject
  let configuration: String
  let isReplay: Bool
  var checks: [ShakeCheck]
  var caveat: String?
  var runCount = 0
  var operationCount = 0
  var eventCount = 0
  var totals = ShakeTotals()
  /// The checks that found a violation, starting with those that are guaranteed.
  var breaks: [ShakeCheck] = []
  /// The number of schedules in which each kind of failure occurred.
  var occurrences: [String: Int] = [:]
  /// A minimized schedule for the first of ``breaks``, and its violation.
  var shortest: ClusterSchedule?
  var witness: String?
  /// The run of a replayed schedule.
  var frames: DeferredFrames?

  var playback: Playback? {
    frames.map { Playback(replaying: "\(subject)", $0.compute(), result: figure()) }
  }

  mutating func add(_ trial: TrialResult, seed: UInt64) {
    runCount += 1
    operationCount += trial.operationCount
    eventCount += trial.eventCount
    totals.add(trial.totals)
    for (name, count) in [
      ("a request was unavailable", trial.totals.unavailableCount),
      ("a request timed out", trial.totals.timeoutCount),
      (Self.splitOccurrence, trial.splitCount), (Self.schemaOccurrence, trial.schemaChangeCount),
      ("a request failed", trial.totals.failedCount),
      ("replicas differed before repair", trial.totals.divergentCount),
    ] where count > 0 {
      occurrences[name, default: 0] += 1
    }
    for index in checks.indices {
      guard let witness = trial.violations[checks[index].property]?.text else { continue }
      if checks[index].count == 0 {
        (checks[index].firstSeed, checks[index].witness) = (seed, witness)
      }
      checks[index].count += 1
    }
    let violated = checks.filter { $0.count > 0 }
    breaks = violated.filter(\.isGuaranteed) + violated.filter { !$0.isGuaranteed }
  }

  var claim: Claim? {
    let runs = counted(runCount, "schedule")
    guard let first = breaks.first else {
      return Claim("the checkers found no violations in \(runs)", .observation)
    }
    let violation = "\(first.count) of \(runs) violated \"\(first.property.title)\""
    return Claim(
      first.reason.map { "\(violation), as expected: \($0)" }
        ?? "\(violation), which this configuration guarantees; this is a bug in Loupe",
      .observation)
  }

  private var totalsLines: [String] {
    let requests = counted(operationCount, "request")
    guard checks.contains(where: { $0.property == .convergence }) else {
      return [
        "\(requests): \(counted(totals.acknowledgedCount, "write")) acknowledged, "
          + "\(totals.failedCount) failed, \(totals.unansweredCount) got no response"
      ]
    }
    return [
      "\(requests): \(totals.unavailableCount) unavailable, \(totals.timeoutCount) timed out, "
        + "\(totals.unansweredCount) lost their coordinator",
      "\(counted(totals.divergentCount, "partition")) differed between replicas after healing, "
        + "before repair",
    ]
  }

  func figure() -> Figure {
    var parts: [Figure] = ([configuration] + totalsLines).map { .text($0) }
    if subject.settings.contains("membership=on") || totals.joinCount + totals.leaveCount > 0 {
      parts.append(
        .text("\(counted(totals.joinCount, "join")), \(counted(totals.leaveCount, "leave"))"))
    }
    if let splits = occurrences[Self.splitOccurrence] {
      let changes = occurrences[Self.schemaOccurrence] ?? 0
      parts.append(
        .text("ranges split in \(counted(splits, "schedule")); the schema changed in \(changes)"))
    }
    parts.append(
      .table(
        FigureTable(
          [.init("check"), .init("guaranteed"), .init("result"), .init("runs", alignsRight: true)],
          rows: checks.map(\.row))))
    if let caveat { parts.append(.text(caveat)) }
    for check in breaks {
      guard let seed = check.firstSeed, let witness = check.witness else { continue }
      parts.append(.text("\"\(check.property.title)\", seed \(seed): \(witness)."))
    }
    if let shortest, let witness {
      parts.append(
        .text("In this minimized schedule, \(witness). Save it to run it with \\replay:"))
      parts += shortest.lines.map { .text("  \($0)") }
    }
    return .panel(
      Figure.Panel(
        title: isReplay ? "replay" : "shake", subject: "\(subject)",
        facts: [counted(runCount, "schedule")], body: .stack(parts), claim: claim))
  }
}
