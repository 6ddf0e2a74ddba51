import EngineAPI

/// Compiles a query: variables become row slots, expressions become closures, and clauses become
/// the stages of a push-based pipeline.
///
///     MATCH (n) WHERE … RETURN n.name
///       scan ──► filter ──► project ──► result
///
/// All semantic errors that can be detected statically are reported here.
final class QueryCompiler {
  let store: GraphStore
  /// The text of the statement.
  let source: [UInt8]
  let meter: StackMeter
  /// Polled while a long statement is compiled.
  let budget: StatementBudget
  /// Planner overrides for tests. Every choice must produce the same rows.
  let choices: PlannerChoices
  /// Whether rows and database hits are counted for each plan step (PROFILE).
  let isProfiling: Bool
  /// The estimated number of rows at the point of the query that is being compiled.
  var estimatedRows = 1.0
  /// The estimated number of times that the subquery being compiled runs.
  var runCount = 1.0
  private(set) var slotCount = 0
  /// The plan lines that EXPLAIN shows.
  var plan: [PlanLine] = []
  /// The nesting of the plan lines. A branch comes after the branches inside it.
  var branches: [PlanBranch] = []
  /// Set while a bare pattern is allowed as an existence predicate.
  var acceptsPatterns = false
  /// Set while compiling a subquery expression, which runs once per row and usually matches few
  /// rows.
  var isInExpression = false
  /// Whether any variable can hold a node or a relationship at this point.
  var mayHoldEntities: Bool
  /// Whether a parameter can hold a node or a relationship, as in a query passed to a procedure.
  let parametersHoldEntities: Bool
  let statistics: PlanStatistics
  /// The number of list and map literals compiled so far. Each may nest a value one level deeper.
  var containerCount = 0
  /// Whether the query reads the status of a cluster's servers.
  var readsServers = false

  init(
    _ store: GraphStore, source: [UInt8], _ meter: StackMeter, _ budget: StatementBudget,
    choices: PlannerChoices = PlannerChoices(), isProfiling: Bool = false,
    parametersHoldEntities: Bool = false
  ) {
    self.parametersHoldEntities = parametersHoldEntities
    mayHoldEntities = parametersHoldEntities
    self.isProfiling = isProfiling
    self.store = store
    self.source = source
    self.meter = meter
    self.budget = budget
    self.choices = choices
    statistics = PlanStatistics(store)
  }

  /// Computes the read and write sets of the next clause.
  func footprint(of clause: Clause, in scope: Scope) -> Footprint {
    let analyzer = EagerAnalyzer(
      scope: scope, mayHoldEntities: mayHoldEntities, parametersHoldEntities: parametersHoldEntities
    )
    let footprint = analyzer.footprint(of: clause)
    mayHoldEntities = mayHoldEntities || footprint != Footprint()
    return footprint
  }

  func makeSlot() -> Int {
    defer { slotCount += 1 }
    return slotCount
  }

  /// Returns a unique variable name that cannot appear in query text.
  func makeHiddenName() -> String { "\u{0}\(makeSlot())" }

  func checkDepth() throws(EngineError) {
    if meter.isExhausted { throw .tooDeep() }
    if budget.interrupt.isSet { throw .interrupted() }
  }

  /// Each stage calls the next one, so a long pipeline checks the stack depth periodically.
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

  func variable(_ name: String, at span: CypherSpan, in scope: Scope) throws(EngineError)
    -> Scope.Variable
  {
    guard let variable = scope[name] else {
      throw .undefined(name, at: span, nearest: NearestName.find(name, among: scope.names))
    }
    return variable
  }
}

/// Options that control how the planner chooses among equivalent plans.
struct PlannerChoices: Equatable, Sendable {
  var usesIndexes = true
  var usesBatches = true
  /// Inserts an eager barrier between all clauses, whether or not it is needed.
  var separatesClauses = false
  /// If set, the planner picks each step at random with this seed, instead of by cost.
  var seed: UInt64?
}

/// One operator of a plan, as EXPLAIN displays it.
struct PlanLine: Equatable, Sendable {
  var operation: String
  var details: String
  var estimatedRows: Double
  /// The indentation level. A subquery's operators are nested under its line.
  var depth = 0
  /// The operator's runtime counters; nil if the query was not profiled.
  var work: StepWork?
  /// For a scan, the slot that it fills.
  var scanSlot: Int?
}

/// An operator that runs other operators for each of its input rows, such as `Apply`.
struct PlanBranch {
  /// The plan lines of the operator and of its subplans.
  var lines: Range<Int>
  var operatorLine: Int
  var subplans: [Range<Int>]
}

/// The PROFILE counters of one plan operator.
struct StepWork: Equatable, Sendable {
  var rowCount = 0
  /// Database hits: the number of nodes, relationships, labels and properties read or written.
  var hitCount = 0
}

/// A compiled query, ready to run.
struct CompiledQuery {
  struct Column {
    var name: String
    var slot: Int
  }

  var stages: [Stage]
  /// The result columns; nil for a query without RETURN.
  var columns: [Column]?
  var slotCount: Int
  var isWriting: Bool
}

extension PlannerChoices {
  init(forcedBy budget: StatementBudget) {
    self.init(
      usesIndexes: !budget.forces(.noIndexes), usesBatches: !budget.forces(.rows),
      separatesClauses: budget.forces(.general))
  }
}
