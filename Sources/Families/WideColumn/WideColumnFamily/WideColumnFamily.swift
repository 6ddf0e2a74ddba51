import CQLWire
import ChangeCapture
import EngineAPI
import Samples
import Topologies
import WideColumnEngine
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var wideColumnFamily: Family {
  wideColumnEngineFamily
    .adding { cqlWire }
    .adding {
      ServerViews([
        ServerView(Topic("cql.ring", "the nodes' tokens and primary ranges", pane: 1)) {
          (inspection, _) throws(EngineError) in .ring(of: "cql", try inspection.ringMembers())
        }
      ])
    }
    .adding { cqlMonitoring }
    .adding { MeterSupport { engine, _ in wideColumnWork(of: engine) } }
    .adding { ReplicationSupport.cassandra }
    .adding { RingSupport.cassandra }
    .adding { ShakeSupport.cassandra }
    .adding { LoadSupport.cassandra }
    .adding { RaceSupport.cassandra }
    .adding { WideColumnSample() as any SampleWriter }
    .adding { activitySupport }
    .adding { ChangeCaptureSupport(target: WideColumnTarget()) }
    .adding { shellSupport }
    .adding { faultSupport }
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  shell.tools = ["nodetool"]
  // A name could begin a function call, so the parser fails only at the token after it.
  shell.quotedValueSite = { $0.category == .syntax ? .beforeError : nil }
  shell.variableSites = { text, session in
    let all = session.promptSupport?.tokens(in: VariableSite.lexable(text)) ?? []
    var tokens = all.filter { $0.kind != .comment }.map(\.range)
    if let first = tokens.first, text[first].map(ASCII.lowercased) == Array("copy".utf8) {
      // Rows of data may follow the statement.
      tokens = Array(tokens.prefix { text[$0].first != UInt8(ascii: ";") })
    }
    return VariableSite.colons(among: tokens, in: text).map {
      VariableSite(tokens[$0].lowerBound, .doubled)
    }
  }
  shell.example = "DESCRIBE KEYSPACES;"
  // With one token for each node, a reader can follow the walk on the circle.
  for view in ["ring", "write"] { shell.viewTopologies[view] = "cluster nodes=4 tokens=1" }
  shell.clientPrograms = ["cqlsh**"]
  shell.typicalStatements = ["create keyspace **"]
  shell.hasFullGrammar = true
  let regional = ["local_one", "local_quorum", "each_quorum"]
  for level in ["any", "one", "two", "three", "quorum", "all"] + regional {
    shell.namedSettings[level] = "CONSISTENCY \(level.uppercased())"
    shell.impliedTopologies[level] = regional.contains(level) ? "cluster nodes=6 dcs=2" : "cluster"
  }
  for strategy in ["SizeTiered", "Leveled", "TimeWindow"] {
    shell.namedSettings["\(strategy.lowercased()) *"] =
      "ALTER TABLE * WITH compaction = {'class': '\(strategy)CompactionStrategy'}"
  }
  shell.equivalents = [
    .listTables: "DESCRIBE TABLES;", .listDatabases: "DESCRIBE KEYSPACES;",
    .showSchema: "DESCRIBE SCHEMA;", .showColumns: "DESCRIBE TABLE *;",
    .findDocuments: "SELECT * FROM *;", .insertDocuments: "INSERT INTO * (…) VALUES (…);",
  ]
  return shell
}()

private let faultSupport = FaultSupport(
  messages: [
    "Unavailable": "Cannot achieve consistency level QUORUM",
    "WriteTimeout": "Operation timed out - received only 0 responses.",
    "ReadTimeout": "Operation timed out - received only 0 responses.",
    "Overloaded": "Server is in overloaded state. Cannot accept more requests at this point",
  ], isCode: { CQLFailure.isName($0) },
  possibleErrors: { target in
    switch target.operation {
    case "insert", "update", "delete", "begin": ["Overloaded", "WriteTimeout"]
    case "select": ["Overloaded", "ReadTimeout"]
    default: ["Overloaded"]
    }
  },
  injection: { error, request in
    // Cassandra does not roll back the replicas that have applied a write.
    guard error.code.hasPrefix("WriteTimeout") || error.code.hasPrefix("WriteFailure") else {
      return nil
    }
    return .run(request) { _ in .failure(error) }
  })
