import EngineAPI

/// Makes a query runnable: names become slots of a row, expressions become closures, clauses become
/// stages that rows are pushed through.
///
///     MATCH (n) WHERE … RETURN n.name
///       scan ──► filter ──► project ──► answer
///
/// All mistakes that can be seen without running the query are found here.
final class QueryCompiler {
  let store: GraphStore
  /// The text of the statement.
  let source: [UInt8]
  let meter: StackMeter
  /// Polled while a long statement is compiled.
  let budget: StatementBudget
  /// How the planner goes, for tests: another choice must give the same rows.
  let choices: PlannerChoices
  /// Whether rows and looks into the store are counted step by step.
  let isProfiling: Bool
  private(set) var slotCount = 0
  /// What EXPLAIN shows.
  var plan: [PlanLine] = []
  /// Set while a pattern alone may stand for whether it is there.
  var acceptsPatterns = false
  /// Set while a subquery of an expression is compiled: it runs for each row, and finds little.
  var isInExpression = false
  /// Whether a variable may stand for a node or a relationship by now.
  var knowsEntities: Bool
  /// A query that a procedure was given may have them among its parameters.
  let parametersHoldEntities: Bool
  let statistics: PlanStatistics
  /// List and map literals so far: each may nest a value one level deeper.
  var containerCount = 0
  /// Whether the query reads the status of a cluster's servers.
  var readsServers = false

  init(
    _ store: GraphStore, source: [UInt8], _ meter: StackMeter, _ budget: StatementBudget,
    choices: PlannerChoices = PlannerChoices(), isProfiling: Bool = false,
    parametersHoldEntities: Bool = false
  ) {
    self.parametersHoldEntities = parametersHoldEntities
    knowsEntities = parametersHoldEntities
    self.isProfiling = isProfiling
    self.store = store
    self.source = source
    self.meter = meter
    self.budget = budget
    self.choices = choices
    statistics = PlanStatistics(store)
  }

  /// What the next clause looks at and changes.
  func footprint(of clause: Clause, in scope: Scope) -> Footprint {
    let sight = EagerAnalyzer(
      scope: scope, knowsEntities: knowsEntities, parametersHoldEntities: parametersHoldEntities)
    let footprint = sight.footprint(of: clause)
    knowsEntities = knowsEntities || footprint != Footprint()
    return footprint
  }

  func makeSlot() -> Int {
    defer { slotCount += 1 }
    return slotCount
  }

  /// A name for a variable that nobody can type, and that no other has.
  func makeHiddenName() -> String { "\u{0}\(makeSlot())" }

  func checkDepth() throws(EngineError) {
    if meter.isExhausted { throw .tooDeep() }
    if budget.interrupt.isSet { throw .interrupted() }
  }

  /// Each stage calls the next one with its row, so a long chain checks the stack now and then.
  func guardingStack(_ stages: [Stage]) -> [Stage] {
    let interval = 64
    guard stages.count > interval else { return stages }
    let check = rowStage { (frame, next) throws(EngineError) in
      if frame.context.meter.isExhausted { throw .tooDeep() }
      return try next(frame)
    }
    return stages.enumerated().flatMap {
      $0.offset % interval == interval - 1 ? [check, $0.element] : [$0.element]
    }
  }

  func variable(_ name: String, at place: Place, in scope: Scope) throws(EngineError)
    -> Scope.Variable
  {
    guard let variable = scope[name] else {
      throw .undefined(name, at: place, nearest: NearestName.find(name, among: scope.names))
    }
    return variable
  }
}

/// How the planner decides where more than one way leads to the rows.
struct PlannerChoices: Equatable, Sendable {
  var usesIndexes = true
  var usesBatches = true
  /// All rows pass a clause before the next one begins, needed or not.
  var separatesClauses = false
  /// Draws among the possible next steps instead of taking the cheapest.
  var seed: UInt64?
}

/// A step of a plan in words.
struct PlanLine: Equatable, Sendable {
  var operation: String
  var details: String
  var estimatedRows: Double
  /// How deep it stands: parts of a subquery are below its line.
  var depth = 0
  /// What it did; nil if the query was not profiled.
  var work: StepWork?
  /// For a scan, the slot that it fills.
  var scanSlot: Int?
}

/// What a step of a plan did.
struct StepWork: Equatable, Sendable {
  var rowCount = 0
  /// Nodes, relationships and properties that it looked at.
  var hitCount = 0
}

/// A query that can be run.
struct CompiledQuery {
  struct Column {
    var name: String
    var slot: Int
  }

  var stages: [Stage]
  /// Nil for a query that returns nothing.
  var columns: [Column]?
  var slotCount: Int
  var isWriting: Bool
}
