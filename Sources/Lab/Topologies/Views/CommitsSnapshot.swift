import EngineAPI
import Simulation

/// Transactions over several shards, and for how long each of them has kept its locks.
///
///     T3  n1 ▕├═══┤·····························▏ committed
///         n2 ▕├════════════════════════════════▏  has said yes, and has not heard
struct CommitsSnapshot: Snapshot {
  private static let shownCountMax = 2

  var family: String
  var records: [CommitRecord]
  var now: Tick

  init(_ cluster: ShardedEngine) {
    family = cluster.family.name
    records = cluster.commits.suffix(Self.shownCountMax)
    now = cluster.world.now
  }

  /// A shard that has said yes and does not know what became of it.
  private var doubtful: (record: CommitRecord, part: CommitRecord.Part)? {
    for record in records {
      let open = record.parts.filter { $0.promised != nil && $0.ended == nil }
      // The one that sees it through knows, once it is back.
      if let part = open.first(where: { $0.node != record.coordinator }) ?? open.first {
        return (record, part)
      }
    }
    return nil
  }

  var claim: Claim? {
    if let (record, part) = doubtful {
      let since = Ticks.text(now - (part.promised ?? now))
      return Claim(
        "n\(part.node + 1) has said yes to T\(record.number) and keeps its locks, for \(since) "
          + "now: only n\(record.coordinator + 1) knows what became of it", .observation)
    }
    guard let last = records.last else {
      return Claim("no transaction needed several shards yet", .observation)
    }
    let end = last.parts.compactMap(\.ended).max() ?? now
    return Claim(
      "T\(last.number) was \(last.outcome == .committed ? "committed" : "rolled back") on "
        + "\(counted(last.parts.count, "shard")) in \(Ticks.text(end - last.start))", .observation)
  }

  func figure() -> Figure {
    let lanes = records.flatMap { record -> [Lane] in
      let end = max(record.start + 1, record.parts.map { $0.ended ?? now }.max() ?? now)
      func place(_ time: Tick) -> Double {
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
              from: place(promised), to: place(part.ended ?? end), label: words,
              role: isOver ? .good : .bad)
          ])
      }
    }
    let text = "From the yes of each shard to the end of its locks; * sees it through."
    return .panel(
      Figure.Panel(
        title: "transactions", subject: family, facts: ["t=\(Ticks.text(now))"],
        body: .stack([.text(text), .lanes(lanes)]), claim: claim))
  }
}
