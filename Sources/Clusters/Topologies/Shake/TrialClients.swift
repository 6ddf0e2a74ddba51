import EngineAPI
import Experiments
import Simulation

/// The clients of a ``Trial``. Every workload's requests take this path, and get an entry here.
///
///     send ─► an idle or new session ─► statement ─► take ─┬─► the next statement, or success
///                                                          └─► fail, and disconnect
///
/// A client never waits for another, so requests overlap.
final class TrialClients {
  /// Statements that run one after the other, until one fails.
  struct Request {
    /// Such as `add 5`.
    var name: String
    var isWrite: Bool
    /// Nil if the client finds the right node itself.
    var node: Int?
    /// Runs first in a new session.
    var setup: [String]
    var statementCount: Int
    /// The time that the client needs between two statements.
    var thinkTime: Tick = 0
    /// The statement at a position, which can depend on the earlier results.
    var statement: (Int) -> String
    /// Reads the result of the statement at a position. Only the last result is known to report no
    /// failure, because that of an earlier one, such as a refresh, may not matter.
    var take: (RecordedResult, Int) throws(EngineError) -> Void = { _, _ in }
    /// - Returns: the response in a few words.
    var succeed: () -> String = { "ok" }
    var fail: (EngineError, Disposition) -> Void = { _, _ in }

    init(_ name: String, _ statements: [String], isWrite: Bool, to node: Int?, setup: [String]) {
      (self.name, self.isWrite, self.node, self.setup) = (name, isWrite, node, setup)
      statementCount = statements.count
      statement = { statements[$0] }
    }
  }

  private struct Entry {
    let name: String
    let isWrite: Bool
    let node: Int?
    let start: Tick
    var success: (time: Tick, response: String)?
    var failure: String?
    var isDeadlock = false
  }

  private typealias Client = (client: ExperimentClient, name: String, node: Int?, setup: [String])

  /// The maximum number of attempts after healing, spaced one failover time apart.
  private static let attemptCountMax = 20
  /// How long after healing a client may still wait. Every system's own timeouts are shorter.
  private static let responseTimeMax = 300 * Ticks.second

  private unowned let trial: Trial
  private var entries: [Entry] = []
  private var idle: [Client] = []
  private var busy: [Client] = []
  private var sessionCount = 0

  init(_ trial: Trial) { self.trial = trial }

  func send(_ request: Request) {
    let index = entries.count
    entries.append(
      Entry(name: request.name, isWrite: request.isWrite, node: request.node, start: trial.now))
    if let reused = idle.lastIndex(where: { $0.node == request.node && $0.setup == request.setup })
    {
      return proceed(request, of: index, from: 0, idle.remove(at: reused))
    }
    do throws(EngineError) {
      proceed(request, of: index, from: -request.setup.count, try connect(for: request))
    } catch {
      entries[index].failure = error.message
      request.fail(error, .unknown)
    }
  }

  private func connect(for request: Request) throws(EngineError) -> Client {
    sessionCount += 1
    let session = try ClusterSession(
      ClientIdentity("c\(sessionCount)", node: request.node), of: trial.engine)
    let client = ExperimentClient(SessionConnection(session), trial.cluster.family.outcomeSupport)
    return (client, session.name, request.node, request.setup)
  }

  /// - Parameter position: negative for the statements of the setup.
  private func proceed(_ request: Request, of index: Int, from position: Int, _ own: Client) {
    guard position < request.statementCount else { return idle.append(own) }
    let text =
      position < 0 ? request.setup[request.setup.count + position] : request.statement(position)
    busy.append(own)
    own.client.submit(Array(text.utf8)) { [self] result in
      let isLast = position == request.statementCount - 1
      var failure = isLast ? result.failure ?? own.client.uncommittedFailure : result.thrownError
      if failure == nil, position >= 0 {
        do throws(EngineError) {
          try request.take(result, position)
          if isLast { entries[index].success = (trial.now, request.succeed()) }
        } catch { failure = error }
      }
      let next = { [self, failure] in
        guard let slot = busy.firstIndex(where: { $0.client === own.client }) else { return }
        busy.remove(at: slot)
        guard let failure else { return proceed(request, of: index, from: position + 1, own) }
        entries[index].failure = failure.message
        entries[index].isDeadlock = result.isDeadlock
        request.fail(failure, result.disposition)
        own.client.close()
      }
      let thinks = request.thinkTime > 0 && failure == nil && position >= 0 && !isLast
      if thinks { trial.after(request.thinkTime, next) } else { trial.afterEvent(next) }
    }
  }

  /// Waits for the requests in flight, and then disconnects all clients.
  /// - Returns: a witness for a request that is still open.
  @discardableResult
  func awaitResponses() -> Witness? {
    defer { close() }
    trial.run(for: Self.responseTimeMax) { busy.isEmpty }
    return busy.first.map { "\($0.name) never got a response to `\($0.client.operation.text)`" }
  }

  /// Sends a request to a healed cluster, and waits for it.
  func succeeds(_ send: () -> Void) -> Bool {
    let index = entries.count
    send()
    awaitResponses()
    return entries.dropFirst(index).first?.success != nil
  }

  /// Repeats an attempt in a healed cluster until it returns true.
  func retry(every pause: Tick, _ attempt: () -> Bool) -> Bool {
    for _ in 0..<Self.attemptCountMax {
      if attempt() { return true }
      trial.run(for: pause)
    }
    return false
  }

  func close() {
    for own in busy + idle { own.client.close() }
    busy = []
    idle = []
    trial.dropActions()
  }

  // MARK: - The history

  var requestCount: Int { entries.count }

  /// The error message of the last unsuccessful request.
  var lastFailure: String { entries.last { $0.success == nil }?.failure ?? "no response" }

  var lastResponseTime: Tick? { entries.last?.success?.time }

  var totals: ShakeTotals {
    var totals = ShakeTotals()
    totals.acknowledgedCount = entries.count { $0.isWrite && $0.success != nil }
    totals.failedCount = entries.count { $0.failure != nil }
    totals.unansweredCount = entries.count { $0.success == nil && $0.failure == nil }
    totals.deadlockCount = entries.count(where: \.isDeadlock)
    return totals
  }

  /// The operations for a recording.
  var operations: [Recording.Operation] {
    entries.map { entry in
      Recording.Operation(
        client: entry.node.map { "via n\($0 + 1)" } ?? "routed", request: entry.name,
        start: entry.start, end: entry.success?.time ?? entry.start,
        response: entry.success?.response ?? "will fail or time out",
        hasSucceeded: entry.success != nil)
    }
  }
}
