import EngineAPI

/// Calls a function that a user wrote, with `this` and arguments.
typealias ScriptFunction =
  (_ this: BSONValue, _ arguments: [BSONValue]) throws(EngineError) -> BSONValue
/// Compiles such a function. For `$where` the text may also be an expression or a body.
typealias ScriptRunner = (_ source: String) throws(EngineError) -> ScriptFunction

/// What a running command may use besides the data.
final class CommandContext {
  /// `$$NOW`, the same for the whole command.
  let nowMilliseconds: Int64
  let clusterTime: BSONTimestamp
  var random: SeededRandom
  let budget: StatementBudget
  let scriptRunner: ScriptRunner?
  /// Runs a pipeline over another collection, for `$lookup` and its kin.
  weak var engine: DocumentEngine?
  /// The database in which the command runs.
  let database: String
  /// Where its collections are: the engine's catalog, or a transaction's copy.
  let catalog: Catalog
  let stack: StackMeter
  var collation: Collation?
  /// `bypassDocumentValidation`, for `$out` and `$merge`.
  var bypassesValidation = false
  /// False for `explain` and the TTL monitor, which `$indexStats` does not count.
  var countsIndexUse = true
  /// False for work that must not stop halfway, such as making index keys.
  var isInterruptible = true
  /// True inside ``parsingStoredDefinition(_:)``.
  private(set) var parsesStoredDefinition = false
  private(set) lazy var joinTables = JoinTableCache()
  /// Counted by ``spend(bytes:)`` since the last poll.
  private var spentBytes = 0
  /// Functions that were compiled, by their sources.
  private var functions: [String: ScriptFunction] = [:]

  init(
    nowMilliseconds: Int64, clusterTime: BSONTimestamp, random: SeededRandom,
    budget: StatementBudget, scriptRunner: ScriptRunner?, engine: DocumentEngine?,
    database: String, catalog: Catalog, stackSizeBytes: Int
  ) {
    self.nowMilliseconds = nowMilliseconds
    self.clusterTime = clusterTime
    self.random = random
    self.budget = budget
    self.scriptRunner = scriptRunner
    self.engine = engine
    self.database = database
    self.catalog = catalog
    stack = StackMeter(sizeBytes: stackSizeBytes)
  }

  /// Counts one step of work and the memory that it takes. Cheap enough for every operator.
  /// - Throws: if the command may not go on.
  @inline(__always)
  func spend(bytes: Int = 0) throws(EngineError) {
    spentBytes &+= bytes &+ 32
    let interrupt = budget.interrupt
    guard
      spentBytes >= StatementBudget.batchSizeBytes || interrupt.isSet || interrupt.isPauseRequested
    else { return }
    defer { spentBytes = 0 }
    try poll(taking: spentBytes)
  }

  /// - Throws: if the command may not go on.
  func poll(taking sizeBytes: Int = StatementBudget.batchSizeBytes) throws(EngineError) {
    if isInterruptible, let stop = budget.poll(taking: sizeBytes) { throw .stopped(stop) }
  }

  /// - Throws: where what a user wrote is nested deeper than the stack reaches.
  func checkDepth() throws(EngineError) {
    if stack.isExhausted {
      throw .server(.overflow, "the operation is nested too deeply")
    }
  }

  /// Parses a stored view, validator or partial filter, in which an earlier release may have
  /// accepted options that are now refused.
  func parsingStoredDefinition<Result>(_ body: () throws(EngineError) -> Result)
    throws(EngineError) -> Result
  {
    let outer = parsesStoredDefinition
    parsesStoredDefinition = true
    defer { parsesStoredDefinition = outer }
    return try body()
  }

  /// Compares two values under the command's collation.
  func compare(_ a: BSONValue, _ b: BSONValue) -> Int {
    collation == nil ? BSONOrder.compare(a, b) : ExpressionLibrary.compare(a, b, collation)
  }

  func function(_ source: String) throws(EngineError) -> ScriptFunction {
    if let found = functions[source] { return found }
    guard let scriptRunner else {
      throw .server(
        .commandNotSupported, "JavaScript is not available in this context: \(source.prefix(40))")
    }
    let made = try scriptRunner(source)
    functions[source] = made
    return made
  }
}
