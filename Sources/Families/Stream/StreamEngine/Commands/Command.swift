import EngineAPI

/// A command: its name, what may follow it, and what it does.
struct Command: Sendable {
  /// `topic.create`. As typed, a blank may stand for the dot.
  var name: String
  /// As in help: `NAME [partitions=N]`.
  var syntax = ""
  var summary: String
  /// How the manual groups it.
  var group: String
  /// Names that may stand in front of a `=`.
  var options: [String] = []
  /// Settings that may be given for one statement.
  var settings: [ConfigurationKey] = []
  /// Options that may stand alone and are true then.
  var flags: [String] = []
  /// Options that may be given several times.
  var repeatable: [String] = []
  /// What is no option is a text, also one with `=` in it.
  var takesText = false
  /// All words are taken as they are.
  var hasNoOptions = false
  /// How many words it needs.
  var wordCount = 0...Int.max
  var examples: [ManualPage.Example] = []
  /// It is not in the manual.
  var isHidden = false
  var run: @Sendable (Call) throws(EngineError) -> Outcome

  /// `topic create`
  var spokenName: String { String(name.map { $0 == "." ? " " : $0 }) }

  var usage: String { syntax.isEmpty ? spokenName : "\(spokenName) \(syntax)" }

  var optionNames: [String] { options + flags + settings.map(\.name) }

  /// Headers have names of their own.
  func takes(_ option: String) -> Bool {
    options.contains(option) || settings.contains { $0.name == option } || flags.contains(option)
      || option.hasPrefix("header.") && options.contains("header.")
  }

  var page: ManualPage {
    ManualPage(
      spokenName, group: group, syntax: syntax, summary: summary, examples: examples)
  }
}

/// A statement on its way: what it was given, and what it may use.
struct Call {
  let engine: StreamEngine
  let session: StreamSession
  let command: Command
  let arguments: Arguments
  /// The statement as it was typed; empty for words that came split.
  let text: [UInt8]

  var broker: Broker { engine.broker }
  var now: Int64 { engine.now }

  /// The word at a place.
  /// - Throws: `IllegalArgumentException` with the syntax if it is missing.
  func word(_ index: Int, _ name: String) throws(EngineError) -> Word {
    if let word = arguments[index] { return word }
    throw .usage("'\(command.spokenName)' needs \(name)", syntax: command.usage)
  }

  /// A setting: as the statement says, else as the session has it.
  func setting(_ key: ConfigurationKey) throws(EngineError) -> String {
    guard let value = arguments.text(key.name) else { return session.configuration.text(key) }
    try key.check(value)
    return value
  }

  /// All settings of a client, with what the statement says.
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

  /// A partition as `orders/0`, or a topic with one partition by its name.
  func partition(_ index: Int = 0) throws(EngineError) -> PartitionLog {
    let text = try word(index, "a partition, as in `orders/0`").text
    let log = try partition(named: text)
    if let refusal = log.replica?.refusal { throw refusal }
    broker.focus.use(topic: log.place.topicNumber)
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

  func done(_ tag: String, notices: [String] = []) -> Outcome { .tag(tag, notices: notices) }
}

extension Value {
  /// A key or a payload: as a text where it is one.
  static func payload(_ bytes: [UInt8]?) -> Value {
    guard let bytes else { return .null }
    return String(validating: bytes, as: UTF8.self).map { .text($0) } ?? .bytes(bytes)
  }

  static func number(_ number: some BinaryInteger) -> Value { .int64(Int64(number)) }

  static func partition(_ partition: TopicPartition) -> Value {
    [.text(partition.topic), .number(partition.partition)]
  }
}
