import EngineAPI
import Simulation

/// What the nodes told each other for the last statement: `\view messages`.
struct MessagesSnapshot: Snapshot {
  static let lineCountMax = 14

  var family: String
  var duration: Tick
  var lines: [Trace.Line]
  var start: Tick
  var omittedCount: Int
  /// Messages that arrived, those that are left out included.
  var arrivalCount: Int
  var lossCount: Int

  init(_ family: String, _ talk: MessageTrace) {
    (self.family, start) = (family, talk.start)
    let all = talk.lines.filter { !$0.words.hasPrefix("heartbeat") }
      .filter { $0.words != "still with you" }
    lines = Array(all.prefix(Self.lineCountMax))
    omittedCount = all.count - lines.count
    duration = max(0, (all.last?.time ?? start) - start)
    arrivalCount = all.count { if case .arrival = $0.kind { true } else { false } }
    lossCount = all.count { if case .loss = $0.kind { true } else { false } }
  }

  var claim: Claim? {
    guard arrivalCount + lossCount > 0 else {
      return Claim("the answer waited for no other node", .observation)
    }
    let messages = counted(arrivalCount, "message")
    return Claim(
      lossCount == 0
        ? "it took \(messages), and \(Ticks.text(duration))"
        : "\(messages) arrived and \(lossCount) did not, in \(Ticks.text(duration))", .observation)
  }

  func figure() -> Figure {
    let rows = lines.map { line in
      FigureTable.Row(
        ["+\(Ticks.text(line.time - start))", line.place, line.words], role: line.role)
    }
    return .panel(
      Figure.Panel(
        title: "messages", subject: family, facts: ["of the last statement"],
        body: .table(
          FigureTable(
            [.init("", alignsRight: true), .init("from, to"), .init("what")], rows: rows,
            omittedCount: omittedCount, omittedWhat: "more")), claim: claim))
  }
}

extension Trace.Line {
  fileprivate var role: Figure.Role {
    switch kind {
    case .loss, .fault: .bad
    case .remark: .accent
    case .arrival: .plain
    }
  }
}
