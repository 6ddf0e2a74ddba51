import EngineAPI

/// A generator for each concern: one more draw in one of them moves nothing in the others, which
/// shrinking a schedule depends on.
package struct RandomStreams: Sendable {
  package var network: SeededRandom
  var disks: SeededRandom
  /// What clients ask for, and when.
  var clients: SeededRandom

  init(seed: UInt64) {
    network = Self.stream("network", seed)
    disks = Self.stream("disks", seed)
    clients = Self.stream("clients", seed)
  }

  static func stream(_ concern: String, _ seed: UInt64) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(concern, seed: seed))
  }

  /// The generator of one node.
  static func node(_ number: Int, _ seed: UInt64) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(UInt64(number), seed: seed ^ 0x6E6F_6465))
  }
}
