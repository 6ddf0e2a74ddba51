import Experiments
import EngineAPI

/// Owns one running engine and its disk, clock, sessions and undo journal.
///
/// Every operation on the engine goes through its host, so that it is journaled. A statement is
/// recorded when it ends, with the clock reading from its start.
public final class EngineHost {
  /// The configuration of a host, shared by a family's forks.
  public struct Configuration {
    public var family: Family
    public var clock: WorkbenchClock
    /// The resource limits for each statement.
    public var budget: StatementBudget
    public var seed: UInt64
    /// Assigns step numbers. Shared by all hosts that are undone together.
    public var steps: StepNumbers
    /// Whether taking a disk image is nearly free.
    public var hasCheapImages: Bool
    /// The reason that journaling is disabled; nil if it is enabled.
    public var journalDisabledReason: String?
    /// The call depth limit; see ``Environment/callDepthMax``.
    public var callDepthMax: Int
    /// Whether the host resumes unblocked statements (``ResumingEngine``). It must not change,
    /// because a replay has to behave the same way.
    public var resumesWaits = false
    package var makeLoad: LoadFactory?
    /// Whether a second copy follows a cluster, so that going back is quick.
    package var keepsTrail = false
    /// Measures the cost of going back if the clock is virtual.
    package var realStopwatch: (any TimeSource)?
    var trailStopwatch: any TimeSource { realStopwatch ?? clock.stopwatch }
    /// Measures the memory without the user's own limit.
    package var systemMemory: (any MemoryGauge)?

    public init(
      family: Family, clock: WorkbenchClock, budget: StatementBudget, seed: UInt64,
      steps: StepNumbers = StepNumbers(), hasCheapImages: Bool = true,
      journalDisabledReason: String? = nil, callDepthMax: Int = Environment.smallCallDepthMax
    ) {
      self.family = family
      self.clock = clock
      self.budget = budget
      self.seed = seed
      self.steps = steps
      self.hasCheapImages = hasCheapImages
      self.journalDisabledReason = journalDisabledReason
      self.callDepthMax = callDepthMax
    }
  }

  let configuration: Configuration
  var disk: any Disk
  private(set) var clock: StatementClock
  private var fibers: FiberGroup
  public internal(set) var engine: any Engine {
    didSet {
      engineNumber = configuration.steps.nextEngineNumber()
      attachEngine()
    }
  }
  /// ``engine`` as an ``InterleavingEngine``, if it is one. Cached because casting for each
  /// statement is too slow.
  private(set) var interleaving: (any InterleavingEngine)?
  private(set) var resuming: (any ResumingEngine)?
  package let queue: StatementQueue
  /// The most recently assigned ``QueuedWork/number``.
  var arrivalCount = 0
  /// Identifies the engine among all that the workbench has had.
  package private(set) var engineNumber: Int
  /// Identifies the data across restarts, undo and `\save`. A fork or a cluster has its own.
  package let lineage: Int
  /// Whether a statement has changed data since the host was opened or reset.
  package internal(set) var holdsChanges = false
  public private(set) var hostedSessions: [HostedSession] = []
  public package(set) var journal: UndoHistory
  /// The redo stack, with the most recent undo last. The next change clears it.
  public package(set) var redoStack: [RedoEntry] = []
  private var byName: [String: HostedSession] = [:]
  var seeds: SeedSequence
  /// ``StatementBudget/memoryStopCount`` when the last statement began.
  var memoryStopCount = 0
  /// How often the last statement polled its budget.
  var lastPollCount = 0
  /// The size of the statements since the memory was last found to be sufficient.
  var uncheckedSizeBytes = 0
  var hasWarnedOfMemory = false
  /// Set for a cluster whose user may go back.
  var trail: Trail?
  /// The sessions whose statement is paused, oldest first.
  var pausedSessions: [HostedSession] = []
  /// Whether a statement has changed data since the last ``flushBuffers()``.
  package internal(set) var hasBufferedChanges = false
  /// The number of times that ``flushBuffers()`` has failed.
  package private(set) var failedFlushCount = 0
  /// The journal has been discarded, and restarts with the next image.
  var awaitsJournalRestart = false
  /// Data has changed during a paused statement. A replay runs the two one after the other, which
  /// gives the same data but may store it differently.
  var isImageDue = false
  /// A step after which the next one should start with an image; see ``takeImageBeforeStep()``.
  var stepAwaitingImage: UInt64?
  /// A warning that no prompt has shown yet.
  public var warning: Notice?
  /// Nil until the first `\load`.
  package internal(set) var load: (any HostedLoad)?

  public var family: Family { configuration.family }

  /// Opens the engine from a disk's contents.
  public convenience init(_ configuration: Configuration, disk: any Disk) throws(EngineError) {
    try self.init(configuration, disk: disk, open: configuration.family.open)
  }

  /// Creates a host around a custom engine.
  /// - Parameter open: creates the initial engine, instead of the family's factory.
  init(
    _ configuration: Configuration, disk: any Disk,
    open: (Environment) throws(EngineError) -> any Engine
  )
    throws(EngineError)
  {
    self.configuration = configuration
    self.disk = disk
    fibers = FiberGroup(callDepthMax: configuration.callDepthMax)
    queue = StatementQueue(resumesWaits: configuration.resumesWaits)
    engineNumber = configuration.steps.nextEngineNumber()
    clock = StatementClock(stopwatch: configuration.clock.stopwatch)
    configuration.clock.set(clock)
    journal =
      configuration.journalDisabledReason.map { UndoHistory(unavailable: $0) } ?? UndoHistory()
    (lineage, seeds) = (engineNumber, SeedSequence(base: configuration.seed))
    let image = Self.imageBeforeOpening(disk, configuration)
    engine = try open(
      Self.environment(configuration, disk, clock, fibers, seed: configuration.seed))
    attachEngine()
    beginJournal(from: image, seed: configuration.seed, cause: nil)
  }

  /// Creates a host in the state of a snapshot. Every copy and every undo is made this way.
  /// - Parameter disk: its files are replaced.
  /// - Throws: a `history` error if the snapshot's journal does not reproduce its state.
  public init(
    _ snapshot: Snapshot, as configuration: Configuration, disk: any Disk = MemoryDisk(),
    skipsSlowQueries: Bool = false
  )
    throws(EngineError)
  {
    try snapshot.expectRestorable()
    let start = configuration.trailStopwatch.monotonicNanoseconds
    self.configuration = configuration
    self.disk = disk
    fibers = FiberGroup(callDepthMax: configuration.callDepthMax)
    queue = StatementQueue(resumesWaits: configuration.resumesWaits)
    engineNumber = configuration.steps.nextEngineNumber()
    (journal, lineage, seeds) = (snapshot.journal, snapshot.lineage, snapshot.seeds)
    let (first, image) = snapshot.journal.baseImage(before: snapshot.journal.end)
    let segment = snapshot.journal.segments[first]
    clock = StatementClock(
      nowMilliseconds: segment.nowMilliseconds, stopwatch: configuration.clock.stopwatch)
    do throws(DiskError) { try disk.restore(image) } catch { throw .device(error) }
    engine = try Self.openEngine(configuration, disk, clock, fibers, seed: segment.seed)
    attachEngine()
    do throws(EngineError) { try replay(from: first, skipsSlowQueries: skipsSlowQueries) } catch {
      dropSessions()
      throw error
    }
    trail?.noteReplay(
      of: journal.end.event, nanoseconds: configuration.trailStopwatch.monotonicNanoseconds - start
    )
    if let reason = configuration.journalDisabledReason { journal.discard(reason) }
  }

  deinit {
    // The engine, and with it the queue, can outlive the host.
    queue.pausedStatements = { [] }
    fibers.abandon()
  }

  private func attachEngine() {
    interleaving = engine as? any InterleavingEngine
    resuming = engine as? any ResumingEngine
    // A weak reference would slow down every retain and release of this host.
    queue.pausedStatements = { [unowned self] in pausedSessions.map(\.pausedStatement) }
    interleaving?.attach(queue)
    trail = configuration.keepsTrail && engine.restartFidelity != .unneeded ? Trail() : nil
  }

  private static func openEngine(
    _ configuration: Configuration, _ disk: any Disk, _ clock: StatementClock,
    _ fibers: FiberGroup, seed: UInt64
  ) throws(EngineError) -> any Engine {
    try configuration.family.open(environment(configuration, disk, clock, fibers, seed: seed))
  }

  private static func environment(
    _ configuration: Configuration, _ disk: any Disk, _ clock: StatementClock,
    _ fibers: FiberGroup, seed: UInt64
  ) -> Environment {
    Environment(
      time: clock, disk: disk, budget: configuration.budget, seed: seed,
      callDepthMax: configuration.callDepthMax, fibers: fibers)
  }

  /// Reopens the engine from the disk's current contents.
  func reopenEngine(seed: UInt64) throws(EngineError) {
    engine = try Self.openEngine(configuration, disk, clock, fibers, seed: seed)
  }

  /// Opens an empty engine in memory, and replaces the disk's files with its files in one step. A
  /// kill then cannot leave a half-created cluster. After an error, nothing has changed.
  func openEmptyEngine() throws(EngineError) {
    let memory = MemoryDisk()
    let handover = HandoverDisk(memory, for: disk)
    let empty = try Self.openEngine(
      configuration, handover, clock, fibers, seed: configuration.seed)
    do throws(DiskError) {
      try disk.restore(try memory.image())
      try handover.handOver(to: disk)
    } catch { throw .device(error) }
    engine = empty
  }

  /// Adopts the engine, sessions, clock and journal of a host at another point in time.
  func adoptState(_ other: EngineHost, _ disk: any Disk) {
    dropSessions()
    let history = trail
    (engine, clock, journal) = (other.engine, other.clock, other.journal)
    trail?.inherit(from: history, other.trail, eventCount: journal.end.event)
    (holdsChanges, stepAwaitingImage) = (other.holdsChanges, other.stepAwaitingImage)
    self.disk = disk
    swap(&fibers, &other.fibers)
    load = other.load.take()
    hostedSessions = other.hostedSessions
    for hosted in hostedSessions {
      hosted.host = self
      byName[hosted.name] = hosted
    }
  }

  // Session management.

  /// The open session with this name, or nil if there is none.
  public func existingSession(named name: String) -> HostedSession? { byName[name] }

  /// Returns the session with this name, opening it if necessary.
  /// - Throws: the engine's error if it rejects the session.
  public func hostedSession(named name: String) throws(EngineError) -> HostedSession {
    if let open = byName[name] { return open }
    return try hostedSession(for: ClientIdentity(parsing: name))
  }

  /// Returns a client's session, opening it if necessary.
  public func hostedSession(for client: ClientIdentity) throws(EngineError) -> HostedSession {
    if let open = byName[client.name] { return open }
    let number = journal.number(of: client)
    do throws(EngineError) {
      let hosted = try addSession(client, number)
      journal.record(.open, by: origin(number, isStep: false))
      return hosted
    } catch {
      // A cluster may have opened a node's engine meanwhile, so a replay must repeat the attempt.
      if error.category != .usage {
        journal.record(.open, by: origin(number, isStep: true))
        journal.markLastIdle()
      }
      journal.release(session: client.name)
      throw error
    }
  }

  func addSession(_ client: ClientIdentity, _ number: Int) throws(EngineError) -> HostedSession {
    let hosted = HostedSession(
      client: client, session: try engine.openSession(for: client), host: self,
      journalNumber: number,
      interrupt: InterruptFlag.Holder(of: configuration.budget.interrupt))
    hostedSessions.append(hosted)
    byName[client.name] = hosted
    return hosted
  }

  public func close(_ hosted: HostedSession) {
    journal.record(.close, by: origin(hosted.journalNumber, isStep: false))
    journal.release(session: hosted.name)
    remove(hosted)
  }

  func remove(_ hosted: HostedSession) {
    hosted.isOpen = false
    hosted.session.close()
    byName[hosted.name] = nil
    _ = engine.events.take { $0.session == hosted.name }
    hostedSessions.removeAll { $0 === hosted }
  }

  /// Drops all sessions without notifying the engine, which is gone or about to be replaced.
  /// Their waiting statements unwind.
  public func dropSessions() {
    fibers.abandon()
    load?.detach()
    for hosted in hostedSessions { hosted.isOpen = false }
    hostedSessions.removeAll()
    byName.removeAll()
  }

  // Other events.

  /// The session, step number and clock to record with the next journal event.
  func origin(_ session: Int, isStep: Bool) -> UndoHistory.Origin {
    UndoHistory.Origin(
      session: session, step: isStep ? configuration.steps.next() : configuration.steps.last,
      clock: clock, isStep: isStep)
  }

  /// Puts a command of the workbench on this host's timeline, as a change unless it is idle.
  /// - Returns: its step.
  package func record(command: String, isIdle: Bool = false) -> UInt64 {
    takeImageBeforeStep()
    let origin = origin(0, isStep: true)
    journal.record(command: command, by: origin)
    guard !isIdle else {
      journal.markLastIdle()
      return origin.step
    }
    redoStack.removeAll()
    if !journal.isRecording { journal.noteUnrecorded(origin.step) }
    return origin.step
  }

  public func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    takeImageBeforeStep()
    configuration.clock.set(clock)
    try engine.advance()
    let kind: UndoHistory.Kind =
      switch task {
      case .checkpoint: .checkpoint
      case .flush: .flush
      case .compact(let oneStep): oneStep ? .compactStep : .compact
      }
    journal.record(kind, by: origin(0, isStep: true))
    // Maintenance changes no data, so `\undo` skips it.
    journal.markLastIdle()
    return try engine.perform(task)
  }

  /// Runs the engine's timers up to the current time.
  public func advance() throws(EngineError) {
    configuration.clock.set(clock)
    journal.record(.advance, by: origin(0, isStep: false))
    guard !isBusy else {
      journal.markLastSkippingTimers()
      defer { discardJournalIfBroken() }
      try interleaving?.runTimers()
      return
    }
    try engine.advance()
    // The timers of a served cluster fill the journal even if no statement ever runs.
    if journal.isNearlyFull { takeImage() }
  }

  /// Writes the engine's buffers to the disk when no more input is pending.
  public func flushBuffers() throws(EngineError) {
    if isBusy {
      guard case .run = admission(of: .flushBuffers) else { return }
    }
    hasBufferedChanges = false
    journal.markLastFlushed()
    do throws(EngineError) { try engine.flushBuffers() } catch {
      failedFlushCount += 1
      throw error
    }
    recordingDisk?.recordWrites()
  }

  /// When ``advance()`` next has something to do; nil if never.
  public var nextDeadlineMilliseconds: Int64? {
    isBusy ? interleaving?.nextTimerMilliseconds : engine.nextDeadlineMilliseconds
  }

  public func cancelWait(of hosted: HostedSession) {
    configuration.clock.set(clock)
    journal.record(
      .cancelWait, by: origin(hosted.journalNumber, isStep: false))
    hosted.session.cancelWait()
    hosted.waitCount = 0
  }

  /// Shuts the engine down cleanly.
  public func closeEngine() throws(EngineError) {
    try engine.close()
    do throws(DiskError) { try disk.close() } catch { throw .device(error) }
  }
}
