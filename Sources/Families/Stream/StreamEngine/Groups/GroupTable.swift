import EngineAPI

/// All consumer groups: what `__consumer_offsets` says, and their members.
final class GroupTable {
  private(set) var groups: [String: ConsumerGroup] = [:]
  /// Offsets that count once the transaction of a producer is committed.
  private var pending: [Int64: [(group: String, TopicPartition, CommittedOffset)]] = [:]

  /// By name.
  var sorted: [ConsumerGroup] { groups.values.sorted { $0.name < $1.name } }

  subscript(name: String) -> ConsumerGroup? { groups[name] }

  /// The group of a name, made if need be.
  func group(_ name: String) -> ConsumerGroup {
    if let group = groups[name] { return group }
    let group = ConsumerGroup(name: name)
    groups[name] = group
    return group
  }

  /// Forgets what the disk has: it is about to be read again.
  func removeAll() {
    groups.removeAll()
    pending.removeAll()
  }

  var deadline: Int64? { groups.values.compactMap(\.deadline).min() }

  /// Whether an open transaction may move the offset of a group.
  func isPending(_ partition: TopicPartition, of group: String) -> Bool {
    pending.values.contains { $0.contains { $0.group == group && $0.1 == partition } }
  }

  /// Takes notice of a batch of `__consumer_offsets`.
  func note(_ batch: UnsafeRawBufferPointer, _ header: BatchHeader) throws(EngineError) {
    if header.isControl {
      let waiting = pending.removeValue(forKey: header.producerID) ?? []
      guard TransactionMarker(batch: batch, header)?.isCommit == true else { return }
      for (group, partition, offset) in waiting { self.group(group).set(offset, of: partition) }
      return
    }
    try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
      while let record = try cursor.next() {
        guard let record = OffsetRecord(record) else { continue }
        note(record, producerID: header.isTransactional ? header.producerID : nil)
      }
    }
  }

  private func note(_ record: OffsetRecord, producerID: Int64?) {
    switch record {
    case .offset(let name, let partition, let offset):
      if let producerID {
        if let offset { pending[producerID, default: []].append((name, partition, offset)) }
      } else if offset != nil {
        group(name).set(offset, of: partition)
      } else {
        groups[name]?.set(nil, of: partition)
      }
    case .group(let name, let generation, let assignor):
      guard let generation else { return groups[name] = nil }
      let group = group(name)
      group.generation = max(group.generation, generation)
      if !assignor.isEmpty { group.assignor = assignor }
    }
  }
}
