import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// Runs the statements of a race in one order, on a disposable workbench, and records the results.
///
/// Like an application, a client gives up and disconnects after a conflict error, or if `\gset`
/// gets no row.
final class RacePlay {
  typealias Statement = RaceScript.Statement

  let workbench: Workbench
  private let files: any FileStore
  private(set) var operations: [RecordedOperation] = []
  /// The clients that have given up.
  private(set) var stopped: Set<String> = []
  /// By ``RecordedOperation/time``: the operations whose `\gset` has found nothing, and those that
  /// have returned documents.
  private(set) var emptyTimes: Set<Int> = [], documentTimes: Set<Int> = []
  /// The clients that are known to have written outside a transaction.
  private(set) var writers: Set<String> = []
  /// The variables of the main session, with which the other clients start.
  private(set) var variables: Variables
  private var ownVariables: [String: Variables] = [:]
  private var blocked: [(session: HostedSession, index: Int, statement: Statement)] = []
  private var sessions: [HostedSession] = []
  private var time = 0

  init(on workbench: Workbench, of console: Console) {
    (self.workbench, files, variables) = (workbench, console.files, console.script.variables)
  }

  /// Whether a statement is still blocked, although no other client can run.
  var isStuck: Bool { !blocked.isEmpty }

  var operationsBySession: [RecordedOperation] {
    operations.sorted { ($0.session, $0.time) < ($1.session, $1.time) }
  }

  /// Each session's results, without the order in which the sessions took turns.
  var results: RecordedValue {
    .sequence(
      operationsBySession.map {
        .sequence([.scalar($0.session), $0.completion?.value ?? .scalar("blocked")])
      })
  }

  /// The number of values in each result; nil for a statement that has failed or is blocked.
  var shape: [Int?] {
    operations.map { $0.completion?.failure == nil ? $0.completion?.value.scalars.count : nil }
  }

  /// A session that has not ended its transaction.
  var unfinished: HostedSession? {
    sessions.first { $0.isOpen && !$0.isWaiting && $0.hasOpenTransaction }
  }

  /// - Parameter programs: each actor's statements.
  func play(_ programs: [[Statement]], _ run: inout RaceRun) throws(EngineError) {
    var (queues, idle) = (programs.map { $0[...] }, IdleWait())
    while true {
      let busy = stopped.union(blocked.map(\.statement.client))
      let ready = queues.indices.filter {
        queues[$0].first.map { busy.contains($0.client) } == false
      }
      if let next = run.choose(from: ready) {
        try start(queues[next].removeFirst())
        idle = IdleWait()
      } else {
        guard isStuck, try idle.advance(workbench) else { return }
      }
      if workbench.interrupt.isSet { throw .interrupted() }
      while case let events = workbench.takeEvents(), !events.isEmpty {
        for case .finished(let session, let outcome) in events {
          guard let position = blocked.firstIndex(where: { $0.session === session }) else {
            continue
          }
          let (_, index, statement) = blocked.remove(at: position)
          let result = RecordedResult { () throws(EngineError) in try outcome.get() }
          try complete(index, statement, in: session, with: result)
        }
      }
    }
  }

  /// Runs statements one after another.
  func play(_ statements: [Statement]) throws(EngineError) {
    var run = RaceRun()
    try play([statements], &run)
  }

  private func start(_ statement: Statement) throws(EngineError) {
    let name = workbench.isReplicated(statement.family) ? statement.session : statement.client
    let session = try workbench.hostedSession(family: statement.family, session: name)
    sessions.append(session)
    let (typed, support) = (Array(statement.text.utf8), session.host.family.shellSupport)
    let own = ownVariables[statement.client] ?? variables
    let bytes = own.substituting(typed.span) { support.variableSites($0, session.session) } ?? typed
    let text = String(decoding: bytes, as: UTF8.self)
    time += 1
    operations.append(
      RecordedOperation(
        kind: .statement, text: text, family: statement.family, session: statement.client,
        time: time, step: operations.count + 1, clockMilliseconds: workbench.clock.nowMilliseconds,
        hasPassword: session.session.hasPassword(in: text),
        wasInTransaction: session.isInTransaction))
    let (digest, wasInTransaction) = (workbench.budget.writeDigest, session.hasOpenTransaction)
    let result = RecordedResult { () throws(EngineError) in
      try workbench.execute(bytes.span, in: session, files)
    }
    guard !result.isBlocked else {
      return blocked.append((session, operations.count - 1, statement))
    }
    // Replicas and unblocked statements change the digest too.
    if workbench.budget.writeDigest != digest, result.failure == nil, blocked.isEmpty,
      !wasInTransaction, !session.hasOpenTransaction, !workbench.isReplicated(statement.family)
    {
      writers.insert(statement.client)
    }
    try complete(operations.count - 1, statement, in: session, with: result)
  }

  private func complete(
    _ index: Int, _ statement: Statement, in session: HostedSession, with result: RecordedResult
  ) throws(EngineError) {
    time += 1
    operations[index].completion = RecordedOperation.Completion(
      time: time, step: operations.count,
      value: result.value.ignoring(session.host.family.raceSupport.bookkeepingFields),
      failure: result.failure, isInTransaction: session.isInTransaction)
    if case .documents? = result.makeOutcome?() { documentTimes.insert(operations[index].time) }
    var continues = !operations[index].isIndeterminate
    if let prefix = statement.variablePrefix {
      let values = try result.namedValues(prefix: prefix)
      var own = ownVariables[statement.client] ?? variables
      for (name, value) in values ?? [] { own[name] = value }
      ownVariables[statement.client] = own
      if statement.client == Workbench.mainSession { variables = own }
      continues = values != nil
      if !continues, result.failure == nil { emptyTimes.insert(operations[index].time) }
    }
    guard !continues, statement.client != Workbench.mainSession else { return }
    stopped.insert(statement.client)
    for own in sessions where own.isOpen && own.client.owner == statement.client {
      workbench.closeHostedSession(own)
    }
  }
}

extension RecordedResult {
  /// The variables that `\gset` sets: one for each column or field, or else the prefix itself.
  /// - Returns: nil if the statement has failed or found nothing.
  fileprivate func namedValues(prefix: String) throws(EngineError) -> [(String, String?)]? {
    switch makeOutcome?() {
    case nil: return nil
    case .rows(let source)?:
      let rows = try source.cellTexts()
      guard rows.count <= 1 else { throw .usage("more than one row returned for \\gset") }
      return rows.first.map { row in zip(source.columns, row).map { (prefix + $0.name, $1) } }
    case .response(let response)?:
      guard response.status < 400, let json = try? JSON(parsing: response.body) else { return nil }
      return Self.fields(of: json).map { (prefix + $0, $1) }
    default:
      guard !prefix.isEmpty, value.scalars.count <= 1 else {
        throw .usage("\\gset needs a row, or a name for a single value, as in `GET n \\gset n`")
      }
      return value.scalars.first.map { [(prefix, $0)] }
    }
  }

  private static func fields(of json: JSON) -> [(String, String)] {
    guard case .object(let members) = json else { return [] }
    return members.flatMap {
      fields(of: $0.value) + [($0.name, $0.value.stringValue ?? $0.value.serialized())]
    }
  }
}

extension RecordedValue {
  /// Replaces the value after each of these field names with ``any``.
  fileprivate func ignoring(_ fields: [String]) -> RecordedValue {
    guard !fields.isEmpty, case .sequence(let items) = self else { return self }
    return .sequence(
      items.indices.map { index in
        index > 0 && fields.contains { items[index - 1] == .scalar($0) }
          ? .any : items[index].ignoring(fields)
      })
  }
}
