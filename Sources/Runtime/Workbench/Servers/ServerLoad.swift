import EngineAPI
import Experiments
import Topologies

/// The loads of `\load there`. They have the clients, the history and the chart of a simulated
/// load, and follow the wall clock.
///
/// Invariants:
/// 1. Time in which the clients could not run is not counted, so that a busy Loupe never looks like
///    an outage of the server.
/// 2. Lost writes are known only from the final read, which precedes the removal of the data.
/// 3. Together, the loads leave a quarter of the connections that were free when they began.
package final class ServerLoad {
  private static let stepMillisecondsMax: Int64 = 500
  /// How long `\load off` waits for the requests in flight.
  private static let timeoutMilliseconds: Int64 = 20_000
  /// The pool of a load without `clients=N`, with and without knowing the server's limit.
  private static let poolSizeMax = (known: 32, unknown: 4)

  package let server: any BackgroundServer
  private let runner: LoadRunner
  private let endpoint: String
  private var lastMilliseconds: Int64
  /// The connections that further loads may take; nil if the server does not reveal its limit.
  private var connectionBudget: Int?
  /// The default load's data, while it exists.
  package private(set) var data: (any LoadData)?
  /// Whether the default load needs no further final read.
  private var isChecked = false

  package init(on server: any BackgroundServer, at endpoint: String, of family: Family)
    throws(EngineError)
  {
    (self.server, self.endpoint) = (server, endpoint)
    connectionBudget = try server.freeConnectionCount().map { $0 * 3 / 4 }
    lastMilliseconds = server.nowMilliseconds
    runner = LoadRunner(
      server, of: family, clock: StatementClock(),
      budget: StatementBudget(interrupt: InterruptFlag()), seed: UInt64(abs(lastMilliseconds)))
    runner.server = .init(
      endpoint: endpoint, newPrimary: server.newPrimary, hasLostConnection: server.isLost)
  }

  package var isRunning: Bool { runner.isRunning }
  package var sendingCount: Int { runner.sendingCount }

  package var viewModel: LoadViewModel { runner.viewModel(audits: false) }

  /// The connections that a new load may open.
  /// - Parameter wanted: the value of `clients=`.
  package func poolSize(wanted: Int?) throws(EngineError) -> Int {
    guard let budget = connectionBudget else { return wanted ?? Self.poolSizeMax.unknown }
    // The default load has a pool for its reads, and one for its writes.
    let size = wanted ?? min(Self.poolSizeMax.known, max(2, budget / 3 * 2))
    guard size > budget else { return size }
    throw EngineError(
      "load", .limit,
      "\(endpoint) has too few free connections for \(counted(size, "client")) of a load",
      hint: "Loads leave a quarter of the free connections to other clients. "
        + (budget > 0 ? "Use at most clients=\(budget)." : "None are left for this load."))
  }

  /// Creates the default load's data.
  /// - Parameter server: has the settings of the session that starts that load.
  package func makeData(keyCount: Int, connectionCount: Int, through server: any BackgroundServer)
    throws(EngineError) -> any LoadData
  {
    let made = try server.makeData(keyCount: keyCount, connectionCount: connectionCount)
    data = made
    return made
  }

  package func start(_ definition: LoadDefinition) throws(EngineError) {
    if isRunning { advance() } else { lastMilliseconds = server.nowMilliseconds }
    connectionBudget? -= definition.connectionCountMax
    try runner.perform(.start(definition))
  }

  package func advance() {
    guard isRunning else { return }
    let now = server.nowMilliseconds
    guard now > lastMilliseconds else { return }
    let step = now - exchange(&lastMilliseconds, with: now)
    if step > Self.stepMillisecondsMax {
      runner.server?.description.skippedMilliseconds += Int(step)
    }
    if data?.mayHaveExpired == true { stopChecking(because: "keys have expired") }
    runner.serve(afterMilliseconds: step > Self.stepMillisecondsMax ? 0 : Int(step))
  }

  /// Gives the requests in flight a turn, and starts no others.
  /// - Returns: whether all have ended.
  func finishRequests() -> Bool {
    guard isRunning else { return true }
    runner.serve(afterMilliseconds: 0)
    return !runner.hasRequestsInFlight
  }

  private func stopChecking(because reason: String) {
    isChecked = true
    runner.stopChecking(because: reason)
  }

  /// Stops sending, reads the default load's keys once more, and removes them. If it fails, it can
  /// be called again.
  package func finish(_ interrupt: InterruptFlag) throws(EngineError) {
    advance()
    try runner.perform(.stop)
    let end = server.nowMilliseconds + Self.timeoutMilliseconds
    while isRunning, server.nowMilliseconds < end {
      if interrupt.isSet { throw .interrupted() }
      server.pause()
      advance()
    }
    runner.abandonRequests()
    try server.close()
    guard let data else { return }
    do throws(EngineError) {
      if !isChecked { try check(data) }
      try data.remove(keys: runner.writtenKeys.sorted(), isLeaving: false)
      self.data = nil
    } catch {
      throw EngineError(
        error.code, error.category,
        "the load is off, but \(data.name) is still on the server: \(error.message)",
        hint: "Run \\load off to try again.")
    }
  }

  private func check(_ data: any LoadData) throws(EngineError) {
    guard !data.mayHaveExpired else { return stopChecking(because: "keys have expired") }
    guard let values = try data.values(of: runner.checkedKeys) else {
      return stopChecking(because: "the server has evicted keys")
    }
    runner.markLosses(in: values)
    isChecked = true
  }

  /// Ends the loads, because the user is leaving the server.
  /// - Returns: a notice if data remains there.
  package func close() -> String? {
    runner.abandonRequests()
    try? server.close()
    guard let data = data.take(),
      (try? data.remove(keys: runner.writtenKeys.sorted(), isLeaving: true)) == nil
    else { return nil }
    return "the load's data, \(data.name), could not be removed from \(endpoint)"
  }
}
