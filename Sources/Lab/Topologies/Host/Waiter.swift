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
  /// No script can catch an error of this category.
  private static let suspension = EngineError("suspended", .interrupted, "waiting for replicas")

  /// Runs the work again. Only the pending request keeps it, so the work is freed with that request
  /// if the coordinator crashes.
  private final class Resumption {
    var resume: (() -> Void)?
  }

  /// The longest blocking wait, and its error. Most requests have a shorter timeout of their own.
  package var limit: (duration: Tick, error: () -> EngineError) = (
    3600 * Ticks.second, { EngineError("timeout", .conflict, "no response within an hour") }
  )
  /// Ends a blocking wait early, because the client has its error already.
  package var isAbandoned = { false }
  private unowned let cluster: Cluster
  private let isBlocking: Bool
  /// The result of each request so far; nil while it is outstanding.
  private var results: [Any?] = []
  private var isGathering = false
  private var nextIndex = 0
  private var isSuspended = false
  private var pending: Resumption?

  package init(_ cluster: Cluster, isBlocking: Bool) {
    (self.cluster, self.isBlocking) = (cluster, isBlocking)
  }

  /// A waiter of the same kind, for work that starts in a callback.
  package func nested() -> Waiter { Waiter(cluster, isBlocking: isBlocking) }

  /// Starts a request and returns its result.
  package func wait<Value>(for start: (@escaping Completion<Value>) -> Void) throws(EngineError)
    -> Value
  {
    guard isBlocking else { return try recordedResult(of: start) }
    var result: Result<Value, EngineError>?
    start { result = $0 }
    cluster.network.wait(atMost: limit.duration) {
      cluster.collectEvents()
      return result != nil || isAbandoned()
    }
    guard let result else { throw limit.error() }
    return try result.get()
  }

  private func recordedResult<Value>(of start: (@escaping Completion<Value>) -> Void)
    throws(EngineError) -> Value
  {
    let index = nextIndex
    if index == results.count, !isSuspended || isGathering {
      let resumption = pending ?? Resumption()
      pending = resumption
      results.append(nil)
      start { [self] result in
        results[index] = result
        if results.allSatisfy({ $0 != nil }) { resumption.resume.take()?() }
      }
    }
    nextIndex += 1
    guard index < results.count, let result = results[index] as? Result<Value, EngineError> else {
      isSuspended = true
      throw Self.suspension
    }
    return try result.get()
  }

  /// Sends requests in parallel. `work` may wait once for each item.
  package func gather<Output>(_ items: [Int], _ work: (Int) throws(EngineError) -> Output)
    throws(EngineError) -> [Output]
  {
    isGathering = !isSuspended
    let outputs = items.map { item in Result { () throws(EngineError) in try work(item) } }
    isGathering = false
    guard !isSuspended else { throw Self.suspension }
    return try outputs.map { (output) throws(EngineError) in try output.get() }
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
