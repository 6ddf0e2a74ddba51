import EngineAPI

/// A message of Cassandra's native protocol.
///
///     version │ flags │ stream 2 │ opcode │ size 4 │ body
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 2.4.
struct CQLEnvelope {
  static let headerSizeBytes = 9
  static let bodySizeMax = 256 << 20
  static let versions: ClosedRange<UInt8> = 3...5

  enum Opcode: UInt8 {
    case error = 0x00
    case startup = 0x01
    case ready = 0x02
    case authenticate = 0x03
    case options = 0x05
    case supported = 0x06
    case query = 0x07
    case result = 0x08
    case prepare = 0x09
    case execute = 0x0A
    case register = 0x0B
    case event = 0x0C
    case batch = 0x0D
    case authChallenge = 0x0E
    case authResponse = 0x0F
    case authSuccess = 0x10

    /// The opcode's name in error messages.
    var name: String {
      switch self {
      case .authChallenge: "AUTH_CHALLENGE"
      case .authResponse: "AUTH_RESPONSE"
      case .authSuccess: "AUTH_SUCCESS"
      default: "\(self)".uppercased()
      }
    }
  }

  enum Flags {
    static let compressed: UInt8 = 0x01
    static let traced: UInt8 = 0x02
    static let payload: UInt8 = 0x04
    static let warned: UInt8 = 0x08
  }

  var version: UInt8
  var flags: UInt8
  var stream: UInt16
  var opcode: UInt8
  var body: [UInt8]

  /// Parses the first message in the input.
  /// - Returns: nil if the message is incomplete.
  static func read(_ input: Span<UInt8>) throws(CQLError) -> (CQLEnvelope, sizeBytes: Int)? {
    guard input.count >= 4 else { return nil }
    let version = input[0]
    let stream = UInt16(input[2]) << 8 | UInt16(input[3])
    guard version & 0x80 == 0 else {
      throw CQLError(
        "Wrong protocol direction, expected REQUEST, got RESPONSE", stream: stream,
        endsConnection: true)
    }
    guard versions.contains(version) else {
      // Drivers match this text and downgrade to an older protocol version.
      throw CQLError(
        "Invalid or unsupported protocol version (\(version));"
          + " supported versions are (\(versionNames.joined(separator: ", ")))",
        stream: stream, endsConnection: true, version: version > 5 ? 4 : 3)
    }
    guard input.count >= headerSizeBytes else { return nil }
    let size = (5..<headerSizeBytes).reduce(0) { $0 << 8 | Int(input[$1]) }
    guard size <= bodySizeMax else {
      throw CQLError(
        "Request is too big: length \(size) exceeds maximum allowed length \(bodySizeMax).",
        stream: stream, endsConnection: true)
    }
    let end = headerSizeBytes + size
    guard input.count >= end else { return nil }
    let body = input.extracting(headerSizeBytes..<end).withUnsafeBufferPointer { Array($0) }
    return (
      CQLEnvelope(version: version, flags: input[1], stream: stream, opcode: input[4], body: body),
      end
    )
  }

  static var versionNames: [String] { versions.map { "\($0)/v\($0)" } }

  /// The message, encoded as a response.
  var bytes: [UInt8] {
    var bytes = [version | 0x80, flags]
    bytes.reserveCapacity(Self.headerSizeBytes + body.count)
    bytes.append(bigEndian: stream)
    bytes.append(opcode)
    bytes.append(body, sizedBy: UInt32.self)
    return bytes
  }
}
