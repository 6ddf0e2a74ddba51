import EngineAPI
import SearchEngine
import Server
import Workbench

/// The server side of Elasticsearch's REST API.
struct RESTApplication: HTTPApplication {
  /// The media type that clients of version 8 and later accept, and expect in the response.
  private static let compatibleType = "application/vnd.elasticsearch+"

  /// Clients limit the number and the size of headers.
  private static let warningCountMax = 20

  func respond(
    to request: HTTPRequest, body: [UInt8], on connection: Connection,
    send: @escaping (HTTPResponse) -> Void
  ) {
    func finish(_ response: Response) { send(Self.framed(response, for: request)) }
    let session: ClientSession
    do throws(EngineError) {
      let login = request.credentials.map { Login($0.user) }
      try connection.client.useCopy(named: login?.user == Login.anyUser ? login?.copy : nil)
      session = try connection.client.session()
    } catch {
      return finish(Self.error(503, "unavailable", error.message))
    }
    do throws(EngineError) {
      var parsed = try RESTRequest(httpMethod: request.method, target: request.target, body: body)
      if !connection.serverAddress.isEmpty { parsed.serverAddress = connection.serverAddress }
      session.run(
        request: parsed,
        recordedAs: .text(Array("\(request.method) \(request.target)\n".utf8) + body)
      ) { send(Self.framed(Self.response(for: $0), for: request)) }
    } catch {
      // The message may quote the body, which the monitor does not check for passwords.
      session.noteRefusal(
        of: Array("\(request.method) \(request.target.prefix { $0 != "?" })".utf8),
        EngineError("400", .syntax, error.code))
      finish(Self.response(for: .failure(error)))
    }
  }

  func response(refusing request: HTTPRequest?, _ refusal: HTTPRefusal) -> HTTPResponse {
    let type =
      switch refusal.status {
      case 403: "security_exception"
      case 406: "status_exception"
      default: "illegal_argument_exception"
      }
    return Self.framed(Self.error(refusal.status, type, refusal.reason), for: request)
  }

  func disconnectRule(for request: HTTPRequest) -> DisconnectRule {
    let parsed = try? RESTRequest(httpMethod: request.method, target: request.target, body: [])
    return parsed?.isCanceledByDisconnect == true ? .cancel : .finish
  }

  /// The usual cause of each status that `\fault` may inject.
  private static let injectedErrorTypes = [
    409: "version_conflict_engine_exception", 429: "es_rejected_execution_exception",
    503: "unavailable_shards_exception",
  ]

  private static func response(for reply: ClientSession.StatementResult) -> Response {
    switch reply {
    case .success(.response(let response)): response
    case .success: error(500, "exception", "the request produced no response")
    case .failure(let failure) where failure.category == .device:
      error(500, "i_o_exception", failure.message)
    case .failure(let failure) where failure.category == .interrupted:
      error(400, "task_cancelled_exception", "task cancelled [by user request]")
    case .failure(let failure):
      if let status = Int(failure.code), (400...599).contains(status) {
        error(status, injectedErrorTypes[status] ?? "exception", failure.message)
      } else {
        error(400, failure.code, failure.message)
      }
    }
  }

  private static func error(_ status: Int, _ type: String, _ reason: String) -> Response {
    let cause: JSON = ["type": .string(type), "reason": .string(reason)]
    return Response(
      status: status,
      [
        "error": ["root_cause": [cause], "type": .string(type), "reason": .string(reason)],
        "status": .number(String(status)),
      ])
  }

  private static func framed(
    _ response: Response, for request: HTTPRequest?
  ) -> HTTPResponse {
    var type = response.contentType
    if response.isJSON, let accepted = request?.headers["accept"],
      accepted.hasPrefix(compatibleType)
    {
      type = String(accepted.prefix { $0 != "," })
    } else if response.isJSON {
      type = "application/json; charset=UTF-8"
    }
    // Elastic's clients reject a server that omits the first header.
    var headers = [("X-elastic-product", "Elasticsearch"), ("content-type", type)]
    for warning in response.warnings.prefix(warningCountMax) {
      // A setting's name comes from the client, and must not end the quoted text or the header.
      let text = warning.utf8.prefix(300).filter { 0x20..<0x7F ~= $0 && !"\"\\".utf8.contains($0) }
      headers.append(
        ("Warning", "299 Elasticsearch-7.10.2-loupe \"\(String(decoding: text, as: UTF8.self))\""))
    }
    return HTTPResponse(status: response.status, headers: headers, body: response.body)
  }
}
