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
    variables: { host, port in
      [("RABBITMQ_MANAGEMENT_URL", "http://\(Service.address(host, port))")]
    }))

/// Passes the HTTP requests of one connection to the broker, which checks the credentials.
final class ManagementApplication: HTTPApplication {
  /// The data copies whose session is marked as remote; nil denotes the original data.
  private var markedCopies: Set<String?> = []

  func respond(
    to request: HTTPRequest, body: [UInt8], on connection: Connection,
    send: @escaping (HTTPResponse) -> Void
  ) {
    guard let (name, password) = request.credentials else {
      return send(Self.framed(.credentialsMissing))
    }
    func finish(_ result: ClientSession.StatementResult) {
      switch result {
      case .success(let outcome): send(Self.framed(ManagementResponse(outcome)))
      case .failure(let error):
        send(Self.framed(ManagementResponse(503, error: "unavailable", reason: error.message)))
      }
    }
    do throws(EngineError) {
      let user = try connection.client.selectData(forUser: name, password: password)
      let session = try connection.client.session()
      // Otherwise the session would get an implicit connection as `guest`.
      if !markedCopies.contains(connection.client.copyName) {
        _ = try session.runUnlisted(words: ["session.remote"])
        markedCopies.insert(connection.client.copyName)
      }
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

  private static func framed(_ response: ManagementResponse) -> HTTPResponse {
    let type = response.body.isEmpty ? [] : [(name: "content-type", value: "application/json")]
    return HTTPResponse(
      status: response.status, headers: response.headers + type, body: response.body)
  }
}
