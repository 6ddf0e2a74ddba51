import EngineAPI

/// Generates queue names, consumer tags, reply addresses and password salts.
///
/// Invariant: all of them come from one seeded sequence, so a replay generates the same ones.
struct NameGenerator {
  private var random: SeededRandom

  init(_ random: SeededRandom) { self.random = random }

  /// Generates a random name in RabbitMQ's format: the prefix, a hyphen and 22 characters.
  mutating func makeName(_ prefix: String) -> String {
    let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
    let drawn = (0..<22).map { _ in letters[random.below(letters.count)] }
    return prefix + "-" + String(decoding: drawn, as: UTF8.self)
  }

  mutating func makeSalt() -> [UInt8] { (0..<4).map { _ in UInt8(random.below(256)) } }
}
