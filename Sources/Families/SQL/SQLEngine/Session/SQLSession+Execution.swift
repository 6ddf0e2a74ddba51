import EngineAPI
import SQLSyntax

/// Statement execution.
extension SQLSession {
  /// The offset from the Unix epoch to PostgreSQL's epoch (2000-01-01), in microseconds.
  static let epochMicroseconds: Int64 = 946_684_800_000_000

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    if settings.clientEncoding == nil, settings.hasStandardStrings,
      (try? ClientEncoding.requireUTF8(statement)) != nil
    {
      return try executeDecoded(statement, parameters)
    }
    let text = try decoded(statement: statement)
    let standard = settings.hasStandardStrings ? text : LegacyStrings(text.span).rewritten
    return try executeDecoded(standard.span, parameters)
  }

  private func executeDecoded(_ statement: Span<UInt8>, _ parameters: Parameters)
    throws(EngineError) -> Outcome
  {
    // Take a strong reference, to avoid a check and a retain on each use of the unowned one.
    let engine = engine
    if let failure = engine.failure { throw failure }
    engine.stepCount += 1
    if run != nil {
      queue.append((statement.withUnsafeBufferPointer { Array($0) }, parameters))
      return .blocked(waitsFor: engine.blocker(of: self)?.name)
    }
    stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    engine.finishRows(before: self)
    recorder.last = LastStatement(step: engine.stepCount)
    var result = start(statement, parameters)
    if case .failure(let error) = result {
      result = .failure(NewerFeature.explained(error, in: statement))
    }
    becomeIdle()
    recorder.remember(result)
    if recorder.measuresRun || recorder.last.failure != nil { recorder.keep(statement, parameters) }
    if recorder.isSlow { recorder.keepSlow(statement, self) }
    if let rows = pulledRows {
      rows.text = statement.withUnsafeBufferPointer {
        Array($0.prefix(SlowStatements.textLengthMax))
      }
    }
    engine.resumeUnblocked()
    engine.freeDeadVersions()
    return try result.get()
  }

  /// Begins a statement.
  /// - Returns: the statement's outcome, which is `.blocked` if it has to wait.
  func start(_ statement: Span<UInt8>, _ parameters: Parameters) -> Result<Outcome, EngineError> {
    let engine = engine
    evaluation.statementTime = engine.statementTime
    Autovacuum(engine: engine).runIfDue(at: evaluation.statementTime)
    if !evaluation.notices.isEmpty { evaluation.notices = [] }
    if !notices.isEmpty { notices = [] }
    if activity.isTerminated { return .failure(signals.reportTermination()) }
    activity.begin(statement, atMicroseconds: evaluation.statementTime)
    engine.pace.record(atMicroseconds: evaluation.statementTime)
    recorder.beginStatement(
      isInteractive: engine.isInteractive && !engine.pace.isTightLoop(ofDriver: isDriver))
    engine.isInteractive = false
    do throws(EngineError) {
      copyInput.data = nil
      // A driver must not change its role without logging in.
      if statement.count > 0, statement[0] == UInt8(ascii: "\\"), !isDriver,
        let outcome = try performCommand(statement)
      {
        return .success(outcome)
      }
      if case .none = parameters,
        let known = statement.withUnsafeBufferPointer({ plans.find($0, self) })
      {
        recorder.noteCachedPlan()
        let begun = StatementRun(known.plan.statement, known.values, of: self, plan: known.plan)
        let result = launch(begun, statement)
        // Copy the text only if the statement blocked, since a catalog change during the wait
        // forces a replan.
        if run === begun { begun.text = statement.withUnsafeBufferPointer { Array($0) } }
        return result
      }
      if case .named(let members) = parameters {
        guard let begun = try driver.bind(statement, members) else {
          return .success(.tag("", notices: []))
        }
        begun.keepSource(statement)
        return launch(begun, statement)
      }
      // COPY data points into the statement text, so it is copied only if the statement blocks.
      defer { copyInput.data = run == nil ? nil : copyInput.data?.copied }
      guard let parsed = try parse(statement) else { return .success(.tag("", notices: [])) }
      let begun = StatementRun(parsed, try SQLText.values(parameters), of: self)
      begun.keepSource(statement)
      return launch(begun, statement)
    } catch {
      failTransaction()
      routines.reset()
      return .failure(reported(error))
    }
  }

  private func launch(_ begun: StatementRun, _ text: Span<UInt8>) -> Result<Outcome, EngineError> {
    run = begun
    if engine.statementStatistics.isInstalled(in: database.catalog) {
      begun.sample = StatementSample(begun.statement, text, in: self)
    }
    return proceed()
  }

  /// Runs a Loupe meta-command, such as `\connect "shop" "reader"`; nil for any other text.
  private func performCommand(_ text: Span<UInt8>) throws(EngineError) -> Outcome? {
    let line = text.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    if line.hasPrefix(StatementStatistics.restoringPrefix) {
      try engine.statementStatistics.restore(from: line)
      return tag("")
    }
    guard line.hasPrefix("\\connect") else { return nil }
    let words = line.split(separator: "\"").dropFirst().enumerated().filter { $0.offset % 2 == 0 }
      .map { String($0.element) }
    let outcome = try databases.connect(to: words.first, as: words.dropFirst().first)
    let warnings = try StoredSettingCommands(session: self).applyInitialSettings()
    guard case .tag(let text, _) = outcome else { return outcome }
    return .tag(text, notices: warnings)
  }

  /// Whether a statement outside a transaction block commits immediately. Most do not after `\set
  /// AUTOCOMMIT off`.
  private func autocommits(_ statement: Statement) -> Bool {
    guard settings.values["loupe.autocommit"] == "off" else { return true }
    switch statement {
    case .set, .reset, .show, .vacuum, .checkpoint, .alterSystem, .createDatabase: return true
    case .drop(let statement): return statement.kind == .database
    case .cluster(let statement): return statement.table == nil
    case .reindex(let statement): return statement.forbidsTransactionBlock
    default: return false
    }
  }

  /// Parses a statement. Any data after COPY … FROM STDIN is stored in `copyInput`.
  private func parse(_ text: Span<UInt8>) throws(EngineError) -> Statement? {
    if let known = text.withUnsafeBufferPointer({ plans.control($0) }) { return known }
    if let (end, dataStart) = CopyExtent.split(text) {
      copyInput.data = .borrowing(text.extracting(dataStart..<text.count))
      return try SQLText.parse(text.extracting(0..<end), for: self)?.statement
    }
    guard let statement = try SQLText.parse(text, for: self)?.statement else { return nil }
    text.withUnsafeBufferPointer { plans.store(control: statement, $0) }
    return statement
  }

  /// Runs the session's statement from the start, for the first time or after a wait.
  /// - Precondition: ``SQLEngine/finishRows(before:)`` has been called.
  func proceed() -> Result<Outcome, EngineError> {
    guard let run else { return .failure(.internalError("nothing to run")) }
    if run.isRerun { rewind(run) }
    engine.runCount += 1
    (run.isRerun, run.number) = (true, engine.runCount)
    routines.reset()
    startTimer(after: (engine.environment.time.nowMilliseconds - run.startMilliseconds) * 1_000_000)
    defer {
      stopTimer()
      if !run.revivedSubtransactions.isEmpty {
        database.transactions.end(run.revivedSubtransactions.flatMap { $0 }, as: .aborted)
      }
    }
    do throws(EngineError) {
      let outcome =
        if let sample = run.sample {
          try sample.measure(in: self) { () throws(EngineError) in try perform(run) }
        } else {
          try perform(run)
        }
      self.run = nil
      if recorder.isSlow, let text = run.text { recorder.keepSlow(text.span, self) }
      return .success(outcome)
    } catch {
      guard error.isWait, let wait = run.wait else {
        endRun(failing: run)
        return .failure(reported(error, after: allNotices))
      }
      if let refusal = suspend(run, wait) {
        endRun(failing: run)
        return .failure(refusal)
      }
      return engine.block(self, wait)
    }
  }

  /// Restores the session's state to the start of the statement, but keeps the journaled effects.
  private func rewind(_ run: StatementRun) {
    run.sessionState.restore(to: self)
    run.journal.rewind()
    run.clock.rewind()
    run.plans.rewind()
    run.observations.rewind()
    (run.wait, run.isUnblocked) = (nil, false)
    run.awaitedRow = nil
    run.waitsInExceptionBlock = false
    run.isSessionLock = false
    run.revivedSubtransactions = run.abortedSubtransactions
    database.transactions.revive(run.abortedSubtransactions.flatMap { $0 })
  }

  /// Ends a failed statement, and rolls back or aborts its transaction.
  func endRun(failing run: StatementRun) {
    self.run = nil
    if let start = run.start { start.transaction.writerID = start.outerWriter }
    // If a procedure ended the original transaction, `transaction` is now its successor.
    if transaction?.isExplicit == false { return rollBack() }
    failTransaction()
  }

  private func perform(_ run: StatementRun) throws(EngineError) -> Outcome {
    if case .transaction(let control) = run.statement {
      let before = transaction.map { UtilityResult.Block($0, database.log) }
      let outcome = try runControl(control)
      recorder.last.utilityResult = UtilityResult(statement: run.statement, before: before)
      return outcome
    }
    if transaction?.isFailed == true { throw .failedTransaction() }
    if transaction == nil { try begin(isExplicit: !autocommits(run.statement)) }
    guard let transaction else { throw .internalError("no transaction") }
    evaluation.transactionTime = transaction.startMicroseconds
    let start = run.start ?? beginStatement(in: transaction, run.statement)
    run.start = start
    transaction.writerID = start.writer
    transaction.commandID = start.commandID
    try takeView(for: run.statement, transaction)
    // A serializable transaction must track all of its reads before it ends, so it cannot read
    // lazily.
    pullsRows =
      run.statement.returnsQueryRows && transaction.serializable == nil
    defer { pullsRows = false }
    let outcome = try runStatement(run)
    try catalogEditor.readBackDefinitions(from: start.undo.catalogCount)
    try catalogEditor.awaitConflictingDDL(from: start.undo.catalogCount)
    if run.plan == nil, run.driverStatement?.plan == nil, !run.statement.isDescribedByPlan {
      recorder.last.utilityResult = UtilityResult(
        statement: run.statement, before: UtilityResult.Block(transaction, database.log),
        changes: transaction.catalogChanges[start.undo.catalogCount...])
    }
    transaction.writerID = start.outerWriter
    transaction.commandID += 1
    if !transaction.isExplicit, !isGrouping { try commit() }
    return attachingNotices(outcome)
  }

  private func runStatement(_ run: StatementRun) throws(EngineError) -> Outcome {
    if let known = run.driverStatement, known.plan != nil || run.statement.hasCacheablePlan {
      return try self.driver.run(known, run.values)
    }
    guard let plan = run.plan else { return try perform(run.statement, run.values) }
    for lock in plan.locks { try lockWithIndexes(lock.relation, lock.mode) }
    guard plan.catalogVersion != catalogVersion, let text = run.text else {
      return try plan.run(run.values, self)
    }
    guard let parsed = try SQLText.parse(text.span, for: self) else {
      throw .internalError("a statement without a text")
    }
    return try perform(parsed.statement, [])
  }

  /// Gives a statement that may run DDL its own subtransaction ID, so that it can be undone
  /// separately if it has to wait. Other statements write under the ID of their transaction or its
  /// last savepoint.
  private func beginStatement(in transaction: Transaction, _ statement: Statement)
    -> StatementRun.Start
  {
    let undo = RollbackPoint(transaction)
    var writer = transaction.writerID
    if statement.mayChangeCatalog {
      writer = database.transactions.begin(under: transaction.id)
      transaction.liveIDs.append(writer)
    }
    return StatementRun.Start(
      transaction: transaction, undo: undo, writer: writer, outerWriter: transaction.writerID,
      commandID: transaction.commandID)
  }

  /// Takes the snapshot of a repeatable read or serializable transaction at its first query.
  private func takeView(for statement: Statement, _ transaction: Transaction)
    throws(EngineError)
  {
    guard statement.requiresSnapshot else { return }
    transaction.hasQueried = true
    guard transaction.isolation.usesTransactionSnapshot else { return }
    if transaction.isolation == .serializable {
      try refuseOnStandby(mode: .isolation(.serializable))
    }
    if transaction.snapshot == nil { takeView(transaction) }
    guard let tracked = transaction.serializable, transaction.isDeferrable, tracked.isReadOnly,
      !transaction.hasSafeSnapshot
    else { return }
    if tracked.safety == .unsafe {
      database.serializable.rollBack(tracked)
      takeView(transaction)
    }
    guard let now = transaction.serializable, now.safety != .safe else {
      transaction.hasSafeSnapshot = true
      return
    }
    throw wait(for: .safeSnapshot(now.concurrentWriters.map(\.id)))
  }

  private func takeView(_ transaction: Transaction) {
    transaction.snapshot = database.transactions.takeSnapshot()
    run?.hasTakenSnapshot = true
    guard transaction.isolation == .serializable else { return }
    transaction.serializable = database.serializable.begin(
      transaction.id, isReadOnly: transaction.isReadOnly)
  }

  /// Suspends a blocked statement. Undoes the work that a rerun would repeat, but keeps journaled
  /// effects.
  /// - Returns: an error if the statement cannot be rerun.
  private func suspend(_ run: StatementRun, _ wait: Wait) -> EngineError? {
    if !run.journal.hasEntries, case .lock(.relation, _) = wait { run.snapshot = nil }
    guard let start = run.start else { return nil }
    guard transaction === start.transaction else {
      return .unsupported("to wait in a procedure that has ended a transaction")
    }
    start.transaction.writerID = start.outerWriter
    let undo = start.undo
    guard start.transaction.catalogChanges.count > undo.catalogCount else {
      start.transaction.undoDeferrals(to: undo)
      return nil
    }
    // The rerun repeats the catalog changes, so they and all dependent effects must be rolled back.
    guard run.statement.mayChangeCatalog || !run.journal.hasEntries else {
      return .unsupported("to wait in a query whose functions have defined something")
    }
    rollBack(to: undo, start.transaction)
    run.journal.clear()
    run.nextSleep = 0
    run.abortedSubtransactions = []
    run.start = nil
    return nil
  }

  /// Attaches the statement's notices to a row result.
  private func attachingNotices(_ outcome: Outcome) -> Outcome {
    if notices.isEmpty, evaluation.notices.isEmpty { return outcome }
    if case .rows(let source) = outcome {
      let all = allNotices
      if let rows = source as? RowList { rows.notices = all }
      if let rows = source as? PulledRows { rows.notices = all }
      if let rows = source as? CopiedLines { rows.notices = all }
    }
    return outcome
  }

  func tag(_ text: String) -> Outcome { .tag(text, notices: allNotices) }

  private var allNotices: [String] {
    evaluation.notices.isEmpty ? notices : notices + evaluation.notices.filter(settings.sends)
  }

  /// Starts the timer that interrupts the statement when `statement_timeout` expires.
  /// - Parameter passed: the nanoseconds that the statement has already used.
  func startTimer(after passed: @autoclosure () -> Int64) {
    guard settings.timeoutMilliseconds > 0 else { return }
    isTimed = true
    evaluation.budget.startTimer(milliseconds: settings.timeoutMilliseconds - passed() / 1_000_000)
  }

  func stopTimer() {
    if isTimed { evaluation.budget.stopTimer() }
    isTimed = false
  }

  /// The types of a statement's parameters, where the client specified them.
  func parameterTypes(of values: [SQLValue]) -> [SQLType?] {
    guard let types = run?.driverStatement?.types, types.count == values.count else {
      return Array(repeating: nil, count: values.count)
    }
    return types
  }
}
