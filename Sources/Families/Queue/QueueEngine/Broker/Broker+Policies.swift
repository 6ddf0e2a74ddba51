import EngineAPI

/// The effects of policy changes on existing queues and exchanges.
extension Broker {
  /// Reapplies policies after one is added or removed. Messages over a new limit or TTL are dropped
  /// immediately.
  func applyPolicies(in host: VirtualHost) throws(EngineError) {
    changeCount += 1
    for exchange in host.sortedExchanges { host.applyPolicies(to: exchange) }
    var changed: [Queue] = []
    for queue in host.sortedQueues {
      let before = queue.settings
      host.applyPolicies(to: queue)
      guard queue.settings != before else { continue }
      clock.touch(queue)
      // Skip enforcement during replay, because the policy's effects were journaled separately.
      if !wal.isReplaying { changed.append(queue) }
    }
    for queue in changed { try enforceSettings(of: queue, isInterruptible: true) }
  }

  /// Removes the messages that a queue's new settings do not allow.
  func enforceSettings(of queue: Queue, isInterruptible: Bool) throws(EngineError) {
    applyRetention(to: queue)
    _ = try dropExcess(of: queue, isInterruptible: isInterruptible)
    try dropExpired(in: queue, isInterruptible: isInterruptible)
    queue.updateOverflow()
  }
}
