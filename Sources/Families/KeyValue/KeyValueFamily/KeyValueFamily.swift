import EngineHost
import ChangeCapture
import EngineAPI
import Experiments
import KeyValueEngine
import RESPWire
import Samples
import Topologies
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var keyValueFamily: Family {
  keyValueEngineFamily
    .adding { respWire }
    .adding { ServerViews.redis }
    .adding { respMonitoring(isCommand: CommandText.isCommand) }
    .adding { respRaces }
    .adding { MeterSupport { engine, _ in keyValueWork(of: engine) } }
    .adding { ReplicationSupport.redis }
    .adding { ClusterSupport.redis }
    .adding { RingSupport.dynamo }
    .adding { ShardingSupport { _ in KeyValueRouter() } }
    .adding { KeyValueSample() as any SampleWriter }
    .adding { activitySupport }
    .adding { ChangeCaptureSupport(target: KeyValueTarget()) }
    .adding { ShakeSupport.redis }
    .adding { LoadSupport.redis }
    .adding { RaceSupport.redis }
    .adding {
      OutcomeSupport(conflictCodes: ["EXECABORT"], routingCodes: ["CROSSSLOT", "MOVED", "ASK"])
    }
    .adding { OwnMemoryLimit(setting: "maxmemory") }
    .adding { shellSupport }
    .adding { faultSupport }
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  shell.isTypo = { $0.isSyntaxOrName && !["MOVED", "ASK"].contains($0.code) }
  shell.terminalTool = { statement in
    let name = statement.prefix(11).prefix { !$0.isWhitespace }.uppercased()
    guard ["SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE"].contains(name) else { return nil }
    return .listener(poll: nil, stop: name.dropLast("SUBSCRIBE".count) + "UNSUBSCRIBE")
  }
  shell.hasWordStatements = true
  shell.acceptsAnyBytes = true
  shell.variableSites = { text, _ in
    WordSyntax(
      .escaped, enclosures: [.init("'", "'", escaping: "'"), .doubleQuotes], rules: [.endsWithLine]
    ).sites(in: WordSyntax.body(of: text))
  }
  shell.example = "SET greeting hello"
  shell.firstWrite = "SET a 1"
  shell.clientPrograms = ["redis-cli**", "valkey-cli**"]
  for policy in ["always", "everysec", "no"] {
    shell.namedSettings["appendfsync \(policy)"] = "CONFIG SET appendfsync \(policy)"
  }
  shell.equivalents = [
    .listTables: "KEYS *", .listDatabases: "INFO keyspace", .showSchema: "KEYS *",
    .describeTable: "TYPE *", .showColumns: "TYPE *", .useDatabase: "SELECT 1",
    .findDocuments: "GET *", .insertDocuments: "SET * VALUE", .otherSelect: .inNativeFamily,
    .setKey: .native,
  ]
  return shell
}()

private let faultSupport = FaultSupport(
  messages: [
    "LOADING": "LOADING Redis is loading the dataset in memory",
    "BUSY":
      "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.",
    "OOM": "OOM command not allowed when used memory > 'maxmemory'.",
    "READONLY": "READONLY You can't write against a read only replica.",
  ], writeWords: ["publish", "spublish"], listenWords: ["subscribe", "psubscribe", "ssubscribe"],
  hasExpiryTimer: true,
  isCode: { $0.first?.isLetter == true },
  possibleErrors: { commandsDuringLoading.contains($0.operation) ? [] : ["LOADING"] },
  // A command without its arguments makes the next EXEC fail.
  abort: { $0 == "exec" ? "DISCARD" : "GET" })

/// The commands that Redis accepts while it loads its data.
private let commandsDuringLoading: Set = [
  "acl", "auth", "config", "debug", "discard", "echo", "exec", "info", "lastsave", "latency",
  "monitor", "multi", "psubscribe", "publish", "pubsub", "punsubscribe", "quit", "readwrite",
  "reset", "role", "select", "shutdown", "slowlog", "spublish", "ssubscribe", "subscribe",
  "sunsubscribe", "time", "unsubscribe", "unwatch", "watch",
]
