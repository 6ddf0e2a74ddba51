import EngineAPI
import QueueEngine
import Server
import Workbench

/// The port of RabbitMQ's management HTTP API.
public let managementService = AuxiliaryService(
  name: "queue-management", title: "queue management API",
  service: Service(
    family: "queue", protocolName: "HTTP", port: 15672,
    makeHandler: { HTTPHandler($0, serving: ManagementApplication()) },
    variables: { host, port in [("RABBITMQ_MANAGEMENT_URL", "http://\(host):\(port)")] }))

/// Passes the HTTP requests of one connection to the broker, which checks the credentials.
final class ManagementApplication: HTTPApplication {
  private var isSessionMarked = false

  func respond(
    to request: HTTPRequest, body: [UInt8], on connection: Connection,
    send: @escaping (HTTPResponse) -> Void
  ) {
    guard let (user, password) = Self.credentials(of: request) else {
      return send(Self.framed(.credentialsMissing))
    }
    func finish(_ result: ClientSession.Answer) {
      switch result {
      case .success(let outcome): send(Self.framed(ManagementResponse(outcome)))
      case .failure(let error):
        send(Self.framed(ManagementResponse(503, error: "unavailable", reason: error.message)))
      }
    }
    do throws(EngineError) {
      let session = try connection.client.session()
      // Otherwise the session would get an implicit connection as `guest`.
      if !isSessionMarked { _ = try session.runUnlisted(words: ["session.remote"]) }
      isSessionMarked = true
      session.run(
        request: ManagementRequest(
          method: request.method, target: request.target, user: user, password: password,
          body: body), then: finish)
    } catch { finish(.failure(error)) }
  }

  func response(refusing request: HTTPRequest?, _ refusal: HTTPRefusal) -> HTTPResponse {
    let error = refusal.status == 403 ? "forbidden" : "bad_request"
    let advice = refusal.status == 406 ? "; send Content-Type: application/json" : ""
    return Self.framed(
      ManagementResponse(refusal.status, error: error, reason: refusal.reason + advice))
  }

  /// Parses HTTP Basic authentication (RFC 7617).
  private static func credentials(of request: HTTPRequest) -> (user: String, password: String)? {
    let words = request.headers["authorization"]?.split(separator: " ") ?? []
    guard words.count == 2, words[0].lowercased() == "basic",
      let bytes = Base64.bytes(of: String(words[1])),
      let colon = bytes.firstIndex(of: UInt8(ascii: ":"))
    else { return nil }
    return (
      String(decoding: bytes[..<colon], as: UTF8.self),
      String(decoding: bytes[(colon + 1)...], as: UTF8.self)
    )
  }

  private static func framed(_ response: ManagementResponse) -> HTTPResponse {
    let type = response.body.isEmpty ? [] : [(name: "content-type", value: "application/json")]
    return HTTPResponse(
      status: response.status, headers: response.headers + type, body: response.body)
  }
}
