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
  }

  struct Anomaly: Equatable, Sendable {
    var name: String
    var orderCount = 1
    /// The remaining fields describe the order with the fewest forced switches.
    var explanation: String
    var forcedSwitchCount: Int
    var steps: [Step]
  }

  /// The orders in which the database stopped a client in the same way.
  struct Refusal: Equatable, Sendable {
    var reason: String
    var orderCount = 1
  }

  struct Side: Equatable, Sendable {
    var setting: String
    var sessions: [String]
    var orderCount = 0
    var isExhaustive = false
    /// Every order with at most this many forced switches has run.
    var forcedSwitchBound: Int?
    /// The tables or keys whose final contents were compared.
    var comparedData: [String] = []
    var anomalies: [Anomaly] = []
    var refusals: [Refusal] = []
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
    let frames = witnesses.flatMap { side, anomaly in
      anomaly.steps.enumerated().map { index, step in
        Playback.Frame(
          "\(step.session): \(step.statement)",
          panel([witness(anomaly, on: side, stepCount: index + 1)]))
      }
    }
    return frames.isEmpty ? nil : Playback("race", frames: frames)
  }

  func figure() -> Figure { panel(witnesses.map { witness($1, on: $0, stepCount: .max) }) }

  private func panel(_ witnesses: [Figure]) -> Figure {
    let tallies = sides.map { side in
      Figure.notes(
        ((sides.count > 1 ? [FigureText(side.setting, .accent)] : []) + side.tally).map {
          FigureNote("", $0)
        })
    }
    let subject = sides.map(\.setting).joined(separator: " vs ")
    return .panel(
      Figure.Panel(
        title: "race", subject: subject == "default" ? "" : subject,
        body: .stack([sides.count > 1 ? .columns(tallies) : tallies[0]] + witnesses), claim: nil))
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
    }
    let title =
      "Smallest example of \(anomaly.name)"
      + (sides.count > 1 ? " under \(side.setting):" : ":")
    return .stack([
      .text(""), .notes([FigureNote("", FigureText(title))]), .stack([.columns(headings)] + rows),
      .notes(notes),
    ])
  }
}

extension RaceViewModel.Step {
  fileprivate func text(_ number: Int) -> FigureText {
    var text: FigureText = "\(String(number), .dim) \(statement)"
    if let waitedUntilStep { text.append(" (waits for step \(waitedUntilStep))", .warning) }
    if !result.isEmpty { text.append(" → \(result)", .accent) }
    return text
  }
}

extension RaceViewModel.Side {
  /// Counts one order, whose last operations read ``comparedData``.
  mutating func add(
    _ verdict: RaceCheck.Verdict, of run: RaceRun, _ operations: [RecordedOperation]
  ) {
    orderCount += 1
    switch verdict {
    case .serializable: break
    case .refused(let reason):
      guard let index = refusals.firstIndex(where: { $0.reason == reason }) else {
        return refusals.append(.init(reason: reason))
      }
      refusals[index].orderCount += 1
    case .anomaly(let name, let explanation):
      if let index = anomalies.firstIndex(where: { $0.name == name }) {
        return anomalies[index].orderCount += 1
      }
      var steps = operations.map { operation in
        let (end, summary) = (operation.completion?.step, Self.summary(of: operation))
        return RaceViewModel.Step(
          session: operation.session, statement: operation.shownLine,
          result: summary == operation.verb.uppercased() ? "" : summary,
          waitedUntilStep: end == operation.step ? nil : end)
      }
      for (index, name) in zip(steps.indices.suffix(comparedData.count), comparedData)
      where steps[index].session == Workbench.mainSession {
        steps[index].statement = name
      }
      anomalies.append(
        .init(
          name: name, explanation: explanation, forcedSwitchCount: run.forcedSwitchCount,
          steps: steps))
    }
  }

  /// Shows the values of a few rows, because they are the evidence.
  private static func summary(of operation: RecordedOperation) -> String {
    guard case .multiset(let rows)? = operation.completion?.value, !rows.isEmpty else {
      return operation.summary
    }
    let text = rows.map { $0.scalars.joined(separator: ", ") }
      .map { rows.count > 1 ? "(\($0))" : $0 }.joined(separator: " ")
    return text.isEmpty || text.count > 60 ? operation.summary : text
  }

  fileprivate var tally: [FigureText] {
    let total = counted(orderCount, "order")
    var lines = anomalies.map { FigureText("✗ \($0.orderCount) of \(total): \($0.name)", .bad) }
    if anomalies.isEmpty { lines.append(FigureText("✓ no anomaly in \(total)", .good)) }
    lines += refusals.map {
      FigureText(
        "\($0.orderCount) of \(total): \($0.reason), which the application must handle", .warning)
    }
    var gaps: [String] = []
    if !isExhaustive {
      gaps.append("some orders with \((forcedSwitchBound ?? -1) + 1) or more forced switches")
    }
    if anomalies.isEmpty {
      let compared = Set(comparedData).sorted().joined(separator: ", ")
      gaps += [
        "overlap inside a statement",
        compared.isEmpty ? "final data that no statement reads" : "final data outside \(compared)",
      ]
    }
    guard !gaps.isEmpty else { return lines }
    return lines + [FigureText("not tested: " + gaps.joined(separator: "; "), .dim)]
  }
}
