import EngineAPI
import Experiments
import Simulation

/// A load on a real server, whose owner supplies the time.
extension LoadRunner {
  /// What the clients must know about a real server. Each function takes a session's name.
  package struct RealServer {
    /// The node that has acknowledged the session's write, if it is a new primary.
    let newPrimary: (String) -> String?
    /// As in a driver's pool, a connection is checked before each request.
    let hasLostConnection: (String) -> Bool

    package init(
      newPrimary: @escaping (String) -> String?, hasLostConnection: @escaping (String) -> Bool
    ) { (self.newPrimary, self.hasLostConnection) = (newPrimary, hasLostConnection) }
  }

  /// The keys that a load with ``LoadDefinition/writesNewKeys`` uses before it starts over.
  package static let newKeyCountMax = LoadHistory.keyCountMax

  package var hasRequestsInFlight: Bool { clients.all.contains { $0.request != nil } }

  /// The keys that the final read needs.
  package var checkedKeys: [Int] { state.history?.keys.sorted() ?? [] }

  /// Forgets the default load's history, because a missing value no longer proves a fault.
  package func stopChecking() { state.history = nil }

  /// Lets time pass, and then takes the responses and sends the requests that are due.
  package func serve(afterMilliseconds milliseconds: Int) {
    state.statistics.pass(milliseconds * Ticks.millisecond)
    try? engine?.advance()
    serve()
  }

  /// Stops the loads, and counts their open requests as failed.
  package func abandonRequests() {
    stopSending()
    disconnect()
    for index in state.loads.indices { state.loads[index].dropWaiting() }
    for kind in LoadAttempt.Kind.allCases {
      for _ in 0..<state.statistics.tallies[kind.rawValue].waiting {
        state.statistics.fail(kind, "no response before the load ended")
      }
    }
  }

  /// Judges the final read, and enters each missing write at the time of its acknowledgment.
  /// - Parameter values: the number under each of the ``checkedKeys`` that exists.
  package func markLosses(in values: [Int: Int]) -> LoadFindings? {
    guard let history = state.history,
      let missing = history.missingWrites(until: now, readers: [{ values[$0].map { [$0] } ?? [] }])
    else { return nil }
    for write in missing {
      let time = history.writes[write.value]?.acknowledgment ?? 0
      state.statistics.addLost(1, in: max(0, time - 1) / LoadStatistics.intervalLength)
    }
    return history.findings.adding(missing, of: history)
  }

  package func viewModel(
    ofServer server: String, findings: LoadFindings?, skippedMilliseconds: Int,
    uncheckedReason: String?
  ) -> LoadViewModel {
    var view = viewModel(audits: false)
    view.isLostExact = false
    let keepsEveryWrite = state.loads.allSatisfy { $0.definition.check == nil || $0.hasOnlyNewKeys }
    view.server = LoadViewModel.Server(
      endpoint: server, skippedMilliseconds: skippedMilliseconds,
      keepsEveryWrite: keepsEveryWrite && view.findings?.isPartial != true,
      uncheckedReason: uncheckedReason)
    if let findings { view.complete(with: findings) }
    return view
  }
}
