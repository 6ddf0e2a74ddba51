import EngineAPI
import SQLEngine
import Simulation
import Topologies

/// `\view sql.replication`: how far each node has received and replayed the WAL.
///
///     node  role     timeline  sent   flushed  replayed    lag  sync    state
///     n1    primary         1         0/2A0
///     n2    standby         1  0/2A0  0/2A0    0/2A0       0 B  quorum  streaming
///     n3    standby         1  0/2A0  0/244    0/244      92 B  quorum  cut off
struct ReplicationViewModel: ViewModel {
  struct Row: Equatable, Sendable {
    var node: String
    var role = "-"
    var state = "stopped"
    var timeline: Int?
    var sent = ""
    var flushed = ""
    var replayed = ""
    /// The replay lag relative to the end of the primary's WAL.
    var lagBytes: Int?
    var syncState = ""
  }

  private static let discardedCountMax = 3

  var configuration: String
  var rows: [Row]
  var notes: [FigureNote]
  var conclusion: String

  init(_ model: StreamingCluster) {
    (configuration, conclusion) = (model.options.summary, model.conclusion)
    rows = model.cluster.present.map { node in
      model.servers[node.id].map { Self.row(of: $0, in: model) } ?? Row(node: node.name)
    }
    notes = Self.notes(on: model)
  }

  private static func text(_ lsn: UInt64) -> String { ReplicatedDatabase.text(ofLSN: lsn) }

  private static func row(of server: StreamingServer, in model: StreamingCluster) -> Row {
    let (database, cluster) = (server.database, model.cluster)
    var row = Row(node: server.name, role: server.role, state: "")
    (row.timeline, row.flushed) = (server.history.current, text(database.flushLSN))
    if server.isStandby {
      row.replayed = text(database.replayLSN)
      let upstream = server.receiver.upstream.flatMap { model.servers[$0] }
      let status = upstream?.statusByStandby.first { $0.node == server.id }?.status
      (row.sent, row.syncState) = (status.map { text($0.sentLSN) } ?? "", status?.syncState ?? "")
      row.state = server.receiver.isStreaming ? status?.state ?? "no sender" : "no WAL"
      if let upstream, !cluster.network.areLinked(upstream.id, server.id) { row.state = "cut off" }
      if database.isReplayPaused { row.state = "replay paused" }
      if server.receiver.conflictStart != nil { row.state = "replay blocked" }
      if let primary = model.primary {
        if server.history.divergence(from: primary.history, endingAt: database.flushLSN) == nil {
          row.lagBytes = max(0, Int(primary.database.flushLSN) - Int(database.replayLSN))
        } else {
          row.state = "diverged"
        }
      }
    }
    if !cluster.isRunning(server.id) { row.state = "paused" }
    return row
  }

  private static func notes(on model: StreamingCluster) -> [FigureNote] {
    var notes: [FigureNote] = []
    for server in model.sortedServers where !server.isStandby {
      if !server.standbyNames.isEmpty {
        let count = server.database.heldCommitCount
        let waiting = count == 0 ? "" : "; \(counted(count, "commit is", "commits are")) waiting"
        notes.append(.init("\(server.name) waits for", FigureText(server.standbyNames + waiting)))
      }
      if let fork = server.history.forks.last {
        let words = "forked from timeline \(server.history.previous) at \(text(fork.startLSN))"
        notes.append(.init("timeline \(fork.id)", FigureText(words)))
      }
    }
    guard let rewind = model.lastRewind else { return notes }
    var lines = rewind.discarded.prefix(discardedCountMax).map(\.changes)
    let omittedCount = rewind.discarded.count - lines.count
    if omittedCount > 0 { lines.append(counted(omittedCount, "more transaction")) }
    for (index, line) in lines.enumerated() {
      notes.append(.init(index == 0 ? "n\(rewind.node + 1) discarded" : "", FigureText(line, .bad)))
    }
    return notes
  }

  var claim: Claim? { Claim(conclusion, .observation) }

  func figure() -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("node"), .init("role"),
      .init("timeline", alignsRight: true, meaning: "a promotion starts a new timeline"),
      .init("sent", isOptional: true, meaning: "the LSN up to which WAL was sent to this standby"),
      .init("flushed", meaning: "the LSN up to which its WAL is on its disk"),
      .init("replayed", meaning: "the LSN up to which its queries see the WAL"),
      .init("lag", alignsRight: true, meaning: "the primary's WAL that it has not replayed"),
      .init("sync", isOptional: true, meaning: "sync_state in pg_stat_replication"),
      .init("state"),
    ]
    let tableRows = rows.map { row -> FigureTable.Row in
      let cells = [
        FigureText(row.node), FigureText(row.role, row.role == "primary" ? .accent : .plain),
        FigureText(row.timeline.map { "\($0)" } ?? ""), FigureText(row.sent),
        FigureText(row.flushed), FigureText(row.replayed),
        FigureText(row.lagBytes.map { "\($0) B" } ?? "", row.lagBytes == 0 ? .plain : .warning),
        FigureText(row.syncState), FigureText(row.state, row.state == "streaming" ? .good : .bad),
      ]
      return FigureTable.Row(styled: cells, item: row.node)
    }
    let table = Figure.table(FigureTable(headings, rows: tableRows))
    return .panel(
      Figure.Panel(
        title: "replication", subject: "sql", facts: [configuration],
        body: notes.isEmpty ? table : .stack([table, .notes(notes)]), claim: claim,
        keys: [
          .init("x", "stop node", "\\stop {}"), .init("s", "start", "\\start {}"),
          .init("p", "partition", "\\partition {}"), .init("h", "heal", "\\heal"),
          .init("w", "wait 10 s", "\\advance 10s"),
        ], participants: rows.map(\.node)))
  }
}
