import EngineAPI
import RemoteClient
import Server

/// A minimal HTTP/1.1 client that supports what Elasticsearch's responses require.
///
/// **Source:** RFC 9112.
final class HTTPClient: ProtocolClient {
  /// The limit on a decompressed response.
  private static let bodySizeBytesMax = 1 << 30

  /// The retry limit after a gateway error, as in Elasticsearch's clients.
  private static let gatewayRetryCountMax = 3
  private static let readEndpoints: Set = ["_search", "_msearch", "_count", "_mget", "_field_caps"]
  /// Endpoints that can fail after doing part of their work, or that advance a cursor.
  private static let multistepEndpoints: Set = [
    "_reindex", "_update_by_query", "_delete_by_query", "scroll",
  ]

  private let dialer: Dialer
  private(set) var wire: Wire
  private(set) var product = "an HTTP server"
  /// Whether the connection cannot be reused, so that the next request must reconnect.
  private var needsReconnect = false
  /// The delay from the last response's `Retry-After` header.
  private var retryAfterSeconds = 0

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    wire = try dialer.dial { _ in }
    wire.waitLimitMilliseconds = dialer.timeoutMilliseconds
    let greeting = try response(to: "GET", "/", type: "", body: [])
    wire.waitLimitMilliseconds = dialer.settings.responseTimeoutMilliseconds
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

  /// - Parameter words: the method, target, content type and body.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    guard words.count == 4 else { throw .builtInOnly("this request") }
    let target = words[1].text
    let parts = target.split { "/?&".contains($0) }
    let retriable = Self.retriableStatuses(words[0].text, target)
    var retryCount = 0
    var response: Response
    while true {
      response = try self.response(to: words[0].text, target, type: words[2].text, body: words[3])
      guard retriable.contains(response.status),
        response.status == 429 || retryCount < Self.gatewayRetryCountMax,
        try dialer.pause(afterRetries: retryCount, atLeastMilliseconds: 1000 * retryAfterSeconds)
      else { break }
      retryCount += 1
      // Another node may be able to serve the request.
      dialer.demote(wire.endpoint)
      // The server may have closed the idle connection during the pause.
      needsReconnect =
        needsReconnect || dialer.address.endpoints.count > 1 || (try? wire.hasInput()) != false
    }
    // `_source` returns a stored document, whose fields must not be mistaken for failure reports.
    guard !parts.contains("_source") else { return .response(response) }
    if !parts.contains("allow_partial_search_results=true"), let error = response.partialFailure {
      throw error
    }
    return .response(response)
  }

  /// The statuses after which repeating a request cannot apply anything twice. 429 means that the
  /// server has rejected the request; after 502, 503 or 504, its outcome is unknown.
  private static func retriableStatuses(_ method: String, _ target: String) -> [Int] {
    let path = target.prefix { $0 != "?" }.split(separator: "/").map(String.init)
    if path.contains(where: multistepEndpoints.contains) { return [] }
    let isRead =
      method == "GET" || method == "HEAD"
      || method == "POST" && path.count <= 2 && readEndpoints.contains(path.last ?? "")
    return isRead ? [429, 502, 503, 504] : [429]
  }

  private func response(to method: String, _ target: String, type: String, body: [UInt8])
    throws(EngineError) -> Response
  {
    if needsReconnect { wire = try dialer.dial { _ in } }
    let address = dialer.address
    let prefix = address.path.split(separator: "/").map { "/\($0)" }.joined()
    var head = [
      "\(method) \(prefix)\(target) HTTP/1.1", "Host: \(wire.endpoint)", "User-Agent: loupe",
      "Accept-Encoding: gzip, deflate", "Content-Length: \(body.count)",
    ]
    if let name = dialer.settings.clientName { head.append("X-Opaque-Id: \(name)") }
    if !body.isEmpty { head.append("Content-Type: \(type)") }
    if let key = dialer.settings.apiKey {
      head.append("Authorization: ApiKey \(key)")
    } else if let user = address.user {
      let both = Array("\(user):\(try dialer.password())".utf8)
      head.append("Authorization: Basic \(Base64.text(of: both))")
    }
    // Strip control characters, because an embedded line break would start another header.
    try wire.send(
      head.flatMap { $0.utf8.filter { $0 >= 0x20 } + [0x0D, 0x0A] } + [0x0D, 0x0A] + body)
    return try readResponse(hasBody: method != "HEAD")
  }

  private func readResponse(hasBody: Bool) throws(EngineError) -> Response {
    let words = try wire.line().split(separator: " ")
    guard words.count > 1, words[0].hasPrefix("HTTP/1."), let status = Int(words[1]) else {
      throw .malformedResponse("\(wire.endpoint) is not an HTTP server; try https://")
    }
    var headers: [String: String] = [:]
    while case let line = try wire.line(), !line.isEmpty {
      let name = line.prefix { $0 != ":" }
      let value = line[name.endIndex...].dropFirst().drop { $0 == " " }
      headers[name.lowercased()] = value.lowercased()
      if name.lowercased() == "warning" { Self.warnings(in: value).forEach(dialer.warn) }
    }
    retryAfterSeconds = headers["retry-after"].flatMap { UInt32($0) }.map { Int($0) } ?? 0
    needsReconnect = headers["connection"] == "close" || words[0] == "HTTP/1.0"
    var response = Response(status: status, contentType: headers["content-type"] ?? "", body: [])
    guard hasBody, status != 204, status != 304 else { return response }
    if headers["transfer-encoding"] == "chunked" {
      response.body = try readChunks()
    } else if let size = headers["content-length"].flatMap({ Int($0) }) {
      response.body = try wire.take(size)
    } else {
      (response.body, needsReconnect) = (try wire.readToEnd(), true)
    }
    do throws(ContentCoding.Failure) {
      response.body = try ContentCoding.decode(
        response.body, as: headers["content-encoding"], sizeBytesMax: Self.bodySizeBytesMax)
    } catch { throw .malformedResponse(error.reason) }
    return response
  }

  /// The texts of a `Warning` header, which lists `299 AGENT "TEXT" ["DATE"]` with commas.
  static func warnings(in header: Substring) -> [String] {
    var (texts, rest, expectsText) = ([String](), header, true)
    while let character = rest.popFirst() {
      if character == "," { expectsText = true }
      guard character == "\"" else { continue }
      var text = ""
      while let next = rest.popFirst(), next != "\"" {
        text.append(next == "\\" ? rest.popFirst() ?? next : next)
      }
      if expectsText { texts.append(text) }
      expectsText = false
    }
    return texts.isEmpty ? [String(header)] : texts
  }

  private func readChunks() throws(EngineError) -> [UInt8] {
    var body: [UInt8] = []
    while true {
      guard let size = Int(try wire.line().prefix { $0 != ";" }, radix: 16) else {
        throw .malformedResponse("a chunk has no size")
      }
      if size == 0 { break }
      body += try wire.take(size)
      _ = try wire.line()
    }
    while try !wire.line().isEmpty {}
    return body
  }
}
