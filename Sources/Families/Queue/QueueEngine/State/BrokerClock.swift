import Core

/// The broker's time and its timers.
///
/// Invariants:
/// 1. ``now`` never decreases.
/// 2. Taking a timer advances ``now`` to its due time, so the timers that its handler sets do not
///    depend on how late it fires.
struct BrokerClock {
  /// The time in milliseconds since the Unix epoch.
  private(set) var now: Int64
  private(set) var timers = TimerQueue()

  init(now: Int64) { self.now = now }

  /// Moves the time forward without firing timers.
  mutating func advance(to time: Int64) { now = max(now, time) }

  /// Removes the earliest timer, unless it is due after `end`.
  mutating func popTimer(dueBy end: Int64) -> TimerQueue.TimerAction? {
    guard let due = timers.nextDue, due <= end, let (time, action) = timers.popFirst() else {
      return nil
    }
    advance(to: time)
    return action
  }

  mutating func schedule(_ action: TimerQueue.TimerAction, due: Int64) {
    timers.add(action, due: due)
  }

  mutating func removeAllTimers() { timers = TimerQueue() }

  /// Sets the timer for the expiry of a queue's head message.
  mutating func scheduleExpiry(in queue: Queue, at due: Int64) {
    queue.expiryTimer = due
    timers.add(.messages(queue: queue.number), due: due)
  }

  /// Marks a queue as used, which restarts its `x-expires` timer.
  mutating func touch(_ queue: Queue) {
    queue.lastUse = now
    guard let lifetime = queue.settings.idleLifetime, !queue.hasIdleTimer else { return }
    scheduleIdleCheck(of: queue, at: now.later(by: lifetime))
  }

  mutating func scheduleIdleCheck(of queue: Queue, at due: Int64) {
    queue.hasIdleTimer = true
    timers.add(.idleness(queue: queue.number), due: due)
  }

  /// Sets the timer for a channel's acknowledgment timeout.
  mutating func scheduleTimeout(of channel: Channel, at due: Int64) {
    channel.hasTimer = true
    timers.add(.acknowledgement(session: channel.session), due: due)
  }
}
