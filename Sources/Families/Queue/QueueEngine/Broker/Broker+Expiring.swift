import EngineAPI

/// Message TTLs, queue expiry, length limits and consumer timeouts.
extension Broker {
  /// Fires all timers that are due by `end`. Each fires at its own due time, so that timers it sets
  /// are relative to that time.
  func advance(to end: Int64) throws(EngineError) {
    while let action = clock.popTimer(dueBy: end) {
      switch action {
      case .messages(let number):
        guard let queue = queues[number] else { continue }
        queue.expiryTimer = QueuedMessage.never
        try dropExpired(in: queue, isInterruptible: true)
      case .idleness(let number):
        guard let queue = queues[number] else { continue }
        queue.hasIdleTimer = false
        deleteIfIdle(queue)
      case .delay(let number): try release(delayed: number)
      case .acknowledgement(let session): try checkConsumerTimeout(session)
      }
      try publishDeadLetters()
      if let next = clock.timers.nextDue, next <= end { try pollBudget() }
    }
    clock.advance(to: end)
  }

  /// Removes expired messages from the head of a queue, and sets a timer for the next expiry.
  /// - Parameter isInterruptible: false if the caller is in the middle of moving other messages.
  func dropExpired(in queue: Queue, isInterruptible: Bool = false) throws(EngineError) {
    while let first = try queue.firstReady(wal.pages) {
      if first.expiry > clock.now {
        if first.expiry < queue.expiryTimer { clock.scheduleExpiry(in: queue, at: first.expiry) }
        return
      }
      guard let entry = try queue.takeFirst(wal.pages) else { return }
      changeCount += 1
      queue.traffic.note(.expired, at: clock.now)
      trace.note(queue, .expiredAtHead)
      discard(entry, of: queue)
      deadLetter(entry.message, .expired, from: queue)
      guard isInterruptible else { continue }
      do throws(EngineError) { try pollBudget() } catch {
        // The remaining messages expire when time next advances.
        clock.scheduleExpiry(in: queue, at: clock.now)
        throw error
      }
    }
  }

  /// Drops messages from the head while the queue exceeds its length limit.
  /// - Parameter isInterruptible: false if the caller is in the middle of moving other messages.
  /// - Returns: whether any message was dropped.
  func dropExcess(of queue: Queue, isInterruptible: Bool = false) throws(EngineError) -> Bool {
    guard queue.settings.hasLengthLimit, queue.settings.overflow == .dropHead, queue.kind != .stream
    else { return false }
    var dropped: [Message] = []
    defer {
      if queue.kind == .quorum, queue.machineVersion < .singleCredit { dropped.reverse() }
      for message in dropped { deadLetter(message, .maxLength, from: queue) }
    }
    var hasDropped = false
    while queue.isOverLimit, let entry = try queue.takeFirst(wal.pages) {
      hasDropped = true
      discard(entry, of: queue)
      trace.note(queue, .droppedHead)
      if queue.settings.deadLetterExchange != nil { dropped.append(entry.message) }
      if isInterruptible { try pollBudget() }
    }
    return hasDropped
  }

  private func deleteIfIdle(_ queue: Queue) {
    guard let lifetime = queue.settings.idleLifetime, queue.consumerCount == 0, queue.remote == nil
    else { return }
    let due = queue.lastUse.later(by: lifetime)
    guard due > clock.now else { return delete(queue) }
    clock.scheduleIdleCheck(of: queue, at: due)
  }

  /// Sets the timers of all channels after `consumer_timeout` has changed.
  func rescheduleConsumerTimeouts() {
    for channel in connections.clients.flatMap(\.sortedChannels) {
      guard let oldest = channel.unacked.oldest else { continue }
      clock.scheduleTimeout(of: channel, at: oldest.time + limits.consumerTimeoutMilliseconds)
    }
  }

  /// Closes a channel whose oldest unacknowledged delivery has exceeded the consumer timeout.
  private func checkConsumerTimeout(_ session: String) throws(EngineError) {
    guard let channel = connections.channel(of: session) else { return }
    channel.hasTimer = false
    guard let oldest = channel.unacked.oldest else { return }
    let due = oldest.time + limits.consumerTimeoutMilliseconds
    guard due <= clock.now else { return clock.scheduleTimeout(of: channel, at: due) }
    let error = EngineError.precondition(
      "delivery acknowledgement on channel \(channel.number) timed out. Timeout value used: "
        + "\(limits.consumerTimeoutMilliseconds) ms. This timeout value can be configured, see "
        + "consumers doc guide to learn more")
    try close(channel)
    outbox.close(session, .preconditionFailed, text: error.message)
  }
}
