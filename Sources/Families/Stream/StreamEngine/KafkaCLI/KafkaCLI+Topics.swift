import EngineAPI
import RegularExpressions

/// `kafka-topics`, `kafka-get-offsets` and `kafka-delete-records`.
///
/// **Source:** Kafka 3.7's `TopicCommand`, `GetOffsetShell` and `DeleteRecordsCommand`.
extension KafkaCLI {
  func topics() throws(EngineError) -> Outcome {
    let showsInternal = !options.has("--exclude-internal")
    switch options.action {
    case "--list":
      return lines(try topics(matching: options["--topic"], showsInternal).map(\.name))
    case "--describe":
      let metadata = visibleMetadata
      return lines(try describedTopics(showsInternal).flatMap { description(of: $0, metadata) })
    case "--create":
      if options.has("--replica-assignment"),
        let other = ["--partitions", "--replication-factor"].first(where: options.has)
      {
        throw .usage("Option --replica-assignment can't be used with \(other)")
      }
      return try run(
        "topic.create", on: try options.required("--topic"),
        try topicArguments() + renamed("--if-not-exists", to: "if-not-exists"))
    default: return try changeTopics()
    }
  }

  private func topicArguments() throws(EngineError) -> [String] {
    let names: KeyValuePairs<String, String> = [
      "--partitions": "partitions", "--replication-factor": "replication.factor",
      "--replica-assignment": "replica.assignment",
    ]
    return try topicSettings(options.all("--config")) + names.flatMap { renamed($0, to: $1) }
  }

  /// Alters or deletes the topics that `--topic` selects. A pattern skips the internal topics.
  private func changeTopics() throws(EngineError) -> Outcome {
    let pattern = try options.required("--topic")
    let arguments = try topicArguments()
    let topics = try topics(
      matching: pattern, broker.topics[pattern] != nil, mustExist: !options.has("--if-exists"))
    guard !topics.isEmpty else { return .tag("", notices: ["there is no topic '\(pattern)'"]) }
    let isDeleting = options.action == "--delete"
    // Validate all topics first, so that the command fails before any topic is changed.
    for topic in topics {
      if isDeleting { try session.engine.checkDeletion(of: topic) }
      if let count = try options.number("--partitions") { try topic.checkGrowth(to: count) }
    }
    var (tags, notices) = ([String](), [Notice]())
    for topic in topics {
      let outcome = try run(isDeleting ? "topic.delete" : "topic.alter", on: topic.name, arguments)
      guard case .tag(let tag, let own) = outcome else { continue }
      tags.append(tag)
      notices = own
    }
    return .tag(tags.joined(separator: " "), notices: notices)
  }

  /// Refuses a setting that the command would read as one of its own options.
  func topicSettings(_ settings: [String]) throws(EngineError) -> [String] {
    for name in try KafkaCLIOptions.pairs(in: settings).keys.sorted()
    where TopicKeys.key(named: name) == nil {
      throw .invalidConfiguration(
        "Unknown topic config name: \(name)",
        hint: NearestName.hint(name, among: TopicKeys.all.map(\.name)))
    }
    return settings
  }

  /// Returns the topic with this name, or else the topics that match it as a regular expression;
  /// all topics for nil.
  func topics(matching pattern: String?, _ includesInternal: Bool, mustExist: Bool = false)
    throws(EngineError) -> [StreamTopic]
  {
    let broker = session.describedBroker
    let all = broker.sortedTopics.filter { includesInternal || !$0.isInternal }
    guard let pattern else { return all }
    if let topic = broker.topics[pattern] {
      return includesInternal || !topic.isInternal ? [topic] : []
    }
    let alternatives = String(pattern.map { $0 == "," ? "|" : $0 })
    var found: [StreamTopic] = []
    do throws(RegularExpressionError) {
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

  /// `--topic-id` takes precedence over `--topic`, unless it is the zero UUID.
  private func describedTopics(_ showsInternal: Bool) throws(EngineError) -> [StreamTopic] {
    let mustExist = !options.has("--if-exists")
    guard let id = options["--topic-id"], id != String(repeating: "A", count: 22) else {
      return try topics(matching: options["--topic"], showsInternal, mustExist: mustExist)
    }
    let found = try topics(matching: nil, showsInternal).filter { $0.id.description == id }
    if found.isEmpty, mustExist { throw .unknownTopicID(id) }
    return found
  }

  // MARK: - kafka-get-offsets

  func getOffsets() throws(EngineError) -> Outcome {
    let text = options["--time"] ?? "latest"
    let names = [
      "latest": OffsetTimestamp.latest, "earliest": OffsetTimestamp.earliest,
      "max-timestamp": OffsetTimestamp.maxTimestamp,
    ]
    guard let time = names[text] ?? Int64(text), time >= OffsetTimestamp.maxTimestamp else {
      throw .usage(
        "Option --time requires latest, -1, earliest, -2, max-timestamp, -3 or a timestamp, "
          + "not '\(text)'")
    }
    var result: [String] = []
    for log in try selectedPartitions() {
      guard let found = try log.offset(at: time) else { continue }
      result.append("\(log.name.topic):\(log.id.partition):\(found.offset)")
    }
    return lines(result)
  }

  private func selectedPartitions() throws(EngineError) -> [PartitionLog] {
    let includesInternal = !options.has("--exclude-internal-topics")
    guard let rules = options["--topic-partitions"] else {
      let numbers = options["--partitions"]?.split(separator: ",").map { Int($0) }
      if numbers?.contains(nil) == true {
        throw .usage("Option --partitions requires partition numbers separated by commas")
      }
      return try topics(matching: options["--topic"], includesInternal, mustExist: true)
        .flatMap(\.partitions).filter { numbers?.contains($0.id.partition) != false }
    }
    var selected: Set<TopicPartition> = []
    for rule in rules.split(separator: ",") {
      let sides = rule.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
      let numbers = try Self.partitionRange(sides.count > 1 ? sides[1] : "")
      let pattern = sides[0].isEmpty ? nil : String(sides[0])
      for log in try topics(matching: pattern, includesInternal).flatMap(\.partitions)
      where numbers.contains(log.id.partition) {
        selected.insert(log.name)
      }
    }
    if selected.isEmpty {
      throw .usage("Could not match any topic-partitions with the specified filters")
    }
    return selected.sorted().compactMap(broker.existingPartition)
  }

  /// Parses `2`, `1-3`, `1-` or `-3`, with an exclusive upper bound. An empty string selects all
  /// partitions.
  private static func partitionRange(_ text: Substring) throws(EngineError) -> Range<Int> {
    let sides = text.split(separator: "-", maxSplits: 1, omittingEmptySubsequences: false)
    let numbers = sides.map { UInt32($0).map { Int($0) } }
    guard zip(sides, numbers).allSatisfy({ $0.isEmpty || $1 != nil }) else {
      throw .usage("Invalid partition or range of partitions: '\(text.prefix(60))'")
    }
    let first = numbers[0] ?? 0
    let end = sides.count > 1 ? numbers[1] : numbers[0].map { $0 + 1 }
    return first..<max(first, end ?? .max)
  }

  // MARK: - kafka-delete-records

  /// Unlike Kafka's tool, it deletes nothing unless every entry is valid.
  func deleteRecords() throws(EngineError) -> Outcome {
    var plan: [(log: PartitionLog, offset: Int64)] = []
    var seen: Set<TopicPartition> = []
    for item in try list("partitions", in: "--offset-json-file") {
      let log = try broker.partition(try Self.partition(in: item))
      guard case .number(let digits)? = item["offset"], let offset = Int64(digits) else {
        throw .usage(#"each partition needs an "offset"; -1 stands for the high watermark"#)
      }
      guard seen.insert(log.name).inserted else {
        throw .usage("Offset json file contains duplicate topic partitions: \(log.name)")
      }
      guard offset >= -1, offset <= (try log.readableEnd()) else {
        throw .offsetOutOfRange(offset, in: log)
      }
      plan.append((log, offset))
    }
    var result = ["Executing records delete operation", "Records delete operation completed:"]
    for (log, offset) in plan {
      try broker.deleteRecords(before: offset, in: log)
      result.append("partition: \(log.name)\tlow_watermark: \(log.startOffset)")
    }
    return lines(result)
  }
}
