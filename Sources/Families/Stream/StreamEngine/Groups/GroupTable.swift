import EngineAPI
import UnicodeText

/// All consumer groups: the state stored in `__consumer_offsets`, and their members.
final class GroupTable {
  private(set) var groups: NameTable<ConsumerGroup> = [:]
  /// Transactional offset commits in log order. They take effect when their transaction commits.
  /// A later record for the same group and partition supersedes them, as it does in compaction.
  private var pending: [(producerID: Int64, commit: Commit, offset: CommittedOffset)] = []
  /// The group and partition of each committed offset, indexed by topic.
  private var commits: [String: Set<Commit>] = [:]
  private let deadlines = GroupDeadlines()
  /// Groups whose members have changed since their timers were set.
  private var changed: NameTable<ConsumerGroup> = [:]
  private var withMembers: NameTable<ConsumerGroup> = [:]
  var unreplicated = UnreplicatedCommits()

  private struct Commit: Hashable {
    var group: ExactText
    var partition: TopicPartition
  }

  /// The groups, sorted by name.
  var sorted: [ConsumerGroup] { groups.sortedValues }

  subscript(name: String) -> ConsumerGroup? { groups[name] }

  /// Returns the named group, creating it if necessary.
  func group(_ name: String) -> ConsumerGroup {
    if let group = groups[name] { return group }
    let group = ConsumerGroup(name: name, table: self)
    groups[name] = group
    return group
  }

  /// Clears all groups before they are reloaded from disk.
  func removeAll() {
    for name in groups.sortedNames { remove(name) }
    pending.removeAll()
    unreplicated = UnreplicatedCommits()
  }

  private func remove(_ name: String) {
    guard let group = groups.removeValue(forKey: name) else { return }
    for partition in group.offsets.keys { removeCommit(of: partition, by: name) }
    deadlines.set(group.timer, to: nil)
    (changed[name], withMembers[name], group.table) = (nil, nil, nil)
  }

  // MARK: - Members

  func membersDidChange(of group: ConsumerGroup) {
    changed[group.name] = group
    withMembers[group.name] = group.members.isEmpty ? nil : group
  }

  private func setTimers() {
    guard !changed.isEmpty else { return }
    for group in changed.values { deadlines.set(group.timer, to: group.deadline) }
    changed = [:]
  }

  /// The earliest time at which a member times out.
  var deadline: Int64? {
    setTimers()
    return deadlines.first
  }

  /// Returns the groups in which a member has timed out, sorted by name.
  func expired(now: Int64) -> [ConsumerGroup] {
    setTimers()
    return deadlines.expired(now: now).compactMap { groups[$0] }
  }

  /// Returns the groups with a member that is subscribed to a topic, sorted by name.
  func subscribed(to topic: String) -> [ConsumerGroup] {
    withMembers.filter { $0.value.members.contains { $0.topics.contains(topic) } }.sortedValues
  }

  // MARK: - Offsets

  /// The partitions of a topic for which groups have committed offsets, by group and partition.
  func committedPartitions(of topic: String) -> [(group: String, partition: TopicPartition)] {
    (commits[topic] ?? []).sorted { ($0.group, $0.partition) < ($1.group, $1.partition) }
      .map { ($0.group.text, $0.partition) }
  }

  private func set(_ offset: CommittedOffset, of partition: TopicPartition, by name: String) {
    let group = group(name)
    if group.offsets[partition] == nil {
      commits[partition.topic, default: []].insert(
        Commit(group: ExactText(name), partition: partition))
    }
    unreplicated.willChange(partition, of: group)
    group.set(offset, of: partition)
  }

  private func removeCommit(of partition: TopicPartition, by name: String) {
    commits[partition.topic]?.remove(Commit(group: ExactText(name), partition: partition))
    if commits[partition.topic]?.isEmpty == true { commits[partition.topic] = nil }
  }

  /// Whether an open transaction has a pending offset commit for the group and partition.
  func isPending(_ partition: TopicPartition, of group: String) -> Bool {
    pending.contains { $0.commit == Commit(group: ExactText(group), partition: partition) }
  }

  /// The groups and partitions for which open transactions have offset commits.
  var pendingPartitions: [(group: String, partition: TopicPartition)] {
    pending.map { ($0.commit.group.text, $0.commit.partition) }
  }

  private func endTransaction(of producerID: Int64, isCommit: Bool) {
    var committed: Set<Commit> = []
    var remaining = pending.prefix(0)
    for item in pending.reversed() where !committed.contains(item.commit) {
      guard item.producerID == producerID else {
        remaining.append(item)
        continue
      }
      guard isCommit else { continue }
      committed.insert(item.commit)
      set(item.offset, of: item.commit.partition, by: item.commit.group.text)
    }
    pending = remaining.reversed()
  }

  /// Applies a batch of `__consumer_offsets`.
  func apply(_ batch: UnsafeRawBufferPointer, _ header: BatchHeader) throws(EngineError) {
    if header.isControl {
      let isCommit = TransactionMarker(batch: batch, header)?.isCommit == true
      return endTransaction(of: header.producerID, isCommit: isCommit)
    }
    try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
      while let record = try cursor.next() {
        guard let record = OffsetRecord(record) else { continue }
        apply(record, producerID: header.isTransactional ? header.producerID : nil)
      }
    }
  }

  private func apply(_ record: OffsetRecord, producerID: Int64?) {
    switch record {
    case .offset(let name, let partition, let offset):
      let commit = Commit(group: ExactText(name), partition: partition)
      if let producerID {
        if let offset { pending.append((producerID, commit, offset)) }
        return
      }
      pending.removeAll { $0.commit == commit }
      if let offset {
        set(offset, of: partition, by: name)
      } else {
        groups[name]?.set(nil, of: partition)
        removeCommit(of: partition, by: name)
      }
    case .group(let name, let generation, let assignor, let emptyMilliseconds):
      guard let generation else { return remove(name) }
      let group = group(name)
      group.storedMembership = emptyMilliseconds.map { .empty(sinceMilliseconds: $0) } ?? .active
      group.generation = max(group.generation, generation)
      if !assignor.isEmpty { group.assignor = assignor }
    }
  }
}
