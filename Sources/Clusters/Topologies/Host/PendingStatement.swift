import EngineAPI
import Simulation

/// A client's statement from its start until its result.
///
/// At the prompt, the network runs until the statement finishes or ``timeout`` expires. A statement
/// that is not finished by then is blocked, and its result arrives as an event. A served driver
/// does not advance time, so its statement is blocked unless it finishes within milliseconds.
package final class PendingStatement {
  package let statement: ClientStatement
  package let client: ClientIdentity
  package let position: ClientPosition
  var start: Tick = 0
  /// If it is set, the model enters the statement's writes in the ``WriteLedger``.
  package internal(set) var receipt: WriteReceipt?
  weak var ledger: WriteLedger?
  /// Whether other statements are in flight, so that this one should not run the network.
  var isConcurrent = false
  /// Whether it is a request of a load, which waits only for what a real client waits for.
  package var isLoad: Bool { position.isPooled }
  package internal(set) var trip: StatementTrip?
  /// How long the response of the last contacted node takes to reach the client.
  var returnDelay: Tick = 0
  /// Runs work after such a delay.
  var afterReturn: ((Tick, @escaping () -> Void) -> Void)?
  /// How long the prompt lets the cluster run for this statement. Set it to 0 for a wait that only
  /// another client or command can end.
  package var timeout = 60 * Ticks.second
  /// The name of the session that a blocked statement is waiting for, if any.
  package var waitsFor: String?
  /// What the model waits for, as a phrase that follows "waiting".
  package var waitReason: String?
  /// Runs if the client cancels the wait. The statement then gets no result.
  package var onCancel: (() -> Void)?
  /// The node that has the client's connection. If it stops, the statement fails.
  package internal(set) var node: Int?
  /// The node to which the client sent its last request, and whose reply it needs.
  var peer: Int?
  /// Sends the request or the reply that a partition of the clients holds back.
  var heldPacket: (() -> Void)?
  /// The model sets it when it replaces the client's session, unless a transaction moves along.
  package var hasReconnected = false
  package private(set) var isFinished = false
  var done: Completion<Outcome>?
  /// Runs the statement's code, which is unwound if the statement ends first.
  var waiter: Waiter?
  /// A script increases this after each of its commands, which restarts ``timeout``.
  package var progressCount = 0
  /// Called with the first result. If it returns true, it delivers that result later.
  var postpone: ((PendingStatement, Result<Outcome, EngineError>) -> Bool)?

  init(_ statement: ClientStatement, of client: ClientIdentity, at position: ClientPosition) {
    self.statement = statement
    self.client = client
    self.position = position
  }

  /// Delivers the result. Only the first call has an effect.
  package func finish(_ result: Result<Outcome, EngineError>) {
    guard !isFinished, postpone.take()?(self, result) != true else { return }
    (isFinished, onCancel) = (true, nil)
    heldPacket = nil
    waiter.take()?.abandon()
    guard returnDelay > 0, done != nil, let afterReturn else { return deliver(result) }
    afterReturn(returnDelay) { self.deliver(result) }
  }

  private func deliver(_ result: Result<Outcome, EngineError>) {
    if done != nil, let peer, !position.isOpen(peer) {
      return position.receive(self, from: [peer]) { self.deliver(result) }
    }
    guard let done = done.take() else { return }
    if let receipt, case .success = result { ledger?.acknowledge(receipt) }
    trip?.finish(hasFailed: (try? result.get()) == nil)
    done(result)
  }

  /// Runs a node's work for this statement, so that `\why` knows the log entries that it adds.
  package func recordWrites(of work: () -> Void) {
    if let trip { trip.recordWrites(of: work) } else { work() }
  }

  package func finish(_ outcome: Outcome) { finish(.success(outcome)) }

  package func fail(_ error: EngineError) { finish(.failure(error)) }

  func cancel() {
    heldPacket = nil
    if done.take() != nil { trip?.finish(hasFailed: true) }
    guard !isFinished else { return }
    isFinished = true
    onCancel.take()?()
    waiter.take()?.abandon()
  }
}
