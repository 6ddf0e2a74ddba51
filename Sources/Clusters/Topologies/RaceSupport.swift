import EngineAPI
import Experiments
import Simulation

/// A client of `\race` or `\judge` whose code runs on a fiber, so that the scheduler can stop it.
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
  /// If its second argument has names, a long result may be limited to those.
  package typealias Listing =
    @Sendable (any Engine, [String]?) throws(EngineError) -> [DataEntry]

  /// Its argument runs a statement and returns the values of the result.
  package typealias Eviction =
    @Sendable ((String) throws(EngineError) -> [String]) throws(EngineError) -> Void

  /// Its second argument runs a statement in the session.
  package typealias Rollback =
    @Sendable (any Session, @escaping (String) throws(EngineError) -> Outcome) -> Void

  /// Why Loupe cannot show a race that a statement has in the real system.
  package enum HiddenRace: Sendable {
    /// It reads without a lock and then writes, and a served request runs without a switch.
    case insideStatement
    /// It also takes the only writer's turn, so no order of transactions shows the race either.
    case oneWriter
  }

  /// An edge of a wait-for graph.
  package struct LockWait: Equatable, Sendable {
    package var waiter: String
    package var blocker: String
    /// Such as `row accounts (1)`.
    package var lock: String

    /// Sessions are named without their nodes.
    package init(waiter: String, blocker: String, lock: String) {
      self.waiter = ClientIdentity(parsing: waiter).owner
      self.blocker = ClientIdentity(parsing: blocker).owner
      self.lock = lock
    }
  }

  /// The most rows that a query of ``dataQueries(of:named:)`` returns.
  package static let rowCountMax = 100_000

  /// Runs a statement with a pause wherever the real system can run another client inside it.
  package var stepper: Stepper?
  /// The overlap that the pauses of the ``stepper`` leave out.
  package var unpausedOverlap = "overlap between the rows of a statement"
  /// Whether none of a race's statements can run inside this one in the real system, apart from the
  /// pauses of the ``stepper``. It is false if in doubt. A topology can take this away, so
  /// instruments ask ``runsAtomically(_:on:)``.
  package var isAtomic: @Sendable (String, _ race: [String]) -> Bool = { _, _ in false }
  /// Whether Loupe runs one writer at a time, where the real system's writers can deadlock.
  package var hasOneWriter = false
  /// The cycle of the deadlock for which a session's statement was just aborted.
  package var waitCycle: @Sendable (any Session) -> [LockWait] = { _ in [] }
  /// How the real system can differ for the statements that a node has run since the last call.
  package var takeCaveats: @Sendable (any Engine) -> [String] = { _ in [] }
  /// Classifies a statement, or the readable text of a driver's request.
  package var hiddenRace: @Sendable (String) -> HiddenRace? = { _ in nil }
  /// The codes of the errors after which an application repeats its transaction.
  package var retryableCodes: [String] = []
  /// Statements that discard data which Loupe recovers after a crash, and the real system does not.
  package var statementsAfterCrash: [String] = []
  /// Removes the data that the database would evict once it reached its configured size limit.
  package var eviction: Eviction?
  /// Rolls back a session's transactions. A family needs it if closing the session would lose
  /// variables that later statements use.
  package var rollback: Rollback?
  /// The fields of a write's result that count the matches of its condition. A family needs them if
  /// its sessions keep values in variables of their own, which a replay computes again.
  package var matchCountFields: [String] = []
  /// Whether a statement that has changed nothing has found its target, and the values that it
  /// stores already there. It is nil if the family stores equal values like any others.
  package var isRedundantWrite: (@Sendable (_ statement: String, RecordedValue) -> Bool)?
  /// Statements that make the database generate other IDs than it would have.
  package var statementsThatSkipIDs: [String] = []
  /// Statements that give each sequence its own part of ``markedIDs``.
  package var statementsThatMarkIDs: [String] = []
  package static let markedIDs = 1_000_000_000..<1_500_000_000
  /// One node's data, with the queries that read it.
  package var listing: Listing = { engine, _ in
    ((engine as? any DataListing)?.dataEntries ?? []).map(RaceSupport.raisingLimit)
  }

  package init() {}

  /// - Parameter atomicCommands: the first words of the statements that are atomic.
  package init(atomicCommands: Set<Substring>) {
    isAtomic = { text, _ in atomicCommands.contains(Self.words(of: text).first ?? "") }
  }

  /// A statement's words in lowercase, without punctuation.
  package static func words(of text: String) -> [Substring] {
    text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "_" }
  }

  /// The limit of a catalog's query is the last number in its text.
  private static func raisingLimit(of entry: DataEntry) -> DataEntry {
    guard case .query(var text)? = entry.contents, let last = text.lastIndex(where: \.isNumber),
      let before = text[..<last].lastIndex(where: { !$0.isNumber })
    else { return entry }
    assert(text[text.index(after: before)...last] == "\(DataEntry.rowCountMax)")
    text.replaceSubrange(text.index(after: before)...last, with: "\(rowCountMax)")
    return DataEntry(entry.name, detail: entry.detail, contents: .query(text))
  }

  /// Whether another client can run inside a statement: at a pause of the ``stepper``, or while it
  /// is an ``OverlappedStatement``. A gateway to ranges does not resume a pause.
  package func canStep(on engine: any Engine) -> Bool {
    guard let cluster = engine as? ClusterEngine else { return stepper != nil }
    return cluster.mergesWrites || stepper != nil && cluster.cluster.topology.kind != .spanner
  }

  /// Whether the statements of a race can overlap only where the ``stepper`` pauses.
  package func runsAtomically(_ race: [String], on engine: any Engine) -> Bool {
    (engine as? ClusterEngine)?.hasAtomicStatements != false
      && (stepper == nil || canStep(on: engine)) && race.allSatisfy { isAtomic($0, race) }
  }

  package func deadlockCycle(ofVictim session: any Session) -> [LockWait] {
    waitCycle((session as? ClusterSession)?.localSession ?? session)
  }

  /// The caveats of all nodes since the last call.
  package func caveats(of engine: any Engine) -> [String] {
    ((engine as? ClusterEngine)?.cluster.allEngines ?? [engine]).flatMap(takeCaveats)
  }

  package func rollBack(
    _ session: any Session, submit: @escaping (String) throws(EngineError) -> Outcome
  ) { rollback?((session as? ClusterSession)?.localSession ?? session, submit) }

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
    // The nodes of some rings store data that only a coordinator can read.
    let cluster = (engine as? ClusterEngine).flatMap { $0.runsCommandsOnNodes ? $0.cluster : nil }
    for own in cluster?.allEngines ?? [engine] {
      for entry in try listing(own, names) where entry.detail != "view" {
        if case .query(let text)? = entry.contents { queries[text] = entry.name }
      }
    }
    return queries.map { (name: $0.value, text: $0.key) }.sorted { $0 < $1 }
  }
}

extension ClusterEngine {
  /// Writes to replicated ranges bypass the engine's WAL, which computes the digest of writes.
  package var bypassesWriteDigest: Bool { cluster.topology.kind == .spanner }

  /// Whether several nodes accept writes to one key, and reconcile them later.
  package var mergesWrites: Bool { capabilities.leaderless != nil || hasSeveralLeaders }

  /// Whether a statement that is atomic on one node is atomic here too. It is not if a coordinator
  /// reads, computes and writes back, or if each leader decides from its own copy.
  package var hasAtomicStatements: Bool { runsCommandsOnNodes && !hasSeveralLeaders }

  /// The nodes over which the clients of a race are spread; empty unless each has its own copy.
  package var independentLeaders: [Int] {
    hasSeveralLeaders ? model.memberNodes.filter(cluster.isRunning) : []
  }

  /// Whether a statement can miss the write of one that ended before it, even after ``drain()``.
  package var canDiverge: Bool { mergesWrites && cluster.network.hasFaults }

  /// Delivers the messages in flight. It bypasses the undo journal, so it is only for disposable
  /// copies.
  package func drain() {
    let network = cluster.network
    cluster.wait(atMost: Ticks.second + cluster.regionAllowance) { network.flights.isEmpty }
  }

  private var hasSeveralLeaders: Bool { cluster.topology.kind == .multileader }
  fileprivate var runsCommandsOnNodes: Bool {
    capabilities.leaderless?.runsCommandsOnNodes != false
  }
}

extension Family {
  package var raceSupport: RaceSupport { support(RaceSupport.self) ?? RaceSupport() }
}
