import Experiments
import EngineAPI
import Topologies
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
    /// For a deadlock, the cycle of waits, beginning with the victim's.
    var waits: [RaceSupport.LockWait] = []
  }

  /// The orders in which the database stopped a client in the same way.
  struct Refusal: Equatable, Sendable {
    var reason: String
    var orderCount = 1
    var isInsideStatement: Bool
  }

  var sides: [RaceSide]

  var hasAnomaly: Bool { sides.contains(where: \.judgment.isViolated) }

  /// The smallest order of each anomaly, on the first side that has it.
  private var witnesses: [(side: RaceSide, anomaly: Anomaly)] {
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
            tallies { [$0.headline] }, witness(anomaly, on: side, stepCount: index + 1),
            .text(""), tallies(namesSides: false, \.details),
          ]))
      }
    }
    return frames.isEmpty ? nil : Playback("race", frames: frames)
  }

  func figure() -> Figure {
    panel(
      [tallies { [$0.headline] + $0.details }]
        + witnesses.flatMap { [.text(""), witness($1, on: $0, stepCount: .max)] })
  }

  /// The verdict of each side, in one line.
  var verdict: String {
    sides.map { ($0.setting == "default" ? "" : "\($0.setting): ") + $0.headline.plain }
      .joined(separator: "; ")
  }

  private func tallies(namesSides: Bool = true, _ lines: (RaceSide) -> [FigureText]) -> Figure {
    let columns = sides.map { side in
      let title = namesSides && sides.count > 1 ? [FigureText(side.setting, .accent)] : []
      return Figure.notes((title + lines(side)).map { FigureNote("", $0) })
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

  private func witness(_ anomaly: Anomaly, on side: RaceSide, stepCount: Int) -> Figure {
    let steps = Array(zip(1..., anomaly.steps.prefix(stepCount)))
    func cell(_ text: FigureText) -> Figure { .notes([FigureNote("", text)]) }
    let headings = side.sessions.map { cell(FigureText($0, .participant($0))) }
    let rows = steps.filter { side.sessions.contains($1.session) }.map { number, step in
      Figure.columns(side.sessions.map { $0 == step.session ? cell(step.text(number)) : .text("") })
    }
    var notes = steps.dropFirst(rows.count).map { FigureNote("finally", $1.text($0)) }
    if stepCount >= anomaly.steps.count {
      notes.append(FigureNote("because", FigureText(anomaly.explanation)))
      for (index, wait) in anomaly.waits.enumerated() {
        let waiter = FigureText(wait.waiter, .participant(wait.waiter))
        let blocker = FigureText(wait.blocker, .participant(wait.blocker))
        let text: FigureText = "\(waiter) waits for \(blocker): \(wait.lock)"
        notes.append(FigureNote(index == 0 ? "locks" : "", text))
      }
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
