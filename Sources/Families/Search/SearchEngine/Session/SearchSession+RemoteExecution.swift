import EngineAPI

/// Relays a request to a real Elasticsearch as four words: method, target, content type and body.
extension SearchSession: RemoteExecution {
  /// The endpoints whose bodies are newline-delimited JSON.
  private static let ndjsonEndpoints = ["_bulk", "_msearch"]

  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    try relay(try request(in: statement), to: server)
  }

  func relay(words: [[UInt8]], to server: any RemoteServer) throws(EngineError) -> Outcome {
    try relay(try request(storedWords: words), to: server)
  }

  private func relay(_ request: RESTRequest, to server: any RemoteServer) throws(EngineError)
    -> Outcome
  {
    guard !request.path.contains("_import") else { throw .builtInOnly("_import") }
    var body = Array(ConsoleText.plain(request.body).drop(while: ASCII.isSpace))
    while let last = body.last, ASCII.isSpace(last) { body.removeLast() }
    let isListing = request.path.contains(where: Self.ndjsonEndpoints.contains)
    if isListing { body.append(0x0A) }
    let type = isListing ? "application/x-ndjson" : Response.json
    return try server.sendRequest(
      [request.method, request.target, type].map { Array($0.utf8) } + [body])
  }
}
