import EngineAPI
import Storage

/// A statement that is paused at one of its budget polls.
struct PausedQuery {
  let session: GraphSession
  let access: QueryAccess
}

/// A statement's access mode, which determines what may run concurrently with it.
enum QueryAccess {
  case reading
  /// The query also calls side-effect-free procedures, which may use the store's virtual graph.
  case calling
  case exclusive

  /// Longer statements are not classified, because classification is repeated while they wait.
  static let textSizeBytesMax = 64 << 10

  /// - Parameter text: a query that does not write to the graph.
  init(readingQuery text: [UInt8]) {
    guard text.count <= Self.textSizeBytesMax else {
      self = .exclusive
      return
    }
    let words = Self.words(in: text)
    let procedures = zip(words, words.dropFirst())
      .filter { $0 == "call" && $1 != "{" && $1 != "(" }.map(\.1)
    if words.contains(where: Self.hasEffects) || !procedures.allSatisfy(Self.isPureProcedure) {
      self = .exclusive
    } else {
      self = procedures.isEmpty ? .reading : .calling
    }
  }

  private static func isPureProcedure(_ name: String) -> Bool {
    name.hasSuffix(".stream") || name.hasPrefix("apoc.path.")
      || name.hasPrefix("db.index.") && name.contains(".query")
      || ["db.labels", "db.relationshiptypes", "db.propertykeys"].contains(name)
  }

  private static func hasEffects(_ word: String) -> Bool {
    ["show", "terminate", "load"].contains(word) || word.hasPrefix("apoc.create.")
      || word.hasPrefix("gds.") && !word.hasSuffix(".stream") && !word.hasPrefix("gds.util.")
  }

  /// The tokens in lowercase, with a dotted name as one word.
  static func words(in text: [UInt8]) -> [String] {
    var words: [String] = []
    for token in CypherLexer.tokensSoFar(of: text) where token.kind != .end {
      let bytes = text[token.start..<token.end].filter { $0 != UInt8(ascii: "`") }
      let word = String(decoding: bytes, as: UTF8.self).lowercased()
      let isName = token.kind == .name || token.kind == .quotedName
      if let last = words.last, word == "." || isName && last.hasSuffix(".") {
        words[words.count - 1] += word
      } else {
        words.append(word)
      }
    }
    return words
  }
}

/// Decides which work other sessions may do while a statement is paused.
///
/// | Paused | Others may |
/// | --- | --- |
/// | A query without effects | Read, unless a transaction has uncommitted changes |
/// | Any statement | Connect, begin and end transactions without changes, and run `RETURN 1` |
/// | | List transactions, and terminate those that are paused or queued |
///
/// Writes always wait, because a paused query holds pointers into the store. Structures that a
/// reader builds lazily (ordered indexes, adjacency lists) are safe: a subquery may build them
/// during a scan, too.
extension GraphDatabase: ResumingEngine {
  func attach(_ queue: StatementQueue) { statementQueue = queue }

  func timeout(of work: PendingWork) -> (milliseconds: Int64, error: EngineError)? {
    guard case .request(let request as CypherRequest, _) = work, !request.beginsTransaction else {
      return nil
    }
    return request.options.timeoutMilliseconds.map { ($0, .timedOut()) }
  }

  /// A transaction's start and end take no time. Bolt sends them as text, and queries as requests.
  func isIndependent(_ work: PendingWork, of queued: PendingWork) -> Bool {
    switch work {
    case .request(let request as CypherRequest, _):
      request.beginsTransaction || Self.isConstant(request.query)
    case .text(let text, _): Self.controlsTransaction(text) || Self.isConstant(text)
    default: false
    }
  }

  /// A queued statement needs the whole store, so every paused statement blocks it.
  func blocks(_ paused: PausedStatement, _ queued: PendingWork) -> Bool { true }

  private static func controlsTransaction(_ text: [UInt8]) -> Bool {
    ["BEGIN", "COMMIT", "ROLLBACK"].contains { text.elementsEqual($0.utf8) }
  }

  func setAsideStatement(of session: any Session) -> () -> Void {
    guard let session = session as? GraphSession else { return {} }
    var access = QueryAccess.exclusive
    if let text = session.readingQuery {
      // A compiled plan holds mutable state while it runs, so it cannot be shared.
      plans.remove(text)
      access = QueryAccess(readingQuery: text)
    }
    pausedQueries.append(PausedQuery(session: session, access: access))
    return { [self] in pausedQueries.removeAll { $0.session === session } }
  }

  func admission(of work: PendingWork, alongside paused: [PausedStatement]) -> Admission {
    switch work {
    case .open, .flushBuffers, .resume, .cancelWait: .run
    case .unblock(let session): unblockedSessions.first === session ? .wait : .run
    case .close(let session as GraphSession): isFree(session) ? .run : .wait
    case .text(let text, let session as GraphSession):
      admission(of: text, in: session) { (scratch) throws(EngineError) in
        try scratch.execute(text.span, parameters: .none)
      }
    case .request(let request as CypherRequest, let session as GraphSession):
      admission(of: request.query, in: session) { (scratch) throws(EngineError) in
        try scratch.execute(request: request)
      }
    default: .wait
    }
  }

  /// - Parameter execute: runs the statement in a session of an empty database.
  private func admission(
    of text: [UInt8], in session: GraphSession,
    execute: (any Session) throws(EngineError) -> Outcome
  ) -> Admission {
    if replication == nil, session.transaction == nil, Self.isMonitoring(text) {
      return monitor(for: session, execute)
    }
    guard isFree(session), text.count <= QueryAccess.textSizeBytesMax,
      var parser = try? CypherParser(text, StackMeter(sizeBytes: environment.stackSizeBytes)),
      let statement = try? parser.statement()
    else { return .wait }
    switch statement {
    case .begin, .commit, .rollBack: return .run
    case .query(let query, _) where !query.isWriting:
      if admits(QueryAccess(readingQuery: text)) { return .run }
      // The query is not journaled, so that it cannot shift a paused write's random numbers.
      guard Self.isConstant(text), session.pendingError == nil, let scratch = emptyDatabase() else {
        return .wait
      }
      return .respond(
        Result { () throws(EngineError) in try execute(scratch.openSession(named: session.name)) })
    case .query, .schema: return .wait
    }
  }

  private func emptyDatabase() -> GraphDatabase? {
    try? GraphDatabase(
      Environment(time: environment.time, disk: MemoryDisk(), budget: environment.budget, seed: 0))
  }

  /// Runs `SHOW TRANSACTIONS` or `TERMINATE TRANSACTIONS` without using the store. Rolling back an
  /// idle transaction needs the store and the journal, so that has to wait.
  private func monitor(
    for session: GraphSession, _ execute: (any Session) throws(EngineError) -> Outcome
  ) -> Admission {
    guard let scratch = emptyDatabase() else { return .wait }
    scratch.monitored = self
    let result = Result { () throws(EngineError) in
      try execute(scratch.openSession(named: session.name))
    }
    var stops: [() -> Void] = []
    for target in scratch.takeMarkedSessions() {
      if let paused = statementQueue.pausedStatement(of: target) {
        stops.append(paused.interrupt)
      } else if let queued = statementQueue.statement(of: target) {
        if case .text(let text, _) = queued.work, Self.controlsTransaction(text) { return .wait }
        stops.append { queued.failure = .terminated() }
      } else {
        return .wait
      }
    }
    for stop in stops { stop() }
    return .respond(result)
  }

  private static func isMonitoring(_ text: [UInt8]) -> Bool {
    guard text.count <= QueryAccess.textSizeBytesMax else { return false }
    let words = QueryAccess.words(in: text)
    return words.count >= 2 && ["show", "terminate"].contains(words[0])
      && ["transaction", "transactions"].contains(words[1])
  }

  /// Whether a session's statement or transaction can be ended without triggering other work.
  private func isFree(_ session: GraphSession) -> Bool {
    guard replication == nil, !pausedQueries.contains(where: { $0.session === session }) else {
      return false
    }
    return writer !== session
  }

  /// If there is a writer, each reader swaps the writer's changes out and back in, so readers
  /// cannot overlap.
  private func admits(_ access: QueryAccess) -> Bool {
    writer == nil && access != .exclusive
      && pausedQueries.allSatisfy {
        $0.access == .reading || $0.access == .calling && access == .reading
      }
  }

  /// Whether a query returns only literals, like `RETURN 1 AS n`: no functions, collections or
  /// parameters.
  private static func isConstant(_ text: [UInt8]) -> Bool {
    text.count <= 256 && QueryAccess.words(in: text).first == "return"
      && !text.contains { "([{$~".utf8.contains($0) }
  }
}
