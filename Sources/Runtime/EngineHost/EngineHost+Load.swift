import EngineAPI

/// Background clients of an engine. The journal stores their commands, and not their requests.
package protocol HostedLoad: AnyObject {
  /// The state that is stored with an image.
  var savedState: any Sendable { get }
  /// Whether a request or a transaction is open.
  var isBusy: Bool { get }
  var requestCount: Int { get }
  /// Runs a command, which may move the engine's clock.
  func perform(command: any Sendable) throws(EngineError)
  /// Takes an event that belongs to none of the host's sessions.
  func receive(_ event: EngineEvent)
  /// Closes its sessions, which no image holds.
  func disconnect()
  /// The disk has lost its unsynced writes, and the engine has not been replaced yet.
  func didCrash()
  /// Lets go of the engine without notifying it.
  func detach()
  func resume(on engine: any Engine, after cause: String)
}

extension EngineHost {
  /// Creates a load for an engine, from its ``HostedLoad/savedState`` if there is one.
  package typealias LoadFactory = (any Engine, StatementClock, (any Sendable)?) -> any HostedLoad

  /// Runs a command of the load as a step. The caller then moves the workbench's clock as far as
  /// the command has moved the engine's, and calls ``finishLoadCommand()``.
  package func perform(loadCommand command: any Sendable, continuesStep: Bool = false)
    throws(EngineError)
  {
    takeImageBeforeStep()
    configuration.clock.set(clock)
    beginOperation()
    defer { endOperation() }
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

  func countLoadRequests() {
    guard let load, journal.isRecording else { return }
    let last = journal.segments.count - 1
    let start = journal.segments[last].load?.requestCount ?? 0
    journal.segments[last].requestCount = load.requestCount - start
  }

  /// - Returns: the digest of the command's writes.
  func apply(loadCommand command: any Sendable) throws(EngineError) -> UInt64 {
    if load == nil { load = configuration.makeLoad?(engine, clock, nil) }
    let (digest, time) = (configuration.budget.writeDigest, clock.nowMilliseconds)
    try load?.perform(command: command)
    // The journal measures the time of the next event from the start of this one.
    clock.nowMilliseconds = time
    return configuration.budget.writeDigest &- digest
  }

  var savedLoad: (state: any Sendable, requestCount: Int)? {
    load.map { ($0.savedState, $0.requestCount) }
  }
}
