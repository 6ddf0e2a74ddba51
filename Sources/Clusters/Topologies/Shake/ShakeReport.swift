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
  /// The failed requests that were aborted to break a deadlock.
  var deadlockCount = 0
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
    deadlockCount += other.deadlockCount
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

  let title: String
  var judgment = Judgment.unchecked(reason: "no schedule has run")
  /// The number of schedules that gave the checker nothing to examine.
  var uncheckedCount = 0

  init(_ property: Guarantee, unless reason: String? = nil, title: String? = nil) {
    (self.property, self.reason) = (property, reason)
    isGuaranteed = reason == nil
    self.title = title ?? property.title
  }

  fileprivate mutating func add(_ own: Judgment, seed: UInt64) {
    if let anomaly = own.anomalies.first {
      if count == 0 { (firstSeed, witness) = (seed, anomaly.witness) }
      count += 1
    }
    // An undecided history may hide a violation, so it rules out a pass.
    if own == TrialResult.undecided || judgment == TrialResult.undecided {
      judgment = judgment.combined(with: own)
      if !judgment.isViolated { judgment = TrialResult.undecided }
    } else if judgment.reason != nil {
      judgment = own
    } else if own.reason == nil {
      judgment = judgment.combined(with: own)
    }
    if own.reason != nil { uncheckedCount += 1 }
  }

  fileprivate var row: FigureTable.Row {
    let violation =
      isGuaranteed ? FigureText("VIOLATED", .bad) : FigureText("violated, as expected", .warning)
    let result: FigureText =
      judgment.isViolated
      ? "\(judgment.mark) \(violation)" : judgment.text(pass: isGuaranteed ? "held" : "not seen")
    return .init(styled: [FigureText(title), FigureText(isGuaranteed ? "yes" : "no"), result])
  }

  /// The first violation, or else the schedules that a pass leaves out.
  fileprivate var note: String? {
    guard let firstSeed, let witness else {
      return uncheckedCount > 0 && judgment.evidence != nil
        ? "\"\(title)\" had nothing to check in \(counted(uncheckedCount, "schedule"))." : nil
    }
    return "\(judgment.text(pass: "").plain) in \(counted(count, "schedule")). "
      + "With seed \(firstSeed), \(witness)."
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
      ("transactions deadlocked", trial.totals.deadlockCount),
      ("replicas differed before repair", trial.totals.divergentCount),
    ] where count > 0 {
      occurrences[name, default: 0] += 1
    }
    for index in checks.indices {
      let own = trial.judgments[checks[index].property]
      checks[index].add(own ?? .unchecked(reason: "there was no final read"), seed: seed)
    }
    let violated = checks.filter { $0.count > 0 }
    breaks = violated.filter(\.isGuaranteed) + violated.filter { !$0.isGuaranteed }
  }

  var claim: Claim? {
    let runs = counted(runCount, "schedule")
    guard let first = breaks.first else {
      let open = checks.filter { $0.judgment.evidence == nil }.map { "\"\($0.title)\"" }
      let gap = open.isEmpty ? "" : ", but could not check \(open.inProse)"
      return Claim("the checkers found no violations in \(runs)\(gap)", .observation)
    }
    let violation = "\(first.count) of \(runs) violated \"\(first.title)\""
    return Claim(
      first.reason.map { "\(violation), as expected: \($0)" }
        ?? "\(violation), which this configuration guarantees; this is a bug in Loupe",
      .observation)
  }

  private var totalsLines: [String] {
    let requests = counted(operationCount, "request")
    let line =
      checks.contains { $0.property == .validity }
      ? "\(requests): \(totals.unavailableCount) unavailable, \(totals.timeoutCount) timed out, "
        + "\(totals.unansweredCount) lost their coordinator"
      : "\(requests): \(counted(totals.acknowledgedCount, "write")) acknowledged, "
        + "\(totals.failedCount) failed, \(totals.unansweredCount) got no response"
    guard checks.contains(where: { $0.property == .convergence }) else { return [line] }
    return [
      line,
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
          [.init("check"), .init("guaranteed"), .init("result")],
          rows: checks.map(\.row))))
    if let caveat { parts.append(.text(caveat)) }
    parts += (breaks + checks.filter { $0.count == 0 }).compactMap(\.note).map { .text($0) }
    if let shortest, let witness {
      parts.append(
        .text("In this minimized schedule, \(witness). Save it to run it with \\replay:"))
      parts += shortest.lines.map { .text("  \($0)") }
    }
    let deadlocks =
      totals.deadlockCount > 0 ? [counted(totals.deadlockCount, Anomaly.deadlock)] : []
    return .panel(
      Figure.Panel(
        title: isReplay ? "replay" : "shake", subject: "\(subject)",
        facts: [counted(runCount, "schedule")] + deadlocks, body: .stack(parts), claim: claim))
  }
}
