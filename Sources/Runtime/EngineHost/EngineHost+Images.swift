import EngineAPI

extension EngineHost {
  func beginJournal(seed: UInt64, cause: UndoHistory.Cause?) {
    guard configuration.journalDisabledReason == nil else { return }
    do throws(DiskError) {
      let image = try disk.image()
      journal.begin(
        image: image, seed: seed, engineStatements: [], sessions: [], clock: clock, cause: cause)
    } catch {
      journal.discard(error.description)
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
  public func runStep<Result>(
    named name: String, sizeBytes: Int, _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard isWorthImage(sizeBytes), restorableSessions() != nil, engine.restoreStatements != nil
    else {
      return try work()
    }
    journal.isPaused = true
    var cause = UndoHistory.Cause(description: name, step: configuration.steps.next())
    do throws(EngineError) {
      let result = try work()
      journal.isPaused = false
      takeImage(after: cause)
      return result
    } catch {
      journal.isPaused = false
      cause.isIdle = true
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
    guard let sessions = restorableSessions(), let engineStatements = engine.restoreStatements
    else {
      if journal.isOverfull || cause != nil {
        let isOpen = hostedSessions.contains { $0.session.restoreStatements == nil }
        journal.discard(
          isOpen || cause != nil
            ? "a transaction was open for too many statements"
            : "the undo history has exceeded its size limit")
      }
      return
    }
    (isImageDue, awaitsJournalRestart) = (false, false)
    if !configuration.hasCheapImages, cause == nil, isImageTooExpensive { return }
    // Short statements do not report their allocations, so check the memory gauge once per image.
    _ = configuration.budget.poll(taking: StatementBudget.readingIntervalBytes)
    let seed = takeSeed()
    do throws(EngineError) {
      try flushBuffers()
      do throws(DiskError) {
        let image = try disk.image()
        engine.reseed(seed)
        journal.begin(
          image: image, seed: seed, engineStatements: engineStatements, sessions: sessions,
          clock: clock, cause: cause)
      } catch {
        journal.discard(error.description)
      }
    } catch {
      journal.discard(error.message)
    }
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
    return configuration.hasCheapImages
      || sizeBytes > min(journal.imageSizeBytes, UndoHistory.sizeBytesMax / 2)
  }

  /// Whether fewer statement bytes have been journaled than a copy of the on-disk folder would
  /// take.
  private var isImageTooExpensive: Bool {
    guard let last = journal.segments.last, last.isReplayable else { return false }
    return last.bytes.count < max(UndoHistory.sizeBytesPerImage, journal.imageSizeBytes)
  }

  func restorableSessions() -> [UndoHistory.RestorableSession]? {
    var restorable: [UndoHistory.RestorableSession] = []
    for hosted in hostedSessions {
      guard !hosted.isWaiting, let restoreStatements = hosted.session.restoreStatements else {
        return nil
      }
      restorable.append(
        UndoHistory.RestorableSession(
          client: hosted.client, restoreStatements: restoreStatements,
          savedState: hosted.session.savedState))
    }
    return restorable
  }
}
