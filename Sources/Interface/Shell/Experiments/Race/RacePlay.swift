import Experiments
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

  /// A statement in flight, with the indexes of its operation and of its program.
  private typealias Running = (own: HostedClient, statement: Statement, index: Int, program: Int)

  /// A statement that was aborted to break a deadlock.
  struct Deadlock {
    let victim: RecordedOperation
    /// Empty if the engine is a real server.
    let cycle: [RaceSupport.LockWait]
  }

  let workbench: Workbench
  /// False for the setup, which later copies replay from the undo journal.
  private let isDisposable: Bool
  /// The first one.
  private(set) var deadlock: Deadlock?
  private let files: any FileStore
  private(set) var operations: [RecordedOperation] = []
  /// The clients that have given up.
  private(set) var stopped: Set<String> = []
  /// By ``RecordedOperation/time``: the operations whose `\gset` has found nothing, and those that
  /// have returned documents.
  private(set) var emptyTimes: Set<Int> = [], documentTimes: Set<Int> = []
  /// By ``RecordedOperation/time``: the typed text of the operations that have used a variable.
  private(set) var templates: [Int: String] = [:]
  /// The clients that are known to have written outside a transaction.
  private(set) var writers: Set<String> = []
  /// The variables of the main session, with which the other clients start.
  private(set) var variables: Variables
  private var ownVariables: [String: Variables] = [:]
  private var running: [Running] = []
  private var sessions: [HostedSession] = []
  private var time = 0
  /// Whether statements pause wherever the real system can run another client inside them.
  private let isStepwise: Bool
  /// Whether a statement has paused, so that another client could have run inside it.
  private(set) var hasPaused = false
  /// By ``RecordedOperation/time``: the operations inside which another client did run.
  private(set) var interruptedTimes: Set<Int> = []

  init(on workbench: Workbench, of console: Console, isStepwise: Bool = false) {
    self.workbench = workbench
    isDisposable = workbench !== console.workbench
    files = console.files
    variables = console.script.variables
    self.isStepwise = isStepwise
  }

  /// Whether a statement stayed blocked, although no other client could run.
  var isStuck: Bool { operations.contains(where: \.hasTimedOut) }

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
    sessions.first { $0.isOpen && $0.isInTransaction }
  }

  /// - Parameter programs: each actor's statements.
  func play(_ programs: [[Statement]], _ run: inout RaceRun) throws(EngineError) {
    defer { for entry in exchange(&running, with: []) { entry.own.client.close() } }
    var (queues, idle) = (programs.map { $0[...] }, IdleWait())
    while true {
      let busy = stopped.union(running.map(\.statement.client))
      let paused = running.filter(\.own.connection.isPaused)
      if !paused.isEmpty { hasPaused = true }
      let ready = queues.indices.filter { program in
        paused.contains { $0.program == program }
          || queues[program].first.map { busy.contains($0.client) } == false
      }
      if let next = run.choose(from: ready) {
        interruptedTimes.formUnion(
          paused.filter { $0.program != next }.map { operations[$0.index].time })
        if let own = paused.first(where: { $0.program == next })?.own {
          own.connection.resume()
        } else {
          try start(queues[next].removeFirst(), of: next)
        }
        idle = IdleWait()
      } else if running.isEmpty {
        return
      } else if try !idle.advance(workbench) {
        for entry in running { entry.own.client.timeOut() }
        return try recordResults()
      }
      try recordResults()
      if workbench.interrupt.isSet { throw .interrupted() }
      try workbench.deliverResults { session in
        running.first { $0.own.connection.session === session }?.own.connection
      } didDeliver: { () throws(EngineError) in
        try recordResults()
      }
    }
  }

  /// Runs statements one after another.
  func play(_ statements: [Statement]) throws(EngineError) {
    var run = RaceRun()
    try play([statements], &run)
  }

  private func start(_ statement: Statement, of program: Int) throws(EngineError) {
    let name =
      workbench.engines.isReplicated(statement.family) ? statement.session : statement.client
    let session = try workbench.hostedSession(family: statement.family, session: name)
    sessions.append(session)
    // Statements that do not overlap see each other's writes, on whichever node they run.
    if isDisposable, running.isEmpty, let cluster = session.host.engine as? ClusterEngine,
      cluster.mergesWrites
    {
      cluster.drain()
    }
    let typed = Array(statement.text.utf8)
    let known = ownVariables[statement.client] ?? variables
    let bytes = known.substituting(typed.span) { session.variableSites(in: $0) }
    let start = workbench.clock.nowMilliseconds
    // The main session runs alone.
    let own = HostedClient(
      session, on: workbench, files: files,
      isStepwise: isStepwise && statement.client != Workbench.mainSession)
    own.client.submit(bytes ?? typed)
    var operation = own.client.operation
    time += 1
    (operation.family, operation.session) = (statement.family, statement.client)
    operation.time = time
    operation.step = operations.count + 1
    operation.completion = nil
    operation.clockMilliseconds = start
    if bytes != nil { templates[time] = statement.text }
    operation.hasPassword = session.session.hasPassword(in: operation.text)
    running.append((own, statement, operations.count, program))
    operations.append(operation)
  }

  /// Enters the statements that have ended in the history.
  private func recordResults() throws(EngineError) {
    while let position = running.firstIndex(where: { !$0.own.client.isWaiting }) {
      let (own, statement, index, _) = running.remove(at: position)
      guard var completion = own.client.operation.completion, let result = own.client.result else {
        continue
      }
      time += 1
      completion.time = time
      completion.step = operations.count
      operations[index].completion = completion
      if completion.isDeadlock, deadlock == nil {
        let cycle = workbench.families[statement.family].raceSupport.deadlockCycle(
          ofVictim: own.connection.session.session)
        deadlock = Deadlock(victim: operations[index], cycle: cycle)
      }
      // The statements that it has unblocked may have written too.
      if completion.status.hasWritten == true, completion.failure == nil,
        !operations[index].wasInTransaction, !completion.isInTransaction,
        running.allSatisfy(\.own.connection.isPaused)
      {
        writers.insert(statement.client)
      }
      try proceed(after: index, statement, with: result)
    }
  }

  /// Sets a client's variables, or lets it give up.
  private func proceed(after index: Int, _ statement: Statement, with result: RecordedResult)
    throws(EngineError)
  {
    if case .documents? = result.makeOutcome?() { documentTimes.insert(operations[index].time) }
    var continues = !operations[index].wasDisrupted
    if let prefix = statement.variablePrefix {
      let values = try result.namedValues(prefix: prefix, in: workbench.families[statement.family])
      var own = ownVariables[statement.client] ?? variables
      for (name, value) in values ?? [] { own.set(name, to: value) }
      ownVariables[statement.client] = own
      if statement.client == Workbench.mainSession { variables = own }
      continues = values != nil
      if !continues, result.failure == nil { emptyTimes.insert(operations[index].time) }
    }
    guard !continues, statement.client != Workbench.mainSession else { return }
    stopped.insert(statement.client)
    for own in sessions where own.isOpen && own.client.owner == statement.client {
      workbench.engines.closeHostedSession(own)
    }
  }
}
