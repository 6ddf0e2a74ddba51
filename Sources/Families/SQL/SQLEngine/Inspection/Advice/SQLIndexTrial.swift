import EngineAPI
import SQLSyntax

/// Measures a statement with candidate indexes, in the copy of its session.
///
/// All work is in one transaction, so the session's own uncommitted rows and temporary tables stay.
/// A run is a savepoint in which the unwanted candidates are dropped.
final class SQLIndexTrial: IndexTrial {
  private let session: SQLSession
  private let statement: String
  private let candidates: [IndexCandidate]
  /// The number of rows that a write must change again.
  private let writtenCount: Int?
  private let checksAtEnd: Bool
  private var built: [Int: ObjectID] = [:]
  /// The session's page accesses when the statement began, and when it ended.
  private var accesses: (start: Int, end: Int?) = (0, 0)

  var readCount: Int { (accesses.end ?? session.bufferUsage.accessCount) - accesses.start }

  static func search(for session: SQLSession) -> IndexSearch? {
    let recorder = session.recorder
    guard session.run == nil, recorder.last.hasPlan, recorder.last.failure == nil,
      let last = recorder.lastPlan, !last.isExplained || last.meter != nil,
      !recorder.last.text.isEmpty, !recorder.last.hasWaited,
      session.branches == nil, session.gateway == nil, session.replication == nil
    else { return nil }
    let isQuery = last.plan.statement.isQuery
    // If the engine has run something since, a query can still be measured on the current data.
    let isLatest = recorder.last.repeatableText(in: session.engine) != nil
    guard isLatest || isQuery else { return nil }
    let statement = String(decoding: recorder.last.text, as: UTF8.self)
    let ignored = isQuery ? PlannerDifferences(last, session).collatedIndexes : []
    guard last.pageCount >= LastPlan.costlyPageCountMin || !ignored.isEmpty else { return nil }
    let candidates = IndexCandidates(for: last, including: ignored.map(\.relation), session).all
    var search = IndexSearch(
      unit: "page read", readCount: ignored.isEmpty && isLatest ? last.pageCount : nil,
      readCountMin: LastPlan.costlyPageCountMin, candidates: candidates
    ) { [writtenCount = isQuery ? nil : last.rowCount] (copy) throws(EngineError) in
      guard let copy = copy as? SQLSession else { throw .internalError("not a session of sql") }
      let trial = try SQLIndexTrial(copy, statement, candidates, writtenCount: writtenCount)
      for index in ignored { try trial.drop(index.id) }
      return trial
    }
    if !isLatest { search.start = .copy }
    if !ignored.isEmpty {
      search.premise =
        "as in PostgreSQL with a linguistic collation, without "
        + ignored.map(\.name).unique.inProse
    }
    return search
  }

  private init(
    _ session: SQLSession, _ statement: String, _ candidates: [IndexCandidate], writtenCount: Int?
  ) throws(EngineError) {
    (self.session, self.statement, self.candidates) = (session, statement, candidates)
    (self.writtenCount, checksAtEnd) = (writtenCount, session.transaction == nil)
    for name in ["statement_timeout", "idle_in_transaction_session_timeout"] {
      session.settings.put(name, "0", isLocal: false)
    }
    if checksAtEnd { try execute("BEGIN") }
    session.transaction?.isReadOnly = false
  }

  func build(_ candidate: Int) throws(EngineError) {
    let known = Set(allIndexes)
    try execute("SAVEPOINT loupe_build")
    do throws(EngineError) {
      for text in candidates[candidate].statements { try executeAsSuperuser(text) }
    } catch {
      if error.category != .interrupted { try execute("ROLLBACK TO loupe_build") }
      throw error
    }
    built[candidate] = allIndexes.first {
      !known.contains($0) && session.catalog.index($0)?.parent == nil
    }
  }

  func run(with wanted: Set<Int>) throws(EngineError) -> Set<Int> {
    accesses = (0, 0)
    try execute("SAVEPOINT loupe_run")
    defer {
      session.evaluation.budget.isOverLimit = nil
      try? execute("ROLLBACK TO loupe_run")
    }
    for (candidate, id) in built.sorted(by: { $0.key < $1.key }) where !wanted.contains(candidate) {
      try drop(id)
    }
    session.forgetPlans()
    let earlier = built.mapValues(scanCount)
    accesses = (session.bufferUsage.accessCount, nil)
    defer { accesses.end = session.bufferUsage.accessCount }
    try execute(statement)
    if let writtenCount, session.recorder.lastPlan?.rowCount != writtenCount {
      throw .sql(.objectNotInPrerequisiteState, "the statement changed other rows on the copy")
    }
    if checksAtEnd { try execute("SET CONSTRAINTS ALL IMMEDIATE") }
    return wanted.filter { built[$0].map(scanCount) != earlier[$0] }
  }

  private var allIndexes: [ObjectID] { session.catalog.userRelations.flatMap(\.indexes) }

  private func scanCount(of index: ObjectID) -> Int {
    session.catalog.indexTree(of: index).reduce(0) {
      $0 + (session.database.indexes[$1.storage]?.usage.scanCount ?? 0)
    }
  }

  private func drop(_ id: ObjectID) throws(EngineError) {
    guard let index = session.catalog.index(id) else { return }
    if let parent = index.parent { return try drop(parent) }
    guard let table = session.catalog.relation(index.relation) else { return }
    let (schema, name) = (session.catalog.schemaName(index.schema), Deparser.quoted(index.name))
    try executeAsSuperuser(
      index.isConstraint
        ? "ALTER TABLE \(session.names.typedName(of: table)) DROP CONSTRAINT \(name) CASCADE"
        : "DROP INDEX \(Deparser.quoted(schema)).\(name) CASCADE")
  }

  /// The session's role may read a table that it does not own.
  private func executeAsSuperuser(_ text: String) throws(EngineError) {
    let settings = session.settings
    defer { session.settings = settings }
    session.settings.put("role", nil, isLocal: false)
    session.settings.put("session_authorization", nil, isLocal: false)
    try execute(text)
  }

  private func execute(_ text: String) throws(EngineError) { try session.executeToEnd(text) }
}

extension SQLSession {
  /// Runs a statement in a copy of the engine, where nothing would end a wait, and reads its rows.
  func executeToEnd(_ text: String) throws(EngineError) {
    let outcome = try execute(text)
    if case .blocked = outcome {
      cancelWait()
      throw .sql(.lockNotAvailable, "the statement has to wait, as for a prepared transaction")
    }
    withExtendedLifetime(outcome) { engine.finishRows(before: self) }
    if let failure = recorder.last.failure { throw failure }
  }
}
