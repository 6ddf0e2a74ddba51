import EngineAPI
import RegularExpressions

/// `kafka-topics`, `kafka-configs` and `kafka-get-offsets`.
extension KafkaCLI {
  func topics() throws(EngineError) -> Outcome {
    let showsInternal = !options.has("--exclude-internal")
    if options.action == "--list" {
      return lines(try matchingTopics(showsInternal: showsInternal).map(\.name))
    }
    if options.action == "--describe" {
      let topics = try matchingTopics(
        showsInternal: showsInternal, mustExist: !options.has("--if-exists"))
      return lines(topics.flatMap(description))
    }
    let topic = try options.required("--topic")
    let settings =
      try topicSettings(options.all("--config")) + renamed("--partitions", to: "partitions")
    switch options.action {
    case "--create":
      return try run(
        "topic.create", on: topic,
        settings + renamed("--replication-factor", to: "replication.factor")
          + renamed("--if-not-exists", to: "if-not-exists"))
    case "--alter":
      if options.has("--if-exists"), broker.topics[topic] == nil {
        return .tag("", notices: ["there is no topic '\(topic)'"])
      }
      return try run("topic.alter", on: topic, settings)
    default: return try run("topic.delete", on: topic, renamed("--if-exists", to: "if-exists"))
    }
  }

  /// Refuses a setting that the command would read as one of its own options.
  private func topicSettings(_ settings: [String]) throws(EngineError) -> [String] {
    for name in try KafkaCLIOptions.pairs(in: settings).keys.sorted()
    where TopicKeys.key(named: name) == nil {
      throw .kafka(
        "InvalidConfigurationException", .constraint, "Unknown topic config name: \(name)",
        hint: NearestName.hint(name, among: TopicKeys.all.map(\.name)))
    }
    return settings
  }

  /// The topics that `--topic` selects, by name or as a regular expression; all without it.
  private func matchingTopics(showsInternal: Bool, mustExist: Bool = false) throws(EngineError)
    -> [StreamTopic]
  {
    let all = broker.sortedTopics.filter { showsInternal || !$0.isInternal }
    guard let pattern = options["--topic"] else { return all }
    if let topic = broker.topics[pattern] {
      return showsInternal || !topic.isInternal ? [topic] : []
    }
    let alternatives = String(pattern.map { $0 == "," ? "|" : $0 })
    var found: [StreamTopic] = []
    do throws(RegularExpressionFault) {
      let expression = try PCREPattern(alternatives, .java, matchesWhole: true)
      for topic in all
      where try expression.hasMatch(in: topic.name, budget: broker.environment.budget) {
        found.append(topic)
      }
    } catch {
      try broker.environment.budget.checkLimits()
      throw .usage("\(pattern.prefix(60)) is an invalid regex: \(error.message)")
    }
    if found.isEmpty, mustExist { _ = try broker.topic(pattern) }
    return found
  }

  private func description(of topic: StreamTopic) -> [String] {
    if let gateway = broker.gateway { return description(of: topic, in: gateway) }
    let places = session.replicaPlaces
    let configuration = topic.settings.configuration
    func list(_ nodes: [Int]) -> String { nodes.map { "\($0)" }.joined(separator: ",") }
    let summary =
      "Topic: \(topic.name)\tTopicId: \(topic.id)\tPartitionCount: \(topic.partitions.count)\t"
      + "ReplicationFactor: \(places.all.count)\tConfigs: \(configuration.description)"
    if options.has("--topics-with-overrides") { return configuration.isEmpty ? [] : [summary] }
    let partitions = topic.partitions.indices.map { number in
      "\tTopic: \(topic.name)\tPartition: \(number)\tLeader: \(places.leader)\t"
        + "Replicas: \(list(places.all))\tIsr: \(list(places.inSync))"
    }
    let (inSync, needed) = (
      places.inSync.count, topic.settings.effective.number(TopicKeys.minInSyncReplicas)
    )
    // The node that runs the statement leads every partition, so none is unavailable.
    let filters: KeyValuePairs<String, Bool> = [
      "--unavailable-partitions": false, "--under-replicated-partitions": inSync < places.all.count,
      "--under-min-isr-partitions": inSync < needed, "--at-min-isr-partitions": inSync == needed,
    ]
    let given = filters.filter { options.has($0.key) }
    if given.isEmpty { return [summary] + partitions }
    return given.contains(where: \.value) ? partitions : []
  }

  // MARK: - kafka-configs

  func configs() throws(EngineError) -> Outcome {
    let type = options["--entity-type"] ?? (options.has("--topic") ? "topics" : "brokers")
    guard type == "topics" || type == "brokers" && !options.has("--topic") else {
      throw Self.unsupported("there are no settings of \(type) here")
    }
    let changes = changedSettings()
    let isAlter = options.action == "--alter"
    if isAlter, changes.isEmpty {
      throw .usage("At least one of --add-config or --delete-config must be specified with --alter")
    }
    guard type == "topics" else { return try run("broker", changes) }
    let name = try options.required(options.has("--topic") ? "--topic" : "--entity-name")
    if isAlter {
      _ = try run("topic.alter", on: name, try topicSettings(changes))
      return lines(["Completed updating config for topic \(name)."])
    }
    let configuration = try broker.topic(name).settings.configuration
    let showsAll = options.has("--all")
    let settings =
      showsAll
      ? TopicKeys.all.map { (name: $0.name, value: configuration.text($0)) } : configuration.sorted
    return lines(
      ["\(showsAll ? "All" : "Dynamic") configs for topic \(name) are:"]
        + settings.map { "  \($0.name)=\($0.value) sensitive=false" })
  }

  /// `--add-config a=b,c=[d,e] --delete-config f`
  private func changedSettings() -> [String] {
    var settings: [String] = []
    for text in options.all("--add-config") {
      var depth = 0
      for part in text.split(
        omittingEmptySubsequences: true,
        whereSeparator: { letter in
          if letter == "[" { depth += 1 }
          if letter == "]" { depth -= 1 }
          return letter == "," && depth == 0
        })
      {
        settings.append(String(part.filter { $0 != "[" && $0 != "]" }))
      }
    }
    let deleted = options.all("--delete-config").flatMap { $0.split(separator: ",") }
    return settings + deleted.map { "\($0)=" }
  }

  // MARK: - kafka-get-offsets

  func getOffsets() throws(EngineError) -> Outcome {
    let topics = try matchingTopics(
      showsInternal: !options.has("--exclude-internal-topics"), mustExist: true)
    let text = options["--time"] ?? "latest"
    guard let time = Int64(["latest": "-1", "earliest": "-2"][text] ?? text), time >= -2 else {
      throw .usage("Option --time requires latest, -1, earliest, -2 or a timestamp, not '\(text)'")
    }
    let numbers = options["--partitions"]?.split(separator: ",").map { Int($0) }
    if numbers?.contains(nil) == true {
      throw .usage("Option --partitions requires partition numbers separated by commas")
    }
    var result: [String] = []
    for log in topics.flatMap(\.partitions) where numbers?.contains(log.place.partition) != false {
      let end = try log.readableEnd()
      let offset: Int64 =
        switch time {
        case -1: end
        case -2: log.startOffset
        default: try log.find(timestamp: time)?.offset ?? end
        }
      result.append("\(log.name.topic):\(log.place.partition):\(offset)")
    }
    return lines(result)
  }
}
