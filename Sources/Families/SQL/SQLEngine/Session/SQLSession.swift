import EngineAPI
import SQLSyntax

/// One client connection. It dispatches statements and controls transactions, and delegates every
/// other job to a type that receives the session explicitly.
///
///     execute ─► start ─► proceed ─► perform ─┬─► StatementPlan   queries and DML
///                           ▲                 └─► …Commands       DDL and utility statements
///                           └── runs again after a lock wait
///
/// Invariants:
/// 1. At most one statement runs or waits. Later statements are queued.
/// 2. A part that the session stores refers back to it without owning it. A stateless part is a
///    struct around the session, created on each use (`SQLSession+Parts.swift`).
/// 3. Cursors and plans may retain the session, so ``letGo()`` releases them when it closes.
final class SQLSession: Session, Prompting, ImportExportSupport {
  let name: String
  /// Names it in locks, and its temporary schema. No other open session has the same.
  var number: Int
  /// The engine keeps its sessions, and lets go of them when they are closed.
  unowned let engine: SQLEngine
  /// The engine's.
  var database: Database
  /// The engine's; nil unless it is part of a cluster.
  let replication: Replication?
  /// The confirmation that the last statement needs before the client gets its result.
  var commitWait: CommitWait?
  /// The error for the next statement, after replay has canceled the idle transaction.
  var recoveryConflict: EngineError?
  var evaluation: EvaluationContext
  private(set) lazy var access = SessionAccess(session: self)
  /// Runs the functions and procedures that users made.
  lazy var routines = RoutineRunner(session: self)
  private(set) lazy var cursors = SessionCursors(session: self)
  private(set) lazy var prepared = PreparedStatements(session: self)
  var transaction: Transaction?
  var settings = Settings() {
    didSet {
      if settings != oldValue, !isEvaluating { evaluation.settings = SQLSettings(setting) }
    }
  }
  /// While a function changes a setting, who holds `evaluation` takes the change over itself.
  private var isEvaluating = false

  /// What a rollback brings back.
  var settingsAtBegin = Settings()
  var security = SecurityContext()
  var activity: SessionActivity
  var sequences = SessionSequences()
  var copyInput = CopyCommand.Input()
  var plans = PlanCache()
  let writePlans = WritePlanCache()
  let recorder = StatementRecorder()
  /// A temporary table of the session says ON COMMIT.
  var hasCommitActions = false
  var notices: [String] = [] {
    didSet { if let last = notices.last, !settings.sends(notice: last) { notices.removeLast() } }
  }
  /// Whether the timer of `statement_timeout` runs. A statement may change that setting.
  var isTimed = false
  /// From where the statement began that runs.
  var stack: StackMeter {
    didSet { shallowStack = StackMeter(sizeBytes: Self.shallowStackSizeBytes) }
  }
  /// Beyond this depth each level polls the budget, because a level may walk its whole subtree.
  private var shallowStack = StackMeter(sizeBytes: SQLSession.shallowStackSizeBytes)
  private static let shallowStackSizeBytes = 128 << 10
  /// The statement that runs may leave rows to be made when they are read.
  var pullsRows = false
  /// Of ``run``; a session has one statement at a time.
  let journal = StatementJournal()
  /// The statement that runs, or waits; nil between statements.
  var run: StatementRun?
  /// The last value of `search_path` that was used, since every unqualified name needs it.
  var parsedSearchPath: (text: String, names: [String]) = ("", [])
  /// Statements that drivers have sent last.
  let drivers = DriverStatements()
  /// How a driver wants values; nil for how people read them.
  var resultForms: ResultForms?
  /// See ``ShardSession``.
  var shardKeys: [[String]: String] = [:]
  /// Statements of a driver that are one transaction without having said BEGIN.
  var isGrouping = false
  /// Statements that came while one waits, oldest first.
  var queue: [(text: [UInt8], parameters: Parameters)] = []

  init(name: String, number: Int, engine: SQLEngine) {
    self.name = name
    self.number = number
    self.engine = engine
    database = engine.database
    replication = engine.replication
    activity = SessionActivity(startMicroseconds: engine.microseconds)
    stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    evaluation = EvaluationContext(
      random: engine.random(for: name),
      budget: engine.environment.budget)
    evaluation.time = engine.environment.time
    evaluation.catalog = access
  }

  /// The database that the session is connected to; 0 for the first one.
  var databaseID: ObjectID {
    guard let name = settings.values["loupe.database"] else { return 0 }
    return catalog.find(.entry(.database), name, in: 0)?.id ?? 0
  }

  var databaseName: String { settings.values["loupe.database"] ?? Catalog.defaultDatabaseName }

  /// Where the session's temporary things are; it is made when it is first needed.
  var temporarySchema: ObjectID { Catalog.firstTemporarySchema + ObjectID(max(0, number)) }

  /// What the session's statements see.
  var catalog: Catalog { transaction?.catalog ?? database.catalog }

  var catalogVersion: Int { transaction?.catalog?.version ?? database.catalog.version }

  /// It stands for a prepared transaction.
  var isHolder: Bool { number < 0 }

  /// Asked at each level of what a user has nested.
  /// - Throws: 54001, 57014.
  func checkStack() throws(EngineError) {
    if stack.isExhausted { throw .stackExhausted() }
    if shallowStack.isExhausted { try engine.environment.budget.check(taking: 0) }
  }

  func heap(of relation: ObjectID) -> Heap? {
    catalog.relation(relation).flatMap { database.heaps[$0.heap] }
  }

  func visibility() -> Visibility {
    Visibility(
      manager: database.transactions, view: currentView(), own: transaction?.id ?? 0,
      command: transaction?.commandID ?? 0)
  }

  /// The view of the transaction, or else of the statement: it begins when it is first asked for.
  private func currentView() -> ReadView {
    if let view = transaction?.readView ?? run?.readView { return view }
    let view = database.transactions.readView()
    run?.readView = view
    return view
  }

  /// `set_config`: changes a setting within a running expression.
  func changeWhileEvaluating(_ key: String, _ value: String?, isLocal: Bool)
    throws(EngineError) -> SQLSettings
  {
    isEvaluating = true
    defer { isEvaluating = false }
    try settingCommands.change(key, value, isLocal: isLocal)
    return SQLSettings(setting)
  }

  /// `SET seed`.
  func seedRandom(_ seed: Double) throws(EngineError) {
    if isEvaluating { throw .unsupported("set_config of \"seed\"").withHint("Use setseed().") }
    evaluation.random = SeededRandom(seed: seed.bitPattern)
  }

  /// The value of a setting, by its lowercase name; nil if there is no such setting.
  func setting(_ name: String) -> String? {
    settings.values[name] ?? replication?.setting(name) ?? SettingNames.defaults[name]
      ?? (settings.layers.customKeys.contains(name) ? "" : nil)
  }

  // Session.

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    let masked = settings.hasStandardStrings ? nil : LegacyStrings(text).masked
    let extent =
      masked.map { SQLStatementScanner.extent(of: $0.span, isAtEnd: isAtEnd) }
      ?? SQLStatementScanner.extent(of: text, isAtEnd: isAtEnd)
    guard case .statement(let end) = extent else { return extent }
    return CopyExtent.end(of: text, after: end, isAtEnd: isAtEnd) ?? extent
  }

  func close() {
    engine.pulledRows?.abandon(in: self)
    engine.pulledRows?.finish()
    engine.forget(self)
    if transaction != nil { rollBack() }
    do throws(EngineError) { try temporaryTables.dropAll() } catch {
      // Nothing but a broken catalog can be in the way, and nobody is left to be told.
    }
    database.locks.releaseAll(owner: number) { _, _ in true }
    engine.sessions.removeAll { $0 === self }
    letGo()
    engine.settleWaits()
  }

  /// Lets go of what may hold the session: cursors read on in its name, plans were made in it.
  func letGo() {
    cursors.removeAll()
    prepared.removeAll()
    recorder.lastPlan = nil
    forgetPlans()
  }

  /// Forgets all that can be worked out again from the database and the statements to come, so that
  /// the session goes on as a new one would.
  func forgetPlans() {
    plans = PlanCache()
    writePlans.removeAll()
    prepared.forgetPlans()
    routines = RoutineRunner(session: self)
  }

  var promptMark: String {
    transaction?.isExplicit == true ? transaction?.isFailed == true ? "(!)" : "(TX)" : ""
  }

  /// Explains the session's current wait, or else the error, effect or plan of its last
  /// statement.
  func why() -> (any Snapshot)? {
    guard run?.wait == nil else { return WaitSnapshot(self) }
    if let refusal = whyRefused() { return refusal }
    if let deed = UtilitySnapshot(self) { return deed }
    guard recorder.last.hasPlan else {
      guard recorder.last.step > 0 || recorder.lastPlan != nil else { return nil }
      return NoPlanSnapshot(
        session: name, isRunning: engine.pulledRows?.isRunning(in: self) == true)
    }
    return database.statistics.looking { WhySnapshot(self) }
  }

  func whyRefused() -> (any Snapshot)? { RefusalSnapshot(self) }
}
