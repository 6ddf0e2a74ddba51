/// A partition by name: `orders-0`.
struct TopicPartition: Hashable, Comparable, Sendable, CustomStringConvertible {
  var topic: String
  var partition: Int

  init(_ topic: String, _ partition: Int) {
    self.topic = topic
    self.partition = partition
  }

  var description: String { "\(topic)-\(partition)" }

  static func < (a: TopicPartition, b: TopicPartition) -> Bool {
    a.topic == b.topic ? a.partition < b.partition : a.topic < b.topic
  }

  /// Reads `orders/0` or `orders-0`.
  init?(_ text: String) {
    guard let mark = text.lastIndex(where: { $0 == "/" || $0 == "-" }),
      let number = Int(text[text.index(after: mark)...]), number >= 0, mark > text.startIndex
    else { return nil }
    self.init(String(text[..<mark]), number)
  }
}

/// A partition by numbers that are never given out twice: a topic that was deleted and made again
/// has another one.
struct LogPlace: Hashable, Sendable {
  var topicNumber: Int
  var partition: Int
}
