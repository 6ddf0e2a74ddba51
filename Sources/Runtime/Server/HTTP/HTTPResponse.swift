/// An HTTP/1.1 response.
package struct HTTPResponse {
  package var status: Int
  /// The headers, except those for the body's length and compression and for the connection.
  package var headers: [(name: String, value: String)]
  package var body: [UInt8]

  package init(status: Int, headers: [(name: String, value: String)], body: [UInt8]) {
    (self.status, self.headers, self.body) = (status, headers, body)
  }

  /// Appends the serialized response to `output`.
  /// - Parameter request: nil if it could not be parsed.
  func write(for request: HTTPRequest?, to output: inout [UInt8]) {
    let isHead = request?.method == "HEAD"
    var (head, body) = ("HTTP/1.1 \(status) \(reasonPhrase)\r\n", body)
    for (name, value) in headers { head += "\(name): \(value)\r\n" }
    let coding = request?.headers["accept-encoding"].flatMap(ContentCoding.init(accepted:))
    if let coding, !isHead, !body.isEmpty {
      body = coding.encode(body)
      head += "content-encoding: \(coding.rawValue)\r\n"
    }
    if status != 204 { head += "content-length: \(body.count)\r\n" }
    head += request?.isKeptAlive == true ? "\r\n" : "connection: close\r\n\r\n"
    output.append(contentsOf: head.utf8)
    if !isHead { output.append(contentsOf: body) }
  }

  private var reasonPhrase: String {
    switch status {
    case 200: "OK"
    case 201: "Created"
    case 204: "No Content"
    case 400: "Bad Request"
    case 401: "Unauthorized"
    case 403: "Forbidden"
    case 404: "Not Found"
    case 405: "Method Not Allowed"
    case 406: "Not Acceptable"
    case 408: "Request Timeout"
    case 409: "Conflict"
    case 413: "Request Entity Too Large"
    case 415: "Unsupported Media Type"
    case 429: "Too Many Requests"
    case 500: "Internal Server Error"
    case 503: "Service Unavailable"
    default: "Status"
    }
  }
}
