import EngineAPI
import Simulation

/// Recent cross-shard transactions, and how long each has held its locks.
///
///     T3  n1 ▕├═══┤·····························▏ committed
///         n2 ▕├════════════════════════════════▏  in doubt
struct CommitsViewModel: ViewModel {
  private static let shownCountMax = 2

  var family: String
  var records: [CommitRecord]
  var now: Tick

  init(_ cluster: ShardedCluster) {
    family = cluster.family.name
    records = cluster.commits.suffix(Self.shownCountMax)
    now = cluster.network.now
  }

  /// A shard that has voted yes and does not know the outcome.
  private var inDoubt: (record: CommitRecord, part: CommitRecord.Part)? {
    for record in records {
      let open = record.parts.filter { $0.promised != nil && $0.ended == nil }
      // The coordinator knows the outcome once it has restarted.
      if let part = open.first(where: { $0.node != record.coordinator }) ?? open.first {
        return (record, part)
      }
    }
    return nil
  }

  var claim: Claim? {
    if let (record, part) = inDoubt {
      let since = Ticks.text(now - (part.promised ?? now))
      return Claim(
        "n\(part.node + 1) voted yes on T\(record.number) and has held its locks for \(since): "
          + "only the coordinator, n\(record.coordinator + 1), can decide the outcome", .observation
      )
    }
    guard let last = records.last else {
      return Claim("no transaction has spanned multiple shards yet", .observation)
    }
    let end = last.parts.compactMap(\.ended).max() ?? now
    return Claim(
      "T\(last.number) was \(last.outcome == .committed ? "committed" : "rolled back") on "
        + "\(counted(last.parts.count, "shard")) in \(Ticks.text(end - last.start))", .observation)
  }

  func figure() -> Figure {
    let lanes = records.flatMap { record -> [Lane] in
      let end = max(record.start + 1, record.parts.map { $0.ended ?? now }.max() ?? now)
      func position(_ time: Tick) -> Double {
        Double(time - record.start) / Double(end - record.start)
      }
      return record.parts.map { part in
        let isOver = part.ended != nil
        let promised = part.promised ?? part.ended ?? end
        let words =
          isOver
          ? record.outcome == .committed ? "committed" : "rolled back"
          : part.promised == nil ? "not asked" : "in doubt"
        return Lane(
          "T\(record.number) n\(part.node + 1)" + (part.node == record.coordinator ? " *" : ""),
          marks: [
            .init(
              from: position(promised), to: position(part.ended ?? end), label: words,
              role: !isOver ? .bad : record.outcome == .committed ? .good : .warning)
          ])
      }
    }
    let text = "Each bar runs from a yes vote to the release of locks; * is the coordinator."
    return .panel(
      Figure.Panel(
        title: "transactions", subject: family, facts: ["t=\(Ticks.text(now))"],
        body: .stack(
          lanes.isEmpty ? [] : [.lanes(lanes), .notes([.init("", FigureText(text, .dim))])]),
        claim: claim,
        keys: [
          .init("x", "stop node", "\\stop ", isDraft: true),
          .init("s", "start", "\\start ", isDraft: true), .wait,
        ],
        participants: records.flatMap(\.parts).map { "n\($0.node + 1)" }))
  }
}
