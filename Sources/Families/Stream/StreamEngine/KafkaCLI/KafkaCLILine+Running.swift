import EngineAPI

/// Implements the tools with Loupe's commands, and prints the results in each tool's format.
extension KafkaCLILine {
  func run(in session: StreamSession, isFollowing: Bool = false) throws(EngineError) -> Outcome {
    let shell = KafkaCLI(session: session, options: options, input: input, isFollowing: isFollowing)
    if options.action == "--help" { return shell.lines(tool.syntax.usage) }
    if options.action == "--version" { return shell.lines(["3.7.0 (emulated by Loupe)"]) }
    switch tool {
    case .topics: return try shell.topics()
    case .consoleProducer: return try shell.produce()
    case .consoleConsumer: return try shell.consume()
    case .consumerGroups: return try shell.groups()
    case .configs: return try shell.configs()
    case .getOffsets, .runClass: return try shell.getOffsets()
    case .transactions: return try shell.transactions()
    case .leaderElection: return try shell.electLeaders()
    case .reassignPartitions: return try shell.reassignPartitions()
    case .metadataQuorum: return try shell.describeQuorum()
    case .logDirectories: return try shell.describeDirectories()
    case .dumpLog: return try shell.dumpLog()
    case .producerTest, .consumerTest: return try shell.measure(isProducer: tool == .producerTest)
    case .deleteRecords: return try shell.deleteRecords()
    case .kcat, .kafkacat: return try KcatLine(shell: shell).run()
    }
  }
}

/// Executes one invocation of a Kafka command-line tool.
struct KafkaCLI {
  let session: StreamSession
  let options: KafkaCLIOptions
  let input: [[UInt8]]
  /// Whether it is the session's ``Follower``.
  let isFollowing: Bool

  var broker: Broker { session.engine.broker }

  static func unsupported(_ message: String, hint: String? = nil) -> EngineError {
    .kafka("UnsupportedOperationException", .unsupported, message, hint: hint)
  }

  /// Runs one of Loupe's stream commands.
  /// - Parameter name: a topic or group name, which is never parsed as an option.
  func run(_ command: String, on name: String? = nil, _ arguments: [String] = [])
    throws(EngineError) -> Outcome
  {
    let subject = name.map { [Word(bytes: Array($0.utf8), isQuoted: true)] } ?? []
    return try session.run(
      [Word(bytes: Array(command.utf8))] + subject + arguments.map { Word(bytes: Array($0.utf8)) })
  }

  /// Translates a tool's option, if given, to an option of a Loupe command.
  func renamed(_ option: String, to name: String) -> [String] {
    options.all(option).map { $0.isEmpty ? name : "\(name)=\($0)" }
  }

  func lines(_ lines: [String], notices: [Notice] = []) -> Outcome {
    .rows(LineRows(lines, notices: notices))
  }

  // MARK: - Transactions and performance

  func transactions() throws(EngineError) -> Outcome {
    switch options.action {
    case "list": return try run("transaction.list")
    case "describe":
      return try run("transaction.describe", on: try options.required("--transactional-id"))
    default:
      let partition = try options.number("--partition") ?? 0
      return try run("log.producers", on: "\(try options.required("--topic"))/\(partition)")
    }
  }

  func measure(isProducer: Bool) throws(EngineError) -> Outcome {
    let topic = try options.required("--topic")
    let count = renamed("--num-records", to: "records") + renamed("--messages", to: "records")
    guard isProducer else { return try run("perf.consume", on: topic, count) }
    guard try options.number("--throughput", atLeast: -1) ?? -1 == -1 else {
      throw Self.unsupported("Throttling is not supported", hint: "Use --throughput -1.")
    }
    let pairs = try KafkaCLIOptions.pairs(in: options.all("--producer-props") + options.words)
    let settings = try Self.honored(pairs, among: ProduceCommands.settings)
    return try run(
      "perf.produce", on: topic,
      count + renamed("--record-size", to: "size")
        + settings.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" })
  }
}
