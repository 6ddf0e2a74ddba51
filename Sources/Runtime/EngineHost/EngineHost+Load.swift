import EngineAPI
import Experiments

extension EngineHost {
  /// Creates an empty load for an engine.
  package typealias LoadFactory = (any Engine, StatementClock) -> any HostedLoad

  /// Runs a command of the load as a step. The caller then moves the workbench's clock as far as
  /// the command has moved the engine's, and calls ``finishLoadCommand()``.
  package func perform(loadCommand command: LoadCommand, continuesStep: Bool = false)
    throws(EngineError)
  {
    takeImageBeforeStep()
    configuration.clock.set(clock)
    journal.record(loadCommand: command, by: origin(0, isStep: !continuesStep))
    (hasBufferedChanges, holdsChanges, redoStack) = (true, true, [])
    if journal.endsAfterRestartImage { stepAwaitingImage = configuration.steps.last }
    if !journal.isRecording { journal.noteUnrecorded(configuration.steps.last) }
    do throws(EngineError) { journal.record(written: try apply(loadCommand: command)) } catch {
      journal.keepNextImage()
      takeImage()
      if !journal.isAtImage { restartJournal("a load was interrupted") }
      throw error
    }
  }

  /// Takes an image if a replay would otherwise send too many requests.
  package func finishLoadCommand() {
    configuration.clock.set(clock)
    countLoadRequests()
    if journal.needsImage || isImageDue { takeImage() }
  }

  /// Whether a statement that is no load's has changed data after a step.
  package func hasStatementWrites(after step: UInt64) -> Bool {
    for (index, segment) in journal.segments.enumerated() where segment.newestStep ?? 0 > step {
      for number in segment.offsets.indices {
        guard let event = journal.event(at: .init(segment: index, event: number)) else { continue }
        let isFault = journal.clients[event.session]?.kind == .control
        if event.step > step, event.kind != .load, event.isWrite, !isFault { return true }
      }
    }
    return false
  }

  /// The number of steps from one until now.
  /// - Returns: nil if that step is forgotten, or if a statement has changed data after it.
  package func stepCount(withoutWritesFrom step: UInt64) -> Int? {
    guard !hasStatementWrites(after: step) else { return nil }
    let steps = journal.stepNumbers(countMax: .max, skipsIdle: false)
    return steps.contains(step) ? steps.count { $0 >= step } : nil
  }

  func countLoadRequests() {
    guard let load, journal.isRecording else { return }
    let last = journal.segments.count - 1
    let start = journal.segments[last].load?.requestCount ?? 0
    journal.segments[last].requestCount = load.requestCount - start
  }

  /// - Returns: the digest of the command's writes.
  func apply(loadCommand command: LoadCommand) throws(EngineError) -> UInt64 {
    if load == nil { load = configuration.makeLoad?(engine, clock) }
    let (digest, time) = (configuration.budget.writeDigest, clock.nowMilliseconds)
    try load?.perform(command)
    // The journal measures the time of the next event from the start of this one.
    clock.nowMilliseconds = time
    return configuration.budget.writeDigest &- digest
  }
}
