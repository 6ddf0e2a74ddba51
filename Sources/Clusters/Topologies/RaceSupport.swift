import EngineAPI

/// A client of `\judge` whose code runs on a fiber, so that the scheduler can stop it.
package protocol SteppingClient: AnyObject {
  /// A point at which other clients may run, or this one may crash.
  func pause() throws(EngineError)
  /// Runs a statement, and waits for its result.
  /// - Parameters:
  ///   - isPaused: whether the blocked statement only waits for the client's next turn.
  ///   - resume: ends that wait.
  func submit(_ text: String, isPaused: @escaping () -> Bool, resume: () -> Void)
    throws(EngineError) -> Outcome
}

extension SteppingClient {
  package func submit(_ text: String) throws(EngineError) -> Outcome {
    try submit(text, isPaused: { false }, resume: {})
  }
}

/// What `\race` and `\judge` need to know about a family.
package struct RaceSupport: Sendable {
  package typealias Stepper =
    @Sendable (String, any Session, any SteppingClient) throws(EngineError) -> Outcome
  /// Its second argument limits the result to those names.
  package typealias Listing =
    @Sendable (any Engine, [String]?) throws(EngineError) -> [DataEntry]

  /// Runs a statement with a pause wherever the real system can run another client inside it.
  package var stepper: Stepper?
  /// The real system runs one statement at a time, so no ``stepper`` is needed.
  package var hasAtomicStatements = false
  /// The codes of the errors after which an application repeats its transaction.
  package var retryableCodes: [String] = []
  /// Statements that discard data which Loupe recovers after a crash, and the real system does not.
  package var statementsAfterCrash: [String] = []
  /// The statements that give a new session the settings of this one, if its
  /// `restoreStatements` lack some.
  package var sessionSetup: (@Sendable (any Session) -> [String])?
  /// Statements that make the database generate other IDs than it would have.
  package var statementsThatSkipIDs: [String] = []
  /// Fields of results that differ between equivalent orders.
  package var bookkeepingFields: [String] = []
  /// One node's data, with the queries that read it.
  package var listing: Listing = { engine, _ in (engine as? any DataListing)?.dataEntries ?? [] }

  package init() {}

  package func setupStatements(copying session: any Session) -> [String] {
    sessionSetup?((session as? ClusterSession)?.localSession ?? session)
      ?? session.restoreStatements ?? []
  }

  package func runStepwise(_ text: String, in session: any Session, as client: any SteppingClient)
    throws(EngineError) -> Outcome
  {
    guard let stepper else { return try client.submit(text) }
    return try stepper(text, (session as? ClusterSession)?.localSession ?? session, client)
  }

  /// The queries that read the stored data of an engine or a cluster, ordered by name. The listing
  /// may bypass the undo journal, so it is only for disposable copies.
  package func dataQueries(of engine: any Engine, named names: [String]? = nil) throws(EngineError)
    -> [(name: String, text: String)]
  {
    var queries: [String: String] = [:]
    for own in (engine as? ClusterEngine)?.cluster.allEngines ?? [engine] {
      for entry in try listing(own, names) where entry.detail != "view" {
        if case .query(let text)? = entry.contents { queries[text] = entry.name }
      }
    }
    return queries.map { (name: $0.value, text: $0.key) }.sorted { $0 < $1 }
  }
}

extension Family {
  package var raceSupport: RaceSupport { support(RaceSupport.self) ?? RaceSupport() }
}
