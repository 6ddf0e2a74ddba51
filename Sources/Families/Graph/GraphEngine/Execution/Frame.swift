import EngineAPI

/// The current row of a running query, and the query's execution context.
///
/// Rows are processed one at a time: each stage fills some slots and calls the next stage. Blocking
/// stages, such as sorting and grouping, copy the slots that they need.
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

/// The per-statement execution state: store, parameters, transaction and budget.
final class QueryContext {
  let store: GraphStore
  let parameters: GraphMap
  let transaction: GraphTransaction
  let budget: StatementBudget
  /// The statement's start time, in milliseconds since 1970. The clock is frozen while it runs.
  let now: Int64
  var random: SeededRandom
  let projections: Projections
  /// Warnings for the client, collected during execution.
  var notices: [String] = []
  /// The number of work steps so far, used to poll the budget periodically.
  private(set) var stepCount = 0
  /// The number of those steps that did not access the graph.
  private(set) var computationCount = 0
  /// The PROFILE counters for each plan line.
  var work: [StepWork] = []
  var scans: [ScanProgress] = []
  /// The hash indexes for IN operators over long or constant lists.
  var listIndexes: [Int: ListIndex] = [:]
  /// The hash join tables, keyed by the slot that their scan fills.
  var joinTables: [Int: JoinTable] = [:]
  /// The start node of the first traversal, or else a node of the first result row. Views center on
  /// it.
  var firstUsedNode: UInt32?
  var currentLine = -1
  var countedHits = 0
  /// The input files of the statement, which the shell has already opened.
  let files: StatementFiles
  /// The status of the cluster's servers, if the query reads it.
  var servers: [ServerStatus]?
  /// The session that runs the statement, for SHOW and TERMINATE.
  var session: GraphSession?
  /// Measures the statement's stack depth.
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

  /// The context for a nested query with its own parameters.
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

  /// A step that is not a database hit, such as one for an element of a list.
  @inline(__always)
  func compute() throws(EngineError) {
    computationCount &+= 1
    try step()
  }

  /// The time that has passed in this statement. A replay gets the same readings.
  var elapsedMilliseconds: Int64 {
    session?.database.environment.time.readElapsedMilliseconds() ?? 0
  }

  /// Checks the value size limit and the memory budget for a value of `sizeBytes`.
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

  /// The maximum size of one value, which matches the limit of a Java array.
  private static let valueSizeBytesMax = 1 << 31

  /// Throws if the statement was interrupted or timed out, or cannot allocate `sizeBytes` more.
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

/// A row predicate. A row is kept only if the condition is true, not if it is null.
typealias Filter = (Frame) throws(EngineError) -> Bool

/// A consumer of rows: the input side of a pipeline stage.
struct Flow {
  /// Consumes a row. Returns false if no more rows are needed.
  var push: (Frame) throws(EngineError) -> Bool
  /// Signals the end of the input.
  var finish: (Frame) throws(EngineError) -> Void
  /// Consumes a batch of matched rows at once; nil if the stage accepts only single rows.
  var takeBatch: ((MatchBatch, Frame) throws(EngineError) -> Bool)?
  /// Resets the flow's state so that it can be reused for the query's next run. Nil, the default,
  /// means that the flow must be rebuilt.
  var restart: (() -> Void)?
}

/// A pipeline operator: given the downstream flow, it returns the flow for its own input. Each call
/// creates fresh operator state.
typealias Stage = (Flow) -> Flow

extension Flow {
  /// Links stages, in order, into a flow that ends at `end`.
  static func through(_ stages: [Stage], to end: Flow) -> Flow {
    stages.reversed().reduce(end) { next, stage in stage(next) }
  }
}

/// A stage that handles one row at a time and has no work to do at the end of its input.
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
