import EngineAPI

/// A management API response, passed from the engine to the HTTP port as a record.
package struct ManagementResponse {
  package let status: Int
  package private(set) var headers: [(name: String, value: String)] = []
  /// JSON, or empty.
  package private(set) var body: [UInt8] = []

  init(_ status: Int, _ json: JSON? = nil, headers: [(name: String, value: String)] = []) {
    (self.status, self.headers) = (status, headers)
    if let json { body = Array(json.serialized().utf8) }
  }

  package init(_ status: Int, error: String, reason: String) {
    self.init(status, ["error": .string(error), "reason": .string(reason)])
  }

  /// The response to a successful `PUT`.
  init(isNew: Bool) { self.init(isNew ? 201 : 204) }

  package init(_ outcome: Outcome) {
    guard case .records(let records) = outcome, let record = records.first,
      case .int32(let status)? = record[field: "status"]
    else {
      // A cluster replaces the outcome if a queue on another node rejects the message.
      self = Self.rejectedMessage
      return
    }
    self.init(
      Int(status), headers: record.fields.dropFirst().map { ($0.name, record.text($0.name)) })
    body = record.payload ?? []
  }

  var outcome: Outcome {
    let fields = headers.map { Value.Field($0.name, .text($0.value)) }
    return .records([Record([Value.Field("status", .int32(Int32(status)))] + fields, payload: body)]
    )
  }

  static let noContent = ManagementResponse(204)
  static let rejectedMessage = ManagementResponse(
    400, error: "bad_request",
    reason: "rejected Unable to publish message. Check queue limits.")

  private static let challenge = [
    (name: "www-authenticate", value: "Basic realm=\"RabbitMQ Management\"")
  ]
  package static let credentialsMissing = ManagementResponse(401, headers: challenge)
  static let loginFailed = ManagementResponse(
    401, ["error": "not_authorized", "reason": "Login failed"], headers: challenge)

  /// The response for an error of the broker or of the API.
  /// - Returns: nil for an error that the host must see, such as a disk failure or an interrupt.
  init?(_ error: EngineError) {
    let code = Int(error.code).flatMap(ReplyCode.init)
    let reason = String(error.message.dropFirst(code.map { $0.name.count + " - ".count } ?? 0))
    switch (code, error.code) {
    case _ where error.category == .device: return nil
    case (.accessRefused, _), (.notAllowed, _):
      self.init(401, error: "not_authorised", reason: "Access refused.")
    case (.notFound, _), (_, "not_found"): self.init(404, error: "not_found", reason: reason)
    case (.internalError, _): self.init(500, error: "Internal Server Error", reason: reason)
    case (_, EngineError.objectNotFound.code): self.init(404, error: error.code, reason: reason)
    case (_, "not_authorised"): self.init(401, error: error.code, reason: reason)
    case (_, "page_out_of_range"): self.init(400, error: error.code, reason: reason)
    case (.some, _), (_, "usage"), (_, "unsupported"), (_, ControlTool.name):
      self.init(400, error: "bad_request", reason: reason)
    default: return nil
    }
  }
}

extension EngineError {
  static let objectNotFound = EngineError("Object Not Found", .reference, "Not Found")

  static func notAuthorized(_ reason: String) -> EngineError {
    EngineError("not_authorised", .constraint, reason)
  }
}
