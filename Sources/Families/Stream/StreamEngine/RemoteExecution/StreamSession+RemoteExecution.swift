import EngineAPI

/// Runs commands against a real Kafka cluster. Only those without client state are supported: topic
/// administration, producing, reading, and committed offsets.
extension StreamSession: RemoteExecution {
  private typealias Handler = @Sendable (RelayedCluster, Call) throws(EngineError) -> Outcome

  private static let handlers: KeyValuePairs<String, Handler> = [
    "topic.create": { cluster, call throws(EngineError) in try cluster.createTopic(call) },
    "topic.list": { cluster, call throws(EngineError) in try cluster.listTopics(call) },
    "topic.describe": { cluster, call throws(EngineError) in try cluster.describeTopics(call) },
    "topic.alter": { cluster, call throws(EngineError) in try cluster.alterTopic(call) },
    "topic.delete": { cluster, call throws(EngineError) in try cluster.deleteTopic(call) },
    "produce": { cluster, call throws(EngineError) in try cluster.produce(call) },
    "consume": { cluster, call throws(EngineError) in try cluster.consume(call) },
    "group.list": { cluster, _ throws(EngineError) in try cluster.listGroups() },
    "group.describe": { cluster, call throws(EngineError) in try cluster.describeGroup(call) },
    "group.delete": { cluster, call throws(EngineError) in try cluster.deleteGroup(call) },
  ]
  /// Commands that run locally and need no broker.
  private static let localCommands = ["murmur2", "partition", "assign"]

  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    let text = StatementScanner.body(of: statement.withUnsafeBufferPointer { Array($0) })
    guard !text.isEmpty else { return .tag("", notices: []) }
    guard !StatementScanner.isQuery(text) else { throw Self.notRelayed("a query") }
    guard try KafkaCLILine(text) == nil else { throw Self.notRelayed("a line for Kafka's tools") }
    return try relay(try call(try WordSplitter.words(of: text), text: text), to: server)
  }

  func relay(words: [[UInt8]], to server: any RemoteServer) throws(EngineError) -> Outcome {
    try relay(try call(words.map { Word(bytes: $0) }, text: []), to: server)
  }

  private func relay(_ call: Call, to server: any RemoteServer) throws(EngineError) -> Outcome {
    if Self.localCommands.contains(call.command.name) { return try call.command.run(call) }
    guard let handler = Self.handlers.first(where: { $0.key == call.command.name })?.value else {
      throw Self.notRelayed("'\(call.command.displayName)'")
    }
    if call.arguments.option(TopicCommands.replicaAssignment) != nil {
      throw .builtInOnly("\(TopicCommands.replicaAssignment)=")
    }
    if ["produce", "consume"].contains(call.command.name) {
      let honored = [ClientKeys.offsetReset.name, ClientKeys.isolation.name]
      for key in call.command.settings where !honored.contains(key.name) {
        guard let value = call.arguments.text(key.name) else { continue }
        // Requests to a real broker always use `acks=all`.
        if key.name == ClientKeys.acks.name, ["all", "-1"].contains(value) { continue }
        throw .builtInOnly("\(key.name)=")
      }
    }
    return try handler(try RelayedCluster(server), call)
  }

  private static func notRelayed(_ what: String) -> EngineError {
    let names = handlers.map { String($0.key.map { $0 == "." ? " " : $0 }) }
    return .builtInOnly(what, hint: "A real broker accepts: \(names.joined(separator: ", ")).")
  }
}
