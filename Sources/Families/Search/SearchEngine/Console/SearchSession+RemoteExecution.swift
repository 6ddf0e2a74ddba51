import Core

/// A real Elasticsearch gets four words: the method, the target, the type of the body, the body.
extension SearchSession: RemoteExecution {
  /// Their bodies are a JSON text a line.
  private static let listingPaths = ["_bulk", "_msearch"]

  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    let request = try request(in: statement)
    guard !request.path.contains("_import") else { throw .onlyHere("_import") }
    var body = Array(TripleQuotes.plain(request.body).drop(while: ASCII.isSpace))
    while let last = body.last, ASCII.isSpace(last) { body.removeLast() }
    let isListing = request.path.contains(where: Self.listingPaths.contains)
    if isListing { body.append(0x0A) }
    let type = isListing ? "application/x-ndjson" : Response.json
    return try server.ask([request.method, request.target, type].map { Array($0.utf8) } + [body])
  }
}

extension ConsoleRequest {
  /// Path and parameters as a request line has them.
  fileprivate var target: String {
    func encoded(_ text: String) -> String {
      text.utf8.map { byte in
        ASCII.isWord(byte) || "-.,*:".utf8.contains(byte)
          ? String(Unicode.Scalar(byte)) : PercentText.encoded(byte)
      }.joined()
    }
    let pairs = parameters.values.sorted { $0.key < $1.key }.map { name, value in
      encoded(name) + (value.isEmpty ? "" : "=" + encoded(value))
    }
    return "/" + path.map(encoded).joined(separator: "/")
      + (pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&"))
  }
}
