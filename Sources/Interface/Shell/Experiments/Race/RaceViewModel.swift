import Experiments
import EngineAPI
import Simulation
import Workbench

/// The result of `\race`: for each setting, how many orders go wrong, and the smallest of them.
struct RaceViewModel: ViewModel {
  struct Step: Equatable, Sendable {
    var session: String
    var statement: String
    var result: String
    /// The step that ended this one's wait; nil if it did not wait.
    var waitedUntilStep: Int?
    /// The last step that began before this one ended, if other steps ran inside it.
    var pausedUntilStep: Int?
  }

  struct Anomaly: Equatable, Sendable {
    var name: String
    var orderCount = 1
    /// Whether it needs a switch inside a statement, so that it counts among those orders.
    var isInsideStatement: Bool
    /// The remaining fields describe the order with the fewest forced switches.
    var explanation: String
    var forcedSwitchCount: Int
    var steps: [Step]
    var graph: SerializationGraph?
  }

  /// The orders in which the database stopped a client in the same way.
  struct Refusal: Equatable, Sendable {
    var reason: String
    var orderCount = 1
    var isInsideStatement: Bool
  }

  struct Side: Equatable, Sendable {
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
    var anomalies: [Anomaly] = []
    var refusals: [Refusal] = []

    var isTested: Bool { (hasOverlap || isAtomic) && !isSerializedByOneWriter }
  }

  var sides: [Side]

  var hasAnomaly: Bool { sides.contains { !$0.anomalies.isEmpty } }

  /// The smallest order of each anomaly, on the first side that has it.
  private var witnesses: [(side: Side, anomaly: Anomaly)] {
    var names: Set<String> = []
    return sides.flatMap { side in side.anomalies.map { (side, $0) } }
      .filter { names.insert($1.name).inserted }
  }

  var playback: Playback? {
    // The verdict and the steps come first, so that a short pane shows them.
    let frames = witnesses.flatMap { side, anomaly in
      anomaly.steps.enumerated().map { index, step in
        Playback.Frame(
          "\(side.sessions.contains(step.session) ? step.session : "finally"): \(step.statement)",
          panel([
            tallies(where: Self.isVerdict), witness(anomaly, on: side, stepCount: index + 1),
            .text(""),
            tallies(namesSides: false) { !Self.isVerdict($0) },
          ]))
      }
    }
    return frames.isEmpty ? nil : Playback("race", frames: frames)
  }

  func figure() -> Figure {
    panel(
      [tallies { _ in true }]
        + witnesses.flatMap { [.text(""), witness($1, on: $0, stepCount: .max)] })
  }

  /// The verdict of each side, in one line.
  var verdict: String {
    sides.map { side in
      let lines = side.tally.filter(Self.isVerdict)
      return (side.setting == "default" ? "" : "\(side.setting): ")
        + (lines.isEmpty ? side.tally : lines).map(\.plain.trimmed).joined(separator: ", ")
    }.joined(separator: "; ")
  }

  private static func isVerdict(_ line: FigureText) -> Bool {
    line.plain.contains { "✓✗".contains($0) }
  }

  private func tallies(namesSides: Bool = true, where isShown: (FigureText) -> Bool) -> Figure {
    let columns = sides.map { side in
      Figure.notes(
        ((namesSides && sides.count > 1 ? [FigureText(side.setting, .accent)] : [])
          + side.tally.filter(isShown)).map {
            FigureNote("", $0)
          })
    }
    return sides.count > 1 ? .columns(columns) : columns[0]
  }

  private func panel(_ parts: [Figure]) -> Figure {
    let subject = sides.map(\.setting).joined(separator: " vs ")
    return .panel(
      Figure.Panel(
        title: "race", subject: subject == "default" ? "" : subject,
        facts: sides[0].server.map { [$0] } ?? [],
        body: .stack(parts), claim: nil))
  }

  private func witness(_ anomaly: Anomaly, on side: Side, stepCount: Int) -> Figure {
    let steps = Array(zip(1..., anomaly.steps.prefix(stepCount)))
    func cell(_ text: FigureText) -> Figure { .notes([FigureNote("", text)]) }
    let headings = side.sessions.map { cell(FigureText($0, .participant($0))) }
    let rows = steps.filter { side.sessions.contains($1.session) }.map { number, step in
      Figure.columns(side.sessions.map { $0 == step.session ? cell(step.text(number)) : .text("") })
    }
    var notes = steps.dropFirst(rows.count).map { FigureNote("finally", $1.text($0)) }
    if stepCount >= anomaly.steps.count {
      notes.append(FigureNote("because", FigureText(anomaly.explanation)))
      if anomaly.graph == nil, anomaly.explanation.hasPrefix("no serial order") {
        let reason = "none: a result that no serial order gives does not say who must come first"
        notes.append(FigureNote("graph", FigureText(reason, .dim)))
      }
    }
    let title =
      "Smallest example of \(anomaly.name)"
      + (sides.count > 1 ? " under \(side.setting):" : ":")
    let graph = stepCount >= anomaly.steps.count ? anomaly.graph?.figure(listsEdges: true) : nil
    return .stack(
      [
        .notes([FigureNote("", FigureText(title))]), .stack([.columns(headings)] + rows),
        .notes(notes),
      ] + (graph.map { [$0] } ?? []))
  }
}

extension RaceViewModel.Step {
  fileprivate func text(_ number: Int) -> FigureText {
    var text: FigureText = "\(String(number), .dim) \(statement)"
    if let waitedUntilStep { text.append(" (waits for step \(waitedUntilStep))", .warning) }
    if let pausedUntilStep {
      let others = pausedUntilStep > number ? "step \(pausedUntilStep)" : "an earlier step"
      text.append(" (overlaps \(others))", .warning)
    }
    if !result.isEmpty { text.append(" → \(result)", .accent) }
    return text
  }
}

extension RaceViewModel.Side {
  /// Counts one order, whose last operations read ``comparedData``.
  /// - Parameter initialData: the results of those operations before the race.
  mutating func add(
    _ verdict: RaceCheck.Verdict, of run: RaceRun, _ play: RacePlay, initialData: [RecordedValue?]
  ) {
    let isInner = !play.interruptedTimes.isEmpty
    if isInner { innerOrderCount += 1 } else { orderCount += 1 }
    switch verdict {
    case .serializable: break
    case .refused(let reason):
      guard let index = refusals.firstIndex(where: { $0.reason == reason }) else {
        return refusals.append(.init(reason: reason, isInsideStatement: isInner))
      }
      if refusals[index].isInsideStatement == isInner { refusals[index].orderCount += 1 }
    case .anomaly(let name, let explanation, let graph):
      if let index = anomalies.firstIndex(where: { $0.name == name }) {
        return anomalies[index].orderCount += 1
      }
      let firstFinal = play.operations.count - (play.isStuck ? 0 : comparedData.count)
      let steps = play.operations.enumerated().map { index, operation -> RaceViewModel.Step in
        let end = operation.hasTimedOut ? nil : operation.completion?.step
        let (isFinal, isPaused) = (
          index >= firstFinal, play.interruptedTimes.contains(operation.time)
        )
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
      anomalies.append(
        .init(
          name: name, isInsideStatement: isInner, explanation: explanation,
          forcedSwitchCount: run.forcedSwitchCount,
          steps: steps, graph: graph))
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

  fileprivate var tally: [FigureText] {
    let inner = counted(innerOrderCount, "order") + " with a switch inside a statement"
    func share(_ count: Int, isInner: Bool) -> String {
      "\(count) of " + (isInner ? inner : counted(orderCount, "order"))
    }
    var lines = anomalies.map {
      FigureText("✗ \(share($0.orderCount, isInner: $0.isInsideStatement)): \($0.name)", .bad)
    }
    if anomalies.isEmpty, isTested {
      let more = innerOrderCount > 0 ? ", or in \(inner)" : ""
      lines.append(FigureText("✓ no anomaly in \(counted(orderCount, "order"))\(more)", .good))
    } else if anomalies.isEmpty, hasOverlap {
      let text =
        "? not tested: the real system can overlap these writes, but Loupe runs one writer "
        + "at a time"
      lines.append(FigureText(text, .warning))
    } else if anomalies.isEmpty {
      let text =
        "? only the \(counted(orderCount, "serial order")) ran: the real system can overlap these "
        + "statements, but Loupe cannot switch inside them"
      lines.append(FigureText(text, .warning))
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
    var gaps: [String] = []
    if !isExhaustive {
      gaps.append("some orders with \((forcedSwitchBound ?? -1) + 1) or more forced switches")
    }
    if anomalies.isEmpty {
      let compared = Set(comparedData).sorted().joined(separator: ", ")
      if let bound = innerForcedSwitchBound {
        gaps.append("switches inside a statement in orders with more than \(bound) forced switches")
      }
      if server != nil {
        gaps.append("switches inside a statement, which a server does not allow")
      } else if !isAtomic, hasOverlap {
        gaps.append(
          innerOrderCount > 0
            ? "overlap between the rows of a statement" : "overlap inside a statement")
      }
      gaps.append(
        compared.isEmpty ? "final data that no statement reads" : "final data outside \(compared)")
      if isOnCluster { gaps.append("replication lag and faults") }
    }
    guard !gaps.isEmpty else { return lines }
    return lines + [FigureText("not tested: " + gaps.joined(separator: "; "), .dim)]
  }
}
