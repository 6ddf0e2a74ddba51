import Digests
import EngineAPI
import SQLSyntax
import TLS

/// The server's side of password authentication, by the method that a role's verifier allows.
///
///     SCRAM   AuthenticationSASL ─► SASLInitialResponse ─► Continue ─► SASLResponse ─► Final
///     MD5     AuthenticationMD5Password ─► PasswordMessage
///
/// **Source:** PostgreSQL 15, manual, "Start-up" and "SASL Authentication".
struct PasswordExchange {
  /// The state of the exchange after a client message.
  enum Progress { case continues, accepted, rejected }

  let verifier: String
  private let nonce: [UInt8]
  /// Nil for an MD5 verifier.
  private var scram: SCRAMServer?

  /// Sends the authentication request.
  /// - Parameter nonce: at least 18 bytes that the client cannot predict.
  init(verifier: String, nonce: [UInt8], output: inout [UInt8]) {
    (self.verifier, self.nonce) = (verifier, nonce)
    scram = SCRAMServer(verifier: verifier)
    if scram == nil {
      Self.write(5, Array(nonce.prefix(4)), to: &output)
    } else {
      Self.write(10, Array(SCRAMServer.mechanism.utf8) + [0, 0], to: &output)
    }
  }

  /// - Parameter body: the body of a password message (type `p`).
  mutating func receive(_ body: [UInt8], output: inout [UInt8]) throws(EngineError) -> Progress {
    var reader = MessageReader(body)
    guard let server = scram else {
      let hash = Digest.md5.hash(Array(verifier.utf8.dropFirst(3)) + nonce.prefix(4))
      return try reader.text() == "md5" + Hexadecimal.text(of: hash) ? .accepted : .rejected
    }
    if server.hasChallenged {
      guard let signature = server.signature(for: body) else { return .rejected }
      Self.write(12, signature, to: &output)
      return .accepted
    }
    guard try reader.text() == SCRAMServer.mechanism else {
      throw EngineError(
        .protocolViolation, .usage, "client selected an invalid SASL authentication mechanism")
    }
    let size = Int(try reader.integer(Int32.self))
    let (first, text) = (Array(try reader.take(size)), Base64.text(of: Array(nonce.prefix(18))))
    guard let challenge = scram?.challenge(for: first, nonce: text) else {
      throw EngineError(.protocolViolation, .usage, "malformed SCRAM message")
    }
    Self.write(11, challenge, to: &output)
    return .continues
  }

  private static func write(_ code: Int32, _ data: [UInt8], to output: inout [UInt8]) {
    MessageWriter.write("R", to: &output) { body in
      body.append(bigEndian: code)
      body += data
    }
  }
}
