import EngineAPI
import Simulation

/// The messages that the last statement caused: `\view messages`.
struct MessagesViewModel: ViewModel {
  static let lineCountMax = 14

  var family: String
  var duration: Tick
  var lines: [Trace.Line]
  var start: Tick
  var omittedCount: Int
  /// The number of delivered messages, including those that are not listed.
  var arrivalCount: Int
  var lossCount: Int

  init(_ family: String, _ activity: Activity?, since start: Tick) {
    (self.family, self.start) = (family, start)
    let events = activity?.events.map(\.line) ?? []
    // Heartbeats are noise, except for a Raft read, which sends nothing else.
    let others = events.filter { !$0.words.hasPrefix("heartbeat") }
    let all = others.isEmpty ? events : others
    lines = Array(all.prefix(Self.lineCountMax))
    omittedCount = all.count - lines.count
    duration = max(0, (all.last?.time ?? start) - start)
    arrivalCount = all.count { if case .arrival = $0.kind { true } else { false } }
    lossCount = all.count { if case .loss = $0.kind { true } else { false } }
  }

  var claim: Claim? {
    guard arrivalCount + lossCount > 0 else {
      return Claim("the statement sent no messages to other nodes", .observation)
    }
    let messages = counted(arrivalCount, "message")
    return Claim(
      lossCount == 0
        ? "the nodes exchanged \(messages) in \(Ticks.text(duration))"
        : "the exchange took \(Ticks.text(duration)): \(messages) arrived and "
          + "\(counted(lossCount, "was", "were")) lost", .observation)
  }

  func figure() -> Figure {
    let rows = lines.map { line in
      FigureTable.Row(
        styled: [
          FigureText("+\(Ticks.text(line.time - start))", .dim), FigureText(line.location),
          FigureText(line.words, line.role),
        ])
    }
    let participants = Set(lines.flatMap { $0.location.split(separator: " ") }).filter {
      $0.hasPrefix("n")
    }
    return .panel(
      Figure.Panel(
        title: "messages", subject: family, facts: ["last statement"],
        body: .table(
          FigureTable(
            [.init("time", alignsRight: true), .init("nodes"), .init("event")], rows: rows,
            omittedCount: omittedCount, omittedWhat: "more events")), claim: claim,
        participants: participants.sorted().map(String.init)))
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
