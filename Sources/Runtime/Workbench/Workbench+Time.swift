import EngineAPI
import EngineHost

extension Workbench {
  /// The earliest engine deadline, on the workbench's clock; nil if there is none.
  public var nextDeadlineMilliseconds: Int64? {
    timedHosts.lazy.compactMap(\.nextDeadlineMilliseconds).min()
  }

  private var timedHosts: [EngineHost] {
    servers.isEmpty ? liveHosts : liveHosts + servers.map(\.host)
  }

  /// How long the caller may sleep before ``advanceDue()`` has work; nil for no limit. Always nil
  /// with a virtual clock, which sleeping does not advance.
  public var millisecondsToDeadline: Int? {
    if servers.contains(where: { $0.load?.isRunning == true }) { return 1 }
    guard !clock.isVirtual, let deadline = nextDeadlineMilliseconds else { return nil }
    return Int(max(deadline, clock.nowMilliseconds) - clock.nowMilliseconds)
  }

  /// Runs the timers that are due, such as timeouts and periodic syncs.
  public func advanceDue() throws(EngineError) {
    if !servers.isEmpty { serverBackground.step() }
    let now = clock.nowMilliseconds
    try forEach(timedHosts) { (host) throws(EngineError) in
      if let deadline = host.nextDeadlineMilliseconds, deadline <= now { try host.advance() }
    }
  }

  /// Writes the engines' buffers to their disks before waiting for input.
  public func flushBuffers() throws(EngineError) {
    try forEach(liveHosts) { (host) throws(EngineError) in try host.flushBuffers() }
  }

  /// Writes the logs of the engines that have changed, before their results leave the process.
  /// - Throws: if a change that those results may report is not on the disk.
  public func flushChanges() throws(EngineError) {
    try forEach(liveHosts) { (host) throws(EngineError) in
      if host.hasBufferedChanges { try host.flushBuffers() }
    }
  }

  /// Runs `work` on every host, even if it fails on some.
  /// - Throws: the first error.
  private func forEach(_ hosts: [EngineHost], _ work: (EngineHost) throws(EngineError) -> Void)
    throws(EngineError)
  {
    var failure: EngineError?
    for host in hosts {
      do throws(EngineError) { try work(host) } catch { failure = failure ?? error }
    }
    if let failure { throw failure }
  }

  /// The approximate journal space for one deadline.
  private static let advanceSizeBytes = 64

  /// Moves the clock forward, firing each timer on the way in order and at its deadline.
  /// - Parameter duration: the nonnegative time to advance, in milliseconds.
  /// - Throws: `usage` if the clock would pass ``WorkbenchClock/lastMilliseconds``.
  package func moveClock(byMilliseconds duration: Int64) throws(EngineError) {
    try expectLocalEngine(currentFamilyIndex)
    guard duration <= WorkbenchClock.lastMilliseconds - clock.nowMilliseconds else {
      throw .usage("the clock cannot advance past the year 2500")
    }
    // Only an open engine has a journal, in which `\back` can find this step.
    if openHosts.isEmpty { _ = try? localHost(currentFamilyIndex) }
    let (step, end) = (steps.next(), clock.nowMilliseconds + duration)
    defer { clockMoves.note(step: step, total: clock.movedMilliseconds, by: duration) }
    while let (host, deadline) = nextDue(before: end) {
      try budget.checkLimits(taking: Self.advanceSizeBytes)
      clock.advance(byMilliseconds: max(deadline, clock.nowMilliseconds) - clock.nowMilliseconds)
      try host.advance()
      while let unblocked = host.nextUnblocked(where: { _ in true }) {
        host.continueStatement(of: unblocked)
      }
      // The next deadline should be later; stop if it is not, to avoid looping forever.
      if let next = host.engine.nextDeadlineMilliseconds, next <= deadline { break }
    }
    clock.advance(byMilliseconds: max(0, end - clock.nowMilliseconds))
    for host in liveHosts { try host.advance() }
  }

  /// Moves the clock past the last statement's sleep, as a part of that statement's step.
  func passSleptTime() {
    steps.holdLast()
    defer { steps.release() }
    // The statement already has its result. A timer that fails does so again at the next one.
    try? moveClock(byMilliseconds: exchange(&budget.sleptMilliseconds, with: 0))
  }

  private func nextDue(before end: Int64) -> (host: EngineHost, deadline: Int64)? {
    var earliest: (host: EngineHost, deadline: Int64)?
    for host in liveHosts {
      guard let deadline = host.engine.nextDeadlineMilliseconds, deadline <= end else { continue }
      if let found = earliest, found.deadline <= deadline { continue }
      earliest = (host, deadline)
    }
    return earliest
  }
}
