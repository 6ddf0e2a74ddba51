import EngineAPI
import Simulation

/// Receives the result of a request to other nodes. It is called at most once, and never if the
/// coordinator crashes first.
package typealias Completion<Value> = (Result<Value, EngineError>) -> Void

/// Lets synchronous code, such as an engine, wait for other nodes. The code runs on a `Fiber`,
/// which ``wait(for:)`` suspends and the request's completion resumes.
///
/// The code is unwound if its statement ends first, its node stops, or the cluster is dropped.
package final class Waiter {
  /// The state of the cluster that belongs to the code that is running.
  private struct Context {
    var activity: Activity?
    var defersInterrupts: Bool
    var scope = Strictness.Scope.enforced
  }

  private let cluster: Cluster
  private let node: Int?
  private let fiber: Fiber
  /// The context of the caller while the fiber runs, and the fiber's own while it waits.
  private var otherContext = Context(defersInterrupts: true)

  /// - Parameter node: the node that runs the code; nil for a client.
  package init(_ cluster: Cluster, on node: Int? = nil) {
    (self.cluster, self.node) = (cluster, node)
    fiber = cluster.fibers.makeFiber(ownedBy: node.map { cluster.nodes[$0] })
  }

  /// Starts work that may call ``wait(for:)``. It can be interrupted only where it allows that.
  /// - Parameter done: is not called if the work is abandoned.
  package func run<Value>(
    for pending: PendingStatement? = nil, _ work: @escaping () throws(EngineError) -> Value,
    done: @escaping Completion<Value>
  ) {
    otherContext.activity = cluster.network.activity
    otherContext.scope = pending == nil ? cluster.strictness.scope : .enforced
    pending?.waiter = self
    fiber.start { [self] in
      swapContexts()
      let result = Result(catching: work)
      swapContexts()
      pending?.waiter = nil
      guard fiber.unwindingError?.code == EngineError.abandoned.code else { return done(result) }
      if let node { pending?.fail(cluster.family.replication.errors.lostConnection(to: node)) }
    }
  }

  /// Unwinds the work, whose result is no longer needed.
  package func abandon() { fiber.unwind() }

  /// Starts a request and returns its result.
  package func wait<Value>(for start: (@escaping Completion<Value>) -> Void) throws(EngineError)
    -> Value
  {
    if let error = fiber.unwindingError { throw error }
    var result: Result<Value, EngineError>?
    var isSuspended = false
    cluster.uninterrupted {
      start { [fiber] in
        if result == nil { result = $0 }
        if isSuspended { fiber.resume() }
      }
    }
    if result == nil {
      if let node, cluster.network.state(of: node) == .stopped { abandon() }
      isSuspended = true
      swapContexts()
      defer {
        swapContexts()
        isSuspended = false
      }
      try fiber.suspend()
    }
    guard let result else { throw .abandoned }
    return try result.get()
  }

  /// Runs `work` for all items in parallel, each with a waiter of its own.
  /// - Throws: the error of the first item that failed, after all have ended.
  package func gather<Output>(_ items: [Int], _ work: (Int, Waiter) throws(EngineError) -> Output)
    throws(EngineError) -> [Output]
  {
    guard items.count > 1 else {
      return try items.map { (item) throws(EngineError) in try work(item, self) }
    }
    return try withoutActuallyEscaping(work) { (work) throws(EngineError) in
      var borrowed = Optional(work)
      var results = [Result<Output, EngineError>?](repeating: nil, count: items.count)
      let children = items.map { _ in Waiter(cluster, on: node) }
      // No child may use `work` after this call.
      defer {
        for child in children { child.abandon() }
        borrowed = nil
      }
      try wait { (done: @escaping Completion<Void>) in
        for (index, child) in children.enumerated() {
          child.run { () throws(EngineError) -> Output in
            guard let borrowed else { throw .abandoned }
            return try borrowed(items[index], child)
          } done: { result in
            results[index] = result
            if results.allSatisfy({ $0 != nil }) { done(.success(())) }
          }
        }
      }
      return try results.compactMap { $0 }.map { (result) throws(EngineError) in try result.get() }
    }
  }

  private func swapContexts() {
    swap(&cluster.strictness.scope, &otherContext.scope)
    swap(&cluster.network.activity, &otherContext.activity)
    otherContext.defersInterrupts = cluster.budget.interrupt.setDeferred(
      otherContext.defersInterrupts)
  }
}
