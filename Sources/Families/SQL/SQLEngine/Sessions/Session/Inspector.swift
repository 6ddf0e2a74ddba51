import EngineAPI
import SQLSyntax

/// All that engines and sessions ask of the inspection layer: views, `\why`, `\d` and EXPLAIN.
protocol Inspector {
  func topics(of engine: SQLEngine) -> [Topic]
  func viewModel(of topic: String, arguments: [String], _ engine: SQLEngine) throws(EngineError)
    -> any ViewModel
  func arguments(of topic: String, after words: [String], _ engine: SQLEngine) -> [String]
  /// Explains the current wait, or else the error, effect or plan of the last statement.
  func why(_ session: SQLSession) -> (any ViewModel)?
  func whyRefused(_ session: SQLSession) -> (any ViewModel)?
  func indexSearch(_ session: SQLSession) -> IndexSearch?
  func beginRehearsal(_ session: SQLSession) -> any MigrationRehearsal
  /// Runs one of psql's commands, such as `\d`.
  func listing(_ name: String, pattern: String?, isLong: Bool, _ session: SQLSession)
    throws(EngineError) -> Outcome?
  /// Does the same for the database that `query` reaches.
  func listing(
    _ name: String, pattern: String?, isLong: Bool,
    querying query: @escaping (String) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome?
  func explain(_ statement: ExplainStatement, _ values: [SQLValue], _ session: SQLSession)
    throws(EngineError) -> Outcome
  func column(of statement: ExplainStatement) throws(EngineError) -> Column
  func tree(of plan: LastPlan, _ session: SQLSession) -> PlanTree
  /// - Precondition: the sessions of the cycle are still waiting.
  func deadlock(_ cycle: [WaitGraph.Edge], victim: SQLSession) -> Deadlock
  /// Tells the open views about each row version that VACUUM is about to remove.
  func removalRecorder(for table: Relation, _ engine: SQLEngine) -> ((_ version: Int) -> Void)?
}

extension SQLEngine {
  var topics: [Topic] { inspector.topics(of: self) }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    try inspector.viewModel(of: topic, arguments: arguments, self)
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    inspector.arguments(of: topic, after: words, self)
  }
}
