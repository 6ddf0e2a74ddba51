import EngineAPI
import SQLSyntax

/// One client connection. It dispatches statements and controls transactions, and delegates every
/// other job to a type that receives the session explicitly.
///
///     execute ─► start ─► perform ─┬─► StatementPlan   queries and DML
///                                  └─► …Commands       DDL and utility statements
///
/// Invariants:
/// 1. At most one statement runs or waits. Later statements are queued.
/// 2. A component that the session stores refers back to it without owning it. A stateless
///    component is a struct that wraps the session and is created on each use
///    (`SQLSession+Parts.swift`).
/// 3. Cursors and plans may retain the session, so ``tearDown()`` releases them when it closes.
final class SQLSession: Session, PromptSupport, ImportExportSupport {
  let name: String
  /// Identifies the session's locks and temporary schema. It is unique among open sessions.
  var number: Int
  /// The engine, which retains its sessions until they are closed.
  unowned let engine: SQLEngine
  /// The engine's current ``Database``.
  var database: Database
  /// The engine's replication state; nil unless it is part of a cluster.
  let replication: Replication?
  /// The standby confirmation that the last statement needs before the client gets its result.
  var commitWait: CommitWait?
  /// Whether the cluster is holding the last statement's result back for that confirmation.
  var isAwaitingStandbys = false
  /// A function that waits has borrowed it, while views still use it to print the session's values.
  @exclusivity(unchecked) var evaluation: EvaluationContext
  private(set) lazy var access = SessionAccess(session: self)
  /// Runs user-defined functions and procedures.
  lazy var routines = RoutineRunner(session: self)
  private(set) lazy var cursors = SessionCursors(session: self)
  private(set) lazy var prepared = PreparedStatements(session: self)
  var transaction: Transaction?
  /// Whether the newest transaction has been rolled back.
  var hasRolledBack = false
  /// Set if the last statement ended a transaction with AND CHAIN: whether that has committed.
  var hasChainCommitted: Bool?
  var settings = Settings() {
    didSet {
      guard settings != oldValue else { return }
      settingsNumbers.current = nil
      if !isEvaluating { evaluation.settings = SQLSettings(setting) }
    }
  }
  var settingsNumbers = SettingsNumbers()
  /// True during `set_config`, when the borrower of `evaluation` applies the changed setting
  /// itself.
  private var isEvaluating = false

  /// The settings at the start of the transaction, which a rollback restores.
  var settingsAtBegin = Settings()
  var security = SecurityContext()
  var activity: SessionActivity
  var sequences = SessionSequences()
  var copyInput = CopyCommand.Input()
  var plans = PlanCache()
  let writePlans = WritePlanCache()
  let recorder = StatementRecorder()
  /// Whether one of the session's temporary tables has an ON COMMIT action.
  var hasCommitActions = false
  var notices: [Notice] = [] {
    didSet { if let last = notices.last, !settings.sends(notice: last) { notices.removeLast() } }
  }
  /// The notices that a session gets only once, and has got. See ``noteOnce(_:)``.
  var sentNotices: [String] = []
  /// Whether the `statement_timeout` timer is running. The setting itself may change mid-statement.
  var isTimed = false
  /// Measures stack depth from the point at which the running statement began.
  var stack: StackMeter {
    didSet { shallowStack = StackMeter(sizeBytes: Self.shallowStackSizeBytes) }
  }
  /// Beyond this depth each level polls the budget, because a level may walk its whole subtree.
  private var shallowStack = StackMeter(sizeBytes: SQLSession.shallowStackSizeBytes)
  private static let shallowStackSizeBytes = 128 << 10
  /// Whether the running statement may produce its rows lazily, as the client reads them.
  var pullsRows = false
  /// The last query's result, if its rows are produced on demand.
  weak var pulledRows: PulledRows?
  /// Runs the statements that may have to wait.
  let fiber: Fiber
  /// See ``SnapshotPauses``.
  var pausesAfterSnapshots = false
  /// The number of waits so far. If it has grown, other sessions may have changed shared state.
  var waitCount = 0
  /// The rows that are being changed and have no xmax yet. See ``RowClaims/holding(_:_:_:)``.
  var claimedRows: [RowClaims.Held] = []
  /// The buffers that other sessions used while this one waited.
  var othersBufferUsage = BufferUsage()
  /// The running or blocked statement; nil between statements.
  var run: StatementRun?
  /// The parsed `search_path`, cached because every unqualified name needs it.
  var parsedSearchPath: (text: String, names: [String]) = ("", [])
  /// A cache of the statements that drivers have sent recently.
  let drivers = DriverStatements()
  /// The result formats that a driver requested; nil for human-readable text.
  var resultFormats: ResultFormats?
  /// The session's parts on the shards; nil unless it belongs to a ``RouterEngine``.
  var branches: ShardBranches?
  /// Set if this session is such a part.
  weak var branch: ShardBranch?
  /// Whether a driver's statements are grouped in an implicit transaction, without BEGIN.
  var isGrouping = false
  /// The statements received while another is blocked, oldest first.
  var queue: [(text: [UInt8], parameters: Parameters)] = []

  init(name: String, number: Int, engine: SQLEngine) {
    self.name = name
    self.number = number
    self.engine = engine
    database = engine.database
    fiber = engine.environment.fibers.makeFiber(ownedBy: engine)
    replication = engine.replication
    activity = SessionActivity(startMicroseconds: engine.microseconds)
    stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    evaluation = EvaluationContext(
      random: SessionRandom(primary: engine.seeds.next(for: name)),
      budget: engine.environment.budget)
    evaluation.time = engine.environment.time
    evaluation.catalog = access
  }

  /// The catalog visible to the session, including its transaction's uncommitted changes.
  var catalog: Catalog { transaction?.catalog ?? database.catalog }

  var catalogVersion: Int { transaction?.catalog?.version ?? database.catalog.version }

  /// Whether this is a placeholder session that holds a prepared transaction or a held commit.
  var isHolder: Bool { number < 0 }
  /// The process that the system views name; nil for the holder of a prepared transaction.
  var processID: Int? {
    isHolder ? engine.replication?.heldCommits.first { $0.holder === self }?.sessionNumber : number
  }

  /// Checks the stack depth. Call at each level of recursion over user-supplied nesting.
  /// - Throws: 54001, 57014.
  func checkStack() throws(EngineError) {
    if stack.isExhausted { throw .stackExhausted() }
    if shallowStack.isExhausted { try engine.environment.budget.check(taking: 0) }
  }

  func visibility() -> Visibility {
    Visibility(
      manager: database.transactions, snapshot: currentView(), transactionID: transaction?.id ?? 0,
      command: transaction?.commandID ?? 0)
  }

  /// The transaction's snapshot, or else the statement's, which is taken on first use.
  private func currentView() -> MVCCSnapshot {
    if let view = transaction?.snapshot ?? run?.currentSnapshot { return view }
    let view = freshSnapshot()
    run?.currentSnapshot = view
    return view
  }

  /// Takes a new snapshot, as a foreign key check or a query in a volatile function does.
  func freshSnapshot() -> MVCCSnapshot {
    var view = database.transactions.takeSnapshot()
    if let branches { view.shards = branches.takeSnapshots() }
    if let run, run.snapshot == nil { run.snapshot = view }
    return view
  }

  /// A counter whose growth is the session's own use of buffers, even across a wait.
  var bufferUsage: BufferUsage { database.bufferUsage - othersBufferUsage }

  /// Implements `set_config`, which changes a setting within a running expression.
  func changeWhileEvaluating(_ key: String, _ value: String?, isLocal: Bool)
    throws(EngineError) -> SQLSettings
  {
    isEvaluating = true
    defer { isEvaluating = false }
    try settingCommands.change(key, value, isLocal: isLocal)
    if value != nil { TuningNotices(session: self).note(setting: key, setting(key)) }
    return SQLSettings(setting)
  }

  /// Implements `SET seed`.
  func seedRandom(_ seed: Double) throws(EngineError) {
    if isEvaluating { throw .unsupported("set_config of \"seed\"").withHint("Use setseed().") }
    evaluation.random.setSeed(seed)
  }

  /// The value of a setting, by its lowercase name; nil if there is no such setting.
  func setting(_ name: String) -> String? {
    if name == "lc_collate" { return catalog.storedDatabase(databaseID)?.collation }
    if name == "lc_ctype" { return catalog.storedDatabase(databaseID)?.characterType }
    return settings.values[name] ?? serverSetting(name) ?? SettingNames.defaults[name]
      ?? (database.remote != nil && name == GatewayEngine.stalenessSetting ? "strong" : nil)
      ?? (settings.layers.customKeys.contains(name) ? "" : nil)
  }

  /// The value that `ALTER SYSTEM` has given a setting.
  func serverSetting(_ name: String) -> String? {
    replication?.setting(name) ?? database.catalog.serverSetting(name)
  }

  // MARK: - Session

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    let masked = settings.hasStandardStrings ? nil : LegacyStrings(text).masked
    let extent =
      masked.map { SQLStatementScanner.extent(of: $0.span, isAtEnd: isAtEnd) }
      ?? SQLStatementScanner.extent(of: text, isAtEnd: isAtEnd)
    guard case .statement(let end) = extent else { return extent }
    return CopyExtent.end(of: text, after: end, isAtEnd: isAtEnd) ?? extent
  }

  func close() {
    pulledRows?.abandon()
    engine.finishRows(before: self)
    engine.forget(self)
    if transaction != nil { rollBack() }
    do throws(EngineError) { try temporaryTables.dropAll() } catch {
      // Only a corrupt catalog can cause this, and there is no client left to report it to.
    }
    database.locks.releaseAll(owner: number) { _, _ in true }
    engine.seeds.release(evaluation.random.primary, of: name)
    engine.sessions.removeAll { $0 === self }
    for branch in branches?.all ?? [] { branch.session.close() }
    tearDown()
    engine.resumeUnblocked()
  }

  /// Releases the cursors and plans, which may retain the session.
  func tearDown() {
    cursors.removeAll()
    prepared.removeAll()
    recorder.lastPlan = nil
    branches = nil
    forgetPlans()
    recorder.indirectWork.reset()
  }

  /// Discards all cached plans and compiled routines, so that the session behaves like a new one.
  func forgetPlans() {
    plans = PlanCache()
    writePlans.removeAll()
    prepared.forgetPlans()
    drivers.removeAll()
    routines = RoutineRunner(session: self)
  }

  var transactionStatus: TransactionStatus {
    var status = TransactionStatus(transactionState, abort: hasRolledBack ? .rollback : nil)
    guard let hasChainCommitted else { return status }
    status.abort = hasChainCommitted ? nil : .rollback
    status.chain = .init(
      ending: hasChainCommitted ? "COMMIT" : "ROLLBACK",
      beginning: transaction?.isReadOnly == true ? "BEGIN READ ONLY" : "BEGIN")
    return status
  }

  var promptMark: String {
    transaction?.isExplicit == true ? transaction?.isFailed == true ? "(!)" : "(TX)" : ""
  }
}
