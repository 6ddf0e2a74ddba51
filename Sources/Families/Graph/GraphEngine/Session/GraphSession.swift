import EngineAPI

/// A Cypher session: its parameters and its open transaction, if any.
final class GraphSession: Session {
  let name: String
  let database: GraphDatabase
  var parameters = GraphMap()
  /// The explicit transaction opened by `:begin`, if any.
  private(set) var transaction: GraphTransaction?
  /// Whether the last explicit transaction has committed.
  private var hasCommitted = false
  /// The files attached to the running statement.
  private var files = StatementFiles()
  /// Per-operator statistics of the last profiled query.
  private var work: [StepWork] = []
  private var scans: [ScanProgress] = []
  /// The result format that a driver requested; nil at the prompt.
  var packedForm: PackStreamWriter.Form?
  /// Whether the driver requested read-only access.
  var isReadOnly = false
  /// Set by `:access-mode read`.
  var isInReadMode = false
  /// Set by `:use system`.
  var usesSystemDatabase = false
  /// Whether the running statement was sent to the `system` database.
  var isOnSystem = false
  /// In a cluster, the last transaction that this session has committed or seen.
  var bookmark = Bookmark(transactionID: 0)
  /// The schema changes of the open transaction. They take effect when it commits.
  private var schemaChanges: [GraphChange] = []
  /// The start time of the open transaction, or else of the last statement.
  private(set) var startMilliseconds: Int64 = 0
  /// The transaction metadata supplied by a driver.
  var metadata = GraphMap()
  /// When the timeout that a driver set for the open transaction expires.
  var deadlineMilliseconds: Int64?
  /// When the timeout of the last auto-commit query expires.
  var queryDeadlineMilliseconds: Int64?
  /// The severities and categories of the notifications that a driver does not want.
  var hiddenNotifications: [String] = []
  var ineffectiveSettings = IneffectiveSettings()
  /// The error for the next statement, after the transaction was rolled back from outside.
  var pendingError: EngineError?
  /// The text of the running query, if it does not write to the graph.
  private(set) var readingQuery: [UInt8]?
  /// The last statement, which `\why` explains.
  var last: LastStatement?

  init(name: String, _ database: GraphDatabase) {
    self.name = name
    self.database = database
  }

  // Running statements.

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    CypherExtent.find(in: text, isAtEnd: isAtEnd)
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    try checkFree()
    (packedForm, isReadOnly, queryDeadlineMilliseconds) = (nil, isInReadMode, nil)
    isOnSystem = usesSystemDatabase
    if transaction == nil { metadata = GraphMap() }
    var text = statement.withUnsafeBufferPointer { Array($0) }
    files = StatementFiles(takenFrom: &text)
    defer {
      if !database.isWaiting(self) { files = StatementFiles() }
      // An error may have ended a transaction that other sessions are waiting for.
      database.resumeWaits()
    }
    return try run(text, mergedParameters(parameters))
  }

  /// Merges a statement's parameters over the session's.
  func mergedParameters(_ parameters: Parameters) -> GraphMap {
    var given = self.parameters
    switch parameters {
    case .none: break
    case .named(let members):
      for member in members { given.set(member.name, GraphValue(member.value)) }
    case .positional(let values):
      for (index, value) in values.enumerated() { given.set("\(index)", GraphValue(value)) }
    }
    return given
  }

  func checkFree() throws(EngineError) {
    guard !database.isWaiting(self) else {
      throw EngineError("Busy", .usage, "the session's last statement is still waiting")
    }
  }

  func run(_ text: [UInt8], _ parameters: GraphMap) throws(EngineError) -> Outcome {
    let concurrent = last?.isBlocked == true ? last?.firstConcurrentNode : nil
    last = LastStatement(text: text, parameters: parameters)
    last?.firstConcurrentNode = concurrent
    last?.wasInTransaction = transaction != nil
    do throws(EngineError) {
      let now = database.environment.time.nowMilliseconds
      if transaction == nil { startMilliseconds = now }
      if let deadlineMilliseconds, now >= deadlineMilliseconds {
        abort()
        pendingError = .timedOut()
      }
      guard let error = pendingError else { return try dispatch(text, parameters) }
      pendingError = nil
      guard ReplicaSession.isRollback(text) else { throw error }
      return .tag("ROLLBACK", notices: [])
    } catch {
      last?.error = error
      // In Neo4j, even a statement that fails before it runs rolls back its transaction. For a
      // driver, the Bolt connection does that.
      if transaction != nil, packedForm == nil, ShellCommand(text) == nil,
        Self.transactionCommand(text) == nil
      {
        abort()
      }
      throw error
    }
  }

  private func dispatch(_ text: [UInt8], _ parameters: GraphMap) throws(EngineError) -> Outcome {
    if isOnSystem { try checkSystemStatement(text) }
    if !ineffectiveSettings.used.isEmpty { ineffectiveSettings.used = [] }
    if packedForm == nil, let command = ShellCommand(text) { return try run(command) }
    // `:auto` belongs to Neo4j's shells, which remove it.
    if packedForm != nil, text.first(where: { !ASCII.isSpace($0) }) == UInt8(ascii: ":") {
      throw .syntax("Invalid input ':': a query was expected")
    }
    if database.choices == PlannerChoices(), let plan = database.plans.plan(for: text) {
      return try run(plan, .run, text, parameters)
    }
    var parser = try CypherParser(
      text, StackMeter(sizeBytes: database.environment.stackSizeBytes))
    let statement = try parser.statement(isVerbatim: packedForm != nil)
    for name in parser.ineffectiveSettings { ineffectiveSettings.add(name) }
    if packedForm != nil, [.begin, .commit, .rollBack].contains(statement) {
      throw .syntax(
        "Invalid input: a query was expected", hint: "Use the driver's transaction API.")
    }
    switch statement {
    case .query(let query, let mode):
      return try run(query, mode, text, parameters)
    case .begin: return try begin()
    case .commit: return try commit()
    case .rollBack: return try rollBack()
    case .schema(let command, let mode): return try change(command, mode, text, parameters)
    }
  }

  // Explicit transactions.

  var transactionStatus: TransactionStatus {
    TransactionStatus(isOpen: transaction != nil, abort: hasCommitted ? nil : .rollback)
  }

  func begin() throws(EngineError) -> Outcome {
    guard transaction == nil else {
      throw EngineError("TransactionStartFailed", .usage, "There is already an open transaction")
    }
    (transaction, hasCommitted) = (GraphTransaction(database.store), false)
    startMilliseconds = database.environment.time.nowMilliseconds
    database.noteBegin(of: self)
    return .tag("BEGIN", notices: [])
  }

  private func openTransaction() throws(EngineError) -> GraphTransaction {
    guard let transaction else {
      throw EngineError(
        "TransactionNotFound", .usage, "There is no open transaction", hint: ":begin opens one")
    }
    return transaction
  }

  func commit() throws(EngineError) -> Outcome {
    let transaction = try openTransaction()
    defer { end(transaction) }
    do throws(EngineError) {
      try transaction.checkDeferredConstraints()
      try database.commit(transaction)
      if !schemaChanges.isEmpty { try database.commit(schemaChanges) }
    } catch {
      transaction.rollBack()
      throw error
    }
    hasCommitted = true
    return .tag("COMMIT", notices: [])
  }

  func rollBack() throws(EngineError) -> Outcome {
    let transaction = try openTransaction()
    transaction.rollBack()
    end(transaction)
    return .tag("ROLLBACK", notices: [])
  }

  /// Rolls back the open transaction, if there is one.
  func abort() {
    guard let transaction else { return }
    transaction.rollBack()
    end(transaction)
  }

  private func end(_ transaction: GraphTransaction) {
    (self.transaction, schemaChanges, deadlineMilliseconds) = (nil, [], nil)
    database.releaseWriteLock(self)
    database.checkpointIfNeeded()
  }

  // Running queries.

  private func run(
    _ query: Query, _ mode: GraphStatement.Mode, _ text: [UInt8], _ parameters: GraphMap
  ) throws(EngineError) -> Outcome {
    let compiler = QueryCompiler(
      database.store, source: text, StackMeter(sizeBytes: database.environment.stackSizeBytes),
      database.environment.budget, choices: database.choices, isProfiling: mode == .profile)
    let compiled = try compiler.query(query)
    let viewModel = PlanViewModel(
      lines: compiler.plan, query: Excerpt.line(of: text[...], lengthMax: 300))
    if mode == .explain {
      last?.plan = viewModel
      database.lastQuery = (viewModel, compiler.branches)
      return outcome(of: viewModel, compiler.branches)
    }
    let plan = PlanCache.Plan(
      compiled, compiler, viewModel, notifications: QueryNotification.all(in: query))
    if mode == .run, database.choices == PlannerChoices() { database.plans.insert(plan, for: text) }
    return try run(plan, mode, text, parameters)
  }

  private func run(
    _ plan: PlanCache.Plan, _ mode: GraphStatement.Mode, _ text: [UInt8], _ parameters: GraphMap
  ) throws(EngineError) -> Outcome {
    if plan.query.isWriting {
      if isReadOnly { throw .writeInReadMode() }
      guard schemaChanges.isEmpty else { throw .mixedTransaction() }
      if let wait = try waitToWrite(text, parameters) { return wait }
    }
    if plan.readsServers, let replication = database.replication, replication.servers == nil {
      return .blocked(waitsFor: nil)
    }
    var result: GraphQueryResult
    work = []
    let remarks =
      packedForm == nil ? [] : plan.notifications.filter { $0.applies(to: database.store) }
    readingQuery = plan.query.isWriting ? nil : text
    defer {
      readingQuery = nil
      database.terminateMarkedSessions()
    }
    result = try database.withCommittedState(self) { () throws(EngineError) in
      try perform(plan, parameters)
    }
    if transaction == nil, isMarkedForTermination { throw .terminated() }
    last?.plan = plan.viewModel
    last?.plan?.scans = scans
    database.lastQuery = (last?.plan ?? plan.viewModel, plan.branches)
    if result.counts == GraphTransaction.Counts() { last?.storeVersion = database.store.version }
    let profile = mode == .profile ? last?.plan?.with(work) : nil
    if packedForm == nil {
      last?.changes = result.counts == GraphTransaction.Counts() ? "" : result.counts.summary
    }
    if packedForm != nil {
      return result.packed(
        plan.query, remarks.map { $0.notification(in: text) } + settingNotifications(),
        hiding: hiddenNotifications, plan: profile, branches: plan.branches)
    }
    if let profile {
      last?.plan = profile
      last?.profiled = result.outcome
      return .plan(profile.figure())
    }
    result.notices += ineffectiveSettings.takeNotices()
    return result.outcome
  }

  /// - Returns: nil if this session may write now.
  private func waitToWrite(_ text: [UInt8], _ parameters: GraphMap) throws(EngineError) -> Outcome?
  {
    if let refusal = database.replication?.writeRefusal {
      abort()
      throw refusal
    }
    guard let writer = database.writeLockHolder(for: self) else { return nil }
    last?.isBlocked = true
    if last?.firstConcurrentNode == nil {
      last?.firstConcurrentNode =
        database.writer?.transaction?.firstNew?.node ?? database.store.nextNode
    }
    // A cluster runs the statement again itself, because the leader can change in the meantime.
    if database.replication == nil {
      database.wait(
        .init(
          session: self, statement: text, parameters: parameters,
          startMilliseconds: database.environment.time.nowMilliseconds,
          deadlineMilliseconds: deadlineMilliseconds ?? queryDeadlineMilliseconds))
    }
    return .blocked(waitsFor: writer)
  }

  /// - Parameter random: nil to split a generator off the database's, which changes later draws.
  func makeContext(
    _ parameters: GraphMap, _ transaction: GraphTransaction, random: SeededRandom? = nil
  ) -> QueryContext {
    let context = QueryContext(
      store: database.store, parameters: parameters, transaction: transaction,
      projections: database.projections, budget: database.environment.budget,
      now: database.environment.time.nowMilliseconds, random: random ?? database.makeRandom(),
      files: files,
      meter: StackMeter(sizeBytes: database.environment.stackSizeBytes))
    context.session = self
    return context
  }

  /// Runs a query in the open transaction, or else in an auto-commit transaction.
  private func perform(_ plan: PlanCache.Plan, _ parameters: GraphMap) throws(EngineError)
    -> GraphQueryResult
  {
    let isAutoCommit = transaction == nil
    let transaction =
      transaction ?? GraphTransaction(database.store, committingTo: database)
    transaction.beginStatement()
    // Overlapping readers share this state: the first one resets it, and the last one frees it.
    if database.pausedQueries.isEmpty {
      if !database.store.virtual.isEmpty { database.store.virtual = VirtualGraph() }
      database.store.retainMemory()
    }
    defer { if database.pausedQueries.isEmpty { database.store.reclaimMemory() } }
    let context = makeContext(parameters, transaction)
    if plan.readsServers { context.servers = database.replication?.servers }
    defer { (work, scans) = (context.work, context.scans) }
    database.store.firstChangedNode = nil
    do throws(EngineError) {
      let result = try GraphQueryResult(of: plan, context, packing: packedForm)
      if transaction.hasChanges {
        try transaction.checkConstraints(defersExistence: !isAutoCommit)
        try transaction.checkIndexKeys(database.environment.strictness)
        if isAutoCommit {
          try database.commit(transaction)
          database.checkpointIfNeeded()
        } else {
          database.acquireWriteLock(for: self)
        }
      }
      if let node = database.store.firstChangedNode ?? context.firstUsedNode {
        database.lastNode = NodeID(number: node)
      }
      return result
    } catch {
      // As in Neo4j, any error rolls back the whole transaction.
      transaction.rollBack()
      if !isAutoCommit { end(transaction) }
      throw error
    }
  }

  // Schema commands.

  var schema: Schema { Schema(database.store, with: schemaChanges) }

  private func change(
    _ command: SchemaCommand, _ mode: GraphStatement.Mode, _ text: [UInt8], _ parameters: GraphMap
  ) throws(EngineError) -> Outcome {
    let plan = PlanViewModel(
      lines: [PlanLine(operation: command.operation, details: "", estimatedRows: 1)],
      query: Excerpt.line(of: text[...], lengthMax: 300))
    if mode == .explain { return outcome(of: plan) }
    if isReadOnly { throw .writeInReadMode() }
    if let wait = try waitToWrite(text, parameters) { return wait }
    guard transaction?.hasChanges != true else { throw .mixedTransaction() }
    let name = try command.name.map { (name) throws(EngineError) in
      guard let text = Options.text(try value(of: name, parameters)), !text.isEmpty else {
        throw .type("The name of an index or a constraint must be a String that is not empty")
      }
      return text
    }
    let options = try command.options.map { (map) throws(EngineError) in
      try value(of: map, parameters)
    }
    if let options { ineffectiveSettings.add(indexOptions: options) }
    let (changes, effect) = try SchemaChange(
      store: database.store, schema: schema, command: command, name: name, options: options,
      strictness: database.environment.strictness
    ).result()
    if !changes.isEmpty, transaction == nil {
      try database.commit(changes)
    } else if !changes.isEmpty {
      schemaChanges += changes
      database.acquireWriteLock(for: self)
    }
    return outcome(of: effect, plan: mode == .profile ? plan.with([]) : nil)
  }

  // Session lifecycle.

  func cancelWait() {
    last?.isBlocked = false
    database.cancelWait(of: self)
  }

  func close() {
    database.cancelWait(of: self)
    if let transaction {
      transaction.rollBack()
      end(transaction)
      database.resumeWaits()
    }
  }

  var restoreStatements: [String]? {
    guard transaction == nil, pendingError == nil else { return nil }
    let settings = parameters.entries.map {
      ":param \(ValueText.name($0.name)) => \(GraphWriter.literal($0.value))"
    }
    return settings + (isInReadMode ? [":access-mode read"] : [])
      + (usesSystemDatabase ? [":use system"] : [])
  }
}

extension GraphSession {
  /// Derived from a hash instead of a counter, so that a replay gives the same IDs.
  var transactionID: String {
    let hash = StableHash.hash(name, seed: UInt64(truncatingIfNeeded: startMilliseconds))
    return "neo4j-transaction-\(hash % 100_000_000)"
  }

  var isMarkedForTermination: Bool { database.markedSessions.contains { $0 === self } }
}
