import EngineAPI
import Experiments
import Simulation

/// A statement of a race that has been sent to its node, while the network stands still.
///
///     A: send ─────────────────────── finish
///     B:        send ─ finish                    both read before either write arrives
///
/// It bypasses the undo journal, so it is only for disposable copies.
package final class OverlappedStatement {
  private let engine: ClusterEngine
  private var result: Result<Outcome, EngineError>?
  /// Whether its node has responded at once, and has sent nothing to another node.
  package private(set) var isLocal = false

  /// - Returns: nil, and sends nothing, unless the topology merges writes.
  package init?(sending statement: [UInt8], in session: any Session, of engine: any Engine) {
    guard let engine = engine as? ClusterEngine, engine.mergesWrites,
      let session = session as? ClusterSession
    else { return nil }
    self.engine = engine
    let flightCount = engine.cluster.network.flights.count
    session.submit(ClientStatement(statement)) { [weak self] in self?.result = $0 }
    isLocal = result != nil && engine.cluster.network.flights.count == flightCount
  }

  /// Runs the network until the statement has its result, and its writes are replicated.
  package func finish() throws(EngineError) -> Outcome {
    if !isLocal {
      engine.cluster.wait(atMost: ExperimentClient.timeoutSeconds * Ticks.second) { result != nil }
      engine.drain()
    }
    guard let result else { throw ExperimentClient.timeout }
    return try result.get()
  }
}
