import EngineAPI
import Digests

/// The server's side of SCRAM. It needs only a verifier, not the password.
///
///     client-first ─► challenge(for:) ─► client ─► client-final ─► signature(for:) ─► client
///
/// **Source:** RFC 5802 and RFC 7677. **Differs:** channel binding is not offered.
public struct SCRAMServer {
  /// The name of the SASL mechanism.
  public static let mechanism = "SCRAM-SHA-256"

  private let digest: Digest
  private let iterations: String
  private let salt: String
  private let storedKey: [UInt8]
  private let serverKey: [UInt8]
  /// The first two messages, which both sides sign.
  private var transcript = ""
  /// How the client's final message must begin; nil before the challenge.
  private var expectedPrefix: String?

  /// - Parameter verifier: `SCRAM-SHA-256$iterations:salt$StoredKey:ServerKey`, as in RFC 5803.
  public init?(verifier: String) {
    let parts = verifier.split { $0 == ":" || $0 == "$" }.map(String.init)
    guard parts.count == 5, parts[0] == Self.mechanism, let storedKey = Base64.bytes(of: parts[3]),
      let serverKey = Base64.bytes(of: parts[4])
    else { return nil }
    self.init(
      .sha256, iterations: parts[1], salt: parts[2], storedKey: storedKey, serverKey: serverKey)
  }

  /// - Parameter salt: in Base64.
  public init(
    _ digest: Digest, iterations: String, salt: String, storedKey: [UInt8], serverKey: [UInt8]
  ) {
    (self.digest, self.iterations, self.salt) = (digest, iterations, salt)
    (self.storedKey, self.serverKey) = (storedKey, serverKey)
  }

  /// The user name in a client's first message; nil if that is malformed.
  public static func user(in message: [UInt8]) -> String? {
    let parts = attributes(of: message)
    guard parts.count >= 4, parts[2].hasPrefix("n=") else { return nil }
    let pieces = parts[2].dropFirst(2).split(separator: "=", omittingEmptySubsequences: false)
    return pieces.dropFirst().reduce(String(pieces[0])) { name, piece in
      name + (piece.hasPrefix("2C") ? "," : "=") + piece.dropFirst(2)
    }
  }

  /// Whether the challenge has been sent.
  public var hasChallenged: Bool { expectedPrefix != nil }

  /// The reply to the client's first message; nil if that is malformed.
  /// - Parameter nonce: unpredictable, and without a comma.
  public mutating func challenge(for message: [UInt8], nonce: String) -> [UInt8]? {
    let parts = Self.attributes(of: message)
    guard parts.count >= 4, ["n", "y"].contains(parts[0]), parts[1].isEmpty,
      parts[2].hasPrefix("n="), parts[3].hasPrefix("r=")
    else { return nil }
    let challenge = "\(parts[3])\(nonce),s=\(salt),i=\(iterations)"
    transcript = (parts[2...] + [challenge]).joined(separator: ",")
    expectedPrefix = "c=\(Base64.text(of: Array("\(parts[0]),,".utf8))),\(parts[3])\(nonce),"
    return Array(challenge.utf8)
  }

  /// The reply to the client's final message; nil unless that proves knowledge of the password.
  public func signature(for message: [UInt8]) -> [UInt8]? {
    let parts = Self.attributes(of: message)
    guard let expectedPrefix, message.starts(with: expectedPrefix.utf8), let last = parts.last,
      last.hasPrefix("p="), let proof = Base64.bytes(of: String(last.dropFirst(2))),
      proof.count == storedKey.count
    else { return nil }
    let signed = Array(([transcript] + parts.dropLast()).joined(separator: ",").utf8)
    let mask = digest.hmac(signed, key: storedKey)
    guard digest.hash(zip(proof, mask).map { $0 ^ $1 }) == storedKey else { return nil }
    return Array("v=\(Base64.text(of: digest.hmac(signed, key: serverKey)))".utf8)
  }

  private static func attributes(of message: [UInt8]) -> [String] {
    message.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
