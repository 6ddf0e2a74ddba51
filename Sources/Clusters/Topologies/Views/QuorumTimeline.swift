import EngineAPI
import Simulation

/// The lanes of `\view quorum`: a time axis, the client's wait, and each replica's messages.
///
/// Events are evenly spaced, because a timeout is thousands of times longer than a message.
struct QuorumTimeline {
  private static let axisLabelCountMax = 4
  /// The width reserved for a label, as a fraction of the lane.
  private static let labelRoom = 0.14

  private let snapshot: QuorumViewModel
  /// The number of events before the client got its response.
  private let earlyCount: Int
  private let step: Double

  init(_ viewModel: QuorumViewModel) {
    self.snapshot = viewModel
    earlyCount = viewModel.events.count { $0.time <= viewModel.duration }
    // The rest is room for the last label.
    step = 0.86 / Double(max(1, viewModel.events.count))
  }

  var lanes: [Lane] {
    [axis, client]
      + snapshot.nodes.map {
        Lane($0, marks: marks(of: $0), background: .blank, note: outcome(of: $0))
      }
  }

  private func position(_ index: Int) -> Double { Double(index + 1) * step }

  private var axis: Lane {
    let events = snapshot.events
    let gap = max(1, (events.count + Self.axisLabelCountMax - 1) / Self.axisLabelCountMax)
    let labels = stride(from: gap - 1, to: events.count, by: gap).map { index in
      let milliseconds = Ticks.inMilliseconds(events[index].time)
      return (position(index), Math.format(milliseconds, decimals: milliseconds < 100 ? 1 : 0))
    }
    let marks = ([(0, "0")] + labels).map {
      Lane.Mark(from: $0, to: $0, label: $1, role: .dim, shape: .label)
    }
    return Lane("ms", marks: marks, background: .blank, note: FigureText("not to scale", .dim))
  }

  private var client: Lane {
    let isTimeout = !snapshot.isSuccessful && snapshot.events.last?.time != snapshot.duration
    let end = position(earlyCount - 1) + (isTimeout ? step / 2 : 0)
    let role: Figure.Role = snapshot.isSuccessful ? .good : .bad
    let note = "\(snapshot.isSuccessful ? "✓" : "✗") \(Ticks.text(snapshot.duration))"
    return Lane(
      "client", marks: [.init(from: 0, to: end, label: " waits ", role: role)], background: .blank,
      note: FigureText(note, role))
  }

  private func marks(of node: String) -> [Lane.Mark] {
    var marks: [Lane.Mark] = []
    for (index, event) in snapshot.events.enumerated() where event.node == node {
      let end = position(index)
      guard let sent = event.sent else {
        let label = event.label.hasPrefix("local ") ? "local" : event.label
        marks.append(.init(from: end, to: end, label: label, role: event.role))
        continue
      }
      // An arrow starts at the event that caused it, but leaves room for the previous label.
      let cause = sent > 0 ? snapshot.events[..<index].lastIndex { $0.time <= sent } : nil
      let earliest = marks.last.map { min($0.end + Self.labelRoom, end - 0.2 * step) } ?? 0
      let start = max(cause.map(position) ?? 0, earliest)
      let isLost = event.role == .bad
      marks.append(
        .init(
          from: start, to: end, label: isLost ? "lost" : event.label,
          role: event.role == .plain ? .participant(node) : event.role,
          shape: isLost ? .lost : .arrow))
    }
    return marks
  }

  private func outcome(of node: String) -> FigureText {
    let outcomes: [(nodes: [String], text: String, role: Figure.Role)] = [
      (snapshot.union(\.repaired), "repaired", .warning),
      (snapshot.union(\.stale), "stale", .warning), (snapshot.union(\.silent), "no response", .bad),
      (snapshot.union(\.counted), "counted", .good), (snapshot.union(\.late), "not needed", .dim),
      (snapshot.union(\.hinted), "marked down", .bad),
      (snapshot.union(\.skipped), "not asked", .dim),
    ]
    let outcome = outcomes.first { $0.nodes.contains(node) }
    return outcome.map { FigureText($0.text, $0.role) }
      ?? FigureText(node == snapshot.coordinator ? "coordinator" : "", .dim)
  }
}
