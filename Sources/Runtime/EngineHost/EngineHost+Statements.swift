import EngineAPI

/// Running statements, and recording them in the undo journal.
extension EngineHost {
  public func execute(
    _ statement: Span<UInt8>, parameters: Parameters = .none, in conversation: HostedSession
  ) throws(EngineError) -> Outcome {
    let engine = engine
    recipe.clock.set(clock)
    conversation.interrupt.begin()
    recipe.budget.statement.set(statement)
    memoryStopCount = recipe.budget.memoryStopCount
    conversation.isOverlapping = isBusy
    if !isBusy { try engine.advance() }
    let changes = ownChangeCount(of: conversation)
    do throws(EngineError) {
      let outcome = try executeAndRecord(statement, parameters, in: conversation)
      finish(conversation, changes, outcome)
      guard case .rows(let rows) = outcome, rows.isStreaming else { return outcome }
      return .rows(HostedRows(rows, of: self))
    } catch {
      finish(conversation, changes, error)
      throw error
    }
  }

  /// Runs a statement, and records it with its readings of the elapsed time.
  private func executeAndRecord(
    _ statement: Span<UInt8>, _ parameters: Parameters, in conversation: HostedSession
  ) throws(EngineError) -> Outcome {
    beginMeasuring(for: conversation)
    defer {
      let origin = origin(conversation.journalNumber, isStep: true)
      if let json = parameters.json { journal.record(parameters: json, by: origin) }
      journal.record(statement: statement, by: origin)
      if let elapsed = clock.endStatement() { journal.record(elapsed) }
    }
    return try conversation.session.execute(statement, parameters: parameters)
  }

  private func beginMeasuring(for conversation: HostedSession) {
    takeQueuedTime(of: conversation)
    if !recipe.clock.isVirtual {
      clock.beginMeasuring(offsetMilliseconds: recipe.clock.offsetMilliseconds)
    }
  }

  private func takeQueuedTime(of conversation: HostedSession) {
    guard conversation.queuedMilliseconds > 0 else { return }
    (clock.queuedMilliseconds, conversation.queuedMilliseconds) = (
      conversation.queuedMilliseconds, 0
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
  package func continueStatement(of conversation: HostedSession) {
    recipe.clock.set(clock)
    conversation.interrupt.begin()
    memoryStopCount = recipe.budget.memoryStopCount
    conversation.isOverlapping = isBusy
    let changes = ownChangeCount(of: conversation)
    beginMeasuring(for: conversation)
    let failure = resuming?.continueStatement(of: conversation.session)
    journal.record(.unblock, isStep: false, by: origin(conversation.journalNumber, isStep: false))
    if let elapsed = clock.endStatement() { journal.record(elapsed) }
    conversation.hasChangedData = changes != ownChangeCount(of: conversation)
    if conversation.hasChangedData {
      journal.markLastStepAsChange()
      noteChange()
    }
    discardJournalIfBroken()
    if let failure { noteFailure(failure, in: conversation) }
  }

  /// Runs the leading statements of a client's input; see ``Session/execute(pipeline:into:)``. Each
  /// becomes a step of its own. The engine must not be busy.
  package func execute(
    pipeline input: Span<UInt8>, in conversation: HostedSession, into results: inout PipelineResults
  ) {
    recipe.clock.set(clock)
    conversation.interrupt.begin()
    defer { conversation.interrupt.end() }
    recipe.budget.statement.set(input)
    memoryStopCount = recipe.budget.memoryStopCount
    // If the engine cannot advance, the first statement reports that when it runs by itself.
    try? conversation.session.execute(pipeline: input, into: &results)
    guard !results.statements.isEmpty else { return }
    journal.record(
      results.statements, of: input, session: conversation.journalNumber, recipe.steps, clock)
    if results.statements.contains(where: \.hasChangedData) { noteChange() }
    conversation.hasChangedData = results.statements.last?.hasChangedData == true
    if let error = results.error { noteFailure(error, in: conversation) } else { takeImageIfDue() }
  }

  public func execute(words: [[UInt8]], in conversation: HostedSession) throws(EngineError)
    -> Outcome
  {
    try execute(nil, storedAs: words, in: conversation)
  }

  public func execute(request: any Request, in conversation: HostedSession) throws(EngineError)
    -> Outcome
  {
    try execute(request, storedAs: request.storedWords, in: conversation)
  }

  private func execute(
    _ request: (any Request)?, storedAs words: [[UInt8]], in conversation: HostedSession
  ) throws(EngineError) -> Outcome {
    let (engine, session) = (engine, conversation.session)
    recipe.clock.set(clock)
    conversation.interrupt.begin()
    recipe.budget.statement.set(words: words)
    memoryStopCount = recipe.budget.memoryStopCount
    conversation.hasChangedData = false
    let peeked =
      if let request { try session.peek(request: request) } else { try session.peek(words: words) }
    if let peeked { return peeked }
    conversation.isOverlapping = isBusy
    if !isBusy { try engine.advance() }
    let changes = ownChangeCount(of: conversation)
    let outcome: Outcome
    do throws(EngineError) {
      takeQueuedTime(of: conversation)
      defer {
        journal.record(words: words, by: origin(conversation.journalNumber, isStep: true))
        if let elapsed = clock.endStatement() { journal.record(elapsed) }
      }
      outcome =
        if let request {
          try session.execute(request: request)
        } else {
          try session.execute(words: words)
        }
    } catch {
      finish(conversation, changes, error)
      throw error
    }
    finish(conversation, changes, outcome)
    return outcome
  }

  /// Post-statement bookkeeping: records whether it blocked or changed data, and takes an image if
  /// one is due.
  private func finish(_ conversation: HostedSession, _ changes: Int?, _ outcome: Outcome) {
    if case .blocked = outcome {
      conversation.waitCount += 1
    }
    noteChange(by: conversation, since: changes)
    takeImageIfDue()
  }

  private func takeImageIfDue() {
    if journal.wantsImage || isImageDue || wasShortOfMemory { takeImage() }
  }

  private var wasShortOfMemory: Bool { recipe.budget.memoryStopCount != memoryStopCount }

  private func finish(_ conversation: HostedSession, _ changes: Int?, _ error: EngineError) {
    noteChange(by: conversation, since: changes)
    noteFailure(error, in: conversation)
  }

  /// A failure with an external cause cannot be replayed, so an image is due immediately.
  private func noteFailure(_ error: EngineError, in conversation: HostedSession) {
    switch wasShortOfMemory ? .interrupted : error.category {
    case .interrupted:
      journal.markLastInterrupted()
      guard conversation.hasChangedData else { return takeImage() }
      journal.keepNextImage()
      isImageDue = true
      takeImage()
      // Outside a transaction, it may have committed a part of its work, which a replay would omit.
      if !journal.isAtImage, !journal.isPaused, conversation.session.preamble != nil {
        restartJournal("a write was interrupted")
      }
    case .device:
      journal.keepNextImage()
      takeImage()
      if journal.isRecording, !journal.isAtImage, !journal.isPaused {
        journal.giveUp("a statement failed with a disk error: \(error.message)")
      }
    default: break
    }
  }

  /// The engine's change count, excluding changes that other sessions made while this one was
  /// paused.
  private func ownChangeCount(of conversation: HostedSession) -> Int? {
    engine.changeCount.map { $0 - conversation.othersChangeCount }
  }

  private func noteChange(by conversation: HostedSession, since changes: Int?) {
    discardJournalIfBroken()
    if conversation.isOverlapping { journal.markLastSkippingTimers() }
    conversation.hasChangedData = changes == nil || changes != ownChangeCount(of: conversation)
    if conversation.hasChangedData { noteChange() } else { journal.markLastIdle() }
  }

  private func noteChange() {
    hasUnsettledChanges = true
    if !undone.isEmpty { undone.removeAll() }
    if !journal.isRecording { journal.noteUnrecorded(recipe.steps.last) }
  }
}
