import EngineAPI

/// An engine without data that runs the shells of a cluster's clients. It passes every command to
/// an interceptor, and leaves write concerns and retries to the cluster.
package final class ClientEngine {
  /// The methods that send one command and have no other effect.
  private static let singleCommandMethods: Set<Substring> = [
    "insertOne", "insertMany", "updateOne", "updateMany", "replaceOne", "deleteOne", "deleteMany",
    "findOneAndUpdate", "findOneAndReplace", "findOneAndDelete", "find", "findOne",
    "countDocuments", "runCommand", "adminCommand",
  ]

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

  /// The engine on which client sessions are opened.
  package var engine: any Engine { documents }

  /// The generator of object IDs. A statement that is run again must generate the same ones.
  package var identifiers: IdentifierSource {
    get { documents.identifiers }
    set { documents.identifiers = newValue }
  }

  /// Whether a statement is one call with literal arguments, so that running it again with the
  /// same replies gives the same result.
  package func isRepeatable(_ text: [UInt8], in session: any Session) -> Bool {
    guard let reader = (session as? DocumentSession)?.shell.statement else { return false }
    let extent = text.withUnsafeBufferPointer { reader.extent(of: $0, isAtEnd: true) }
    guard extent == .statement(byteCount: text.count), reader.isSingleCall else { return false }
    let names = String(decoding: text[..<(reader.headCount - 1)], as: UTF8.self)
      .split(separator: ".")
    return names.first == "db" && Self.singleCommandMethods.contains(names.last ?? "")
  }
}
