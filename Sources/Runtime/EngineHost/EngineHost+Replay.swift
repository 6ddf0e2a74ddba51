import Experiments
import EngineAPI

extension EngineHost {
  /// Replays events over a segment's image, from which the engine has just been opened. Results are
  /// discarded, because they were shown when the statements first ran.
  func replay(from first: Int, skipsSlowQueries: Bool) throws(EngineError) {
    holdsChanges = journal.segments[first].holdsChanges
    try runRestoreStatements(journal.segments[first])
    restoreCaches(journal.segments[first].caches)
    load = journal.segments[first].load?.resumed(
      on: engine, clock: clock, budget: configuration.budget)
    for segment in journal.segments.indices[first...] {
      if segment > first {
        // This segment's image was discarded, but the engine was reseeded when it was taken.
        clock.nowMilliseconds = journal.segments[segment].nowMilliseconds
        load?.disconnect()
        engine.reseed(journal.segments[segment].seed)
      }
      journal.digest = 0
      try replay(.init(segment: segment, event: 0), of: journal, skipsSlowQueries: skipsSlowQueries)
    }
    // This engine was opened from the image, so what it does from now on can be replayed.
    if journal.endsAfterRestartImage { journal.segments[first].isReplayable = true }
    journal.segments[first].isRestart = false
    finishReplay()
  }

  func finishReplay() {
    countLoadRequests()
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
    let copy = try copied(as: configuration, at: start)

    observe(copy.engine)
    try copy.replay(start, of: journal)
    return copy
  }

  /// Replays the rest of a segment, and compares each event's writes with the original ones.
  /// - Parameter end: the first event that is not replayed.
  func replay(
    _ start: UndoHistory.Position, of source: UndoHistory, skipsSlowQueries: Bool = false,
    before end: Int = .max
  ) throws(EngineError) {
    let segment = source.segments[start.segment]
    var (position, parameters) = (start, Parameters.none)
    while position.event < end, var event = source.event(at: position) {
      // Skipping a statement sets and clears the flag, which would erase the user's interrupt.
      if configuration.budget.interrupt.isSet { throw .interrupted() }
      let check = segment.checks[position.event]
      let hash = skipsSlowQueries ? segment.slowQueries[position.event] : nil
      if hash != nil { event.wasInterrupted = true }
      clock.nowMilliseconds &+= event.elapsedMilliseconds
      if event.kind == .parameters, case .text(let text) = event.payload {
        parameters = Parameters(journalText: text)
      } else if event.kind == .load, let command = segment.loadCommands[position.event] {
        let written = try apply(loadCommand: command)
        journal.digest? &+= written
      } else {
        try replay(event, parameters, segment.elapsedTimes[position.event])
        parameters = .none
      }
      guard check.accepts(journal.digest ?? 0),
        hash == nil
          || hash
            == existingSession(named: source.clients[event.session]?.name ?? "").flatMap(stateHash)
      else { throw .replayDiffers(in: family.name) }
      if hash != nil {
        restoreCaches(segment.slowQueryCaches.last { $0.event == position.event }?.caches)
      }
      if check.isFlushed { try? engine.flushBuffers() }
      position.event += 1
    }
  }

  private func restoreCaches(_ saved: (any Sendable)?) {
    if let saved { (engine as? any CachingEngine)?.restoreCaches(saved) }
  }

  private var strictness: Strictness { configuration.budget.strictness }

  private func runRestoreStatements(_ segment: UndoHistory.Segment) throws(EngineError) {
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    if !segment.engineStatements.isEmpty {
      let session = try engine.openSession(named: "preamble")
      for statement in segment.engineStatements { _ = try session.execute(statement) }
      session.close()
    }
    guard !segment.opensSessionsAfterSeed else {
      return segment.sessions.forEach(restoreIfAccepted)
    }
    for saved in segment.sessions { try restore(saved) }
    // Restore statements may draw random numbers that the original run did not draw after its
    // image.
    let hasRun =
      !segment.engineStatements.isEmpty
      || segment.sessions.contains { !$0.restoreStatements.isEmpty }
    if hasRun { engine.reseed(segment.seed) }
  }

  /// Skips a session that the engine refuses, such as one on a node that has left its cluster.
  func restoreIfAccepted(_ saved: UndoHistory.RestorableSession) {
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    if (try? restore(saved)) == nil { existingSession(named: saved.name).map(remove) }
  }

  private func restore(_ saved: UndoHistory.RestorableSession) throws(EngineError) {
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
    if event.isWrite, client.kind != .control { holdsChanges = true }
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
    case .parameters, .command, .load: break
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
    let digest = configuration.budget.writeDigest
    if resuming?.continueStatement(of: hosted.session) == nil {
      journal.digest? &+= configuration.budget.writeDigest &- digest
    }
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
        let digest = configuration.budget.writeDigest
        defer { clock.endStatement() }
        switch event.payload {
        case .text(let text):
          outcome = try hosted.session.execute(text.span, parameters: parameters)
        case .words(let words): outcome = try hosted.session.execute(words: words)
        default: break
        }
        journal.digest? &+= configuration.budget.writeDigest &- digest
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

extension EngineError {
  static func replayDiffers(in family: String) -> EngineError {
    EngineError(
      "history", .limit,
      "a replay of \(family)'s history wrote different data, so nothing was changed",
      hint:
        "A statement may have stored statistics. Changes from now on can be undone.")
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
