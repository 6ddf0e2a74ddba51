import Experiments
import EngineAPI

extension EngineHost {

  /// Opening can write files and draw random numbers, so a replay has to start before it.
  static func imageBeforeOpening(_ disk: any Disk, _ configuration: Configuration)
    -> Result<DiskImage, DiskError>?
  {
    guard configuration.journalDisabledReason == nil else { return nil }
    return Result { () throws(DiskError) in try disk.image() }
  }

  func beginJournal(
    from image: Result<DiskImage, DiskError>?, seed: UInt64, cause: UndoHistory.Cause?
  ) {
    switch image {
    case .success(let image)?:
      journal.begin(
        .init(
          image: image, seed: seed, nowMilliseconds: clock.nowMilliseconds, cause: cause,
          holdsChanges: holdsChanges, load: load?.savedState))
    case .failure(let error)?: journal.discard(error.description)
    case nil: break
    }
  }

  /// Runs many statements as a single undo step. If they would be too expensive to replay, the
  /// journal stores an image of the resulting state instead.
  ///
  /// No image can be taken while a transaction is open, so the statements are then journaled
  /// normally.
  /// - Parameters:
  ///   - name: the step's display name.
  ///   - sizeBytes: the approximate total size of the statements.
  ///   - isRolledBack: whether `work` has removed its own writes; evaluated after a failure.
  public func runStep<Result>(
    named name: String, sizeBytes: Int, isRolledBack: @autoclosure () -> Bool = false,
    _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard isWorthImage(sizeBytes), restorableSessions() != nil else { return try work() }
    takeImageBeforeStep()
    journal.isPaused = true
    let changeCount = engine.changeCount
    var cause = UndoHistory.Cause(description: name, step: configuration.steps.next())
    do throws(EngineError) {
      let result = try work()
      journal.isPaused = false
      takeImage(after: cause)
      return result
    } catch {
      journal.isPaused = false
      // A failed load can keep the rows before the error.
      cause.isIdle = isRolledBack() || (changeCount != nil && engine.changeCount == changeCount)
      takeImage(after: cause)
      throw error
    }
  }

  /// Takes a disk image if possible. If that stays impossible for too long, the undo history is
  /// discarded.
  /// - Parameter cause: an unjournaled operation whose effects only this image captures.
  public func takeImage(after cause: UndoHistory.Cause? = nil) {
    guard configuration.journalDisabledReason == nil, journal.isRecording || awaitsJournalRestart,
      !journal.isPaused
    else { return }
    guard !isBusy else { return isImageDue = true }
    let isExact =
      unmovableSession == nil && engine.restoreStatements != nil && load?.isBusy != true
      && family.support(DetachedTransactionSupport.self)?.isOpen(engine) != true
    guard isExact || needsRestartImage(after: cause) else {
      guard journal.isOverfull || cause != nil else { return }
      guard engine.restartFidelity != .unneeded else {
        return restartJournal("a transaction was open for too many statements")
      }
      return journal.discard("the undo history has exceeded its size limit")
    }
    (isImageDue, awaitsJournalRestart, stepAwaitingImage) = (false, false, nil)
    trail?.reset()
    if isExact, !configuration.hasCheapImages, cause == nil, isImageTooExpensive { return }
    // If memory is short, this makes older images give way.
    _ = configuration.budget.poll(taking: StatementBudget.readingIntervalBytes)
    do throws(EngineError) {
      if isExact { load?.disconnect() }
      var segment = try segmentFromFiles(seed: seeds.next())
      (segment.cause, segment.load) = (cause, load?.savedState)
      segment.caches = (engine as? any CachingEngine)?.savedCaches
      engine.reseed(segment.seed)
      journal.begin(segment)
    } catch {
      journal.discard(error.message)
    }
  }

  /// A cluster is replayed from its start for as long as possible, because only that is exact.
  private func needsRestartImage(after cause: UndoHistory.Cause?) -> Bool {
    let isExhausted =
      journal.isNearlyFull || journal.endsAfterRestartImage || !journal.isRecording
      || journal.segments.last?.isReplayable == false
    return (isExhausted || cause != nil) && takesRestartImages
  }

  /// Copying a folder is slow, so it is done only after an event that cannot be replayed.
  private var takesRestartImages: Bool {
    engine.restartFidelity != .unneeded
      && (configuration.hasCheapImages || awaitsJournalRestart || !journal.isRecording
        || journal.endsAfterRestartImage || journal.segments.last?.isReplayable == false)
  }

  /// The files and sessions as they are now. Open transactions are lost, as in a crash.
  func segmentFromFiles(seed: UInt64) throws(EngineError) -> UndoHistory.Segment {
    let statements = engine.restoreStatements
    let sessions = hostedSessions.map {
      $0.restorable ?? UndoHistory.RestorableSession(client: $0.client, restoreStatements: [])
    }
    try flushBuffers()
    do throws(DiskError) {
      return UndoHistory.Segment(
        image: try disk.image(), seed: seed, engineStatements: statements ?? [], sessions: sessions,
        nowMilliseconds: clock.nowMilliseconds, opensSessionsAfterSeed: statements == nil,
        isRestart: statements == nil, holdsChanges: holdsChanges)
    } catch { throw .device(error) }
  }

  /// Takes a restart image if an earlier step has changed data since the last one. Drivers'
  /// requests take none, because that would slow down a served cluster.
  func takeImageBeforeStep() {
    guard let step = stepAwaitingImage, !isBusy,
      !configuration.steps.isHeld || step != configuration.steps.last
    else { return }
    takeImage()
  }

  /// Discards the journal if the engine reports that a replay could give other data.
  func discardJournalIfBroken() {
    guard queue.breaksReplay else { return }
    queue.breaksReplay = false
    restartJournal("statements overlapped")
  }

  /// Discards the journal, and begins a new one as soon as an image can be taken.
  func restartJournal(_ reason: String) {
    guard journal.isRecording else { return }
    journal.discard("\(reason), and the history restarts when no transaction is open")
    (isImageDue, awaitsJournalRestart) = (true, true)
  }

  private func isWorthImage(_ sizeBytes: Int) -> Bool {
    guard journal.isRecording, sizeBytes > UndoHistory.sizeBytesPerImage else { return false }
    guard engine.restoreStatements != nil else {
      return takesRestartImages && sizeBytes > UndoHistory.sizeBytesMax / 4 * 3
    }
    return configuration.hasCheapImages
      || sizeBytes > min(journal.imageSizeBytes, UndoHistory.sizeBytesMax / 2)
  }

  /// Whether a replay would write less than a copy of the on-disk folder would take.
  private var isImageTooExpensive: Bool {
    guard let last = journal.segments.last, last.isReplayable else { return false }
    return last.bytes.count + 64 * last.requestCount + 65_536 * last.pollCount
      < max(UndoHistory.sizeBytesPerImage, journal.imageSizeBytes)
  }

  func restorableSessions() -> [UndoHistory.RestorableSession]? {
    let sessions = hostedSessions.compactMap(\.restorable)
    return sessions.count == hostedSessions.count ? sessions : nil
  }
}

extension HostedSession {
  /// Nil while the session waits or is in a transaction.
  var restorable: UndoHistory.RestorableSession? {
    guard !isWaiting, let statements = session.restoreStatements else { return nil }
    return .init(client: client, restoreStatements: statements, savedState: session.savedState)
  }
}
