import EngineAPI
import Experiments
import Simulation

/// The connection of a client of `\load` or `\shake`. It bypasses the engine's host, because its
/// statements are not journaled, and it never runs a cluster's network.
final class SessionConnection: ExperimentConnection {
  let session: any Session
  private let remote: ClusterSession?

  init(_ session: any Session) { (self.session, remote) = (session, session as? ClusterSession) }

  /// On one node, the owner passes on the event that ends a wait.
  func send(_ statement: [UInt8], for client: ExperimentClient) {
    do throws(EngineError) {
      guard let remote else {
        client.receive(.success(try session.execute(statement.span, parameters: .none)))
        return
      }
      remote.submit(ClientStatement(statement)) { [weak client] in client?.receive($0) }
    } catch { client.receive(.failure(error)) }
  }

  var status: ConnectionStatus {
    ConnectionStatus(session.transactionStatus, hasReconnected: remote?.isOnNewSession == true)
  }

  func close() { if let remote { remote.disconnect() } else { session.close() } }
}

extension ExperimentClient {
  /// The error of a request whose last statement has left a transaction open.
  var uncommittedFailure: EngineError? {
    operation.completion?.isInTransaction == true
      ? .cluster("the request did not commit its transaction") : nil
  }
}
