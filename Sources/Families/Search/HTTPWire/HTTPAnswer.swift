import EngineAPI

/// Answers as Elasticsearch sends them.
enum HTTPAnswer {
  /// What clients of version 8 and later ask for, and want to see again.
  private static let compatibleType = "application/vnd.elasticsearch+"

  static func error(_ status: Int, _ type: String, _ reason: String) -> Response {
    let cause: JSON = ["type": .string(type), "reason": .string(reason)]
    return Response(
      status: status,
      [
        "error": ["root_cause": [cause], "type": .string(type), "reason": .string(reason)],
        "status": .number(String(status)),
      ])
  }

  /// - Parameters:
  ///   - accepted: the types that the client takes.
  ///   - isHead: only the head is wanted.
  static func write(
    _ response: Response, accepted: String?, coding: ContentCoding?, isHead: Bool,
    isKeptAlive: Bool,
    to output: inout [UInt8]
  ) {
    var type = response.contentType
    if response.isJSON, let accepted, accepted.hasPrefix(compatibleType) {
      type = String(accepted.prefix { $0 != "," })
    } else if response.isJSON {
      type = "application/json; charset=UTF-8"
    }
    var (body, encoding) = (response.body, "")
    if let coding, !isHead, !body.isEmpty {
      (body, encoding) = (coding.encode(body), "content-encoding: \(coding.rawValue)\r\n")
    }
    // Without the second line the clients refuse the server.
    let head = """
      HTTP/1.1 \(response.status) \(reason(response.status))\r
      X-elastic-product: Elasticsearch\r
      content-type: \(type)\r
      \(encoding)content-length: \(body.count)\r
      \(isKeptAlive ? "" : "connection: close\r\n")\r

      """
    output.append(contentsOf: head.utf8)
    if !isHead { output.append(contentsOf: body) }
  }

  private static func reason(_ status: Int) -> String {
    switch status {
    case 200: "OK"
    case 201: "Created"
    case 400: "Bad Request"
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
