import EngineAPI

/// A prompt command as the command table describes it.
package struct CommandDescription {
  /// The command's name in the table, such as `topic.create`. Nil for a query or a command line of
  /// one of Kafka's tools.
  package var name: String?
  /// The first argument, which is a topic or a partition for most commands.
  package var subject = ""
  /// The names of the command's options.
  package var optionNames: [String] = []
  package var key: [UInt8]?
  /// The partition that the command names, or that its key hashes to, as `orders/0`. Nil if there
  /// is no such partition.
  package var partition: String?
  /// The text without comments and its terminator; nil if the command was passed as words.
  package var text: [UInt8]?
  /// The offset in the text after the first argument.
  package var subjectEnd = 0
}

/// The interface that the shard router needs from a broker's session.
package protocol BrokerSession: Session, TopicDirectory {
  func describe(text: [UInt8]) throws(EngineError) -> CommandDescription
  func describe(words: [[UInt8]]) throws(EngineError) -> CommandDescription
  /// The partitions of all topics that are not internal, in order.
  var partitions: [(topic: String, number: Int, offsets: Range<Int64>)] { get }
  var createsMissingTopics: Bool { get }
  /// The number of records that other brokers have returned for the running command. They count
  /// toward its limit.
  var recordCountFromOtherBrokers: Int { get set }
}

extension StreamSession: BrokerSession {
  func describe(text: [UInt8]) throws(EngineError) -> CommandDescription {
    let body = StatementScanner.body(of: text)
    guard !body.isEmpty, !StatementScanner.isQuery(body), try KafkaCLILine(body) == nil else {
      return CommandDescription()
    }
    var description = describe(try call(try WordSplitter.words(of: body), text: body))
    description.text = body
    return description
  }

  func describe(words: [[UInt8]]) throws(EngineError) -> CommandDescription {
    describe(try call(words.map { Word(bytes: $0) }, text: []))
  }

  private func describe(_ call: Call) -> CommandDescription {
    let arguments = call.arguments
    var description = CommandDescription(
      name: call.command.name, subject: arguments[0]?.text ?? "",
      optionNames: arguments.options.map(\.name), key: arguments.option("key")?.value,
      subjectEnd: arguments[0]?.span.upperBound ?? 0)
    var name = (try? call.partition())?.name
    if let topic = engine.broker.topics[description.subject] {
      let count = topic.partitions.count
      if let number = arguments.text("partition") {
        name = Int(number).flatMap {
          (0..<count).contains($0) ? TopicPartition(topic.name, $0) : nil
        }
      } else if let key = description.key {
        name = TopicPartition(topic.name, Murmur2.partition(of: key, among: count))
      }
    }
    description.partition = name.map { "\($0.topic)/\($0.partition)" }
    return description
  }

  var partitions: [(topic: String, number: Int, offsets: Range<Int64>)] {
    engine.broker.sortedTopics.filter { !$0.isInternal }.flatMap { topic in
      topic.partitions.map { (topic.name, $0.id.partition, $0.startOffset..<$0.endOffset) }
    }
  }

  func topicName(withID id: TopicID) -> String? { engine.broker.topicsByID[id]?.name }

  var createsMissingTopics: Bool { engine.broker.configuration.flag(BrokerKeys.autoCreate) }

  /// This broker's share of a command's record limit.
  func remaining(of countMax: Int) -> Int { max(0, countMax - recordCountFromOtherBrokers) }
}
