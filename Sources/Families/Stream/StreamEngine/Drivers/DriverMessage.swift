import EngineAPI

/// One API of Kafka's protocol: its request and response schemas and its handler.
struct DriverMessage: Sendable {
  /// The API key.
  var number: Int16
  var name: String
  var versions: ClosedRange<Int>
  /// The first flexible version (KIP-482).
  var flexibleVersion = Int.max
  /// Whether the request is usually read-only, in which case it is not journaled.
  var isUsuallyReadOnly = false
  var availability = Availability.always
  var request: WireSchema
  var response: WireSchema
  var run: @Sendable (DriverCall) throws(EngineError) -> DriverResponse

  /// The deployments in which ApiVersions lists the API. Elsewhere it gets `UNSUPPORTED_VERSION`.
  enum Availability { case always, cluster, never }

  func form(_ version: Int) -> WireForm {
    WireForm(version: version, isFlexible: version >= flexibleVersion)
  }
}

/// The result of handling a request.
enum DriverResponse: ExpressibleByDictionaryLiteral {
  case message(Value)
  /// A response to send unless a better one becomes available within the given time.
  case provisional(Value, milliseconds: Int64)
  /// The client expects no response.
  case none
  /// The client expects no response, so closing its connection is the only way to report an error.
  case disconnect
  /// The response is deferred until other clients have acted.
  case waiting(DriverWait)
  /// The request was only peeked at but needs to change state, so it must be rerun as a statement.
  case needsStatement

  init(dictionaryLiteral elements: (String, Value)...) {
    self = .message(.document(elements.map { Value.Field($0.0, $0.1) }))
  }
}

struct DriverWait {
  /// Tries to build the response; returns nil while the request must keep waiting.
  var attempt: () -> Value?
  /// Called if the client disconnects while waiting.
  var cancel: () -> Void = {}
}

extension MessageFields {
  /// Decodes the response to a version 0 SaslAuthenticate request; nil if it is malformed.
  package init?(saslAuthenticateResponse bytes: [UInt8]) {
    var reader = MessageReader(bytes[...], WireForm(version: 0))
    guard let schema = DriverMessages.find("SaslAuthenticate")?.response,
      let fields = try? reader.message(schema)
    else { return nil }
    self = fields
  }
}

/// All APIs of the protocol, with lookup by name.
enum DriverMessages {
  static let all: [DriverMessage] = [
    ProduceMessages.all, FetchMessages.all, GroupMessages.all, OffsetMessages.all,
    TransactionMessages.all, TopicMessages.all, ConfigurationMessages.all, ClusterMessages.all,
    ReplicationMessages.all, LogMessages.all, SecurityMessages.all, UnsupportedMessages.all,
  ].flatMap { $0 }.sorted { $0.number < $1.number }

  private static let byName = Dictionary(
    all.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })

  static func find(_ name: String) -> DriverMessage? { byName[name] }
}
