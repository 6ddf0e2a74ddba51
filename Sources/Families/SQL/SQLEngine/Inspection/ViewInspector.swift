import EngineAPI
import SQLSyntax

/// The entry to the inspection layer.
struct ViewInspector: Inspector {
  func topics(of engine: SQLEngine) -> [Topic] { engine.viewTopics }

  func viewModel(of topic: String, arguments: [String], _ engine: SQLEngine) throws(EngineError)
    -> any ViewModel
  {
    try engine.inspect(topic, arguments: arguments)
  }

  func arguments(of topic: String, after words: [String], _ engine: SQLEngine) -> [String] {
    engine.viewArguments(of: topic, after: words)
  }

  func why(_ session: SQLSession) -> (any ViewModel)? {
    guard session.run?.wait == nil else { return WaitViewModel(session) }
    if let refusal = whyRefused(session) { return refusal }
    if let utility = UtilityViewModel(session) { return utility }
    let recorder = session.recorder
    guard recorder.last.hasPlan else {
      guard recorder.last.step > 0 || recorder.lastPlan != nil else { return nil }
      return NoPlanViewModel(
        session: session.name, isRunning: session.pulledRows?.isRunning == true)
    }
    return session.database.statistics.inspecting { WhyViewModel(session) }
  }

  func whyRefused(_ session: SQLSession) -> (any ViewModel)? {
    RefusalViewModel(session)
  }

  func indexSearch(_ session: SQLSession) -> IndexSearch? {
    session.database.statistics.inspecting { SQLIndexTrial.search(for: session) }
  }

  func beginRehearsal(_ session: SQLSession) -> any MigrationRehearsal { SQLRehearsal(session) }

  func listing(_ name: String, pattern: String?, isLong: Bool, _ session: SQLSession)
    throws(EngineError) -> Outcome?
  {
    if name == "dump" { return .rows(try DumpSource(session)) }
    return try listing(name, pattern: pattern, isLong: isLong) { (query) throws(EngineError) in
      try session.execute(query)
    }
  }

  func listing(
    _ name: String, pattern: String?, isLong: Bool,
    querying query: @escaping (String) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome? {
    try CatalogListings(execute: query).listing(name, pattern: pattern, isLong: isLong)
  }

  func explain(_ statement: ExplainStatement, _ values: [SQLValue], _ session: SQLSession)
    throws(EngineError) -> Outcome
  {
    try ExplainCommand(session: session).explain(statement, values)
  }

  func column(of statement: ExplainStatement) throws(EngineError) -> Column {
    try ExplainOptions(statement.options).column
  }

  func tree(of plan: LastPlan, _ session: SQLSession) -> PlanTree {
    plan.tree(session)
  }

  func deadlock(_ cycle: [WaitGraph.Edge], victim: SQLSession) -> Deadlock {
    Deadlock(cycle, victim: victim, victim.engine)
  }

  func removalRecorder(for table: Relation, _ engine: SQLEngine) -> ((_ version: Int) -> Void)? {
    (try? VersionReader(engine, table))?.noteRemoval
  }
}
