import EngineAPI
import Simulation

/// The phases of recent shard splits and merges.
struct SplitsViewModel: ViewModel {
  var family: String
  var now: Tick
  /// Recent splits and merges, with the one in progress last.
  var splits: [ShardSplit]

  init(_ cluster: ShardedCluster) {
    (family, now) = (cluster.family.name, cluster.network.now)
    splits = cluster.pastSplits + (cluster.split.map { [$0] } ?? [])
  }

  var claim: Claim? {
    guard let last = splits.last else {
      return Claim("no shard has been split yet; try \\split n1", .observation)
    }
    let (source, target) = ("n\(last.source + 1)", "n\(last.target + 1)")
    switch last.phase {
    case .done:
      return Claim(
        "the move took \(Ticks.text((last.end ?? now) - last.start)) and paused "
          + "\(source)'s clients for \(Ticks.text(last.pause))", .observation)
    case .givenUp: return Claim("\(source) still has all its rows", .observation)
    default:
      let seconds = max(0, last.due - now) / Ticks.second + 1
      return Claim(
        "\(source) serves all clients until \(target) has caught up; run \\advance \(seconds)s "
          + "to continue the copy", .observation)
    }
  }

  func figure() -> Figure {
    let rows = splits.map { split -> FigureTable.Row in
      let caughtCount = split.capturedCount + split.captured.count
      return .init(
        [
          "n\(split.source + 1) → n\(split.target + 1)", split.cut.words, split.phase.words,
          "\(split.copiedSizeBytes)", "\(caughtCount)",
          split.phase == .done ? Ticks.text(split.pause) : "",
        ], role: split.phase == .done ? .good : split.end == nil ? .warning : .plain)
    }
    return .panel(
      Figure.Panel(
        title: "splits", subject: family, facts: ["t=\(Ticks.text(now))"],
        body: .table(
          FigureTable(
            [
              .init("shard"), .init("keys moved"), .init("phase"),
              .init("bytes copied", alignsRight: true), .init("writes replayed", alignsRight: true),
              .init("pause", alignsRight: true),
            ], rows: rows)), claim: claim,
        keys: [.init("d", "split", "\\split ", isDraft: true), .wait],
        participants: splits.flatMap { ["n\($0.source + 1)", "n\($0.target + 1)"] }))
  }
}
