import EngineAPI

/// A command's definition: its name, accepted arguments and implementation.
struct Command: Sendable {
  /// The dotted name, such as `topic.create`. Users can type a space instead of the dot.
  var name: String
  var facts: StatementFacts = []
  /// The argument syntax shown in help: `NAME [partitions=N]`.
  var syntax = ""
  var summary: String
  /// The section of the manual that lists the command.
  var group: String
  /// The names of the accepted `name=value` options.
  var options: [String] = []
  /// The settings that can be overridden for one statement.
  var settings: [ConfigurationKey] = []
  /// Boolean options that mean true when given without a value.
  var flags: [String] = []
  /// Options that may be given several times.
  var repeatable: [String] = []
  /// Whether words that are not options are free text, even if they contain `=`.
  var takesText = false
  /// Whether all words are positional, with no option parsing.
  var hasNoOptions = false
  /// The allowed number of positional arguments.
  var wordCount = 0...Int.max
  /// Whether the command is omitted from the manual.
  var isHidden = false
  var run: @Sendable (Call) throws(EngineError) -> Outcome

  /// The name with spaces instead of dots: `topic create`.
  var displayName: String { String(name.map { $0 == "." ? " " : $0 }) }

  var usage: String { syntax.isEmpty ? displayName : "\(displayName) \(syntax)" }

  var optionNames: [String] { options + flags + settings.map(\.name) }

  /// Whether the command accepts an option. `header.` accepts any header name as a suffix.
  func accepts(_ option: String) -> Bool {
    options.contains(option) || settings.contains { $0.name == option } || flags.contains(option)
      || option.hasPrefix("header.") && options.contains("header.")
  }

  var page: ManualPage {
    ManualPage(displayName, group: group, syntax: syntax, summary: summary)
  }
}

/// One invocation of a command: its arguments, session and engine.
struct Call {
  let engine: StreamEngine
  let session: StreamSession
  let command: Command
  let arguments: Arguments
  /// The statement text as typed; empty if the caller passed pre-split words.
  let text: [UInt8]

  var broker: Broker { engine.broker }
  var now: Int64 { engine.now }

  /// Returns a required positional argument.
  /// - Throws: `IllegalArgumentException` with the syntax if it is missing.
  func word(_ index: Int, _ name: String) throws(EngineError) -> Word {
    if let word = arguments[index] { return word }
    throw .usage("'\(command.displayName)' needs \(name)", syntax: command.usage)
  }

  /// Returns a setting from the statement's options, or else from the session.
  func setting(_ key: ConfigurationKey) throws(EngineError) -> String {
    guard let value = arguments.text(key.name) else { return session.configuration.text(key) }
    try key.check(value)
    return value
  }

  /// Returns the session's client settings with the statement's overrides applied.
  func settings(_ keys: [ConfigurationKey]) throws(EngineError) -> Configuration {
    var configuration = session.configuration
    for key in keys {
      guard let value = arguments.text(key.name) else { continue }
      try key.check(value)
      configuration.set(key.name, value)
    }
    return configuration
  }

  func topic(_ index: Int = 0) throws(EngineError) -> StreamTopic {
    let topic = try broker.topic(try word(index, "a topic").text)
    broker.focus.use(topic: topic.number)
    return topic
  }

  /// Resolves a partition argument: `orders/0`, or the name of a single-partition topic.
  func partition(_ index: Int = 0) throws(EngineError) -> PartitionLog {
    let text = try word(index, "a partition, as in `orders/0`").text
    let log = try partition(named: text)
    if let refusal = log.replica?.refusal { throw refusal }
    broker.focus.use(topic: log.id.topicNumber)
    return log
  }

  private func partition(named text: String) throws(EngineError) -> PartitionLog {
    if let topic = broker.topics[text], topic.partitions.count == 1 { return topic.partitions[0] }
    guard let name = TopicPartition(text) else {
      _ = try broker.topic(text)
      throw .usage("'\(text)' has several partitions; name one, as in `\(text)/0`")
    }
    return try broker.partition(name)
  }

  func done(_ tag: String, notices: [Notice] = []) -> Outcome { .tag(tag, notices: notices) }
}

extension Value {
  /// Converts a key or value to text if it is valid UTF-8, and to bytes otherwise.
  static func payload(_ bytes: [UInt8]?) -> Value {
    guard let bytes else { return .null }
    return String(validating: bytes, as: UTF8.self).map { .text($0) } ?? .bytes(bytes)
  }

  static func number(_ number: some BinaryInteger) -> Value { .int64(Int64(number)) }

  static func partition(_ partition: TopicPartition) -> Value {
    [.text(partition.topic), .number(partition.partition)]
  }
}
