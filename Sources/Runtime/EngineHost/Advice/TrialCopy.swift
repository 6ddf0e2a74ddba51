import EngineAPI

/// Runs experiments in a copy of one session and its engine: trials of indexes, and rehearsals of
/// migrations. The copy has its own clock, keeps no history, and is dropped afterward.
package struct TrialCopy {
  private static let copiedBytesPerMicrosecond = 80

  private let hosted: HostedSession
  private let host: EngineHost

  package init(of hosted: HostedSession) { (self.hosted, host) = (hosted, hosted.host) }

  private var search: IndexSearch? { (hosted.session as? any IndexSearchSupport)?.indexSearch() }

  /// Tries indexes for the session's last statement.
  /// - Parameter isLimited: whether to keep to the budget of `\why`.
  /// - Returns: nil if there is nothing to try.
  package func adviseIndexes(isLimited: Bool) -> IndexAdvice? {
    guard let search, let cheapest = search.candidates.map(\.buildMicroseconds).min() else {
      return nil
    }
    var nothing = IndexAdvice(unit: search.unit, untried: search.candidates.map(\.summary))
    let allowed = isLimited ? IndexAdviser.budgetMicroseconds : .max
    let remaining = allowed - host.journal.imageSizeBytes / Self.copiedBytesPerMicrosecond
    guard IndexAdviser.affords(cheapest, within: remaining) else { return nothing }
    do throws(EngineError) {
      return try withTrial(of: search) { trial in
        let budget = host.configuration.budget
        var adviser = IndexAdviser(search, trial, budget, microseconds: remaining)
        return adviser.advise()
      }
    } catch {
      nothing.obstacle = IndexAdviser.obstacle(error)
      return nothing
    }
  }

  /// Builds only the advised indexes, and measures the statement again.
  /// - Returns: nil if the advice has no indexes.
  package func prove(_ advice: IndexAdvice) throws(EngineError) -> Proof? {
    guard let words = advice.conclusion, let before = advice.readCountBefore, let search else {
      return nil
    }
    let positions = advice.indexes.compactMap(search.candidates.firstIndex)
    let count = try withTrial(of: search) { (trial) throws(EngineError) in
      for position in positions { try trial.build(position) }
      _ = try trial.run(with: Set(positions))
      return trial.readCount
    }
    let limit = before / IndexAdviser.gainMin
    let lines =
      advice.statements.map { Proof.Line(session: hosted.name, step: $0, found: "") } + [
        Proof.Line(session: hosted.name, step: "run again", found: counted(count, advice.unit)),
        Proof.Line(
          session: "", step: "at most \(counted(limit, advice.unit))", due: "yes",
          found: count <= limit ? "yes" : "no"),
      ]
    return Proof(family: host.family.name, words: words, lines: lines)
  }

  /// Calls `body` with a copy that has the committed data.
  /// - Throws: a usage error if the session cannot rehearse migrations.
  package func rehearse<Result>(
    _ body: (any Session, any MigrationRehearsal) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let refusal = EngineError(
      "usage", .usage, "a migration can be rehearsed only on a single node",
      hint: "Change it with \\topology.")
    guard hosted.session is any MigrationSupport else { throw refusal }
    let copy = try EngineHost(try host.snapshotOfFiles(reseeds: false), as: configuration)
    return try withOnlySession(in: copy) { (session) throws(EngineError) in
      guard let session = session as? any MigrationSupport else { throw refusal }
      return try body(session, try session.beginRehearsal())
    }
  }

  private func withTrial<Result>(
    of search: IndexSearch, _ body: (any IndexTrial) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let journal = host.journal
    try host.configuration.budget.checkLimits(taking: 2 * journal.imageSizeBytes)
    guard journal.isRecording,
      let position = search.start == .beforeLast ? journal.beforeLastStatement : journal.end
    else {
      let reason = journal.unavailableReason ?? "the statement is not in the undo history"
      throw EngineError("history", .limit, reason)
    }
    let copy = try host.copied(as: configuration, at: position, skipsSlowQueries: true)
    return try withOnlySession(in: copy) { (session) throws(EngineError) in
      try body(try search.open(session))
    }
  }

  private var configuration: EngineHost.Configuration {
    var scratch = host.configuration
    scratch.clock = WorkbenchClock(
      virtual: VirtualClock(startMilliseconds: scratch.clock.nowMilliseconds))
    scratch.steps = StepNumbers()
    (scratch.hasCheapImages, scratch.keepsTrail) = (true, false)
    scratch.journalDisabledReason = "an experiment has no undo history"
    return scratch
  }

  /// Closes the other sessions, whose locks would be in the way.
  private func withOnlySession<Result>(
    in copy: EngineHost, _ body: (any Session) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    defer { copy.dropSessions() }
    let others = copy.hostedSessions.filter { $0.name != hosted.name }
    // A waiting statement must not continue when its blocker is closed.
    for other in others.filter(\.isWaiting) + others.filter({ !$0.isWaiting }) { copy.close(other) }
    copy.configuration.clock.set(copy.clock)
    return try body(try copy.hostedSession(named: hosted.name).session)
  }
}
