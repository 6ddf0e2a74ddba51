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
    package var description: LoadViewModel.Server

    package init(
      endpoint: String, newPrimary: @escaping (String) -> String?,
      hasLostConnection: @escaping (String) -> Bool
    ) {
      description = LoadViewModel.Server(endpoint: endpoint)
      self.newPrimary = newPrimary
      self.hasLostConnection = hasLostConnection
    }
  }

  /// The keys that a load with ``LoadDefinition/writesNewKeys`` uses before it starts over.
  package static let newKeyCountMax = WorkloadHistory.keyCountMax

  package var hasRequestsInFlight: Bool { clients.all.contains { $0.request != nil } }

  /// The keys that the final read needs.
  package var checkedKeys: [Int] { state.checks.entries.flatMap(\.history.keys) }

  /// Forgets the default load's history, because a missing value no longer proves a fault.
  package func stopChecking(because reason: String) {
    state.checks.stop(because: reason)
    server?.description.uncheckedReason = reason
  }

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
    state.statistics.failWaiting(except: [], "no response before the load ended")
  }

  /// Judges the final read, and enters each missing write at the time of its acknowledgment.
  /// - Parameter values: the number under each of the ``checkedKeys`` that exists.
  package func markLosses(in values: [Int: Int]) {
    func read(_ key: Int) -> ReadNumbers? {
      var numbers = ReadNumbers()
      numbers.values = values[key].map { [$0] } ?? []
      numbers.isFound = values[key] != nil
      return numbers
    }
    for index in state.checks.entries.indices {
      _ = state.checks.entries[index].history.readFinal(numbers: [read])
      for time in state.checks.entries[index].history.findings.lossTimes {
        state.statistics.addLost(1, in: LoadStatistics.interval(of: time))
      }
    }
  }
}
