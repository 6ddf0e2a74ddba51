import DocumentEngine
import EngineAPI

/// An operation of the oplog, as views show it.
struct OplogRow: Equatable, Sendable {
  var optime: String
  var operation: String
  var namespace: String
  var content: String
  /// The nodes that have the operation, or the node that rolled it back.
  var nodes: String

  init(_ entry: BSONDocument, nodes: [Int]) {
    optime = Self.text(entry["ts"]?.asTimestamp ?? BSONTimestamp(0), term: entry["t"]?.integer ?? 0)
    (operation, namespace) = (entry["op"]?.text ?? "", entry["ns"]?.text ?? "")
    var change = entry["o"]?.document ?? [:]
    if operation == "c" { change = change.removing("uuid").removing("id").removing("options") }
    let texts = [entry["o2"], .document(change)].compactMap { $0 }
      .map { ExtendedJSONWriter.text(of: $0) }
    content = Excerpt.line(of: Array(texts.joined(separator: " ").utf8)[...], lengthMax: 120)
    self.nodes = nodes.map { "n\($0 + 1)" }.joined(separator: " ")
  }

  /// Formats an optime, as in `1704067200:3 t1`.
  static func text(_ timestamp: BSONTimestamp, term: Int) -> String {
    timestamp.word == 0 ? "-" : "\(timestamp.seconds):\(timestamp.increment) t\(term)"
  }

  static func table(_ rows: [OplogRow], nodes heading: String, omittedCount: Int = 0) -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("optime", meaning: "the timestamp and the term"), .init("op"),
      .init("collection", isOptional: true), .init("change"), .init(heading),
    ]
    let body = rows.map {
      FigureTable.Row([$0.optime, $0.operation, $0.namespace, $0.content, $0.nodes])
    }
    return .table(
      FigureTable(headings, rows: body, omittedCount: omittedCount, omittedWhat: "older operations")
    )
  }
}

extension OpTime {
  var text: String { OplogRow.text(timestamp, term: term) }
}

/// `\view doc.replication`: the members' positions, and the newest oplog entries.
struct OplogReplicationViewModel: ViewModel {
  struct Member: Equatable, Sendable {
    var name: String
    var set: String
    var state: String
    var term = ""
    var last = ""
    var commitPoint = ""
  }

  var concern: String
  var members: [Member]
  var operations: [OplogRow]
  var words: String

  var claim: Claim? { Claim(words, .observation) }

  func figure() -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("node"), .init("set"), .init("state"), .init("term", alignsRight: true),
      .init("last optime", meaning: "the timestamp and the term of its newest oplog entry"),
      .init("commit point", meaning: "the newest entry that it knows to be on a majority"),
    ]
    let rows = members.map {
      FigureTable.Row(
        [$0.name, $0.set, $0.state, $0.term, $0.last, $0.commitPoint],
        role: $0.state == "PRIMARY" ? .accent : .plain, item: $0.name)
    }
    let tables = [
      Figure.table(FigureTable(headings, rows: rows)), OplogRow.table(operations, nodes: "on"),
    ]
    return .panel(
      Figure.Panel(
        title: "replication", subject: "doc", facts: [concern], body: .stack(tables), claim: claim,
        participants: members.map(\.name)))
  }
}

/// `\view doc.rollback`: the operations that members have rolled back.
struct RollbackViewModel: ViewModel {
  static let shownCountMax = 20

  var operationCount: Int
  var operations: [OplogRow]

  var claim: Claim? {
    let words =
      operationCount == 0
      ? "no member has rolled back a write"
      : "these writes had not reached a majority when a new primary was elected"
    return Claim(words, .observation)
  }

  func figure() -> Figure {
    let table = OplogRow.table(
      operations, nodes: "rolled back on", omittedCount: operationCount - operations.count)
    return .panel(
      Figure.Panel(
        title: "rollback", subject: "doc", facts: [counted(operationCount, "operation")],
        body: table, claim: claim))
  }
}

/// `\view doc.shards`: the chunks of the sharded collections.
struct ChunksViewModel: ViewModel {
  struct Row: Equatable, Sendable {
    var collection: String
    var key: String
    var shard: String
    var ranges: String
    /// The shard's document count; nil while all of its members are down.
    var documentCount: Int?
  }

  var rows: [Row]

  var claim: Claim? {
    let words =
      rows.isEmpty
      ? "all collections are on the primary shard rs0; sh.shardCollection() distributes one"
      : "a query without the shard key goes to every shard that has a chunk"
    return Claim(words, .observation)
  }

  func figure() -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("collection"), .init("shard key"), .init("shard"), .init("chunks"),
      .init("documents", alignsRight: true),
    ]
    let body = rows.map { row in
      FigureTable.Row([
        row.collection, row.key, row.shard, row.ranges, row.documentCount.map { "\($0)" } ?? "?",
      ])
    }
    return .panel(
      Figure.Panel(
        title: "shards", subject: "doc", body: .table(FigureTable(headings, rows: body)),
        claim: claim))
  }
}
