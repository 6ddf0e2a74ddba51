import EngineAPI
import Experiments
import Simulation
import Topologies
import Workbench

/// The orders of a race under one setting, and their verdict.
struct RaceSide: Equatable, Sendable {
  var setting: String
  var sessions: [String]
  /// The orders of whole statements, and those with a switch inside a statement.
  var orderCount = 0
  var innerOrderCount = 0
  /// Whether the sessions overlapped in some order.
  var hasOverlap = false
  /// Whether the real system runs each statement without a switch inside it.
  var isAtomic = true
  /// Whether Loupe's one writer serializes statements that the real system can overlap.
  var isSerializedByOneWriter = false
  var isExhaustive = false
  var isOnCluster = false
  /// The real server on which the orders ran.
  var server: String?
  /// Whether a result differs between runs of the same order, which can hide an anomaly.
  var hasGeneratedValues = false
  /// Every order with at most this many forced switches has run.
  var forcedSwitchBound: Int?
  /// The same for the orders that switch inside a statement; nil if all of them have run.
  var innerForcedSwitchBound: Int?
  /// The tables or keys whose final contents were compared.
  var comparedData: [String] = []
  var anomalies: [RaceViewModel.Anomaly] = []
  var refusals: [RaceViewModel.Refusal] = []
  /// How the real system can differ.
  var caveats: [String] = []
  var notTested: [String] = []
  var judgment = Judgment.unchecked(reason: "no order has run")

  /// Counts one order, whose last operations read ``comparedData``.
  /// - Parameter initialData: the results of those operations before the race.
  mutating func add(
    _ verdict: RaceCheck.Verdict, of run: RaceRun, _ play: RacePlay, initialData: [RecordedValue?]
  ) {
    let isInner = !play.interruptedTimes.isEmpty
    if isInner { innerOrderCount += 1 } else { orderCount += 1 }
    if let deadlock = play.deadlock, isFirst(Anomaly.deadlock, isInner: isInner) {
      let victim = deadlock.victim
      let steps = self.steps(of: play, initialData: initialData)
      anomalies.append(
        .init(
          name: Anomaly.deadlock, isInsideStatement: isInner,
          explanation:
            "step \(victim.step) was aborted with \(victim.summary) to break a cycle of lock waits",
          forcedSwitchCount: run.forcedSwitchCount,
          steps: Array(steps.prefix(victim.completion?.step ?? steps.count)), waits: deadlock.cycle)
      )
    }
    switch verdict {
    case .serializable: break
    case .refused where play.deadlock != nil: break
    case .refused(let reason):
      guard let index = refusals.firstIndex(where: { $0.reason == reason }) else {
        return refusals.append(.init(reason: reason, isInsideStatement: isInner))
      }
      if refusals[index].isInsideStatement == isInner { refusals[index].orderCount += 1 }
    case .anomaly(let name, let explanation, let graph):
      guard isFirst(name, isInner: isInner) else { return }
      anomalies.append(
        .init(
          name: name, isInsideStatement: isInner, explanation: explanation,
          forcedSwitchCount: run.forcedSwitchCount,
          steps: steps(of: play, initialData: initialData), graph: graph))
    }
  }

  /// Whether this kind of anomaly still needs its witness. If not, it counts the order.
  private mutating func isFirst(_ name: String, isInner: Bool) -> Bool {
    guard let index = anomalies.firstIndex(where: { $0.name == name }) else { return true }
    if anomalies[index].isInsideStatement == isInner { anomalies[index].orderCount += 1 }
    return false
  }

  private func steps(of play: RacePlay, initialData: [RecordedValue?]) -> [RaceViewModel.Step] {
    let firstFinal = play.operations.count - (play.isStuck ? 0 : comparedData.count)
    return play.operations.enumerated().map { index, operation -> RaceViewModel.Step in
      let end = operation.hasTimedOut ? nil : operation.completion?.step
      let isFinal = index >= firstFinal
      let isPaused = play.interruptedTimes.contains(operation.time)
      let summary = Self.summary(
        of: operation, separator: play.documentTimes.contains(operation.time) ? " " : ", ",
        initial: isFinal ? initialData[index - firstFinal] : nil)
      return RaceViewModel.Step(
        session: operation.session,
        statement: isFinal ? comparedData[index - firstFinal] : operation.shownLine,
        result: summary == operation.verb.uppercased() ? "" : summary,
        waitedUntilStep: isPaused || end == operation.step ? nil : end,
        pausedUntilStep: isPaused ? end : nil)
    }
  }

  /// Shows the values of a few rows, because they are the evidence. Of a larger table, it shows the
  /// rows that `initial` lacks.
  private static func summary(
    of operation: RecordedOperation, separator: String, initial: RecordedValue?
  ) -> String {
    guard case .multiset(let rows)? = operation.completion?.value, !rows.isEmpty else {
      return operation.summary
    }
    func text(of shown: ArraySlice<RecordedValue>) -> String {
      shown.map { $0.scalars.joined(separator: separator) }
        .map { rows.count > 1 ? "(\($0))" : $0 }.joined(separator: " ")
    }
    let whole = text(of: rows.prefix(60))
    if !whole.isEmpty, whole.count <= 60 { return whole }
    guard let old = initial.map({ Set($0.rows) }), rows.count > 1 else { return operation.summary }
    let changed = text(of: rows.filter { !old.contains($0) }.prefix(60))
    guard !changed.isEmpty else { return operation.summary }
    return "\(operation.summary); new or changed: "
      + Excerpt.line(of: Array(changed.utf8)[...], lengthMax: 120)
  }

  // MARK: - The verdict

  /// Sets the ``judgment`` after the last order.
  mutating func conclude(_ overlap: StatementOverlap) {
    isAtomic = overlap.isAtomic
    isSerializedByOneWriter = overlap.isSerializedByOneWriter
    var check = Check(.allOrders, of: "order")
    check.examine(orderCount + innerOrderCount)
    for found in anomalies { check.report(Anomaly(found.name, witness: found.explanation)) }
    if hasGeneratedValues { check.skip("generated values") }
    if !hasOverlap, !isAtomic {
      check.withhold(
        because: innerOrderCount > 0
          ? "these statements are not atomic, and only one timing of their messages ran"
          : "only the \(counted(orderCount, "serial order")) ran; the real system can overlap "
            + "these statements, but Loupe cannot switch inside them")
    } else if isSerializedByOneWriter {
      check.withhold(because: StatementOverlap.oneWriterReason)
    }
    judgment = check.conclude()
    notTested = gaps(overlap)
  }

  private func gaps(_ overlap: StatementOverlap) -> [String] {
    var gaps: [String] = []
    if !isExhaustive {
      gaps.append("some orders with \((forcedSwitchBound ?? -1) + 1) or more forced switches")
    }
    guard anomalies.isEmpty else { return gaps }
    if let bound = innerForcedSwitchBound {
      gaps.append("switches inside a statement in orders with more than \(bound) forced switches")
    }
    if server != nil {
      gaps.append("switches inside a statement, which a server does not allow")
    } else if !isAtomic, hasOverlap {
      let isStepped = innerOrderCount > 0 && overlap.unsteppedFamilies.isEmpty
      gaps += isStepped ? overlap.gaps : ["overlap inside a statement"]
    }
    if judgment.evidence != nil { gaps += overlap.lockGaps }
    let compared = Set(comparedData).sorted().joined(separator: ", ")
    gaps.append(
      compared.isEmpty ? "final data that no statement reads" : "final data outside \(compared)")
    return gaps + (isOnCluster ? ["replication lag and faults"] : [])
  }

  private func share(_ count: Int, isInner: Bool) -> String {
    "\(count) of \(counted(isInner ? innerOrderCount : orderCount, "order"))"
      + (isInner ? " with a switch inside a statement" : "")
  }

  /// The one line that has a mark.
  var headline: FigureText {
    var text = judgment.text(pass: "no anomaly")
    if anomalies.count == 1, let only = anomalies.first {
      text.append(", in \(share(only.orderCount, isInner: only.isInsideStatement))", .bad)
    } else if judgment.evidence != nil, innerOrderCount > 0 {
      text.append(" (\(innerOrderCount) with a switch inside a statement)", .good)
    }
    return text
  }

  var details: [FigureText] {
    var lines = (anomalies.count > 1 ? anomalies : []).map {
      FigureText("\(share($0.orderCount, isInner: $0.isInsideStatement)): \($0.name)", .bad)
    }
    if anomalies.isEmpty, hasGeneratedValues {
      let caveat =
        "values that differ between runs (random numbers, times, generated IDs) were not "
        + "compared exactly and can hide an anomaly; use constants to test them"
      lines.append(FigureText(caveat, .warning))
    }
    lines += refusals.map {
      let count = share($0.orderCount, isInner: $0.isInsideStatement)
      return FigureText("\(count): \($0.reason), which the application must handle", .warning)
    }
    lines += caveats.map { FigureText($0, .dim) }
    guard !notTested.isEmpty else { return lines }
    return lines + [FigureText("not tested: " + notTested.joined(separator: "; "), .dim)]
  }
}
