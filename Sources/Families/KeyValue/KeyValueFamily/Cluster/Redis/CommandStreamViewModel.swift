import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// `\view kv.replication`: the replication lag of each replica.
struct CommandStreamViewModel: ViewModel {
  struct Server: Equatable, Sendable {
    var name: String
    /// The server that it replicates, or nil for a primary.
    var primary: String?
    var isLinkUp: Bool
    var replicationID: String
    var offset: Int
    /// The replication lag. Nil for a primary, and for a replica whose primary is stopped or has a
    /// different history.
    var lagBytes: Int?
  }

  /// A write in a primary's backlog that some of its replicas do not have.
  struct Write: Equatable, Sendable {
    var offset: Int
    var command: String
    var missingOn: [String]
  }

  private static let writesShownMax = 8

  var configuration: String
  var servers: [Server] = []
  var writes: [Write] = []
  var unreplicatedCount = 0
  var words: String

  init(_ deployment: RedisDeployment) {
    configuration = deployment.options.summary
    words = ""
    let all = deployment.servers.compactMap { $0 }
    var positions: [(primary: Int, name: String, offset: Int)] = []
    for server in all {
      let (name, history) = ("n\(server.id + 1)", server.history)
      let source = server.primary.flatMap { deployment.servers[$0]?.history }
      let position = source?.commonOffset(withID: history.id).map { min($0, history.offset) }
      if let primary = server.primary { positions.append((primary, name, position ?? 0)) }
      servers.append(
        Server(
          name: name, primary: server.primary.map { "n\($0 + 1)" },
          isLinkUp: server.link?.isUp == true, replicationID: history.id, offset: history.offset,
          lagBytes: position.map { (source?.offset ?? 0) - $0 }))
    }
    for server in all {
      let own = positions.filter { $0.primary == server.id }
      guard let lowest = own.map(\.offset).min() else { continue }
      let missing = server.history.entries(after: lowest).filter { $0.write != nil }
      unreplicatedCount += missing.count
      for entry in missing.suffix(Self.writesShownMax - writes.count) {
        let end = entry.offsets.upperBound
        writes.append(
          Write(
            offset: end, command: entry.write?.text ?? "",
            missingOn: own.filter { $0.offset < end }.map(\.name)))
      }
    }
    words = conclusion(all)
  }

  private func conclusion(_ all: [RedisServer]) -> String {
    guard unreplicatedCount == 0 else {
      return "\(counted(unreplicatedCount, "write is", "writes are")) missing on a replica, so a "
        + "failover could lose \(unreplicatedCount == 1 ? "it" : "them")"
    }
    if let server = servers.first(where: { $0.primary != nil && !$0.isLinkUp }) {
      return "\(server.name) has no link to its primary, so its data can be stale"
    }
    if let server = all.first(where: { $0.discardedWriteCount > 0 }) {
      return "n\(server.id + 1) discarded \(counted(server.discardedWriteCount, "write")) in its "
        + "last full resynchronization"
    }
    return servers.contains { $0.primary != nil }
      ? "every running replica has all writes of its primary" : "no replica is running"
  }

  var claim: Claim? { Claim(words, .observation) }

  func figure() -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("node"), .init("role"),
      .init("replication ID", isOptional: true, meaning: "the history that the offset belongs to"),
      .init("offset", alignsRight: true, meaning: "its position in the command stream, in bytes"),
      .init("lag", alignsRight: true, meaning: "how far it is behind its primary"),
    ]
    let rows = servers.map { server in
      let role = server.primary.map { "replica of \($0)" + (server.isLinkUp ? "" : ", link down") }
      let lag = server.lagBytes.map { "\($0) B" } ?? ""
      return FigureTable.Row(
        [
          server.name, role ?? "primary", String(server.replicationID.prefix(8)),
          "\(server.offset)", lag,
        ], role: server.lagBytes ?? 0 > 0 ? .warning : .plain, item: server.name)
    }
    var parts = [Figure.table(FigureTable(headings, rows: rows))]
    if !writes.isEmpty {
      let table = FigureTable(
        [.init("offset", alignsRight: true), .init("missing on"), .init("write")],
        rows: writes.map {
          FigureTable.Row(["\($0.offset)", $0.missingOn.joined(separator: " "), $0.command])
        }, omittedCount: unreplicatedCount - writes.count, omittedWhat: "writes")
      parts.append(.table(table))
    }
    return .panel(
      Figure.Panel(
        title: "replication", subject: "kv", facts: [configuration], body: .stack(parts),
        claim: claim, participants: servers.map(\.name)))
  }
}
