import EngineAPI

/// `kafka-configs`, for topics and brokers.
///
/// **Source:** Kafka 3.7's `ConfigCommand`.
extension KafkaCLI {
  func configs() throws(EngineError) -> Outcome {
    let type = options["--entity-type"] ?? (options.has("--topic") ? "topics" : "brokers")
    guard type == "topics" || type == "brokers" && !options.has("--topic") else {
      throw Self.unsupported("Only the entity types topics and brokers are supported")
    }
    if type == "topics", options.has("--entity-default") {
      throw .usage("--entity-default must not be specified with --entity-type topics")
    }
    let name = options["--topic"] ?? options["--broker"] ?? options["--entity-name"]
    guard options.action == "--alter" else {
      return lines(type == "topics" ? try describeTopics(name) : try describeBrokers(name))
    }
    let changes = changedSettings()
    guard !changes.isEmpty else {
      throw .usage("At least one of --add-config or --delete-config must be specified with --alter")
    }
    guard type == "topics" else { return try alterBroker(name, changes) }
    guard let name else { throw .usage("an entity name must be specified with --alter of topics") }
    let outcome = try run("topic.alter", on: name, try topicSettings(changes))
    let notices: [Notice] = if case .tag(_, let notices) = outcome { notices } else { [] }
    return lines(["Completed updating config for topic \(name)."], notices: notices)
  }

  private func describeTopics(_ name: String?) throws(EngineError) -> [String] {
    let broker = session.describedBroker
    let topics = if let name { [try broker.topic(name)] } else { broker.sortedTopics }
    return topics.flatMap { topic in
      description(of: "topic \(topic.name)", broker.entries(of: topic), dynamicSource: .topic)
    }
  }

  private func describeBrokers(_ name: String?) throws(EngineError) -> [String] {
    if options.has("--entity-default") || options.has("--broker-defaults") {
      return ["Default configs for brokers in the cluster are:"]
        + Self.lines(of: session.brokerEntries(of: nil))
    }
    let nodes = if let name { [try node(named: name)] } else { session.liveNodes }
    return nodes.flatMap { node in
      description(of: "broker \(node + 1)", session.brokerEntries(of: node), dynamicSource: .broker)
    }
  }

  /// Outside a cluster, any broker ID refers to this broker, as does any `--bootstrap-server`.
  private func node(named name: String) throws(EngineError) -> Int {
    let own = session.replicaNodes.leader - 1
    return broker.gateway == nil && Int32(name) != nil ? own : try session.node(named: name) ?? own
  }

  private func alterBroker(_ name: String?, _ settings: [String]) throws(EngineError) -> Outcome {
    var subject = "default config for brokers in the cluster"
    if let name { subject = "config for broker \(try node(named: name) + 1)" }
    let fields = try KafkaCLIOptions.pairs(in: settings).sorted { $0.key < $1.key }.map {
      MessageFields(["name": .text($0.key), "value": $0.value.isEmpty ? .null : .text($0.value)])
    }
    let changes = try ConfigurationMessages.changes(fields, of: .broker)
    try session.configureBroker(changes, isDynamicOnly: true)
    return lines(
      ["Completed updating \(subject)."],
      notices: TopicCommands.notices(changes, BrokerKeys.all, session))
  }

  private func description(
    of entity: String, _ entries: [ConfigurationEntry], dynamicSource: ConfigurationEntry.Source
  ) -> [String] {
    let showsAll = options.has("--all")
    return ["\(showsAll ? "All" : "Dynamic") configs for \(entity) are:"]
      + Self.lines(of: entries.filter { showsAll || $0.source == dynamicSource })
  }

  private static func lines(of entries: [ConfigurationEntry]) -> [String] {
    entries.sorted { $0.key.name < $1.key.name }.map { entry in
      let synonyms = entry.synonyms.map { "\($0.source.name):\($0.name)=\($0.value)" }
      return "  \(entry.key.name)=\(entry.value ?? "null") sensitive=\(entry.key.kind == .password)"
        + " synonyms={\(synonyms.joined(separator: ", "))}"
    }
  }

  /// Parses `--add-config a=b,c=[d,e] --delete-config f` into setting arguments.
  private func changedSettings() -> [String] {
    var settings: [String] = []
    for text in options.all("--add-config") {
      var depth = 0
      let parts = text.split { letter in
        if letter == "[" { depth += 1 }
        if letter == "]" { depth -= 1 }
        return letter == "," && depth == 0
      }
      settings += parts.map { String($0.filter { $0 != "[" && $0 != "]" }) }
    }
    let deleted = options.all("--delete-config").flatMap { $0.split(separator: ",") }
    return settings + deleted.map { "\($0)=" }
  }
}
