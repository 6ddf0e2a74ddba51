import EngineAPI

/// A Kafka client's request, decoded by the schema of its API and version.
///
///     frame    size 4 │ API key 2 │ version 2 │ correlation ID 4 │ client ID │ body
///     stored   Fetch/11 │ body │ client ID ∅ client host ∅ server address
///
/// **Source:** Kafka's protocol guide, "Request Header".
package struct KafkaRequest: Request {
  let message: DriverMessage
  private(set) var version: Int
  package private(set) var fields = MessageFields(.null)
  package let clientID: String
  let clientHost: String
  /// The address at which the client reached the server.
  let serverAddress: String
  private var body: [UInt8]

  /// - Parameter frame: the request bytes without the size prefix.
  /// - Throws: for an unknown API or a malformed request.
  package static func decode(_ frame: [UInt8], clientHost: String, serverAddress: String)
    throws(EngineError) -> (request: KafkaRequest, correlationID: Int32)
  {
    var reader = MessageReader(frame[...], WireForm(version: 0))
    guard let header = try? reader.message(headerSchema),
      let message = DriverMessages.all.first(where: { Int64($0.number) == header.integer("key") })
    else { throw .kafka("InvalidRequestException", .syntax, "invalid request header") }
    let request = try KafkaRequest(
      message, version: Int(header.integer("version")), body: Array(reader.rest),
      context: [header.text("client"), clientHost, serverAddress])
    return (request, Int32(truncatingIfNeeded: header.integer("correlation")))
  }

  private static let headerSchema = WireSchema("key:i2 version:i2 correlation:i4 client:s?")

  /// - Returns: nil for the words of a prompt command.
  package init?(storedWords words: [[UInt8]]) throws(EngineError) {
    guard words.count >= 3, let slash = words[0].lastIndex(of: UInt8(ascii: "/")),
      let message = DriverMessages.find(String(decoding: words[0][..<slash], as: UTF8.self)),
      let version = Int(String(decoding: words[0][(slash + 1)...], as: UTF8.self))
    else { return nil }
    let context = words[2].split(separator: 0, omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
    try self.init(message, version: version, body: words[1], context: context + ["", ""])
  }

  private init(_ message: DriverMessage, version: Int, body: [UInt8], context: [String])
    throws(EngineError)
  {
    (self.message, self.version, self.body) = (message, version, body)
    (clientID, clientHost, serverAddress) = (context[0], context[1], context[2])
    guard !hasKnownVersion else {
      fields = try decoded(body, message.request)
      return
    }
    // A newer version often has the same fields, so try to decode them and list the topics in the
    // error response.
    if !isAPIVersions, let found = try? decoded(body, message.request) { fields = found }
  }

  /// The name of the API, such as `Produce`.
  package var name: String { message.name }
  package var hasKnownVersion: Bool { message.versions.contains(version) }
  /// The encoding of the response. An unknown version is rejected in the nearest known one, except
  /// that ApiVersions uses version 0, which every client can read.
  var form: WireForm {
    if hasKnownVersion { return message.form(version) }
    return message.form(isAPIVersions || version < 0 ? 0 : message.versions.upperBound)
  }

  private var isAPIVersions: Bool { message.number == ClusterMessages.apiVersionsNumber }

  /// False for a produce request with `acks=0`, even if it fails.
  package var expectsResponse: Bool { name != "Produce" || fields.value["acks"] != .int64(0) }

  /// Whether it is a successful version 0 SaslHandshake, which a bare SASL token follows.
  package var precedesRawToken: Bool {
    version == 0 && name == "SaslHandshake"
      && fields.text("mechanism") == SecurityMessages.mechanism
  }

  package var summary: RequestSummary {
    RequestSummary(operation: name, targets: fields.list("topics").compactMap(\.name))
  }

  /// Returns the request with a name added for each topic that it refers to by ID. Its stored form
  /// does not change.
  package func namingTopics(in directory: @autoclosure () -> (any TopicDirectory)?) -> KafkaRequest
  {
    let topics = fields.list("topics")
    guard topics.contains(where: { $0.topicID != nil }), let directory = directory() else {
      return self
    }
    let named = topics.map { topic -> Value in
      guard topic.name == nil, let name = topic.topicID.flatMap(directory.topicName) else {
        return topic.value
      }
      return topic.replacing([.init("name", .text(name))]).value
    }
    var copy = self
    copy.fields = fields.replacing([.init("topics", .array(named))])
    return copy
  }

  package var storedWords: [[UInt8]] {
    let context = [clientID, clientHost, serverAddress].joined(separator: "\0")
    return [Array("\(name)/\(version)".utf8), body, Array(context.utf8)]
  }

  /// Returns a copy with some fields replaced, and optionally with another version.
  package func replacing(_ changes: [Value.Field], version: Int? = nil) -> KafkaRequest {
    var copy = self
    copy.version = version ?? self.version
    copy.fields = fields.replacing(changes)
    var writer = MessageWriter(copy.form)
    if copy.form.isFlexible { writer.writeNoTags() }
    writer.write(copy.fields.value, message.request)
    copy.body = writer.bytes
    return copy
  }

  // Response encoding, starting after the correlation ID.

  /// - Parameter error: fills each error field that `response` leaves out.
  package func encoded(_ response: Value, error: EngineError? = nil) -> [UInt8] {
    var writer = MessageWriter(form, errorCode: error.map(DriverError.code) ?? 0)
    // An ApiVersions response has the old header, which every client can read.
    if form.isFlexible, !isAPIVersions { writer.writeNoTags() }
    writer.write(response, message.response)
    return writer.bytes
  }

  /// The outcome that makes the server close the connection instead of responding.
  static var disconnect: Outcome { .reply(.integer(0)) }

  /// The response that fails every topic and partition of the request with one error.
  package func errorResponse(_ error: EngineError) -> Outcome {
    guard expectsResponse else { return .reply(.nothing) }
    let response =
      if isAPIVersions {
        ClusterMessages.versions(isCluster: false)
      } else if fields.value == .null {
        message.response.errorCarrier
      } else {
        fields.value
      }
    return .reply(.bulk(encoded(response, error: error)))
  }

  /// The response to a request version that the server does not support.
  package var unsupportedVersionResponse: Outcome {
    errorResponse(.unsupportedVersion("\(name) has no version \(version)"))
  }

  package func decoded(response: [UInt8]) throws(EngineError) -> MessageFields {
    try decoded(response, message.response)
  }

  private func decoded(_ bytes: [UInt8], _ schema: WireSchema) throws(EngineError) -> MessageFields
  {
    var reader = MessageReader(bytes[...], form)
    do throws(MessageReader.MalformedError) {
      if form.isFlexible { try reader.skipTags() }
      return try reader.message(schema)
    } catch { throw .kafka("InvalidRequestException", .syntax, "\(name) can't be read") }
  }
}
