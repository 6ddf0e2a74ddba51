/// Computes a balanced assignment that moves as few partitions as possible.
///
///     1. each member keeps the partitions that it may still own
///     2. unassigned partitions go to the member with the fewest
///     3. while one member has two more than another, move a partition, via others if necessary
///
/// **Source:** Kafka's `AbstractStickyAssignor`. **Differs:** step 3 searches for the shortest path
/// over any number of members, so it reaches a balanced assignment where Kafka's may stop early.
struct StickyAssignment {
  private let members: [Assignor.Member]
  private let subscriptions: [Set<String>]
  private let partitions: [TopicPartition]
  /// The partitions assigned to each member, indexed like `members`.
  private var owned: [[TopicPartition]]

  init(_ members: [Assignor.Member], topics: [String], partitionCounts: [String: Int]) {
    self.members = members
    subscriptions = members.map { Set($0.topics) }
    partitions = topics.flatMap { topic in
      (0..<(partitionCounts[topic] ?? 0)).map { TopicPartition(topic, $0) }
    }
    owned = members.map { _ in [] }
  }

  mutating func run() -> [String: [TopicPartition]] {
    keepOwned()
    assignUnowned()
    if Set(subscriptions).count > 1 { balance() }
    var result: [String: [TopicPartition]] = [:]
    for (member, partitions) in zip(members, owned) { result[member.id] = partitions.sorted() }
    return result
  }

  private mutating func keepOwned() {
    let existing = Set(partitions)
    var taken: Set<TopicPartition> = []
    for (index, member) in members.enumerated() {
      for partition in member.owned.sorted()
      where existing.contains(partition) && subscriptions[index].contains(partition.topic)
        && taken.insert(partition).inserted
      {
        owned[index].append(partition)
      }
    }
    // If all members subscribe to the same topics, each member's quota is known in advance.
    guard Set(subscriptions).count == 1 else { return }
    let (share, extra) = partitions.count.quotientAndRemainder(dividingBy: members.count)
    var extraLeft = extra
    for index in owned.indices where owned[index].count > share {
      let kept = share + (extraLeft > 0 ? 1 : 0)
      extraLeft -= kept - share
      owned[index] = Array(owned[index].prefix(kept))
    }
  }

  /// Assigns the unowned partitions, starting with those that have the fewest eligible members.
  private mutating func assignUnowned() {
    let taken = Set(owned.joined())
    let free = partitions.filter { !taken.contains($0) }
    let eligible = free.map { partition in
      members.indices.filter { subscriptions[$0].contains(partition.topic) }
    }
    let order = free.indices.sorted { a, b in
      eligible[a].count == eligible[b].count
        ? free[a] < free[b] : eligible[a].count < eligible[b].count
    }
    for freeIndex in order {
      let least = eligible[freeIndex].min { (owned[$0].count, $0) < (owned[$1].count, $1) }
      if let least { owned[least].append(free[freeIndex]) }
    }
  }

  private mutating func balance() {
    var isMoved = true
    while isMoved {
      isMoved = false
      let fullest = members.indices.sorted { owned[$0].count > owned[$1].count }
      for start in fullest where moveAway(from: start) {
        isMoved = true
        break
      }
    }
  }

  /// Searches breadth-first for a member with at least two fewer partitions, and shifts one
  /// partition along each edge of the path.
  private mutating func moveAway(from start: Int) -> Bool {
    var cameFrom: [Int: (member: Int, partition: TopicPartition)] = [:]
    var queue = [start]
    var next = 0
    while next < queue.count {
      let member = queue[next]
      next += 1
      if owned[member].count + 2 <= owned[start].count {
        shiftPartitions(to: member, from: start, cameFrom)
        return true
      }
      for other in members.indices where other != start && cameFrom[other] == nil {
        let given = owned[member].last { subscriptions[other].contains($0.topic) }
        guard let given else { continue }
        cameFrom[other] = (member, given)
        queue.append(other)
      }
    }
    return false
  }

  private mutating func shiftPartitions(
    to end: Int, from start: Int, _ cameFrom: [Int: (member: Int, partition: TopicPartition)]
  ) {
    var taker = end
    while taker != start, let step = cameFrom[taker] {
      owned[step.member].removeAll { $0 == step.partition }
      owned[taker].append(step.partition)
      taker = step.member
    }
  }
}
