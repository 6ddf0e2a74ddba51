import EngineAPI
import RemoteClient
import Server

/// The client's side of HTTP/1.1, as far as Elasticsearch's answers need it.
///
/// **Source:** RFC 9112.
final class HTTPClient: ProtocolClient {
  /// The limit on a decompressed response.
  private static let bodySizeBytesMax = 1 << 30

  private let dialer: Dialer
  private(set) var wire: Wire
  private(set) var product = "an HTTP server"
  /// The server has said that it takes no further request on this connection.
  private var isOver = false

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    wire = try dialer.dial { _ in }
    wire.waitLimitMilliseconds = dialer.timeoutMilliseconds
    let greeting = try response(to: "GET", "/", type: "", body: [])
    wire.waitLimitMilliseconds = nil
    guard greeting.status != 401 else {
      throw EngineError(
        "security_exception", .usage, "the server rejected the credentials",
        hint: "http://USER:PASSWORD@HOST, or add ?apikey=KEY to the address")
    }
    if let version = (try? JSON(parsing: greeting.body))?["version"],
      let number = version["number"]?.stringValue
    {
      product = (version["distribution"] == nil ? "Elasticsearch " : "OpenSearch ") + number
    }
  }

  /// - Parameter words: method, target, the type of the body, the body.
  func ask(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    guard words.count == 4 else { throw .onlyHere("this request") }
    let target = words[1].text
    let response = try response(to: words[0].text, target, type: words[2].text, body: words[3])
    let parts = target.split { "/?&".contains($0) }
    // `_source` returns a stored document, whose fields mean nothing here.
    guard !parts.contains("_source") else { return .response(response) }
    if !parts.contains("allow_partial_search_results=true"), let error = response.partialFailure {
      throw error
    }
    if let warning = response.failedItemsWarning { dialer.notices.append(warning) }
    return .response(response)
  }

  private func response(to method: String, _ target: String, type: String, body: [UInt8])
    throws(EngineError) -> Response
  {
    if isOver { wire = try dialer.dial { _ in } }
    let address = dialer.address
    let prefix = address.path.split(separator: "/").map { "/\($0)" }.joined()
    var head = [
      "\(method) \(prefix)\(target) HTTP/1.1", "Host: \(wire.place)", "User-Agent: loupe",
      "Accept-Encoding: gzip, deflate", "Content-Length: \(body.count)",
    ]
    if !body.isEmpty { head.append("Content-Type: \(type)") }
    if let key = dialer.settings.apiKey {
      head.append("Authorization: ApiKey \(key)")
    } else if let user = address.user {
      let both = Array("\(user):\(try dialer.password())".utf8)
      head.append("Authorization: Basic \(Base64.text(of: both))")
    }
    // A line's end within would begin another header.
    try wire.send(
      head.flatMap { $0.utf8.filter { $0 >= 0x20 } + [0x0D, 0x0A] } + [0x0D, 0x0A] + body)
    return try readResponse(hasBody: method != "HEAD")
  }

  private func readResponse(hasBody: Bool) throws(EngineError) -> Response {
    let words = try wire.line().split(separator: " ")
    guard words.count > 1, words[0].hasPrefix("HTTP/1."), let status = Int(words[1]) else {
      throw .unreadableAnswer("\(wire.place) is not an HTTP server; try https://")
    }
    var headers: [String: String] = [:]
    while case let line = try wire.line(), !line.isEmpty {
      let name = line.prefix { $0 != ":" }
      headers[name.lowercased()] = line[name.endIndex...].dropFirst().drop { $0 == " " }
        .lowercased()
    }
    isOver = headers["connection"] == "close" || words[0] == "HTTP/1.0"
    var response = Response(status: status, contentType: headers["content-type"] ?? "", body: [])
    guard hasBody, status != 204, status != 304 else { return response }
    if headers["transfer-encoding"] == "chunked" {
      response.body = try readChunks()
    } else if let size = headers["content-length"].flatMap({ Int($0) }) {
      response.body = try wire.take(size)
    } else {
      (response.body, isOver) = (try wire.rest(), true)
    }
    do throws(ContentCoding.Failure) {
      response.body = try ContentCoding.decode(
        response.body, as: headers["content-encoding"], sizeBytesMax: Self.bodySizeBytesMax)
    } catch { throw .unreadableAnswer(error.reason) }
    return response
  }

  private func readChunks() throws(EngineError) -> [UInt8] {
    var body: [UInt8] = []
    while true {
      guard let size = Int(try wire.line().prefix { $0 != ";" }, radix: 16) else {
        throw .unreadableAnswer("a chunk has no size")
      }
      if size == 0 { break }
      body += try wire.take(size)
      _ = try wire.line()
    }
    while try !wire.line().isEmpty {}
    return body
  }
}
