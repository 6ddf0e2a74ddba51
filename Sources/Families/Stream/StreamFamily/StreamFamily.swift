import ChangeCapture
import EngineAPI
import KafkaWire
import Samples
import StreamEngine
import Topologies
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var streamFamily: Family {
  streamEngineFamily
    .adding { kafkaWire }
    .adding { kafkaMonitoring }
    .adding { ReplicationSupport.kafka }
    .adding { ClusterSupport.kafka }
    .adding { ShakeSupport.kafka }
    .adding { LoadSupport.kafka }
    .adding { ShardingSupport(assignsPartitions: true) { _ in StreamRouter() } }
    .adding { StreamSample() as any SampleWriter }
    .adding { activitySupport }
    .adding { ChangeCaptureSupport(log: { ChangeTopic(name: $0, source: $1) }) }
    .adding { shellSupport }
    .adding { faultSupport }
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  shell.variableSites = { text, _ in
    let comment = WordSyntax.Enclosure("--", "\n")
    let body = WordSyntax.body(of: text, comments: [comment, .init("#", "\n")])
    let syntax =
      isStreamQuery(Array(body))
      ? WordSyntax(
        .doubled, enclosures: [.singleQuotes, .init("\"", "\""), .init("`", "`"), comment])
      : WordSyntax(.escaped, rules: [.embedsJSON, .hasEscapes, .endsWithLine])
    return syntax.sites(in: body)
  }
  shell.example = "produce events hello"
  shell.equivalents = [
    .listTables: "topic list", .showSchema: "topic describe", .describeTable: "topic describe *",
  ]
  shell.importsMessages = true
  for acks in ["0", "1", "all", "-1"] {
    shell.namedSettings["acks \(acks)"] = "set acks=\(acks)"
    shell.impliedTopologies["acks \(acks)"] = "cluster"
  }
  return shell
}()

private let faultSupport = FaultSupport(
  isCode: { $0 == "-1" || DriverError.code(EngineError($0, .usage, "")) != -1 },
  retryableCode: { operation in
    switch operation {
    case "produce": "NOT_LEADER_OR_FOLLOWER"
    case "offsetcommit", "txnoffsetcommit", "endtxn": "COORDINATOR_LOAD_IN_PROGRESS"
    default: nil
    }
  })
