import EngineAPI

extension EngineHost {
  /// Replays events over a segment's image, from which the engine has just been opened. Results are
  /// discarded, because they were shown when the statements first ran.
  func replay(from first: Int, upTo end: UndoHistory.Position) throws(EngineError) {
    try runRestoreStatements(journal.segments[first])
    for segment in first...end.segment {
      if segment > first {
        // This segment's image was discarded, but the engine was reseeded when it was taken.
        clock.nowMilliseconds = journal.segments[segment].nowMilliseconds
        engine.reseed(journal.segments[segment].seed)
      }
      try replay(segment, eventCount: segment == end.segment ? end.event : .max)
    }
    journal.continueFrom(milliseconds: clock.nowMilliseconds)
    _ = takeEngineEvents()
  }

  /// Makes a copy in memory, and hands its engine to `observe` before the replay reaches a step.
  package func replayedCopy(from step: UInt64, observe: (any Engine) -> Void) throws(EngineError)
    -> EngineHost
  {
    let start = journal.position(undoing: step)
    guard start.segment == journal.end.segment else {
      throw EngineError("usage", .usage, "a step that reopens the database cannot be replayed")
    }
    let copy = try EngineHost(
      replaying: journal, upTo: start, of: configuration, disk: MemoryDisk())
    observe(copy.engine)
    try copy.replay(start.segment, from: start.event, eventCount: .max)
    return copy
  }

  private func replay(_ segment: Int, from first: Int = 0, eventCount: Int) throws(EngineError) {
    var parameters = Parameters.none
    var position = UndoHistory.Position(segment: segment, event: first)
    while position.event < eventCount, let event = journal.event(at: position) {
      clock.nowMilliseconds &+= event.elapsedMilliseconds
      if event.kind == .parameters, case .text(let text) = event.payload {
        parameters = Parameters(journalText: text)
      } else {
        try replay(event, parameters, journal.segments[segment].elapsedTimes[position.event])
        parameters = .none
      }
      position.event += 1
    }
  }

  private func runRestoreStatements(_ segment: UndoHistory.Segment) throws(EngineError) {
    if !segment.engineStatements.isEmpty {
      let session = try engine.openSession(named: "preamble")
      for statement in segment.engineStatements { _ = try session.execute(statement) }
      session.close()
    }
    for saved in segment.sessions { try restore(saved) }
    // Restore statements may draw random numbers that the original run did not draw after its
    // image.
    let hasRun =
      !segment.engineStatements.isEmpty
      || segment.sessions.contains { !$0.restoreStatements.isEmpty }
    if hasRun, !segment.opensSessionsAfterSeed { engine.reseed(segment.seed) }
  }

  func restore(_ saved: UndoHistory.RestorableSession) throws(EngineError) {
    let hosted = try addSession(saved.client, journal.number(of: saved.client))
    for statement in saved.restoreStatements { _ = try hosted.session.execute(statement) }
    if !saved.savedState.isEmpty { try hosted.session.restore(saved.savedState) }
  }

  private func replay(
    _ event: UndoHistory.Event, _ parameters: Parameters, _ elapsed: ElapsedTimes?
  ) throws(EngineError) {
    let client = journal.clients[event.session] ?? ClientIdentity(HostedSession.mainName)
    // Like a statement, a maintenance task runs the engine's timers first.
    if event.isStep, event.kind != .open, event.payload == .none { try? engine.advance() }
    switch event.kind {
    case .statement, .words:
      try replayStatement(event, parameters, elapsed, in: try sessionForReplay(client))
    case .open where event.isStep: _ = try? sessionForReplay(client)
    case .open: _ = try sessionForReplay(client)
    case .close:
      if let hosted = existingSession(named: client.name) { remove(hosted) }
    case .cancelWait:
      existingSession(named: client.name)?.session.cancelWait()
      existingSession(named: client.name)?.waitCount = 0
    case .unblock: replayUnblock(event, elapsed, in: try sessionForReplay(client))
    case .advance where event.skipsTimers: try? interleaving?.runTimers()
    case .advance: try? engine.advance()
    case .checkpoint: _ = try? engine.perform(.checkpoint)
    case .flush: _ = try? engine.perform(.flush)
    case .compact: _ = try? engine.perform(.compact(oneStep: false))
    case .compactStep: _ = try? engine.perform(.compact(oneStep: true))
    case .parameters: break
    }
    _ = takeEngineFinishedWaits()
  }

  private func sessionForReplay(_ client: ClientIdentity) throws(EngineError) -> HostedSession {
    if let open = existingSession(named: client.name) { return open }
    return try addSession(client, journal.number(of: client))
  }

  private func replayUnblock(
    _ event: UndoHistory.Event, _ elapsed: ElapsedTimes?, in hosted: HostedSession
  ) {
    if event.wasInterrupted { configuration.budget.interrupt.set() }
    if let elapsed { clock.beginReplaying(elapsed) }
    _ = resuming?.continueStatement(of: hosted.session)
    clock.endStatement()
    if event.wasInterrupted { configuration.budget.interrupt.clear() }
  }

  /// Replays a statement. A failure is part of the recorded history and is ignored.
  private func replayStatement(
    _ event: UndoHistory.Event, _ parameters: Parameters, _ elapsed: ElapsedTimes?,
    in hosted: HostedSession
  ) throws(EngineError) {
    do throws(EngineError) {
      if !event.skipsTimers { try engine.advance() }
      if event.wasInterrupted { configuration.budget.interrupt.set() }
      defer { if event.wasInterrupted { configuration.budget.interrupt.clear() } }
      var outcome: Outcome?
      do {
        if let elapsed { clock.beginReplaying(elapsed) }
        defer { clock.endStatement() }
        switch event.payload {
        case .text(let text):
          outcome = try hosted.session.execute(text.span, parameters: parameters)
        case .words(let words): outcome = try hosted.session.execute(words: words)
        default: break
        }
      }
      while case .printed(_, let next)? = outcome { outcome = next }
      switch outcome {
      case .blocked: hosted.waitCount += 1
      // A driver may have read only the start of an endless result.
      case .rows(let rows) where rows.isStreaming && hosted.client.isDriver: break
      case .rows(let rows): while try rows.nextBatch() != nil {}
      case .documents(let documents): while try documents.nextBatch() != nil {}
      default: break
      }
    } catch {
      if error.category == .interrupted, !event.wasInterrupted { throw error }
    }
  }
}

extension Parameters {
  /// The parameters in their journal representation; nil if there are none.
  var json: JSON? {
    switch self {
    case .none: nil
    case .positional(let values): .array(values)
    case .named(let members): .object(members)
    }
  }

  init(journalText text: [UInt8]) {
    self.init(json: try? JSON(parsing: text))
  }

  /// Converts an array to positional and an object to named parameters. Anything else gives `none`.
  init(json: JSON?) {
    switch json {
    case .array(let values): self = .positional(values)
    case .object(let members): self = .named(members)
    default: self = .none
    }
  }
}
