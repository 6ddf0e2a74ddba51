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
    .adding { ServerViews.kafka }
    .adding { kafkaMonitoring }
    .adding { ReplicationSupport.kafka }
    .adding { ClusterSupport.kafka }
    .adding { ShakeSupport.kafka }
    .adding { LoadSupport.kafka }
    .adding { RaceSupport(atomicCommands: ["produce", "consume"]) }
    .adding { ShardingSupport(assignsPartitions: true) { _ in StreamRouter() } }
    .adding { StreamSample() as any SampleWriter }
    .adding { activitySupport }
    .adding { ChangeCaptureSupport(log: { ChangeTopic(name: $0, source: $1) }) }
    .adding { shellSupport }
    .adding { TopicExport.support }
    .adding { faultSupport }
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  shell.isTypo = { $0.isSyntaxOrName || $0.code == "IllegalArgumentException" }
  shell.tools = ["kafka-", "kcat", "kafkacat"]
  shell.terminalTool = { statement in
    switch KafkaTerminalTool(statement) {
    case .producer(let line): .producer(commandLine: line)
    case .consumer(let listener): .consumer(listener: listener)
    case .follower: .listener(poll: KafkaTerminalTool.poll, stop: KafkaTerminalTool.stop)
    case nil: nil
    }
  }
  shell.hasPolledTools = true
  shell.hasWordStatements = true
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
  shell.exportedColumns = exportedTopicColumns
  for acks in ["0", "1", "all", "-1"] {
    shell.namedSettings["acks \(acks)"] = "set acks=\(acks)"
    shell.impliedTopologies["acks \(acks)"] = "cluster"
  }
  return shell
}()

private let faultSupport = FaultSupport(
  isCode: {
    $0 == "-1" || $0 == "UNKNOWN_SERVER_ERROR"
      || DriverError.code(EngineError($0, .usage, "")) != -1
  },
  possibleErrors: { target in
    let acks = (target.request as? KafkaRequest)?.fields.integer("acks")
    switch target.operation {
    case "produce" where target.isOnCluster && acks == -1:
      return ["NOT_LEADER_OR_FOLLOWER", "REQUEST_TIMED_OUT"]
    case "produce", "fetch": return ["NOT_LEADER_OR_FOLLOWER"]
    case "offsetcommit", "txnoffsetcommit", "endtxn": return ["COORDINATOR_LOAD_IN_PROGRESS"]
    default: return []
    }
  },
  injection: { error, request in
    // The leader appends the records before it waits for its followers.
    let (timedOut, notEnoughReplicasAfterAppend): (Int16, Int16) = (7, 20)
    guard request.summary.operation == "Produce",
      [timedOut, notEnoughReplicasAfterAppend].contains(DriverError.code(error))
    else { return nil }
    return .run(request) { _ in .failure(error) }
  })
