import EngineAPI

extension EngineHost {
  /// The workbench's state at the start of an undo operation.
  package struct UndoStart {
    /// Identifies the undo operation across hosts, so that their redo entries can be matched.
    package var number: UInt64
    /// The newest step number when the undo began.
    package var lastStep: UInt64
    /// The value of ``WorkbenchClock/movedMilliseconds`` when the undo began.
    package var clockMilliseconds: Int64

    package init(number: UInt64, steps: StepNumbers, clock: WorkbenchClock) {
      (self.number, lastStep, clockMilliseconds) = (number, steps.last, clock.movedMilliseconds)
    }
  }

  /// Undone history that can be reapplied by a redo.
  public struct RedoEntry {
    /// The complete journal from before the undo.
    package var journal: UndoHistory
    package var undoStart: UndoStart
    /// The first step of `journal` that is not applied.
    package var nextStep: UInt64

    /// Identifies the undo operation. Entries that were undone together on different hosts share
    /// it.
    public var number: UInt64 { undoStart.number }
  }

  private static let redoCountMax = 32

  /// Rewinds to a journal position. The undone events can be redone until the next change.
  /// - Parameter number: identifies the undo operation; see ``RedoEntry/number``.
  public func rewind(to position: UndoHistory.Position, number: UInt64 = 0) throws(EngineError) {
    try rewind(
      to: position,
      UndoStart(number: number, steps: configuration.steps, clock: configuration.clock))
  }

  private func rewind(to position: UndoHistory.Position, _ undoStart: UndoStart) throws(EngineError)
  {
    let future = RedoEntry(
      journal: journal, undoStart: undoStart, nextStep: journal.stepNumber(at: position) ?? .max)
    try restoreState(to: position, of: journal)
    journal.truncate(at: position)
    redoStack.append(future)
    if redoStack.count > Self.redoCountMax { redoStack.removeFirst() }
  }

  /// Undoes `step` and all later steps. Repeated calls for the same undo operation extend one redo
  /// entry.
  package func rewind(before step: UInt64, _ undoStart: UndoStart) throws(EngineError) {
    guard redoStack.last?.number == undoStart.number else {
      try rewind(to: journal.position(undoing: step), undoStart)
      redoStack[redoStack.count - 1].nextStep = step
      return
    }
    try dropSteps(from: step)
    redoStack[redoStack.count - 1].nextStep = step
  }

  /// Undoes `step` and all later steps, without creating a redo entry.
  package func dropSteps(from step: UInt64) throws(EngineError) {
    let position = journal.position(undoing: step)
    try restoreState(to: position, of: journal)
    journal.truncate(at: position)
  }

  /// Reapplies the most recent redo entry, up to but not including `step`.
  package func fastForward(before step: UInt64) throws(EngineError) {
    guard let future = redoStack.last?.journal, future.stepNumber(from: step) != nil else {
      return try redo()
    }
    let position = future.position(undoing: step)
    try restoreState(to: position, of: future)
    journal.truncate(at: position)
    redoStack[redoStack.count - 1].nextStep = step
  }

  /// Runs a statement as a part of the last step.
  package func continueStep(with statement: Span<UInt8>, in hosted: HostedSession)
    throws(EngineError) -> Outcome
  {
    let start = journal.end
    configuration.steps.holdLast()
    defer {
      configuration.steps.release()
      if journal.end != start { journal.markLastAsContinuation() }
    }
    return try execute(statement, in: hosted)
  }

  /// Reapplies the most recent redo entry in full.
  public func redo() throws(EngineError) {
    guard let future = redoStack.last else { return }
    try restoreState(to: future.journal.end, of: future.journal)
    redoStack.removeLast()
  }

  /// Restores the state at a journal position. The state is built separately and swapped in
  /// atomically, so an error, an interrupt or a process exit changes nothing.
  private func restoreState(to position: UndoHistory.Position, of journal: UndoHistory)
    throws(EngineError)
  {
    // Anything that views and flows record from now on must not count as part of an undone step.
    _ = configuration.steps.next()
    let memory = MemoryDisk()
    guard !configuration.hasCheapImages else {
      adoptState(
        try EngineHost(replaying: journal, upTo: position, of: configuration, disk: memory), memory)
      return
    }
    let handover = HandoverDisk(memory)
    let past = try EngineHost(replaying: journal, upTo: position, of: configuration, disk: handover)
    try past.flushBuffers()
    do throws(DiskError) {
      try disk.restore(try memory.image())
      try handover.handOver(to: disk)
    } catch { throw .device(error) }
    adoptState(past, disk)
  }

  /// Resets the engine to an empty disk with no sessions.
  public func reset() throws(EngineError) {
    guard !configuration.hasCheapImages else {
      return try reopen(cause: "\\reset", seed: configuration.seed) { (disk) throws(DiskError) in
        try disk.restore(DiskImage())
      }
    }
    configuration.clock.set(clock)
    try openEmptyEngine()
    dropSessions()
    beginHistory(after: "\\reset", seed: configuration.seed)
  }

  /// Simulates a power failure and runs recovery. All sessions are lost.
  public func crash() throws(EngineError) {
    try reopen(cause: "\\crash", seed: takeSeed()) { (disk) throws(DiskError) in try disk.crash() }
  }

  /// Shuts the engine down cleanly and reopens it. All sessions are closed.
  public func restart() throws(EngineError) {
    for hosted in hostedSessions.reversed() { hosted.session.close() }
    dropSessions()
    try engine.close()
    try reopen(cause: "\\restart", seed: takeSeed()) { (_) throws(DiskError) in }
  }

  private func reopen(cause: String, seed: UInt64, _ change: (any Disk) throws(DiskError) -> Void)
    throws(EngineError)
  {
    configuration.clock.set(clock)
    // A failed disk operation changes nothing, so the current engine keeps running.
    do throws(DiskError) { try change(disk) } catch { throw .device(error) }
    dropSessions()
    redoStack.removeAll()
    try reopenEngine(seed: seed)
    beginHistory(after: cause, seed: seed)
  }

  private func beginHistory(after cause: String, seed: UInt64) {
    redoStack.removeAll()
    beginJournal(
      seed: seed, cause: UndoHistory.Cause(description: cause, step: configuration.steps.next()))
  }
}
