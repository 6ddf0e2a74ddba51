import EngineAPI

/// The head of an HTTP/1.1 request.
///
/// **Source:** RFC 9112.
package struct HTTPRequest: Equatable {
  /// The limit on the request line and all headers together.
  static let headSizeMax = 64 << 10

  package var method: String
  /// The path and query, still percent-encoded.
  package var target: String
  var isKeptAlive: Bool
  /// The headers, keyed by lowercase name.
  package var headers: [String: String] = [:]

  /// Parses the request line and headers, including the blank line after them.
  /// - Returns: nil if the head is incomplete.
  static func read(_ input: Span<UInt8>) throws(HTTPRefusal) -> (
    request: HTTPRequest, sizeBytes: Int
  )? {
    var lines: [String] = []
    var start = 0
    var index = 0
    while index < input.count {
      defer { index += 1 }
      guard input[index] == 0x0A else { continue }
      let end = index > start && input[index - 1] == 0x0D ? index - 1 : index
      let line = input.extracting(start..<end).withUnsafeBufferPointer {
        String(decoding: $0, as: UTF8.self)
      }
      start = index + 1
      if !line.isEmpty {
        lines.append(line)
      } else if !lines.isEmpty {
        return (try HTTPRequest(lines), start)
      }
    }
    guard input.count <= headSizeMax else { throw HTTPRefusal(400, "the headers are too large") }
    return nil
  }

  private init(_ lines: [String]) throws(HTTPRefusal) {
    let words = lines[0].split(separator: " ")
    guard words.count == 3, words[2].hasPrefix("HTTP/1.") else {
      throw HTTPRefusal(400, "invalid version format or request line")
    }
    (method, target) = (String(words[0]), String(words[1]))
    for line in lines.dropFirst() {
      guard let colon = line.firstIndex(of: ":"), colon > line.startIndex else {
        throw HTTPRefusal(400, "a header has no name")
      }
      let value = line[line.index(after: colon)...].drop { $0 == " " || $0 == "\t" }
      headers[line[..<colon].lowercased()] = String(value)
    }
    let connection = headers["connection"]?.lowercased()
    isKeptAlive = words[2] == "HTTP/1.1" ? connection != "close" : connection == "keep-alive"
  }

  /// The user name and password of HTTP Basic authentication (RFC 7617).
  package var credentials: (user: String, password: String)? {
    let words = headers["authorization"]?.split(separator: " ") ?? []
    guard words.count == 2, words[0].lowercased() == "basic",
      let bytes = Base64.bytes(of: String(words[1])),
      let colon = bytes.firstIndex(of: UInt8(ascii: ":"))
    else { return nil }
    return (
      String(decoding: bytes[..<colon], as: UTF8.self),
      String(decoding: bytes[(colon + 1)...], as: UTF8.self)
    )
  }

  /// The length of the body; nil if it uses chunked transfer encoding.
  func bodySizeBytes() throws(HTTPRefusal) -> Int? {
    if let encoding = headers["transfer-encoding"] {
      guard encoding.lowercased() == "chunked", headers["content-length"] == nil else {
        throw HTTPRefusal(400, "invalid or ambiguous body length")
      }
      return nil
    }
    guard let text = headers["content-length"] else { return 0 }
    guard let size = Int(text), size >= 0 else { throw HTTPRefusal(400, "invalid Content-Length") }
    return size
  }
}
