import EngineAPI
import Simulation

/// Receives the result of a request to other nodes. It is called at most once, and never if the
/// coordinator crashes first.
package typealias Completion<Value> = (Result<Value, EngineError>) -> Void

/// Lets an engine, which is synchronous, wait for other nodes.
///
/// With one client, ``wait(for:)`` runs the network until the result is there. Concurrent clients
/// cannot share the stack that way. For them it throws, and the work is run again from the start
/// when the result arrives; each earlier `wait` then returns what it returned before.
package final class Waiter {
  private static let suspension = EngineError("suspended", .interrupted, "waiting for replicas")
  /// An upper bound on any wait. Every request has a shorter timeout of its own.
  private static let waitMax = 3600 * Ticks.second

  /// Runs the work again. Only the pending request keeps it, so the work is freed with that request
  /// if the coordinator crashes.
  private final class Resumption {
    var resume: (() -> Void)?
  }

  private let network: ClusterNetwork
  private let isBlocking: Bool
  private var results: [Any] = []
  private var nextIndex = 0
  private var isSuspended = false
  private var pending: Resumption?

  init(_ network: ClusterNetwork, isBlocking: Bool) {
    (self.network, self.isBlocking) = (network, isBlocking)
  }

  /// A waiter of the same kind, for work that starts in a callback.
  package func nested() -> Waiter { Waiter(network, isBlocking: isBlocking) }

  /// Starts a request and returns its result.
  package func wait<Value>(for start: (@escaping Completion<Value>) -> Void) throws(EngineError)
    -> Value
  {
    guard isBlocking else { return try recordedResult(of: start) }
    var result: Result<Value, EngineError>?
    start { result = $0 }
    network.wait(atMost: Self.waitMax) { result != nil }
    guard let result else { throw EngineError("timeout", .conflict, "no response within an hour") }
    return try result.get()
  }

  private func recordedResult<Value>(of start: (@escaping Completion<Value>) -> Void)
    throws(EngineError) -> Value
  {
    if nextIndex == results.count, !isSuspended {
      let resumption = Resumption()
      pending = resumption
      start { [self] result in
        results.append(result)
        resumption.resume?()
      }
    }
    guard nextIndex < results.count, let result = results[nextIndex] as? Result<Value, EngineError>
    else {
      isSuspended = true
      throw Self.suspension
    }
    nextIndex += 1
    return try result.get()
  }

  /// Runs work that calls ``wait(for:)``, restarting it after each suspension until it completes.
  package func run<Value>(
    _ work: @escaping (Waiter) throws(EngineError) -> Value, done: @escaping Completion<Value>
  ) {
    (nextIndex, isSuspended) = (0, false)
    let result = Result { () throws(EngineError) in try work(self) }
    guard isSuspended else { return done(result) }
    pending?.resume = { [self] in run(work, done: done) }
    pending = nil
  }
}
