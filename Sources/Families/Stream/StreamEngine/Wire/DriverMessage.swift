import EngineAPI

/// One of the messages that Kafka's clients send: its fields, and what answers it.
struct DriverMessage: Sendable {
  /// Kafka's key of the message.
  var number: Int16
  var name: String
  var versions: ClosedRange<Int>
  /// From this version on it is flexible.
  var flexibleVersion = Int.max
  /// It mostly changes nothing, and then no journal has it.
  var isReading = false
  var availability = Availability.always
  var request: WireSchema
  var response: WireSchema
  var run: @Sendable (DriverCall) throws(EngineError) -> DriverAnswer

  /// Where ApiVersions lists a request. Elsewhere it gets `UNSUPPORTED_VERSION`.
  enum Availability { case always, cluster, never }

  func form(_ version: Int) -> WireForm {
    WireForm(version: version, isFlexible: version >= flexibleVersion)
  }
}

/// What comes of a message.
enum DriverAnswer: ExpressibleByDictionaryLiteral {
  case message(Value)
  /// The same, unless there is more to say within so many milliseconds.
  case provisional(Value, milliseconds: Int64)
  /// The client wants none.
  case none
  /// The client wants none, so closing its connection is the only way to report an error.
  case disconnect
  /// Others have to do something first.
  case waiting(DriverWait)
  /// It would change something, and may not: it is to be asked as a statement.
  case isChanging

  init(dictionaryLiteral elements: (String, Value)...) {
    self = .message(.document(elements.map { Value.Field($0.0, $0.1) }))
  }
}

struct DriverWait {
  /// Nil while it still has to wait.
  var attempt: () -> Value?
  /// The client has gone meanwhile.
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

/// All messages, by name.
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
