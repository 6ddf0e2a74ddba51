import EngineAPI

extension Recording {
  /// An event that can become a frame of the playback.
  private struct Keyframe {
    /// The priority of an event. Lower ranks are kept first if there are too many keyframes.
    enum Rank: Int, CaseIterable {
      case fault, state, client, message
    }

    var time: Tick
    var rank: Rank
    var caption: String
  }

  private struct Message {
    var line: Trace.Line
    var sent: Tick
    var route: FigureText
    var isLost: Bool
  }

  private static let messageRowCount = 6
  private static let nodeRowCount = 9
  private static let clientLaneCount = 6

  /// One frame for each fault, and for as many state changes, responses and messages as fit.
  /// - Parameter window: the time that the lanes span; nil for the whole run.
  package func frames(limit: Int = 40, window: Tick? = nil) -> [Playback.Frame] {
    let (keyframes, messages) = (keyframes(limit: limit), messages)
    guard let start = changes.first?.time, let end = keyframes.last?.time else { return [] }
    let length = max(1, min(window ?? .max, end - start))
    return keyframes.map { keyframe in
      let now = keyframe.time
      let left = max(start, now - length)
      let header: FigureText = "\(title, .accent)  \("t=" + Self.text(now), .dim)"
      let parts: [Figure] = [
        .notes([FigureNote("", header)]), nodeTable(at: now), .text(""),
        .lanes(lanes(in: left...left + length, at: now)),
      ]
      return Playback.Frame(
        "\(Self.text(now)): \(keyframe.caption)",
        .stack(parts + Self.table(of: messages, at: now)), isFault: keyframe.rank == .fault)
    }
  }

  /// Frames are often milliseconds apart, even late in a run.
  private static func text(_ time: Tick) -> String {
    guard time >= Ticks.second else { return Ticks.text(time) }
    return Math.format(Double(time) / Double(Ticks.second), decimals: 3) + " s"
  }

  // MARK: - Choosing keyframes

  private func keyframes(limit: Int) -> [Keyframe] {
    let all = allKeyframes
    var kept: [Tick: Keyframe] = [:]
    for rank in Keyframe.Rank.allCases {
      var byTime: [Tick: Keyframe] = [:]
      for keyframe in all where keyframe.rank == rank && kept[keyframe.time] == nil {
        if byTime[keyframe.time] == nil {
          byTime[keyframe.time] = keyframe
        } else if rank == .fault {
          byTime[keyframe.time]?.caption += "; " + keyframe.caption
        }
      }
      let candidates = byTime.values.sorted { $0.time < $1.time }
      // Limit the state changes, to leave frames for responses and messages.
      let total = rank == .fault ? 5 * limit : rank == .state ? limit * 2 / 3 : limit
      let room = max(0, total - kept.count)
      let count = min(room, candidates.count)
      for index in 0..<count {
        // Pick evenly spaced candidates, always including the last.
        let keyframe = candidates[(index + 1) * candidates.count / count - 1]
        kept[keyframe.time] = keyframe
      }
    }
    for response in all where response.rank == .client && kept[response.time]?.rank == .state {
      kept[response.time]?.caption += "; " + response.caption
    }
    return kept.values.sorted { $0.time < $1.time }
  }

  private var allKeyframes: [Keyframe] {
    var keyframes = lines.map { line in
      let route = line.location.replacing("⇥", with: "→")
      return line.kind == .fault
        ? Keyframe(time: line.time, rank: .fault, caption: line.words)
        : Keyframe(time: line.time, rank: .message, caption: "\(route): \(line.words)")
    }
    for change in changes.dropFirst(nodeCount) {
      let caption = "\(Self.name(change.node)): \(change.state.text.plain)"
      keyframes.append(Keyframe(time: change.time, rank: .state, caption: caption))
    }
    for operation in operations {
      let request = "\(operation.client): \(operation.request)"
      keyframes.append(Keyframe(time: operation.start, rank: .message, caption: request))
      guard let end = operation.end else { continue }
      keyframes.append(
        Keyframe(time: end, rank: .client, caption: "\(request) → \(operation.response)"))
    }
    return keyframes
  }

  // MARK: - Nodes

  private static func name(_ node: Int) -> String { "n\(node + 1)" }

  private static func label(_ node: Int) -> FigureText {
    FigureText(name(node), .participant(name(node)))
  }

  /// The nodes to show. A large cluster shows only the first few and the last.
  private var shownNodes: [Int] {
    nodeCount <= Self.nodeRowCount
      ? Array(0..<nodeCount) : Array(0..<Self.nodeRowCount - 1) + [nodeCount - 1]
  }

  private func nodeTable(at now: Tick) -> Figure {
    let rows = shownNodes.compactMap { node -> FigureTable.Row? in
      guard let state = changes.last(where: { $0.node == node && $0.time <= now })?.state
      else { return nil }
      let cut = state.unreachable.map(Self.name).joined(separator: " ")
      let status =
        switch state.status {
        case .down: FigureText("○ down", .bad)
        case .paused: FigureText("● paused", .warning)
        case .up where cut.isEmpty: FigureText("● up", .good)
        case .up: FigureText("● cannot reach \(cut)", .warning)
        }
      let text = state.status == .down ? FigureText(state.text.plain, .dim) : state.text
      return FigureTable.Row(styled: [Self.label(node), status, text])
    }
    return .table(
      FigureTable(
        [.init("node"), .init("status"), .init("state")], rows: rows,
        omittedCount: nodeCount - rows.count, omittedWhat: "nodes"))
  }

  // MARK: - Lanes

  private func lanes(in window: ClosedRange<Tick>, at now: Tick) -> [Lane] {
    func position(_ time: Tick) -> Double {
      max(0, Double(time - window.lowerBound) / Double(window.upperBound - window.lowerBound))
    }
    var lanes = shownNodes.map { node in
      Lane(Self.name(node), marks: marks(of: node, in: window.lowerBound...now, position))
    }
    for client in Set(operations.map(\.client)).sorted().prefix(Self.clientLaneCount) {
      let visible = operations.filter {
        $0.client == client && $0.start <= now && ($0.end ?? $0.start) >= window.lowerBound
      }
      let marks = visible.map { operation in
        let end = min(now, operation.end ?? now)
        let isOpen = operation.end.map { $0 > now } ?? true
        return Lane.Mark(
          from: position(operation.start), to: position(end),
          label: visible.count > 4 ? "" : operation.request,
          role: isOpen ? .warning : operation.hasSucceeded ? .good : .bad,
          shape: isOpen || operation.hasSucceeded ? .interval : .lost)
      }
      lanes.append(Lane(client, marks: marks))
    }
    let axis = [
      Lane.Mark(from: 0, to: 0, label: Ticks.text(window.lowerBound), role: .dim, shape: .label),
      Lane.Mark(from: position(now), to: position(now), label: "", role: .accent, shape: .pointer),
    ]
    return lanes + [Lane("", marks: axis, background: .blank)]
  }

  /// A node's lane marks: a span while it is down, paused or cut off from a majority, and otherwise
  /// a point for each state change.
  private func marks(of node: Int, in time: ClosedRange<Tick>, _ position: (Tick) -> Double)
    -> [Lane.Mark]
  {
    let own = changes.filter { $0.node == node && $0.time <= time.upperBound }
    return own.indices.compactMap { index in
      let (start, state) = (own[index].time, own[index].state)
      let end = index + 1 < own.count ? own[index + 1].time : time.upperBound
      guard end >= time.lowerBound else { return nil }
      guard state.status == .up, 2 * state.unreachable.count < nodeCount else {
        return Lane.Mark(
          from: position(start), to: position(end), label: "",
          role: state.status == .down ? .bad : .warning,
          shape: state.status == .down ? .solid : .shaded)
      }
      guard index > 0, start >= time.lowerBound else { return nil }
      return Lane.Mark(
        from: position(start), to: position(start), label: "", role: .participant(Self.name(node)))
    }
  }

  // MARK: - Messages

  private var messages: [Message] {
    lines.compactMap { line -> Message? in
      switch line.kind {
      case .arrival(let from, let to, let sent), .loss(let from, let to, let sent):
        Message(
          line: line, sent: sent, route: "\(Self.label(from)) → \(Self.label(to))",
          isLost: line.kind == .loss(from: from, to: to, sent: sent))
      default: nil
      }
    }.sorted { $0.sent < $1.sent }
  }

  private static func table(of messages: [Message], at now: Tick) -> [Figure] {
    let end = messages.firstIndex { $0.sent > now } ?? messages.count
    let rows = messages[..<end].suffix(messageRowCount).map { message in
      let progress = Double(now - message.sent) / Double(max(1, message.line.time - message.sent))
      let state: FigureText =
        message.line.time > now
        ? "\(FigureText.bar(progress, columns: 5, .warning)) in flight"
        : message.isLost ? FigureText("✗ lost", .bad) : FigureText("delivered", .dim)
      let suffix = ", lost"
      let words = message.line.words
      let content = words.hasSuffix(suffix) ? String(words.dropLast(suffix.count)) : words
      return FigureTable.Row(styled: [
        message.route, FigureText(content), state, FigureText(text(message.sent), .dim),
      ])
    }
    let headings: [FigureTable.Heading] = [
      .init("route"), .init("latest messages"), .init("state"),
      .init("sent", alignsRight: true, isOptional: true),
    ]
    return rows.isEmpty ? [] : [.table(FigureTable(headings, rows: rows))]
  }
}
