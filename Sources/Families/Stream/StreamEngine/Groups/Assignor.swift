/// A strategy for assigning the partitions of a group's topics to its members.
enum Assignor: String, CaseIterable, Sendable {
  case range
  case roundRobin = "roundrobin"
  case sticky
  case cooperativeSticky = "cooperative-sticky"

  /// Whether members keep their partitions during a rebalance.
  var isCooperative: Bool { self == .cooperativeSticky }

  /// A group member's subscription and current partitions, as input to an assignor.
  struct Member: Equatable, Sendable {
    var id: String
    /// The `group.instance.id` of a static member. Static members sort first.
    var instanceID: String?
    var topics: [String]
    var owned: [TopicPartition] = []
  }

  /// Looks up an assignor by its name or its Kafka class name, such as `…RangeAssignor`.
  init?(named name: String) {
    let last = name.split(separator: ".").last.map(String.init) ?? name
    let plain = last.lowercased().replacingSuffix("assignor", with: "")
    let found = Self.allCases.first { assignor in
      plain == assignor.rawValue || plain == assignor.rawValue.filter { $0 != "-" }
        || plain.filter { $0 != "-" && $0 != "_" } == assignor.rawValue.filter { $0 != "-" }
    }
    guard let found else { return nil }
    self = found
  }

  /// Returns each member's partitions, sorted. Every subscribed partition gets exactly one owner.
  /// - Parameter partitionCounts: the partition count of each existing topic.
  func assignment(
    of members: [Member], partitionCounts: [String: Int]
  ) -> [String: [TopicPartition]] {
    let sorted = members.sorted(by: Self.isBefore)
    var result: [String: [TopicPartition]] = [:]
    for member in sorted { result[member.id] = [] }
    let topics = Set(members.flatMap(\.topics)).filter { partitionCounts[$0] != nil }.sorted()
    let subscriptions = sorted.map { Set($0.topics) }
    switch self {
    case .range:
      for topic in topics {
        let subscribers = zip(sorted, subscriptions).filter { $0.1.contains(topic) }.map(\.0)
        Self.assignRange(topic, partitionCounts[topic] ?? 0, subscribers, &result)
      }
    case .roundRobin:
      let partitions = topics.flatMap { topic in
        (0..<(partitionCounts[topic] ?? 0)).map { TopicPartition(topic, $0) }
      }
      Self.assignRoundRobin(partitions, sorted, subscriptions, &result)
    case .sticky, .cooperativeSticky:
      var sticky = StickyAssignment(sorted, topics: topics, partitionCounts: partitionCounts)
      result = sticky.run()
    }
    return result
  }

  /// Orders static members by instance ID, followed by dynamic members by member ID.
  ///
  /// **Source:** Kafka's `AbstractPartitionAssignor.MemberInfo`.
  private static func isBefore(_ a: Member, _ b: Member) -> Bool {
    switch (a.instanceID, b.instanceID) {
    case (let first?, let second?): first < second
    case (.some, nil): true
    case (nil, .some): false
    case (nil, nil): a.id < b.id
    }
  }

  /// Assigns each member a contiguous range. If the partitions do not divide evenly, the first
  /// members get one more.
  ///
  /// **Source:** Kafka's `RangeAssignor`.
  private static func assignRange(
    _ topic: String, _ count: Int, _ subscribers: [Member],
    _ result: inout [String: [TopicPartition]]
  ) {
    guard !subscribers.isEmpty else { return }
    let (share, extra) = count.quotientAndRemainder(dividingBy: subscribers.count)
    var next = 0
    for (index, member) in subscribers.enumerated() {
      let end = next + share + (index < extra ? 1 : 0)
      result[member.id, default: []] += (next..<end).map { TopicPartition(topic, $0) }
      next = end
    }
  }

  /// Assigns the partitions to the members in round-robin order.
  ///
  /// **Source:** Kafka's `RoundRobinAssignor`.
  private static func assignRoundRobin(
    _ partitions: [TopicPartition], _ members: [Member], _ subscriptions: [Set<String>],
    _ result: inout [String: [TopicPartition]]
  ) {
    var turn = 0
    for partition in partitions {
      while !subscriptions[turn % members.count].contains(partition.topic) { turn += 1 }
      result[members[turn % members.count].id, default: []].append(partition)
      turn += 1
    }
  }
}

extension String {
  func replacingSuffix(_ suffix: String, with other: String) -> String {
    hasSuffix(suffix) ? dropLast(suffix.count) + other : self
  }
}
