import EngineAPI

/// Running statements, and recording them in the undo journal.
extension EngineHost {
  private typealias Text = (UnsafeBufferPointer<UInt8>, Parameters)

  /// Runs a statement of any client.
  public func execute(_ submission: Submission, in hosted: HostedSession) throws(EngineError)
    -> Outcome
  {
    if stepAwaitingImage != nil, !hosted.client.isDriver { takeImageBeforeStep() }
    let engine = engine
    beginStatement(in: hosted)
    // Each match copies the submission, so it is matched once.
    var (text, words) = (Text?.none, [[UInt8]]())
    if case .text(let bytes, let parameters) = submission {
      text = (bytes, parameters)
      configuration.budget.statement.set(bytes.span)
    } else {
      words = submission.storedWords ?? []
      configuration.budget.statement.set(words: words)
      hosted.hasChangedData = false
      if let peeked = try submission.peek(in: hosted.session) { return peeked }
    }
    uncheckedSizeBytes += 256 + (text?.0.count ?? words.reduce(0) { $0 + $1.count })
    if uncheckedSizeBytes >= Self.checkedSizeBytes {
      try refuseGrowthIfShortOfMemory(submission, in: hosted)
    }
    let start = trail == nil ? 0 : configuration.trailStopwatch.monotonicNanoseconds
    defer { if trail != nil { follow(since: start, movedTime: hosted.client.kind == .control) } }
    hosted.isOverlapping = isBusy
    if !isBusy {
      try engine.advance()
    }
    let changes = changeCountExcludingOthers(of: hosted)
    do throws(EngineError) {
      let outcome = try executeAndRecord(submission, storedAs: text, or: words, in: hosted)
      finish(hosted, changes, outcome)
      guard case .rows(let rows) = outcome, rows.isStreaming else { return outcome }
      return .rows(HostedRows(rows, in: hosted))
    } catch {
      finish(hosted, changes, error)
      throw error
    }
  }

  /// Submits a statement as typed.
  public func execute(
    _ statement: Span<UInt8>, parameters: Parameters = .none, in hosted: HostedSession
  ) throws(EngineError) -> Outcome {
    try statement.withUnsafeBufferPointer { (text) throws(EngineError) in
      try execute(.text(text, parameters), in: hosted)
    }
  }

  private func beginStatement(in hosted: HostedSession) {
    configuration.clock.set(clock)
    hosted.interrupt.begin()
    memoryStopCount = configuration.budget.memoryStopCount
  }

  /// Runs a statement, and records it with its readings of the elapsed time.
  private func executeAndRecord(
    _ submission: Submission, storedAs text: Text?, or words: [[UInt8]], in hosted: HostedSession
  ) throws(EngineError) -> Outcome {
    if text != nil { beginMeasuring(for: hosted) } else { takeQueuedTime(of: hosted) }
    let start = meter
    var hasFailed = true
    defer {
      let origin = origin(hosted.journalNumber, isStep: !hosted.isBackground)
      if let (bytes, parameters) = text {
        if let json = parameters.json { journal.record(parameters: json, by: origin) }
        journal.record(statement: bytes.span, by: origin)
      } else {
        journal.record(words: words, by: origin)
      }
      recordWork(since: start, hasFailed: hasFailed)
      if let elapsed = clock.endStatement() { journal.record(elapsed) }
    }
    let outcome = try submission.run(in: hosted.session)
    hasFailed = false
    return outcome
  }

  /// The budget's running totals.
  private var meter: (digest: UInt64, pollCount: Int) {
    (configuration.budget.writeDigest, configuration.budget.pollCount)
  }

  /// How far a failed statement got can depend on its batches, so its writes do not count.
  private func recordWork(since start: (digest: UInt64, pollCount: Int), hasFailed: Bool) {
    journal.record(written: hasFailed ? 0 : configuration.budget.writeDigest &- start.digest)
    lastPollCount = configuration.budget.pollCount &- start.pollCount
  }

  private func beginMeasuring(for hosted: HostedSession) {
    takeQueuedTime(of: hosted)
    if !configuration.clock.isVirtual {
      clock.beginMeasuring(offsetMilliseconds: configuration.clock.statementOffsetMilliseconds)
    }
  }

  private func takeQueuedTime(of hosted: HostedSession) {
    guard hosted.queuedMilliseconds > 0 else { return }
    (clock.queuedMilliseconds, hosted.queuedMilliseconds) = (
      hosted.queuedMilliseconds, 0
    )
  }

  /// The oldest session whose blocked statement can continue but has not been resumed yet.
  package func nextUnblocked(where isWanted: (HostedSession) -> Bool) -> HostedSession? {
    guard queue.resumesWaits, let resuming else { return nil }
    for session in resuming.unblockedSessions {
      guard let open = existingSession(named: session.name), !open.isContinuing, isWanted(open)
      else { continue }
      return open
    }
    return nil
  }

  /// Continues an unblocked statement. For `\undo`, it belongs to the step that unblocked it.
  package func continueStatement(of hosted: HostedSession) {
    beginStatement(in: hosted)
    hosted.isOverlapping = isBusy
    let changes = changeCountExcludingOthers(of: hosted)
    beginMeasuring(for: hosted)
    let start = meter
    let failure = resuming?.continueStatement(of: hosted.session)
    journal.record(.unblock, by: origin(hosted.journalNumber, isStep: false))
    recordWork(since: start, hasFailed: failure != nil)
    if let elapsed = clock.endStatement() { journal.record(elapsed) }
    hosted.hasChangedData = changes != changeCountExcludingOthers(of: hosted)
    if hosted.hasChangedData {
      journal.markLastStepAsChange()
      noteChange(by: hosted)
    }
    discardJournalIfBroken()
    if let failure { noteFailure(failure, in: hosted) }
  }

  /// Runs the leading statements of a client's input; see ``Session/execute(pipeline:into:)``. Each
  /// becomes a step of its own. The engine must not be busy.
  package func execute(
    pipeline input: Span<UInt8>, in hosted: HostedSession, into results: inout PipelineResults
  ) {
    // The statement that finds the memory check due runs by itself.
    guard uncheckedSizeBytes < Self.checkedSizeBytes else { return }
    uncheckedSizeBytes += input.count
    beginStatement(in: hosted)
    defer { hosted.interrupt.end() }
    configuration.budget.statement.set(input)
    let digest = configuration.budget.writeDigest
    // If the engine cannot advance, the first statement reports that when it runs by itself.
    try? hosted.session.execute(pipeline: input, into: &results)
    guard !results.statements.isEmpty else { return }
    journal.record(
      results.statements, of: input, by: origin(hosted.journalNumber, isStep: false),
      configuration.steps)
    let written = configuration.budget.writeDigest &- digest
    // The writes of a failed statement cannot be told from those before it.
    if results.error != nil, written != 0 { journal.digest = nil }
    journal.record(written: written)
    if results.statements.contains(where: \.hasChangedData) { noteChange(by: hosted) }
    hosted.hasChangedData = results.statements.last?.hasChangedData == true
    if let error = results.error { noteFailure(error, in: hosted) } else { takeImageIfDue() }
  }

  /// Post-statement bookkeeping: records whether it blocked or changed data, and takes an image if
  /// one is due.
  private func finish(_ hosted: HostedSession, _ changes: Int?, _ outcome: Outcome) {
    if case .blocked = outcome {
      hosted.waitCount += 1
    }
    noteChange(by: hosted, since: changes)
    if lastPollCount >= Self.slowPollCount, outcome.isQueryResult { noteSlowStatement(in: hosted) }
    if hosted.hasChangedData { journal.record(pollCount: lastPollCount) }
    // An image spares `\undo` and `\fork` the replay of a client's long statement.
    if hosted.pausedMilliseconds ?? 0 >= 500, !configuration.clock.isVirtual { isImageDue = true }
    takeImageIfDue()
  }

  private func takeImageIfDue() {
    countLoadRequests()
    if journal.needsImage || isImageDue || wasShortOfMemory { takeImage() }
  }

  private var wasShortOfMemory: Bool { configuration.budget.memoryStopCount != memoryStopCount }

  private func finish(_ hosted: HostedSession, _ changes: Int?, _ error: EngineError) {
    noteChange(by: hosted, since: changes)
    noteFailure(error, in: hosted)
  }

  /// A failure with an external cause cannot be replayed, so an image is due immediately.
  private func noteFailure(_ error: EngineError, in hosted: HostedSession) {
    switch wasShortOfMemory ? .interrupted : error.category {
    case .interrupted:
      journal.markLastInterrupted()
      guard hosted.hasChangedData else { return takeImage() }
      journal.keepNextImage()
      isImageDue = true
      takeImage()
      // Outside a transaction, it may have committed a part of its work, which a replay would omit.
      if !journal.isAtImage, !journal.isPaused, hosted.session.restoreStatements != nil {
        restartJournal("a write was interrupted")
      }
    // In a cluster in memory, a disk error is a simulated fault, which a replay repeats.
    case .device where !configuration.hasCheapImages || engine.restoreStatements != nil:
      journal.keepNextImage()
      takeImage()
      if journal.isRecording, !journal.isAtImage, !journal.isPaused {
        journal.discard("a statement failed with a disk error: \(error.message)")
      }
    default: break
    }
  }

  /// The engine's change count, excluding changes that other sessions made while this one was
  /// paused.
  private func changeCountExcludingOthers(of hosted: HostedSession) -> Int? {
    engine.changeCount.map { $0 - hosted.othersChangeCount }
  }

  private func noteChange(by hosted: HostedSession, since changes: Int?) {
    discardJournalIfBroken()
    if hosted.isOverlapping { journal.markLastSkippingTimers() }
    hosted.hasChangedData = changes == nil || changes != changeCountExcludingOthers(of: hosted)
    if hosted.hasChangedData { noteChange(by: hosted) } else { journal.markLastIdle() }
  }

  private func noteChange(by hosted: HostedSession) {
    hasBufferedChanges = true
    if !holdsChanges, hosted.client.kind != .control { holdsChanges = true }

    if journal.endsAfterRestartImage { stepAwaitingImage = configuration.steps.last }
    // A redo that includes all of a flow's databases also reverts what it has caught up on since.
    if !redoStack.isEmpty, !hosted.isBackground || redoStack.last?.partners.isEmpty == true {
      redoStack.removeAll()
    }
    if !journal.isRecording { journal.noteUnrecorded(configuration.steps.last) }
  }
}
