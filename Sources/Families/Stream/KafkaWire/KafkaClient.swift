import Digests
import EngineAPI
import RemoteClient
import StreamEngine
import TLS

/// The client side of Kafka's protocol. It routes each frame to the right broker; the stream family
/// encodes the contents.
///
/// **Source:** Kafka's protocol guide, "Headers" and "SASL Authentication Sequence".
final class KafkaClient: ProtocolClient {
  /// The API keys and versions of SaslHandshake and SaslAuthenticate.
  private static let handshake: [UInt8] = [0, 17, 0, 1]
  private static let authentication: [UInt8] = [0, 36, 0, 0]

  private let dialer: Dialer
  /// The connection to the bootstrap broker.
  let wire: Wire
  private var others: [ServerAddress.ServerEndpoint: Wire] = [:]
  let product = "Kafka"

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    wire = try dialer.dial { (wire) throws(EngineError) in try Self.logIn(wire, dialer) }
  }

  private static func logIn(_ wire: Wire, _ dialer: Dialer) throws(EngineError) {
    // Send ApiVersions, which a broker accepts before authentication.
    _ = try exchange([0, 18, 0, 0], [], over: wire, dialer)
    guard let user = dialer.address.user else { return }
    let mechanism = dialer.settings.mechanism ?? "PLAIN"
    var name: [UInt8] = []
    name.append(mechanism.utf8, sizedBy: Int16.self)
    guard try exchange(handshake, name, over: wire, dialer).starts(with: [0, 0]) else {
      throw EngineError(
        "UnsupportedSaslMechanismException", .usage, "the broker does not support \(mechanism)",
        hint: "?mechanism= is PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.")
    }
    let password = try dialer.password()
    guard mechanism.hasPrefix("SCRAM") else {
      _ = try authenticate(Array("\0\(user)\0\(password)".utf8), over: wire, dialer)
      return
    }
    let digest: Digest = mechanism.hasSuffix("512") ? .sha512 : .sha256
    var scram = SCRAM(digest, user: user, password: password, nonce: dialer.network.nonce())
    let challenge = try authenticate(scram.firstMessage, over: wire, dialer)
    let signature = try authenticate(try scram.proof(for: challenge), over: wire, dialer)
    try scram.check(signature)
  }

  /// - Returns: the broker's token.
  private static func authenticate(_ token: [UInt8], over wire: Wire, _ dialer: Dialer)
    throws(EngineError) -> [UInt8]
  {
    var fields: [UInt8] = []
    fields.append(token, sizedBy: Int32.self)
    let bytes = try exchange(authentication, fields, over: wire, dialer)
    guard let response = MessageFields(saslAuthenticateResponse: bytes) else {
      throw .malformedResponse("SaslAuthenticate response is truncated")
    }
    guard response.integer("error") == 0 else {
      throw EngineError("SaslAuthenticationException", .usage, response.text("message"))
    }
    return response.bytes("token")
  }

  /// - Parameter words: the broker (empty for any), the API key and version, and the fields.
  ///   Alternatively `pause` and the retry count, which backs off and returns whether to retry.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    if words.count == 2, words[0].text == "pause" {
      return .value(.boolean(try dialer.pause(afterRetries: Int(words[1].text) ?? 0)))
    }
    guard words.count == 3 else { throw .builtInOnly("this request") }
    return .reply(
      .bulk(try Self.exchange(words[1], words[2], over: try wire(to: words[0].text), dialer)))
  }

  private func wire(to broker: String) throws(EngineError) -> Wire {
    guard !broker.isEmpty,
      let endpoint = ServerAddress.ServerEndpoint(broker[...], defaultPort: wire.endpoint.port),
      endpoint != wire.endpoint
    else { return wire }
    // Brokers close idle connections, so check a cached one before reusing it.
    if let known = others[endpoint], (try? known.hasInput()) == false { return known }
    let made: Wire
    do throws(EngineError) {
      made = try dialer.dial(endpoint) { (wire) throws(EngineError) in try Self.logIn(wire, dialer)
      }
    } catch {
      guard error.category == .device else { throw error }
      // The request was not sent, so it can go to the broker that takes over.
      throw EngineError("BrokerNotAvailableException", .device, error.message, hint: error.hint)
    }
    others[endpoint] = made
    dialer.discover([endpoint])
    return made
  }

  /// Sends a request and reads its response. Only one is in flight, so the correlation ID is
  /// constant.
  private static func exchange(
    _ kind: [UInt8], _ fields: [UInt8], over wire: Wire, _ dialer: Dialer
  )
    throws(EngineError) -> [UInt8]
  {
    let number: [UInt8] = [0, 0, 0, 1]
    var request = kind + number
    request.append(
      (dialer.settings.clientName ?? "loupe").utf8.prefix(Int(Int16.max)), sizedBy: Int16.self)
    try wire.send(
      BigEndian.bytes(Int32(truncatingIfNeeded: request.count + fields.count)) + request + fields)
    let size = try wire.number(Int32.self)
    guard try wire.take(number.count) == number else {
      throw .malformedResponse("\(wire.endpoint) is no Kafka broker")
    }
    return try wire.take(size - number.count)
  }
}
