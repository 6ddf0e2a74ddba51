import EngineAPI

/// A compiled user-supplied JavaScript function, called with `this` and arguments.
typealias ScriptFunction =
  (_ this: BSONValue, _ arguments: [BSONValue]) throws(EngineError) -> BSONValue
/// Compiles JavaScript source into a `ScriptFunction`. For `$where`, the source may also be an
/// expression or a function body.
typealias ScriptRunner = (_ source: String) throws(EngineError) -> ScriptFunction

/// The execution context of a command: its clock, random generator, budget, catalog and collation.
final class CommandContext {
  /// The value of `$$NOW`, which is constant for the whole command.
  let nowMilliseconds: Int64
  let clusterTime: BSONTimestamp
  var random: SeededRandom
  let budget: StatementBudget
  let scriptRunner: ScriptRunner?
  /// The engine, used by stages such as `$lookup` to run a pipeline over another collection.
  weak var engine: DocumentEngine?
  /// The database in which the command runs.
  let database: String
  /// The catalog that the command sees: the engine's own, or a transaction's copy.
  let catalog: Catalog
  let stack: StackMeter
  var collation: Collation?
  let parameters: ServerParameters
  /// The `allowDiskUse` option.
  var allowsDiskUse: Bool?
  /// The number of `getMore` commands that have continued the command's cursor.
  var batchNumber = 0
  /// The `bypassDocumentValidation` option, used by `$out` and `$merge`.
  var bypassesValidation = false
  /// The `bypassEmptyTsReplacement` option of `insert`.
  var keepsEmptyTimestamps = false
  /// The timestamp of the document that is being updated, for `$currentDate`.
  var writeTimestamp = BSONTimestamp(0)
  /// Set by an update operator that counts as a modification even if the value stays the same.
  var forcesModification = false
  /// False for `explain` and the TTL monitor, which `$indexStats` does not count.
  var countsIndexUse = true
  /// False for work that must not stop halfway, such as generating index keys.
  var isInterruptible = true
  /// True inside ``parsingStoredDefinition(_:)``.
  private(set) var parsesStoredDefinition = false
  private(set) lazy var joinTables = JoinTableCache()
  private(set) lazy var reads = CommandReads()
  /// The bytes counted by ``spend(bytes:)`` since the last poll.
  private var spentBytes = 0
  /// A cache of compiled JavaScript functions, keyed by source text.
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
    parameters = engine?.parameters ?? ServerParameters()
    self.database = database
    self.catalog = catalog
    stack = StackMeter(sizeBytes: stackSizeBytes)
  }

  /// Charges one step of work and its memory to the budget. Cheap enough to call in every operator.
  /// - Throws: if the command was interrupted or exceeded its budget.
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

  /// Throws if the command was interrupted or exceeded its budget.
  func poll(taking sizeBytes: Int = StatementBudget.batchSizeBytes) throws(EngineError) {
    if isInterruptible, let stop = budget.poll(taking: sizeBytes) { throw .stopped(stop) }
  }

  /// Throws if the user's input is nested too deeply for the remaining stack.
  func checkDepth() throws(EngineError) {
    if stack.isExhausted {
      throw .server(.overflow, "the operation is nested too deeply")
    }
  }

  /// Parses a stored view, validator or partial filter, which may contain options that an earlier
  /// release accepted but that are now rejected.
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
