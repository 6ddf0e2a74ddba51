import EngineAPI

extension EngineHost {
  /// The moment at which going back began.
  package struct Departure {
    /// Counts across hosts: futures that were left together have the same number.
    package var number: UInt64
    /// The newest step number at that moment.
    package var lastStep: UInt64
    /// ``WorkbenchClock/movedMilliseconds`` at that moment.
    package var clockMilliseconds: Int64

    package init(number: UInt64, steps: StepNumbers, clock: WorkbenchClock) {
      (self.number, lastStep, clockMilliseconds) = (number, steps.last, clock.movedMilliseconds)
    }
  }

  /// A future that was left by going back.
  public struct Undone {
    /// As it was before.
    package var journal: UndoHistory
    package var departure: Departure
    /// The first step of `journal` that is not applied.
    package var nextStep: UInt64

    /// Counts across hosts: futures that were left together have the same number.
    public var number: UInt64 { departure.number }
  }

  private static let undoneCountMax = 32

  /// Goes back to a position of the journal. What came after can be taken up again until something
  /// else changes.
  /// - Parameter number: of the journey, see ``Undone/number``.
  public func rewind(to position: UndoHistory.Position, number: UInt64 = 0) throws(EngineError) {
    try rewind(to: position, Departure(number: number, steps: recipe.steps, clock: recipe.clock))
  }

  private func rewind(to position: UndoHistory.Position, _ departure: Departure) throws(EngineError)
  {
    let future = Undone(
      journal: journal, departure: departure, nextStep: journal.stepNumber(at: position) ?? .max)
    try travel(to: position, of: journal)
    journal.cut(at: position)
    undone.append(future)
    if undone.count > Self.undoneCountMax { undone.removeFirst() }
  }

  /// Goes back before a step. Repeated calls with the same departure extend one future.
  package func goBack(before step: UInt64, _ departure: Departure) throws(EngineError) {
    guard undone.last?.number == departure.number else {
      try rewind(to: journal.position(undoing: step), departure)
      undone[undone.count - 1].nextStep = step
      return
    }
    try dropSteps(from: step)
    undone[undone.count - 1].nextStep = step
  }

  /// Goes back before a step, and keeps no future.
  package func dropSteps(from step: UInt64) throws(EngineError) {
    let position = journal.position(undoing: step)
    try travel(to: position, of: journal)
    journal.cut(at: position)
  }

  /// Applies the future that was left last, up to but not including a step.
  package func goForward(before step: UInt64) throws(EngineError) {
    guard let future = undone.last?.journal, future.stepNumber(from: step) != nil else {
      return try redo()
    }
    let position = future.position(undoing: step)
    try travel(to: position, of: future)
    journal.cut(at: position)
    undone[undone.count - 1].nextStep = step
  }

  /// Runs a statement as a part of the last step.
  package func continueStep(with statement: Span<UInt8>, in conversation: HostedSession)
    throws(EngineError) -> Outcome
  {
    let start = journal.end
    recipe.steps.holdLast()
    defer {
      recipe.steps.release()
      if journal.end != start { journal.markLastAsContinuation() }
    }
    return try execute(statement, in: conversation)
  }

  /// Takes up the future that was left last.
  public func redo() throws(EngineError) {
    guard let future = undone.last else { return }
    try travel(to: future.journal.end, of: future.journal)
    undone.removeLast()
  }

  /// Restores the state at a journal position. The state is built separately and swapped in
  /// atomically, so an error, an interrupt or a process exit changes nothing.
  private func travel(to position: UndoHistory.Position, of journal: UndoHistory)
    throws(EngineError)
  {
    // What views and flows record from here on must not count as part of an undone step.
    _ = recipe.steps.next()
    let memory = MemoryDisk()
    guard !recipe.hasCheapImages else {
      become(try EngineHost(replaying: journal, upTo: position, of: recipe, disk: memory), memory)
      return
    }
    let handover = HandoverDisk(memory)
    let past = try EngineHost(replaying: journal, upTo: position, of: recipe, disk: handover)
    try past.settle()
    do throws(DiskError) {
      try disk.restore(try memory.image())
      try handover.handOver(to: disk)
    } catch { throw .device(error) }
    become(past, disk)
  }

  /// Empties the family: nothing on disk, no sessions.
  public func reset() throws(EngineError) {
    guard !recipe.hasCheapImages else {
      return try reopen(cause: "\\reset", seed: recipe.seed) { (disk) throws(DiskError) in
        try disk.restore(DiskImage())
      }
    }
    recipe.clock.set(clock)
    try openEmptyEngine()
    forgetSessions()
    beginHistory(after: "\\reset", seed: recipe.seed)
  }

  /// Loses power and recovers; all connections are gone.
  public func crash() throws(EngineError) {
    try reopen(cause: "\\crash", seed: takeSeed()) { (disk) throws(DiskError) in try disk.crash() }
  }

  /// Stops cleanly and starts again; all connections are gone.
  public func restart() throws(EngineError) {
    for conversation in hostedSessions.reversed() { conversation.session.close() }
    forgetSessions()
    try engine.close()
    try reopen(cause: "\\restart", seed: takeSeed()) { (_) throws(DiskError) in }
  }

  private func reopen(cause: String, seed: UInt64, _ change: (any Disk) throws(DiskError) -> Void)
    throws(EngineError)
  {
    recipe.clock.set(clock)
    // A disk that refuses has changed nothing: then everything goes on as it is.
    do throws(DiskError) { try change(disk) } catch { throw .device(error) }
    forgetSessions()
    undone.removeAll()
    try openEngineAnew(seed: seed)
    beginHistory(after: cause, seed: seed)
  }

  private func beginHistory(after cause: String, seed: UInt64) {
    undone.removeAll()
    beginJournal(
      seed: seed, cause: UndoHistory.Cause(description: cause, step: recipe.steps.next()))
  }
}
