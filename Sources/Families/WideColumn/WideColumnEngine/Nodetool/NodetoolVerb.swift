import EngineAPI

/// The commands of Cassandra's `nodetool` that Loupe accepts at the prompt.
package enum NodetoolVerb: String, CaseIterable, Sendable {
  case status, ring
  case getEndpoints = "getendpoints"
  case describeCluster = "describecluster"
  case info, version
  case tableStats = "tablestats"
  case tableHistograms = "tablehistograms"
  case getSSTables = "getsstables"
  case compactionStats = "compactionstats"
  case compactionHistory = "compactionhistory"
  case flush, compact, repair, cleanup, help

  /// Whether its arguments are a keyspace, a table and a partition key.
  var takesKey: Bool { self == .getEndpoints || self == .getSSTables }

  var syntax: String {
    switch self {
    case .status, .ring: "[KEYSPACE]"
    case .getEndpoints, .getSSTables: "KEYSPACE TABLE KEY"
    case .describeCluster, .version, .compactionStats, .compactionHistory: ""
    case .info: "[-T]"
    case .tableStats: "[-H] [KEYSPACE[.TABLE]…]"
    case .tableHistograms: "[KEYSPACE TABLE | KEYSPACE.TABLE]"
    case .flush, .compact, .cleanup: "[KEYSPACE [TABLE…]]"
    case .repair: "[-pr] [-full] [KEYSPACE [TABLE…]]"
    case .help: "[COMMAND]"
    }
  }

  var argumentCounts: ClosedRange<Int> {
    switch self {
    case .status, .ring, .help: 0...1
    case .getEndpoints, .getSSTables: 3...3
    case .describeCluster, .info, .version, .compactionStats, .compactionHistory: 0...0
    case .tableHistograms: 0...2
    case .tableStats, .flush, .compact, .repair, .cleanup: 0...Int.max
    }
  }

  var summary: String {
    switch self {
    case .status: "Shows each node's state, load and share of the data."
    case .ring: "Lists the tokens in ring order with their nodes."
    case .getEndpoints: "Lists the replicas of a partition key (a:b if composite)."
    case .describeCluster: "Shows schema versions, node counts and replication."
    case .info: "Shows this node's ID, load, uptime, cache and tokens."
    case .version: "Shows the Cassandra version that Loupe reports."
    case .tableStats: "Shows SSTables, memtables, reads and writes per table."
    case .tableHistograms: "Shows SSTables per read, partition sizes and cell counts."
    case .getSSTables: "Lists the SSTables that contain a partition key."
    case .compactionStats: "Shows pending and running compactions."
    case .compactionHistory: "Lists the compactions since startup."
    case .flush: "Writes this node's memtables to SSTables."
    case .compact: "Merges this node's SSTables and purges old tombstones."
    case .repair: "Compares replicas by Merkle trees and streams differences."
    case .cleanup: "Removes the data that this node no longer replicates."
    case .help: "Lists the commands, or shows the syntax of one."
    }
  }

  var usage: String { "nodetool \(rawValue)" + (syntax.isEmpty ? "" : " \(syntax)") }

  /// Also accepts the older names `cfstats` and `cfhistograms`.
  init?(word: String) {
    let name = word.lowercased()
    self.init(rawValue: name.hasPrefix("cf") ? "table" + name.dropFirst(2) : name)
  }

  static func named(_ name: String) throws(EngineError) -> NodetoolVerb {
    if let verb = NodetoolVerb(word: name) { return verb }
    if let (message, hint) = refusal(of: name.lowercased()) {
      throw EngineError("unsupported", .unsupported, message, hint: hint)
    }
    guard !name.hasPrefix("-") else {
      throw EngineError(
        "usage", .usage, "nodetool takes no option '\(name)' before its command",
        hint: "To choose the node, write `cql@n2 nodetool …`.")
    }
    throw EngineError(
      "usage", .usage, "Loupe's nodetool has no command '\(name)'",
      hint: NearestName.hint(name, among: allCases.map(\.rawValue))
        ?? "`nodetool help` lists the commands.")
  }

  static var manualPages: [ManualPage] {
    let general = ManualPage(
      "nodetool", group: "cluster", syntax: allCases.map(\.rawValue).joined(separator: " | "),
      summary: "Administers the coordinator node; `cql@n2 nodetool …` chooses another. "
        + "Cassandra's nodetool is a separate program, and running it at the prompt is Loupe's own."
    )
    return [general]
      + allCases.map {
        ManualPage(
          "nodetool \($0.rawValue)", group: "cluster", syntax: $0.syntax, summary: $0.summary)
      }
  }
}
