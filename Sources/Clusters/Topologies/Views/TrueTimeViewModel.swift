import EngineAPI
import Simulation

/// `\view truetime`: each node's interval, around the true time that only a simulation knows.
///
///     n1   [═══│═●═════]
///     n2       │   [═════●═════]
struct TrueTimeViewModel: ViewModel {
  struct Clock: Equatable, Sendable {
    var node: String
    /// How far the clock is ahead of true time.
    var errorNanoseconds: Tick
  }

  var family: String
  var epsilonNanoseconds: Tick
  var waitsAtCommit: Bool
  var clocks: [Clock]

  private func isWrong(_ clock: Clock) -> Bool { abs(clock.errorNanoseconds) > epsilonNanoseconds }

  var claim: Claim? {
    let wrong = clocks.filter(isWrong).map(\.node)
    let words =
      if !wrong.isEmpty {
        "true time is outside the interval on \(wrong.inProse), so a strong read can be stale"
      } else if waitsAtCommit {
        "every interval contains true time, so commit wait keeps timestamps in real-time order"
      } else {
        "without commit wait, clocks that differ can make a strong read stale"
      }
    return Claim(words, .observation)
  }

  func figure() -> Figure {
    let extent = max(1, epsilonNanoseconds + (clocks.map { abs($0.errorNanoseconds) }.max() ?? 0))
    func position(_ offset: Tick) -> Double { 0.5 + 0.48 * Double(offset) / Double(extent) }
    var lanes = clocks.map { clock in
      let error = clock.errorNanoseconds
      let role: Figure.Role = isWrong(clock) ? .bad : .participant(clock.node)
      let marks: [Lane.Mark] = [
        .init(
          from: position(error - epsilonNanoseconds), to: position(error + epsilonNanoseconds),
          label: "", role: role, shape: .range),
        .init(from: 0.5, to: 0.5, label: "", shape: .range),
        .init(from: position(error), to: position(error), label: "", role: role),
      ]
      let text = error == 0 ? "exact" : (error > 0 ? "+" : "-") + Ticks.text(abs(error))
      let note = isWrong(clock) ? FigureText("✗ \(text)", .bad) : FigureText("✓ \(text)", .good)
      return Lane(clock.node, marks: marks, background: .blank, note: note)
    }
    let pointer = Lane.Mark(from: 0.5, to: 0.5, label: " true time", shape: .pointer)
    lanes.append(Lane("", marks: [pointer], background: .blank))
    let legend = FigureText("[ earliest   ● the node's clock   ] latest", .dim)
    return .panel(
      Figure.Panel(
        title: "truetime", subject: family, facts: ["ε = \(Ticks.text(epsilonNanoseconds))"],
        body: .stack([.lanes(lanes), .notes([.init("", legend)])]), claim: claim,
        keys: [.init("s", "skew a clock", "\\skew ", isDraft: true)],
        participants: clocks.map(\.node)))
  }
}
