import EngineAPI
import SQLSyntax

/// Statement execution.
extension SQLSession {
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
    if recorder.measuresRun || recorder.last.isCostly || recorder.last.failure != nil {
      recorder.keep(statement, parameters)
    }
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
    evaluation.transactionTime = transaction?.startMicroseconds ?? evaluation.statementTime
    Autovacuum(engine: engine).runIfDue(at: evaluation.statementTime)
    if !evaluation.notices.isEmpty { evaluation.notices = [] }
    if !notices.isEmpty { notices = [] }
    if activity.isTerminated { return .failure(signals.reportTermination()) }
    activity.begin(statement, atMicroseconds: evaluation.statementTime)
    hasChainCommitted = nil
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
        let begun = StatementRun(
          known.cached.bound.statement, known.values, of: self, cached: known.cached)
        // A stale read can switch to an older catalog.
        if gateway != nil { begun.text = statement.withUnsafeBufferPointer { Array($0) } }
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
      defer { if run == nil { copyInput.data = nil } }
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
    if begun.statement.isQuery { recorder.noteQuery(text, of: begun, self) }
    if engine.statementStatistics.isInstalled(in: database.catalog) {
      begun.sample = StatementSample(begun.statement, text, in: self)
    }
    routines.reset()
    guard mayWait(begun.statement) else { return proceed(begun) { complete(begun) } }
    // COPY data points into the statement text, which the caller frees when the statement blocks.
    if let data = copyInput.data { copyInput.data = data.copied }
    return proceed(begun) {
      fiber.start { [self, engine] in withExtendedLifetime(engine) { complete(begun) } }
    }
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

  private func complete(_ run: StatementRun) {
    do throws(EngineError) { run.result = .success(try perform(run)) } catch {
      run.result = .failure(error)
    }
    gateway?.endStatement()
  }

  /// Runs the session's statement until it ends or blocks.
  /// - Parameter step: starts or resumes it.
  /// - Precondition: ``SQLEngine/finishRows(before:)`` has been called.
  func proceed(_ run: StatementRun, _ step: () -> Void) -> Result<Outcome, EngineError> {
    defer { stopTimer() }
    enter(run, step)
    while run.wait != nil {
      stopTimer()
      switch engine.block(self) {
      case .success(let blocked): return .success(blocked)
      case .failure(let deadlock): enter(run) { fiber.resume(throwing: deadlock) }
      }
    }
    switch run.result.take() ?? .failure(.internalError("a statement without a result")) {
    case .success(let outcome):
      run.sample?.finish(outcome, in: self)
      self.run = nil
      branches?.endStatement()
      if recorder.isSlow, let text = run.text { recorder.keepSlow(text.span, self) }
      return .success(outcome)
    case .failure(let error):
      endFailedRun()
      return .failure(reported(error, after: allNotices))
    }
  }

  private func enter(_ run: StatementRun, _ step: () -> Void) {
    let engine = engine
    engine.runCount += 1
    run.number = engine.runCount
    if run.timeoutMilliseconds > 0 {
      let passed = engine.environment.time.nowMilliseconds - run.startMilliseconds
      isTimed = true
      evaluation.budget.startTimer(milliseconds: run.timeoutMilliseconds - passed)
    }
    if let sample = run.sample { sample.measure(in: database, step) } else { step() }
  }

  /// Ends a failed statement, and rolls back or aborts its transaction.
  func endFailedRun() {
    assert(!fiber.isSuspended && claimedRows.isEmpty, "a statement unwinds before it ends")
    run = nil
    defer { branches?.endStatement() }
    // If a procedure ended the original transaction, `transaction` is now its successor.
    if transaction?.isExplicit == false { return rollBack() }
    failTransaction()
  }

  private func perform(_ run: StatementRun) throws(EngineError) -> Outcome {
    if case .transaction(let control) = run.statement {
      let before = transaction.map { UtilityResult.Block($0, database.log) }
      let outcome = try runControl(control)
      recorder.last.utilityResult = UtilityResult(statement: run.statement, before: before)
      recorder.noteRemainingWork(since: 0, self)
      return outcome
    }
    if transaction?.isFailed == true { throw .failedTransaction() }
    if transaction == nil { try begin(isExplicit: !autocommits(run.statement)) }
    guard let transaction else { throw .internalError("no transaction") }
    evaluation.transactionTime = transaction.startMicroseconds
    let (outerWriter, catalogCount) = (transaction.writerID, transaction.catalogChanges.count)
    defer { transaction.writerID = outerWriter }
    try gateway?.beginStatement(run.statement, in: transaction)
    try takeView(for: run.statement, transaction)
    // A serializable transaction must track all of its reads before it ends, so it cannot read
    // lazily. A router or a gateway reaches other nodes only while the statement runs.
    pullsRows =
      run.statement.returnsQueryRows && transaction.serializable == nil && branches == nil
      && gateway == nil
    defer { pullsRows = false }
    let lockCount = database.locks.targetCount
    if run.cached == nil { recorder.watchTables(during: run.statement, self) }
    let outcome = try runStatement(run)
    if let error = fiber.unwindingError { throw error }
    if let error = ServerLimits(session: self).lockError(countBefore: lockCount) {
      try access.refuse(error)
    }
    try catalogEditor.readBackDefinitions(from: catalogCount)
    try branches.map(DefinitionShipment.init)?.run()
    if run.cached == nil, run.driverStatement?.cached == nil, !run.statement.isDescribedByPlan {
      recorder.last.utilityResult = UtilityResult(
        statement: run.statement, before: UtilityResult.Block(transaction, database.log),
        changes: transaction.catalogChanges[catalogCount...])
    }
    transaction.commandID += 1
    recorder.tableEffects?.noteLocks(self)
    let pageCount = bufferUsage.accessCount
    if !transaction.isExplicit, !isGrouping { try commit() }
    recorder.noteRemainingWork(since: pageCount, self)
    return attachingNotices(outcome)
  }

  private func runStatement(_ run: StatementRun) throws(EngineError) -> Outcome {
    if let known = run.driverStatement, known.cached != nil || run.statement.hasCacheablePlan {
      return try self.driver.run(known, run.values)
    }
    guard let cached = run.cached else { return try perform(run.statement, run.values) }
    if let plan = try cached.planIfCurrent(for: run.values, self) {
      return try plan.run(run.values, self)
    }
    guard let text = run.text, let parsed = try SQLText.parse(text.span, for: self) else {
      throw .internalError("a statement without a text")
    }
    return try perform(parsed.statement, [])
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
    while let tracked = transaction.serializable, transaction.isDeferrable, tracked.isReadOnly,
      !transaction.hasSafeSnapshot
    {
      switch tracked.safety {
      case .safe: transaction.hasSafeSnapshot = true
      case .unknown: try wait(for: .safeSnapshot(tracked.concurrentWriters.map(\.id)))
      case .unsafe:
        database.serializable.rollBack(tracked)
        takeView(transaction)
      }
    }
  }

  func takeView(_ transaction: Transaction) {
    transaction.snapshot = database.transactions.takeSnapshot()
    if branches != nil { transaction.snapshot?.shards = ShardSnapshots() }
    run?.hasTakenSnapshot = true
    guard transaction.isolation == .serializable else { return }
    transaction.serializable = database.serializable.begin(
      transaction.id, isReadOnly: transaction.isReadOnly)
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

  var allNotices: [Notice] {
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
