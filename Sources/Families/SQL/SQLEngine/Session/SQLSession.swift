import Core
import SQLSyntax

/// One connection: its transaction, settings, prepared statements.
final class SQLSession: Session, Prompting, ImportExportSupport {
  let name: String
  /// Names it in locks, and its temporary schema. No other open session has the same.
  var number: Int
  /// The engine keeps its sessions, and lets go of them when they are closed.
  unowned let engine: SQLEngine
  /// The engine's.
  var database: Database
  var evaluation: EvaluationContext
  private(set) lazy var access = SessionAccess(session: self)
  /// Runs the functions and procedures that users made.
  lazy var routines = RoutineRunner(session: self)
  var transaction: Transaction?
  var settings = Settings() {
    didSet {
      guard settings != oldValue else { return }
      slowLimits = SlowLimits(setting)
      timeoutMilliseconds = milliseconds(of: "statement_timeout")
      lockTimeoutMilliseconds = milliseconds(of: "lock_timeout")
      usualModes = TransactionModes(self)
      durability =
        settings.values["durability"].flatMap(Durability.init)
        ?? (settings.values["synchronous_commit"] == "off" ? .group : .fsync)
      clientEncoding = settings.values["client_encoding"].flatMap {
        (try? ClientEncoding(named: $0)).flatMap { $0 }
      }
      if !isEvaluating { evaluation.settings = SQLSettings(setting) }
    }
  }
  /// While a function changes a setting, who holds `evaluation` takes the change over itself.
  private var isEvaluating = false

  /// `set_config`: what ``change(_:_:isLocal:)`` does, within a running expression.
  func changeWhileEvaluating(_ key: String, _ value: String, isLocal: Bool)
    throws(EngineError) -> SQLSettings
  {
    isEvaluating = true
    defer { isEvaluating = false }
    try change(key, [value], isLocal: isLocal)
    return SQLSettings(setting)
  }
  /// What a rollback brings back.
  var settingsAtBegin = Settings()
  var sequenceValues: [ObjectID: Int64] = [:]
  var lastSequence: ObjectID?
  var prepared: [String: PreparedStatement] = [:]
  var plans = PlanCache()
  var writePlans: [ObjectID: WritePlan] = [:] { didSet { lastWritePlan = nil } }
  /// The one of them that was found last.
  var lastWritePlan: WritePlan?
  var partitionIndexes: [ObjectID: PartitionIndex] = [:]
  /// A temporary table of the session says ON COMMIT.
  var hasCommitActions = false
  /// The lines that follow COPY … FROM STDIN.
  var copyData: [UInt8]?
  /// While COPY puts rows into a table: where they come from.
  var copySource: CopySource?
  /// Owners of the SECURITY DEFINER functions that run, outermost first.
  var definers: [ObjectID] = []
  /// Whose privileges count in the statements of a rule: those of its table's owner.
  var ruleOwner: ObjectID?
  /// What is bound is looked at and not run: privileges are asked for when it runs.
  var onlyDefines = false
  /// Open cursors by name.
  var cursors: [String: Cursor] = [:]
  var notices: [String] = []
  /// What the last query or change did.
  var lastPlan: LastPlan?
  /// What `\why` is asked of.
  var last = LastStatement()
  /// The nodes of the plan that runs next are counted.
  var measuresRun = true
  /// Somebody has waited for the statement that runs: it was typed.
  var isAttended = true
  private(set) var slowLimits = SlowLimits()
  /// Nil for UTF-8.
  private(set) var clientEncoding: ClientEncoding?
  /// From where the statement began that runs.
  var stack: StackMeter {
    didSet { shallowStack = StackMeter(sizeBytes: Self.shallowStackSizeBytes) }
  }
  /// Beyond this depth each level polls the budget, because a level may walk its whole subtree.
  private var shallowStack = StackMeter(sizeBytes: SQLSession.shallowStackSizeBytes)
  private static let shallowStackSizeBytes = 128 << 10
  /// `statement_timeout`; 0 for none.
  private(set) var timeoutMilliseconds: Int64 = 0
  /// `lock_timeout`; 0 for none.
  private(set) var lockTimeoutMilliseconds: Int64 = 0
  /// What COMMIT promises: as `durability` says, or as PostgreSQL's `synchronous_commit` does.
  private(set) var durability = Durability.fsync
  /// How a transaction begins that does not say otherwise.
  private(set) var usualModes = TransactionModes()
  /// The statement that runs may leave rows to be made when they are read.
  var pullsRows = false
  /// The statement that has just run was slow.
  var isSlow = false
  /// Of ``run``; a session has one statement at a time.
  let journal = StatementJournal()
  /// The statement that runs, or waits; nil between statements.
  var run: StatementRun?
  /// Statements that drivers have sent last.
  let drivers = DriverStatements()
  /// How a driver wants values; nil for how people read them.
  var resultForms: ResultForms?
  /// Statements of a driver that are one transaction without having said BEGIN.
  var isGrouping = false
  /// Statements that came while one waits, oldest first.
  var queue: [(text: [UInt8], parameters: Parameters)] = []

  init(name: String, number: Int, engine: SQLEngine) {
    self.name = name
    self.number = number
    self.engine = engine
    database = engine.database
    stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    evaluation = EvaluationContext(
      random: engine.random(for: name),
      budget: engine.environment.budget)
    evaluation.time = engine.environment.time
    evaluation.catalog = access
  }

  /// A statement that PREPARE keeps.
  struct PreparedStatement {
    var statement: Statement
    var types: [SQLType?]
    /// As it was sent, in UTF-8.
    var text: [UInt8]
    /// By PREPARE, and not by a driver.
    var isFromSQL = true
    /// From the first EXECUTE on.
    var plan: StatementPlan?
  }

  /// Asked at each level of what a user has nested.
  /// - Throws: 54001, 57014.
  func checkStack() throws(EngineError) {
    if stack.isExhausted { throw .stackExhausted() }
    if shallowStack.isExhausted { try engine.environment.budget.check(taking: 0) }
  }

  func heap(of relation: ObjectID) -> Heap? {
    catalog.relation(relation).flatMap { database.heaps[$0.heap] }
  }

  func relation(named name: QualifiedName) throws(EngineError) -> Relation {
    try refuseOtherDatabase(name)
    try requireUsage(of: name.schema)
    switch findRelation(name) {
    case .relation(let relation): return relation
    case .index(let index):
      throw .sql("42809", "\"\(index.name)\" is an index", at: name.span)
    default:
      let shown = name.schema.map { "\($0.text).\(name.name.text)" } ?? name.name.text
      let names = catalog.relations.filter { searchPath.contains($0.schema) }.map(\.name)
      throw .undefinedTable(
        shown, at: name.span, hint: NearestName.hint(name.name.text, among: names))
    }
  }

  /// - Parameter kept: what the name is known to mean, whatever is called so now.
  func resolve(_ name: TypeName, kept: TypeID? = nil) throws(EngineError) -> SQLType {
    if let column = name.columnOfTable { return try columnType(name, column) }
    let serial = TypeName.serials
    let text = serial[name.serialWord] ?? name.name.name.text
    if let schema = name.name.schema, self.schema(named: schema.text) == nil {
      throw .undefinedSchema(schema.text, at: schema.span)
    }
    if kept == nil { try requireUsage(of: name.name.schema) }
    guard var id = kept ?? access.typeID(named: text, schema: name.name.schema?.text) else {
      throw .undefinedType(NameTable.key(name.name), at: name.name.span)
    }
    let modifier = try typeModifier(name, id)
    if name.isArray, access.typeInfo(id)?.elementID == nil {
      guard let array = access.typeInfo(id)?.arrayID, array != .none else {
        throw .undefinedType("\(text)[]", at: name.span)
      }
      id = array
    }
    return SQLType(id, modifier: modifier)
  }

  /// `table.column%TYPE`.
  private func columnType(_ name: TypeName, _ column: Identifier) throws(EngineError) -> SQLType {
    let relation = try relation(named: name.name)
    guard let index = relation.attribute(named: column.text) else {
      throw .undefinedColumn(column.text, of: relation.name, at: column.span)
    }
    let type = relation.columns[index].type
    notices.append(
      "type reference \(NameTable.key(name.name)).\(column.text)%TYPE converted to "
        + access.displayName(of: type))
    return type
  }

  private func typeModifier(_ name: TypeName, _ id: TypeID) throws(EngineError) -> Int32 {
    var numbers: [Int] = []
    for modifier in name.modifiers {
      guard case .literal(.integer(let number)) = modifier.kind else {
        throw .sql("42601", "type modifiers must be simple constants or identifiers", at: name.span)
      }
      numbers.append(Int(max(min(number, 1 << 30), -(1 << 30))))
    }
    if id == .interval, let fields = name.intervalFields,
      let mask = IntervalFields.mask(named: fields.rawValue)
    {
      return mask << 16 | Int32(numbers.first.map { max(0, min($0, 6)) } ?? 0xFFFF)
    }
    return try TypeModifiers.encode(
      numbers, id, typeName: access.displayName(of: SQLType(id)), at: name.span)
  }

  func rowType(of relation: Relation) -> SQLType {
    if case .type(let type)? = catalog.find(.type, relation.name, in: relation.schema),
      type.relation == relation.id
    {
      return SQLType(type.info.id)
    }
    return .record
  }

  /// For expressions outside of any plan: defaults, checks.
  func plainPlanner() -> Planner { Planner(session: self, needed: [], columnTypes: [:]) }

  func plainContext(_ parameters: [SQLValue] = []) -> ExecutionContext {
    ExecutionContext(
      session: self, visibility: visibility(), parameters: parameters, columnCount: 0)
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

  /// The transaction is gone, and the database that it was of; a block waits for its ROLLBACK.
  func loseTransaction() {
    let isExplicit = transaction?.isExplicit == true
    transaction = nil
    guard isExplicit else { return }
    let empty = Transaction(
      id: database.transactions.begin(), isolation: .readCommitted, isExplicit: true,
      startMicroseconds: evaluation.statementTime)
    empty.isFailed = true
    transaction = empty
  }

  /// A commit failed, and its transaction is over.
  func forgetTransaction() { transaction = nil }

  func setting(_ name: String) -> String? {
    settings.values[name] ?? SettingNames.defaults[name]
  }

  // Session.

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    let extent = SQLStatementScanner.extent(of: text, isAtEnd: isAtEnd)
    guard case .statement(let end) = extent else { return extent }
    return CopyExtent.end(of: text, after: end, isAtEnd: isAtEnd) ?? extent
  }

  func close() {
    engine.pulledRows?.finish()
    engine.forget(self)
    if transaction != nil { rollBack() }
    do throws(EngineError) { try dropTemporaries() } catch {
      // Nothing but a broken catalog can be in the way, and nobody is left to be told.
    }
    database.locks.releaseAll(owner: number) { _, _ in true }
    engine.sessions.removeAll { $0 === self }
    letGo()
    engine.settleWaits()
  }

  /// Lets go of what may hold the session: cursors read on in its name, plans were made in it.
  func letGo() {
    cursors = [:]
    prepared = [:]
    lastPlan = nil
    forgetPlans()
  }

  var promptMark: String {
    transaction?.isExplicit == true ? transaction?.isFailed == true ? "(!)" : "(TX)" : ""
  }

  /// What the session waits for, while it does; else why its last statement was refused, what it
  /// did, or why its plan is as it is.
  func why() -> (any Snapshot)? {
    guard run?.wait == nil else { return WaitSnapshot(self) }
    if let refusal = whyRefused() { return refusal }
    if let deed = UtilitySnapshot(self) { return deed }
    return database.statistics.looking { WhySnapshot(self) }
  }

  func whyRefused() -> (any Snapshot)? { RefusalSnapshot(self) }
}
