import Experiments
import EngineAPI

extension EngineHost {
  /// Rewinds to a journal position. The undone events can be redone until the next change.
  public func rewind(to position: UndoHistory.Position) throws(EngineError) {
    let (steps, step) = (configuration.steps, journal.stepNumber(at: position) ?? .max)
    var past = snapshot()
    past.rewind(
      to: position, before: step,
      UndoStart(number: steps.next(), steps: steps, clock: configuration.clock))
    try prepare(past).commit()
  }

  /// Runs a statement as a part of the last step.
  package func continueStep(with submission: Submission, in hosted: HostedSession)
    throws(EngineError) -> Outcome
  {
    let start = journal.end
    configuration.steps.holdLast()
    defer {
      configuration.steps.release()
      if journal.end != start { journal.markLastAsContinuation() }
    }
    return try execute(submission, in: hosted)
  }

  /// Reapplies the most recent redo entry in full.
  public func redo() throws(EngineError) {
    var future = snapshot()
    future.redo()
    try prepare(future).commit()
  }

  /// Resets the engine to an empty disk with no sessions.
  public func reset() throws(EngineError) {
    guard !configuration.hasCheapImages else {
      return try reopen(cause: "\\reset", seed: configuration.seed) { (disk) throws(DiskError) in
        try disk.restore(DiskImage())
        holdsChanges = false
        load = nil
      }
    }
    configuration.clock.set(clock)
    try openEmptyEngine()
    dropSessions()
    holdsChanges = false
    load = nil
    let empty = Self.imageBeforeOpening(MemoryDisk(), configuration)
    beginHistory(after: "\\reset", from: empty, seed: configuration.seed)
  }

  /// Simulates a power failure and runs recovery. All sessions are lost.
  public func crash() throws(EngineError) {
    let support = family.support(CrashSupport.self)
    try reopen(cause: "\\crash", seed: seeds.next(), support) { (disk) throws(DiskError) in
      try disk.crash()
      load?.didCrash()
    }
  }

  /// Shuts the engine down cleanly and reopens it. All sessions are closed.
  public func restart() throws(EngineError) {
    takeImageBeforeStep()
    for hosted in hostedSessions.reversed() { hosted.session.close() }
    load?.disconnect()
    dropSessions()
    try engine.close()
    try reopen(cause: "\\restart", seed: seeds.next()) { (_) throws(DiskError) in }
  }

  private func reopen(
    cause: String, seed: UInt64, _ crash: CrashSupport? = nil,
    _ change: (any Disk) throws(DiskError) -> Void
  ) throws(EngineError) {
    takeImageBeforeStep()
    configuration.clock.set(clock)
    // A failed disk operation changes nothing, so the current engine keeps running.
    do throws(DiskError) { try change(disk) } catch { throw .device(error) }
    dropSessions()
    redoStack.removeAll()
    var image = Self.imageBeforeOpening(disk, configuration)
    try reopenEngine(seed: seed)
    var hasLostData = false
    defer {
      load?.resume(on: engine, after: cause)
      if hasLostData { load?.didLoseUnloggedWrites() }
      beginHistory(after: cause, from: image, seed: seed)
    }
    hasLostData = try crash?.discard(engine) == true
    guard hasLostData else { return }
    // A replay starts from the files as they are now, which is exact only when a cluster opens.
    let isExact = engine.restoreStatements != nil
    if !isExact { try engine.close() }
    image = Self.imageBeforeOpening(disk, configuration)
    if isExact { engine.reseed(seed) } else { try reopenEngine(seed: seed) }
  }

  private func beginHistory(
    after cause: String, from image: Result<DiskImage, DiskError>?, seed: UInt64
  ) {
    redoStack = []
    stepAwaitingImage = nil
    beginJournal(
      from: image,
      seed: seed, cause: UndoHistory.Cause(description: cause, step: configuration.steps.next()))
  }
}
