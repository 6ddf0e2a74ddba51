import EngineAPI
import Digests

/// The client side of SCRAM authentication, which never sends the password over the network.
///
///     firstMessage ─► server ─► challenge ─► proof(for:) ─► server ─► signature ─► check(_:)
///
/// **Source:** RFC 5802. The caller applies SASLprep to the password if its protocol does.
public struct SCRAM {
  /// Ties the login to the TLS connection, so that a proxy cannot relay it.
  public enum ChannelBinding {
    case unused
    /// The client would use it, but the server has not offered it.
    case notOffered
    /// The hash of the server's certificate.
    case serverEndPoint([UInt8])
  }

  /// The maximum iteration count. A higher one would keep the client busy for minutes.
  private static let roundsMax: Int32 = 10_000_000

  private let digest: Digest
  private let password: String
  private let nonce: String
  private let firstMessageBare: String
  private let header: String
  private let bindingData: [UInt8]
  private var signature: [UInt8]?

  /// Starts an authentication exchange.
  /// - Parameter nonce: must be random and contain no comma.
  public init(
    _ digest: Digest, user: String, password: String, nonce: String,
    binding: ChannelBinding = .unused
  ) {
    switch binding {
    case .unused: (header, bindingData) = ("n,,", [])
    case .notOffered: (header, bindingData) = ("y,,", [])
    case .serverEndPoint(let hash): (header, bindingData) = ("p=tls-server-end-point,,", hash)
    }
    (self.digest, self.password, self.nonce) = (digest, password, nonce)
    let name = user.map { $0 == "=" ? "=3D" : $0 == "," ? "=2C" : String($0) }.joined()
    firstMessageBare = "n=\(name),r=\(nonce)"
  }

  /// The client-first message.
  public var firstMessage: [UInt8] { Array((header + firstMessageBare).utf8) }

  /// Computes the client-final message from the server-first message.
  public mutating func proof(for challenge: [UInt8]) throws(EngineError) -> [UInt8] {
    let text = String(decoding: challenge, as: UTF8.self)
    guard let both = Self.attribute("r", in: text), both.hasPrefix(nonce),
      let salt = Self.attribute("s", in: text).flatMap(Base64.bytes(of:)),
      let rounds = Self.attribute("i", in: text).flatMap({ Int32($0) }),
      (1...Self.roundsMax).contains(rounds)
    else { throw .malformedResponse("invalid SCRAM challenge") }
    let keys = SCRAMKeys(digest, password: password, salt: salt, rounds: Int(rounds))
    let finalWithoutProof = "c=\(Base64.text(of: Array(header.utf8) + bindingData)),r=\(both)"
    let authMessage = Array("\(firstMessageBare),\(text),\(finalWithoutProof)".utf8)
    let mask = digest.hmac(authMessage, key: keys.storedKey)
    signature = digest.hmac(authMessage, key: keys.serverKey)
    let proof: [UInt8] = zip(keys.clientKey, mask).map { $0 ^ $1 }
    return Array("\(finalWithoutProof),p=\(Base64.text(of: proof))".utf8)
  }

  /// Verifies the server-final message.
  /// - Throws: unless its signature proves that the server also knows the password.
  public func check(_ message: [UInt8]) throws(EngineError) {
    let given = Self.attribute("v", in: String(decoding: message, as: UTF8.self))
    guard let signature, given.flatMap(Base64.bytes(of:)) == signature else {
      throw EngineError("connection", .device, "the server's SCRAM signature is invalid")
    }
  }

  private static func attribute(_ name: String, in text: String) -> String? {
    text.split(separator: ",").first { $0.hasPrefix(name + "=") }.map { String($0.dropFirst(2)) }
  }
}
