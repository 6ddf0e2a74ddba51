import EngineAPI
import Simulation

/// Splits and lease transfers. The leader first *drains*: for a short time it admits no new
/// transactions, so that the running ones can end. It is then *sealed*, and serves nothing.
extension RangeLeader {
  struct Maintenance {
    enum Goal {
      /// Nil splits at the median key.
      case split(at: [UInt8]?)
      /// - isForced: it aborts the transactions that are still open after draining.
      case transfer(to: Int, isForced: Bool)
    }

    let goal: Goal
    /// The end of draining, and later that of the attempt to transfer the lease.
    var deadline: Tick
    var isSealed = false
    var hasGivenUpLease = false
  }

  var isDraining: Bool { maintenance.map { network.now < $0.deadline } ?? false }

  /// Whether a transaction has held its locks for longer than draining takes.
  var hasLongTransaction: Bool {
    holders.contains { network.now - $0.since >= drainTime }
  }

  private var drainTime: Tick {
    50 * Ticks.millisecond + 4 * settings.epsilon + 8 * settings.roundTrip
  }

  func begin(_ goal: Maintenance.Goal) {
    guard maintenance?.isSealed != true else { return }
    maintenance = Maintenance(goal: goal, deadline: network.now + drainTime)
    scheduleRetry()
    after(drainTime) { [self] in scheduleRetry() }
  }

  func continueMaintenance() {
    switch maintenance?.goal {
    case nil: break
    case .split(let key): split(at: key)
    case .transfer(let successor, let isForced): transfer(to: successor, isForced: isForced)
    }
  }

  private func split(at requested: [UInt8]?) {
    guard isServing, holders.allSatisfy({ $0.stage == .active }) else { return }
    let span = replica.state.span
    guard let key = requested ?? replica.state.rows.medianKey, key != span.start,
      span.contains(KeySpan(key: key)), !replica.state.isDropped
    else { return maintenance = nil }
    let child = store.cluster.attempt(on: node) { () throws(EngineError) in
      try store.directory.reserveID()
    }
    guard let child else { return }
    maintenance?.isSealed = true
    propose(.split(key: key, child: child, voters: voters, bound: bound))
  }

  private func transfer(to successor: Int, isForced: Bool) {
    guard let current = maintenance else { return }
    let isLate = network.now >= current.deadline
    if !current.isSealed {
      guard holders.isEmpty || isLate else { return }
      guard holders.isEmpty || isForced else { return maintenance = nil }
      maintenance?.isSealed = true
      maintenance?.deadline = network.now + settings.retryInterval + 6 * settings.epsilon
      whenPast(bound) { [self] in scheduleRetry() }
    } else if isLate {
      if current.hasGivenUpLease { range.group.reelect(node) } else { maintenance = nil }
    } else if !current.hasGivenUpLease, earliest > bound, voters.contains(successor),
      !lagging.contains(successor)
    {
      maintenance?.hasGivenUpLease = true
      network.note("\(range.name): transfers its lease to n\(successor + 1)", at: node)
      range.group.transferLeadership(from: node, to: successor)
    }
  }
}
