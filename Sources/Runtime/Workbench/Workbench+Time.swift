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
    guard !clock.isVirtual, let deadline = nextDeadlineMilliseconds else { return nil }
    return Int(max(deadline, clock.nowMilliseconds) - clock.nowMilliseconds)
  }

  /// Runs the timers that are due, such as timeouts and periodic syncs.
  public func advanceDue() throws(EngineError) {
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

  private func nextDue(before end: Int64) -> (host: EngineHost, deadline: Int64)? {
    var earliest: (host: EngineHost, deadline: Int64)?
    for host in liveHosts {
      guard let deadline = host.engine.nextDeadlineMilliseconds, deadline <= end else { continue }
      if let found = earliest, found.deadline <= deadline { continue }
      earliest = (host, deadline)
    }
    return earliest
  }

  /// A step that was undone or redone in one family.
  package struct Undone {
    var familyIndex: Int
    /// The step's first statement or command in that family.
    package var description: String
    /// The number of statements and commands in the step.
    var count: Int
  }

  /// Undoes the last step that changed data, in every family that it changed.
  /// - Parameter familyIndex: restricts the undo to this family.
  package func undo(in familyIndex: Int?) throws(EngineError) -> [Undone] {
    try expectLocalEngine(familyIndex ?? currentFamilyIndex)
    if let familyIndex { _ = try host(familyIndex) }
    let hosts = openHostsByFamily.filter { familyIndex == nil || $0.familyIndex == familyIndex }
    let newest = hosts.compactMap(\.host.journal.newestChange).max()
    guard let newest else {
      let reason = hosts.compactMap(\.host.journal.unavailableReason).first
      throw .noHistory(reason ?? "nothing has been changed yet")
    }
    var undone: [Undone] = []
    undoCount += 1
    do throws(EngineError) {
      for (familyIndex, host) in hosts where host.journal.newestChange == newest {
        undone += try rewind(host, familyIndex, stepCount: 1, skipsIdle: true)
      }
    } catch {
      for entry in undone { try self.host(entry.familyIndex).redo() }
      throw error
    }
    return undone
  }

  /// Undoes a family's last `stepCount` steps, whether or not they changed data.
  /// - Returns: the undone steps, newest first.
  package func rewind(_ familyIndex: Int, stepCount: Int) throws(EngineError) -> [Undone] {
    undoCount += 1
    return try rewind(try host(familyIndex), familyIndex, stepCount: stepCount, skipsIdle: false)
  }

  private func rewind(_ host: EngineHost, _ familyIndex: Int, stepCount: Int, skipsIdle: Bool)
    throws(EngineError) -> [Undone]
  {
    let journal = host.journal
    guard journal.isRecording else {
      throw .noHistory(journal.unavailableReason ?? "nothing has been recorded")
    }
    guard let way = journal.undoPath(stepCount: stepCount, skipsIdle: skipsIdle) else {
      let steps = stepCount == 1 ? "the last step" : "\(stepCount) steps"
      throw .noHistory("the undo history does not include \(steps)")
    }
    try host.rewind(to: way.position, number: undoCount)
    return way.undone.map {
      Undone(familyIndex: familyIndex, description: name(of: $0, in: journal), count: $0.count)
    }
  }

  private func name(of step: UndoHistory.UndoneStep, in journal: UndoHistory) -> String {
    // A flow's writes are caused by input in another family, so they are labeled `\flow`.
    journal.session(of: step) == Self.flowSession
      ? "\\flow" : steps.name(of: step.step) ?? journal.description(of: step)
  }

  /// A step's display name, prefixed with its family if that is not the current one.
  package func name(of undone: Undone) -> String {
    undone.familyIndex == currentFamilyIndex
      ? undone.description : "\(families[undone.familyIndex].name) \(undone.description)"
  }

  /// Reapplies the most recently undone steps.
  /// - Returns: the indexes of the affected families.
  package func redo(in familyIndex: Int?) throws(EngineError) -> [Int] {
    try expectLocalEngine(familyIndex ?? currentFamilyIndex)
    if let familyIndex { _ = try host(familyIndex) }
    let hosts = openHostsByFamily.filter { familyIndex == nil || $0.familyIndex == familyIndex }
    guard let newest = hosts.compactMap(\.host.redoStack.last?.number).max() else {
      throw .noHistory("nothing was undone, or the data has changed since", verb: "redo")
    }
    let found = hosts.filter { $0.host.redoStack.last?.number == newest }
    let moved = found.compactMap(\.host.redoStack.last?.undoStart.clockMilliseconds).max() ?? 0
    for (_, host) in found { try host.redo() }
    // `\back` may have reverted `\clock`.
    setClock(moved: max(moved, clock.movedMilliseconds))
    return found.map(\.familyIndex)
  }
}
