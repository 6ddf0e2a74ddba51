import EngineAPI

/// A row on its way through a query, and what the query may use.
///
/// There is one row at a time: each step of a query fills some slots, and calls the next one. What
/// has to wait (for sorting, for grouping) copies the slots that it needs.
final class Frame {
  let slots: UnsafeMutablePointer<GraphValue>
  private let slotCount: Int
  let store: GraphStore
  let context: QueryContext

  init(slotCount: Int, _ context: QueryContext) {
    self.slotCount = max(1, slotCount)
    slots = .allocate(capacity: self.slotCount)
    slots.initialize(repeating: .null, count: self.slotCount)
    store = context.store
    self.context = context
  }

  /// The first node that the row binds.
  var firstNode: NodeID? {
    for slot in 0..<slotCount {
      if case .node(let id) = slots[slot] { return id }
    }
    return nil
  }

  deinit {
    slots.deinitialize(count: slotCount)
    slots.deallocate()
  }
}

/// What a query may use besides its row.
final class QueryContext {
  let store: GraphStore
  let parameters: GraphMap
  let transaction: GraphTransaction
  let budget: StatementBudget
  /// When the statement began, in milliseconds since 1970: time stands still meanwhile.
  let now: Int64
  var random: SeededRandom
  let projections: Projections
  /// What the engine has remarked.
  var notices: [String] = []
  /// Counts towards the next poll.
  private(set) var stepCount = 0
  /// By lines of the plan; filled while a query is profiled.
  var work: [StepWork] = []
  var scans: [ScanProgress] = []
  /// One for each IN operator that has met a long or a constant list.
  var listIndexes: [Int: ListIndex] = [:]
  /// By the slot that a scan fills.
  var joinTables: [Int: JoinTable] = [:]
  /// Where the first traversal started, or else a node of the first result row. Views follow it.
  var firstUsedNode: UInt32?
  var currentLine = -1
  var countedSteps = 0
  /// What the statement reads; the shell has opened it.
  let files: StatementFiles
  /// What the servers of a cluster have reported, if the query reads that.
  var servers: [ServerStatus]?
  /// The session that runs the statement, for SHOW and TERMINATE.
  var session: GraphSession?
  /// How deep the statement has gone.
  let meter: StackMeter

  init(
    store: GraphStore, parameters: GraphMap, transaction: GraphTransaction,
    projections: Projections, budget: StatementBudget, now: Int64, random: SeededRandom,
    files: StatementFiles, meter: StackMeter
  ) {
    self.files = files
    self.meter = meter
    self.projections = projections
    self.store = store
    self.parameters = parameters
    self.transaction = transaction
    self.budget = budget
    self.now = now
    self.random = random
  }

  /// What a query within this one may use.
  func nested(_ parameters: GraphMap) -> QueryContext {
    let context = QueryContext(
      store: store, parameters: parameters, transaction: transaction, projections: projections,
      budget: budget, now: now, random: random.split(), files: files, meter: meter)
    context.session = session
    return context
  }

  /// Adds a notice once, however many rows cause it.
  func warn(_ message: String) {
    if notices.count < 100, !notices.contains(message) { notices.append(message) }
  }

  /// Called once for each row that a scan or an expansion finds.
  @inline(__always)
  func step() throws(EngineError) {
    stepCount &+= 1
    if stepCount & 0xFFF == 0 {
      try poll(taking: StatementBudget.batchSizeBytes + transaction.undoSizeBytes)
    }
  }

  /// Whether one value may have so many bytes.
  func claim(_ sizeBytes: Int) throws(EngineError) {
    try checkValueSize(sizeBytes)
    try poll(taking: sizeBytes)
  }

  func checkValueSize(_ sizeBytes: Int) throws(EngineError) {
    guard sizeBytes <= Self.valueSizeBytesMax else {
      throw EngineError(
        "LimitExceeded", .limit, "a value of \(sizeBytes >> 20) MB is too large",
        hint: "The limit for one value is \(Self.valueSizeBytesMax >> 20) MB.")
    }
  }

  /// As much as an array of Java has.
  private static let valueSizeBytesMax = 1 << 31

  /// Whether the statement may go on, and take so much memory.
  func poll(taking sizeBytes: Int = 4096) throws(EngineError) {
    switch budget.poll(taking: sizeBytes) {
    case nil: return
    case .interrupted(.statementTimeout)?: throw .timedOut()
    case .interrupted?: throw .interrupted()
    case .memory(let wanted, let free)?:
      throw EngineError(
        "MemoryLimit", .limit,
        "the query needs \(wanted >> 20) MB more memory, but only \(free >> 20) MB are free")
    }
  }
}

/// Computes a value from a row.
typealias Evaluator = (Frame) throws(EngineError) -> GraphValue

/// Whether a row is kept: only what is true is, not what is unknown.
typealias Filter = (Frame) throws(EngineError) -> Bool

/// Where rows go.
struct Flow {
  /// Takes a row. Answers false if no more are wanted.
  var push: (Frame) throws(EngineError) -> Bool
  /// There are no more rows.
  var finish: (Frame) throws(EngineError) -> Void
  /// Takes many rows of a pattern at once; nil where they must come one by one.
  var takeBatch: ((MatchBatch, Frame) throws(EngineError) -> Bool)?
  /// Forgets what has passed, so that the same flow can serve the next run of a query. Nil where it
  /// must be made anew, as it is unless a stage says otherwise.
  var restart: (() -> Void)?
}

/// A step of a query: given where its rows go, it says where its own rows come in. Whatever it
/// remembers from row to row begins anew each time.
typealias Stage = (Flow) -> Flow

extension Flow {
  /// A flow through stages, in their order.
  static func through(_ stages: [Stage], to end: Flow) -> Flow {
    stages.reversed().reduce(end) { next, stage in stage(next) }
  }
}

/// A stage that does nothing at the end.
func rowStage(
  _ push: @escaping (Frame, (Frame) throws(EngineError) -> Bool) throws(EngineError) -> Bool
) -> Stage {
  { next in
    let then = next.push
    return Flow(
      push: { (frame) throws(EngineError) in try push(frame, then) }, finish: next.finish,
      restart: next.restart)
  }
}
