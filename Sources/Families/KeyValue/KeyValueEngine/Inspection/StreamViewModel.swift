import EngineAPI

/// `\view kv.stream KEY [DB]`: each consumer group's position in a stream, and its consumers'
/// unacknowledged entries.
struct StreamViewModel: ViewModel {
  /// The maximum number of lines drawn.
  static let linesShownMax = 12

  struct Consumer: Equatable, Sendable {
    var name: String
    var pendingCount: Int
    /// The time since the consumer last read or claimed an entry.
    var idleMilliseconds: Int64
  }

  struct Group: Equatable, Sendable {
    var name: String
    var lastID: String
    /// The number of entries that the group has not read yet; nil if it is unknown.
    var lag: Int64?
    /// The number of entries delivered but not yet acknowledged.
    var pendingCount: Int
    var consumers: [Consumer]
  }

  var databaseIndex: Int
  var key: String
  /// The view arguments that select this stream.
  var arguments: [String]
  var entryCount: Int
  var lastID: String
  var groups: [Group]
  var bound: MemoryLimit

  func figure() -> Figure {
    let rows = groups.flatMap { group in
      [
        FigureTable.Row([
          group.name, "group, read up to \(group.lastID)", "\(group.pendingCount)",
          group.lag.map(String.init) ?? "?",
        ])
      ]
        + group.consumers.map { consumer in
          FigureTable.Row(
            [
              "  \(consumer.name)",
              "consumer, idle for \(ExpiryViewModel.duration(consumer.idleMilliseconds))",
              "\(consumer.pendingCount)", "",
            ], role: consumer.pendingCount > 0 ? .warning : .dim)
        }
    }
    let table = FigureTable(
      [
        .init("name"), .init(""), .init("pending", alignsRight: true),
        .init("lag", alignsRight: true),
      ], rows: Array(rows.prefix(Self.linesShownMax)),
      omittedCount: rows.count - Self.linesShownMax, omittedWhat: "more groups and consumers")
    return .panel(
      Figure.Panel(
        title: "stream", subject: "kv:\(key)",
        facts: [
          counted(entryCount, "entry", "entries"), "last \(lastID)",
          counted(groups.count, "group"),
        ],
        body: groups.isEmpty ? .text("no groups") : .table(table), claim: claim))
  }

  /// The view's prediction. Pending entries take priority over unread ones.
  var claim: Claim? {
    if bound.isEvictionDue { return bound.claim }
    let start = Experiment.Step.selecting(databaseIndex)
    if let index = groups.firstIndex(where: { $0.pendingCount > 0 }) {
      return pendingClaim(ofGroup: index, after: start)
    }
    let mostLagging = groups.indices.max { groups[$0].lag ?? 0 < groups[$1].lag ?? 0 }
    guard let mostLagging else {
      return Claim(
        "XREAD does not remove entries, so every client can read the whole stream",
        shownBy: start + [
          .run("XREAD COUNT 1 STREAMS \(key) 0"), .run("XLEN \(key)", due: "\(entryCount)"),
        ])
    }
    let (group, read) = (groups[mostLagging], "XREADGROUP GROUP \(groups[mostLagging].name) proof")
    guard let lag = group.lag, lag > 0 else {
      return Claim(
        "group \(QuotedBytes.short(group.name)) has read every entry",
        shownBy: start + [.run("\(read) STREAMS \(key) >", due: "")])
    }
    return Claim(
      "group \(QuotedBytes.short(group.name)) is \(counted(lag, "entry", "entries")) behind",
      shownBy: start + [
        .run("\(read) COUNT \(lag) STREAMS \(key) >"),
        expectation("groups.\(mostLagging).lag", due: "0"),
      ])
  }

  private func pendingClaim(ofGroup index: Int, after start: [Experiment.Step]) -> Claim {
    let group = groups[index]
    let count = group.pendingCount
    let entries = counted(count, "pending entry", "pending entries")
    return Claim(
      "group \(QuotedBytes.short(group.name)) has \(entries); an entry stays pending "
        + "until it is acknowledged with XACK",
      shownBy: start + [
        Experiment.Step(.pass(milliseconds: 86_400_000)),
        expectation("groups.\(index).pendingCount", due: "\(count)"),
      ])
  }

  private func expectation(_ value: String, due: String) -> Experiment.Step {
    .inspect(value, of: "kv.stream", arguments, due: due)
  }
}

extension StreamViewModel {
  /// - Parameter entry: a key that holds a stream.
  init(_ entry: Entry, _ keyspace: Keyspace, databaseIndex: Int, now: Int64) {
    let stream = Stream.at(payload: entry.payload).pointee
    self.databaseIndex = databaseIndex
    key = QuotedBytes.plain(entry.key.copied)
    arguments = [String(decoding: entry.key, as: UTF8.self), "\(databaseIndex)"]
    entryCount = stream.length
    lastID = String(decoding: stream.lastID.bytes, as: UTF8.self)
    bound = MemoryLimit(keyspace)
    groups = (0..<stream.groups.count).map { index in
      let group = stream.groups[index].pointee
      return Group(
        name: QuotedBytes.plain(group.name.bytes.copied),
        lastID: String(decoding: group.lastID.bytes, as: UTF8.self), lag: stream.lag(of: group),
        pendingCount: group.pending.count,
        consumers: (0..<group.consumers.count).map { consumerIndex in
          let consumer = group.consumers[consumerIndex].pointee
          return Consumer(
            name: QuotedBytes.plain(consumer.name.bytes.copied),
            pendingCount: consumer.pending.count,
            idleMilliseconds: max(0, now - consumer.seenTime))
        })
    }
  }
}
