import EngineAPI

/// Independent random generators, one per subsystem. An extra draw from one does not affect the
/// others, which schedule shrinking relies on.
package struct RandomStreams: Sendable {
  package var network: SeededRandom
  var disks: SeededRandom
  /// Determines the content and timing of client requests.
  var clients: SeededRandom

  init(seed: UInt64) {
    network = Self.stream("network", seed)
    disks = Self.stream("disks", seed)
    clients = Self.stream("clients", seed)
  }

  static func stream(_ concern: String, _ seed: UInt64) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(concern, seed: seed))
  }

  /// Creates the random generator of one node.
  static func node(_ number: Int, _ seed: UInt64) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(UInt64(number), seed: seed ^ 0x6E6F_6465))
  }
}
