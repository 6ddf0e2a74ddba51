/// The Bolt protocol version, negotiated in the handshake before the first message.
///
///     60 60 B0 17 │ 00 00 01 FF │ 00 08 08 05 │ 00 02 04 04 │ 00 00 00 03
///                                  5.8 to 5.0    4.4 to 4.2    3.0
///
/// **Source:** Neo4j documentation, "Bolt handshake".
struct BoltVersion: Equatable {
  static let sizeBytes = 20
  static let magic: [UInt8] = [0x60, 0x60, 0xB0, 0x17]
  /// The supported minor versions, by major version.
  private static let supported: [Int: ClosedRange<Int>] = [4: 4...4, 5: 0...4]

  var major: Int
  var minor: Int

  static func isHandshake(_ input: [UInt8]) -> Bool { input.starts(with: magic) }

  /// Chooses the highest supported version in the first acceptable proposal. Proposals are in the
  /// client's order of preference.
  init?(choosingFrom input: [UInt8]) {
    for start in stride(from: 4, to: Self.sizeBytes, by: 4) {
      let (range, minor, major) = (Int(input[start + 1]), Int(input[start + 2]), input[start + 3])
      guard let spoken = Self.supported[Int(major)] else { continue }
      let best = min(minor, spoken.upperBound)
      guard best >= max(spoken.lowerBound, minor - range) else { continue }
      (self.major, self.minor) = (Int(major), best)
      return
    }
    return nil
  }

  /// The server's handshake response.
  var bytes: [UInt8] { [0, 0, UInt8(minor), UInt8(major)] }

  /// Whether authentication uses a separate LOGON message, as it does from version 5.1 on.
  var hasLogon: Bool { major == 5 && minor > 0 }
}
