import EngineAPI

/// Two writes in a row, step by step: T1 on the fastest clock, and then T2 on the slowest.
struct TrueTimeEpisode {
  private struct Keyframe {
    var caption: String
    var cluster: TrueTimeCluster
    var timestamps: [Tick]
    var isFault = false
  }

  private var keyframes: [Keyframe] = []
  /// The time range that the lanes show.
  private var window = 0...1

  init(_ options: TrueTimeCluster.Options, title: String, seed: UInt64) {
    var cluster = TrueTimeCluster(options, seed: seed)
    var timestamps: [Tick] = []
    func note(_ caption: String, isFault: Bool = false) {
      keyframes.append(
        Keyframe(
          caption: "\(title): \(caption)", cluster: cluster, timestamps: timestamps,
          isFault: isFault))
    }
    note("each node knows only an interval, [earliest, latest], around its own clock.")
    for (index, shard) in [0, options.shardCount - 1].enumerated() {
      let (name, node) = ("T\(index + 1)", "n\(shard + 1)")
      cluster.begin(by: 0, writingTo: shard)
      while cluster.history.transactions[index].end == nil, let result = cluster.step() {
        guard result == .step(node: shard) else { continue }
        for case .committed(_, let timestamp) in cluster.world.effects.messages.map(\.message) {
          let hasWaited = timestamps.count > index
          if !hasWaited { timestamps.append(timestamp) }
          note(
            hasWaited
              ? "\(node)'s earliest has passed \(Self.text(timestamp)), so \(name) commits."
              : "\(node) stamps \(name) with its latest, \(Self.text(timestamp)), and commits.")
        }
        guard let write = cluster.world.members[shard].node.pending.first else { continue }
        timestamps.append(write.timestamp)
        note("\(node) stamps \(name) with its latest, \(Self.text(write.timestamp)), and waits.")
      }
      if index == 0 { note("the client receives the acknowledgment of T1 and starts T2.") }
    }
    let isInverted = !cluster.history.inversions.isEmpty
    note(
      "T2 started after T1 ended, " + (isInverted ? "but has a lower" : "and has a higher")
        + " timestamp.", isFault: isInverted)
    let reach = options.epsilon + Ticks.millisecond
    let first = TrueTimeCluster.startTime - (options.faultyClockLag ?? 0) - options.skew - reach
    window = first...cluster.world.now + options.skew + reach
  }

  var frames: [Playback.Frame] {
    keyframes.map { Playback.Frame($0.caption, figure(of: $0), isFault: $0.isFault) }
  }

  /// Relative to the start of T1.
  private static func text(_ time: Tick) -> String {
    let offset = time - TrueTimeCluster.startTime
    return (offset < 0 ? "-" : "") + Ticks.text(abs(offset))
  }

  private func position(_ time: Tick) -> Double {
    Double(time - window.lowerBound) / Double(window.upperBound - window.lowerBound)
  }

  private func figure(of keyframe: Keyframe) -> Figure {
    let (world, now) = (keyframe.cluster.world, position(keyframe.cluster.world.now))
    let clocks = (0..<keyframe.cluster.options.shardCount).map { shard in
      let (member, name) = (world.members[shard], "n\(shard + 1)")
      let (earliest, latest) = member.node.interval(around: member.clock.reading(at: world.now))
      let error = member.clock.error(at: world.now)
      let isFaulty = abs(error) > member.node.epsilon
      var note = FigureText("\(Ticks.text(abs(error))) \(error < 0 ? "behind" : "ahead")", .dim)
      if isFaulty { note.append(", beyond ε", .bad) }
      let mark = Lane.Mark(
        from: position(earliest), to: position(latest), label: "",
        role: isFaulty ? .bad : member.node.pending.isEmpty ? .participant(name) : .warning,
        shape: .range)
      return Lane(name, marks: [mark], note: note)
    }
    let time = Lane(
      "true time", marks: [.init(from: now, to: now, label: "", role: .accent, shape: .pointer)],
      background: .line, note: FigureText(Self.text(world.now)))
    let stamps = (0..<2).map { index in
      let name = "T\(index + 1)"
      guard index < keyframe.timestamps.count else { return Lane("\(name) timestamp", marks: []) }
      let (timestamp, at) = (keyframe.timestamps[index], position(keyframe.timestamps[index]))
      let isWaiting = world.members.contains { $0.node.pending.first?.transaction == index + 1 }
      let role: Figure.Role =
        isWaiting ? .warning : timestamp < keyframe.timestamps[0] ? .bad : .good
      return Lane(
        "\(name) timestamp",
        marks: [.init(from: at, to: at, label: isWaiting ? "\(name) waits" : name, role: role)],
        note: FigureText(Self.text(timestamp), role))
    }
    return .lanes(clocks + [time] + stamps)
  }
}
