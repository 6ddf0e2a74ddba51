import EngineAPI

/// The expiry of committed offsets after `offsets.retention.minutes`.
///
/// | group | the retention counts from |
/// | --- | --- |
/// | empty | the time at which its last member left, or a later commit |
/// | stable | each commit, but only in topics to which no member subscribes |
/// | never had members | each commit |
///
/// **Source:** KIP-211, KIP-496, and Kafka's `GroupMetadata.removeExpiredOffsets`. **Differs:** in
/// Kafka, a commit does not extend the retention of an empty group.
extension Broker {
  private var offsetRetentionMilliseconds: Int64 {
    configuration.number(BrokerKeys.offsetsRetention) * 60_000
  }

  private func expiries(of group: ConsumerGroup) -> [TopicPartition: Int64] {
    guard !group.name.hasPrefix(RunningQuery.groupPrefix) else { return [:] }
    var start = Int64.min
    switch (group.state, group.storedMembership) {
    case (.empty, .empty(let since)): start = since
    case (.empty, .standalone): break
    case (.stable, _) where group.protocolType == ConsumerGroup.consumerType: break
    default: return [:]
    }
    let (subscribed, retention) = (
      Set(group.members.flatMap(\.topics)), offsetRetentionMilliseconds
    )
    return group.offsets.filter { !subscribed.contains($0.key.topic) }
      .mapValues { max(start, $0.commitMilliseconds).later(by: retention) }
  }

  /// Whether a restart removed the group's members, so that no record says when it became empty.
  private func hasLostMembers(_ group: ConsumerGroup) -> Bool {
    group.state == .empty && group.storedMembership == .active && !group.offsets.isEmpty
  }

  /// The time after which a retention check has work to do for a group.
  func expiry(of group: ConsumerGroup) -> Int64? {
    hasLostMembers(group) ? 0 : expiries(of: group).values.min()
  }

  /// - Parameter due: the time for which this check was scheduled.
  func removeExpiredOffsets(due: Int64) throws(EngineError) {
    for group in groups.sorted {
      if hasLostMembers(group) {
        try append(
          [.group(group.name, generation: group.generation, assignor: group.assignor)], at: due)
      }
      let expired = expiries(of: group).filter {
        $0.value < now && !groups.isPending($0.key, of: group.name)
      }
      guard !expired.isEmpty else { continue }
      var records: [OffsetRecord] = expired.keys.sorted().map {
        .offset(group: group.name, $0, nil)
      }
      if group.members.isEmpty, expired.count == group.offsets.count {
        records.append(.group(group.name, generation: nil, assignor: ""))
      }
      try append(records, at: now)
    }
  }

  private func append(_ records: [OffsetRecord], at time: Int64) throws(EngineError) {
    var set = ChangeSet()
    try stage(records.map { $0.message(now: time) }, for: offsetsLog, in: &set)
    try commit(set)
  }

  /// Schedules offset expiry after a group has committed offsets.
  func scheduleOffsetExpiry() {
    let expiry = now + offsetRetentionMilliseconds
    earliestExpiry = min(earliestExpiry ?? expiry, expiry)
  }

  /// Schedules offset expiry after a rebalance.
  func scheduleExpiry(of group: ConsumerGroup) {
    guard let expiry = expiry(of: group).map({ max($0, now) }) else { return }
    earliestExpiry = min(earliestExpiry ?? expiry, expiry)
  }
}
