import EngineAPI

/// An engine without data that runs the shells of a cluster's clients. It passes every command to
/// an interceptor, and leaves write concerns and retries to the cluster.
package final class ClientEngine {
  private let documents: DocumentEngine

  /// - Parameter didClose: receives the ``InterceptedCommand/clientName`` of a session that ended.
  package init(
    _ environment: Environment, interceptor: @escaping InterceptedCommand.Interceptor,
    didClose: @escaping (String) -> Void
  ) throws(EngineError) {
    documents = try DocumentEngine(environment)
    documents.scriptRunner = ServerScripts(documents).run
    (documents.interceptor, documents.clientDidClose) = (interceptor, didClose)
  }

  /// The names of the drivers' sessions that have no open connection.
  package var disconnectedSessions: [String] {
    documents.clients.filter(\.isDisconnected).map(\.name)
  }

  /// The engine on which client sessions are opened.
  package var engine: any Engine { documents }
}
