import EngineAPI

/// The state shared by the operators of a running statement.
final class ExecutionContext {
  /// A strong reference, because a cursor or a view may outlive the session's other owners.
  let session: any RunContext
  let budget: StatementBudget
  let visibility: Visibility
  /// The values of the `$n` parameters.
  var parameters: [SQLValue]
  /// The current values of outer references, indexed by column ID.
  var outer: [SQLValue] = []
  /// The errors of the values that a ``Gather`` could not supply, for the rows that need them.
  var outerFailures: [ColumnID: EngineError] = [:]
  /// Created lazily, because single-row statements do not need it.
  private(set) lazy var operatorState = OperatorState()
  /// The context's owner closes them once it reads no more rows.
  var keptCommonTables = KeptCommonTables()
  /// Work counters for the execution so far.
  var work = WorkCounts()
  /// The session's page accesses before the statement.
  var earlierPageCount = 0
  /// The number of index lookups so far, which ``PageReader`` samples by.
  var lookupCount = 0
  /// The number of rows that a LIMIT wants from the index scan that is about to open.
  var wantedRowCount: Int?
  lazy var deadVersions = DeadVersions(session.snapshotRegistry)
  /// Per-node instrumentation; nil unless the plan is being measured.
  var meter: PlanMeter?
  /// The number of rows inserted, updated or deleted.
  var affectedCount = 0
  /// The results of the SELECT actions that the statement's rules have run.
  var ruleResults: [RuleSet.QueryResult] = []
  /// The index of the input row that is being written, if rows are written one by one.
  var writtenRow: Int?
  /// During a ``RowRecheck``, the row version that each scan must return, keyed by its version
  /// column. A nil value means no row.
  var pinnedVersions: [ColumnID: Int?] = [:]
  /// During a ``RowRecheck``, the values that the other FROM items must return.
  var pinnedValues: [ColumnID: SQLValue] = [:]

  /// Nil until an event is queued.
  private var queue: AfterTriggerQueue?

  var afterTriggers: AfterTriggerQueue {
    get {
      if let queue { return queue }
      let queue = AfterTriggerQueue()
      self.queue = queue
      return queue
    }
    set { queue = newValue }
  }

  /// Call after each write. Runs the queued events if that was the statement's last.
  func endWrite() throws(EngineError) { try queue?.run(self) }

  /// State that operators share with each other or keep between batches.
  final class OperatorState {
    /// The results of common table expressions, by CTE index.
    var commonTables: [Int: CommonTableState] = [:]
    /// Holds the CTEs that are ``CommonTable/isShared`` between the runs of a rule's action.
    var shared: OperatorState?
    /// Cached values of constant expressions, by evaluator.
    var constants: [ObjectIdentifier: ColumnVector] = [:]
    /// The lookup tables of IN lists, by evaluator.
    var lists: [ObjectIdentifier: InListEvaluator.List] = [:]
    /// Cached results of uncorrelated subqueries, by plan.
    var subqueryResults: [ObjectIdentifier: SubqueryEvaluator.CachedResult] = [:]
    /// Group key filters that joins push down to aggregates, by the aggregate's first key.
    var groupKeyFilters: [ColumnID: GroupKeyFilter] = [:]
    /// Runtime filters that joins push down to the scans being opened.
    var runtimeFilters: [JoinRuntimeFilter] = []
    var hashScans: [ObjectIdentifier: HashScan.Table] = [:]
    /// How often each ``Alternatives`` has run its direct plan.
    var runCounts: [ObjectIdentifier: Int] = [:]
    /// The rows of each ``RowsFromFunctions`` that runs only once.
    var functionRows: [ObjectIdentifier: [Batch]] = [:]
    /// The rows of each uncorrelated ``Gather`` that has run.
    var gatheredRows: [ObjectIdentifier: [Batch]] = [:]
    /// The rules whose actions have led to this statement.
    var enclosingRules: [ObjectID] = []
    /// The system tables that have been read.
    var systemRows: [ObjectID: any SystemRowSource] = [:]
  }

  init(session: any RunContext, visibility: Visibility, parameters: [SQLValue]) {
    self.session = session
    budget = session.evaluation.budget
    self.visibility = visibility
    self.parameters = parameters
  }

  func setOuter(_ id: ColumnID, to value: SQLValue) {
    if id >= outer.count { outer += repeatElement(.null, count: id + 1 - outer.count) }
    outer[id] = value
  }

  /// Passes the session's evaluation context to an aggregate. One that runs user-defined functions
  /// gets a copy, because those functions use the session's context themselves.
  func withEvaluation<T>(
    for definition: AggregateDefinition, _ work: (inout EvaluationContext) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    guard definition.runsRoutines else { return try work(&session.evaluation) }
    var copy = session.evaluation
    return try work(&copy)
  }

  /// Passes the session's evaluation context to a function. One that may check a domain in its
  /// result gets a copy, because the check uses the session's context itself.
  func withEvaluation<T>(
    toFunctionReturning type: TypeID, _ work: (inout EvaluationContext) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    guard type >= .firstUserDefined || type == .record else { return try work(&session.evaluation) }
    var copy = session.evaluation
    defer { session.evaluation.notices = copy.notices }
    return try work(&copy)
  }

  /// Checks for cancellation. Called once per batch.
  func checkInterrupt() throws(EngineError) { try budget.check() }

  /// Checks for cancellation periodically in a per-row loop, where each row may be slow.
  @inline(__always)
  func checkInterrupt(atRow row: Int) throws(EngineError) {
    try budget.check(atRow: row)
  }
}
