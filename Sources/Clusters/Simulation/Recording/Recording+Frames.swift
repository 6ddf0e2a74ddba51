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

  private static let motionCount = 6

  /// One frame for each fault, and for as many state changes, responses and messages as fit.
  package func frames(limit: Int = 40) -> [Playback.Frame] {
    frames(of: keyframes(limit: limit))
  }

  /// One frame for each event that the caller has chosen.
  package func frames(at events: [(time: Tick, caption: String, isFault: Bool)]) -> [Playback.Frame]
  {
    frames(of: events.map { Keyframe(time: $0, rank: $2 ? .fault : .message, caption: $1) })
  }

  private func frames(of keyframes: [Keyframe]) -> [Playback.Frame] {
    let messages = messages
    var previous = changes.first?.time ?? 0
    return keyframes.map { keyframe in
      let now = keyframe.time
      var frame = Playback.Frame(
        keyframe.caption, picture(at: now, messages), isFault: keyframe.rank == .fault)
      if frame.isFault { frame.label = keyframe.caption }
      // The motion follows the message whose arrival causes the frame.
      let start = max(previous, messages.first { $0.arrival == now }?.sent ?? now)
      frame.motion = (0..<(start < now ? Self.motionCount : 0)).map {
        picture(at: start + (now - start) * $0 / Self.motionCount, messages)
      }
      previous = now
      return frame
    }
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
      for keyframe in candidates.thinned(to: room) {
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
      let caption = "\(Self.name(change.node)) changes to: \(change.state.text.plain)"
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

  // MARK: - Pictures

  private static func name(_ node: Int) -> String { "n\(node + 1)" }

  /// A large cluster shows only its first nodes and its last one.
  private var shownNodes: [Int] {
    nodeCount <= 9 ? Array(0..<nodeCount) : Array(0..<8) + [nodeCount - 1]
  }

  /// The messages between the shown nodes, in the order of their departure.
  private var messages: [NetworkHistory.Message] {
    let shown = shownNodes
    return lines.compactMap { line -> NetworkHistory.Message? in
      switch line.kind {
      case .arrival(let from, let to, let sent), .loss(let from, let to, let sent):
        guard let sender = shown.firstIndex(of: from), let receiver = shown.firstIndex(of: to)
        else { return nil }
        let suffix = ", lost"
        return .init(
          from: sender, to: receiver,
          verb: line.words.hasSuffix(suffix)
            ? String(line.words.dropLast(suffix.count)) : line.words,
          sent: sent, arrival: line.time, isLost: line.kind == .loss(from: from, to: to, sent: sent)
        )
      default: return nil
      }
    }.sorted { $0.sent < $1.sent }
  }

  private func picture(at now: Tick, _ messages: [NetworkHistory.Message]) -> Figure {
    let shown = shownNodes
    let states = shown.map { node in changes.last { $0.node == node && $0.time <= now }?.state }
    var picture = FigureCluster(
      nodes: zip(shown, states).map { Self.box(of: $1, named: Self.name($0)) })
    picture.cuts = states.enumerated().flatMap { from, state in
      (state?.unreachable ?? []).compactMap(shown.firstIndex).map { .init(from: from, to: $0) }
    }
    picture.messages = messages.prefix { $0.sent <= now }.suffix(24).map { message in
      let progress =
        now >= message.arrival
        ? 1 : Double(now - message.sent) / Double(message.arrival - message.sent)
      return .init(
        message.verb, on: .init(from: message.from, to: message.to), progress: progress,
        isLost: message.isLost)
    }
    picture.clients = operations.clients(at: now, countMax: 3)
    picture.events = actions.prefix { $0.time <= now }.suffix(8).map {
      FigureNote(
        Ticks.clockText($0.time),
        FigureText("\($0.location) \($0.words)".trimmed, $0.kind == .fault ? .bad : .plain))
    }
    let omission = nodeCount > shown.count ? ["\(shown.count) of \(nodeCount) nodes"] : []
    return .panel(
      Figure.Panel(
        title: "cluster", subject: "", facts: [title] + omission + ["t=" + Ticks.clockText(now)],
        body: .cluster(picture), claim: nil, participants: shown.map(Self.name)))
  }

  /// Each part of a node's description, up to a comma, gets a line, and a long part wraps.
  private static func box(of state: NodeState?, named name: String) -> FigureCluster.Node {
    var lines: [FigureText] = [""]
    for piece in state?.text.pieces ?? [] {
      for word in piece.text.split(separator: " ") {
        let text = word.hasSuffix(",") ? word.dropLast() : word
        if lines[lines.count - 1].plain.count + text.count > 18 { lines.append("") }
        lines[lines.count - 1].append(text.isEmpty ? "" : text + " ", piece.role)
        if word.hasSuffix(",") { lines.append("") }
      }
    }
    let rows = lines.filter { !$0.pieces.isEmpty }.map(FigureCluster.Row.text)
    return .init(
      name, state?.status ?? .stopped, role: "", isLeader: false,
      rows: rows + Array(repeating: .text(""), count: max(0, 2 - rows.count)))
  }
}

extension [Recording.Operation] {
  /// The latest requests at a time, each with its response if it has arrived.
  package func clients(at now: Tick, countMax: Int) -> [FigureCluster.Client] {
    func latest(_ operation: Element) -> Tick {
      operation.end.flatMap { $0 <= now ? $0 : nil } ?? operation.start
    }
    let recent = filter { $0.start <= now }.suffix(64).sorted { latest($0) < latest($1) }
    return recent.suffix(countMax).map { operation in
      let status =
        operation.end ?? .max > now
        ? FigureText("◌ waiting", .warning)
        : FigureText(
          (operation.hasSucceeded ? "✓ " : "✗ ") + operation.response,
          operation.hasSucceeded ? .good : .bad)
      return .init(operation.client, at: nil, request: operation.request, status: status)
    }
  }
}
