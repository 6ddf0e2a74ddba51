/// Identifies a partition by topic name and number: `orders-0`.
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

  /// Parses `orders/0` or `orders-0`.
  init?(_ text: String) {
    guard let mark = text.lastIndex(where: { $0 == "/" || $0 == "-" }),
      let number = Int(text[text.index(after: mark)...]), number >= 0, mark > text.startIndex
    else { return nil }
    self.init(String(text[..<mark]), number)
  }
}

/// Identifies a partition by topic number. Numbers are never reused, so a recreated topic's
/// partitions get new IDs.
struct PartitionID: Hashable, Sendable {
  var topicNumber: Int
  var partition: Int
}
