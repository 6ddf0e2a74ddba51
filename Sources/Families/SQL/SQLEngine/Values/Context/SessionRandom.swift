import EngineAPI

/// A session's random number generators.
///
/// As in PostgreSQL, `setseed()` makes `random()` repeatable, but not UUIDs, salts or random bytes.
/// Until it is called, one generator serves them all. A shard relies on that when it executes a
/// decided transaction again, whose statements an earlier release has stored.
struct SessionRandom {
  var primary: SeededRandom
  /// The generator that `setseed()` started.
  var repeatable: SeededRandom?

  /// Random bits for `random()` and sampling.
  mutating func next() -> UInt64 { repeatable?.next() ?? primary.next() }

  /// Random bits that `setseed()` cannot repeat.
  mutating func nextUnique() -> UInt64 { primary.next() }

  mutating func setSeed(_ seed: Double) { repeatable = SeededRandom(seed: seed.bitPattern) }

}

/// Gives each new session a generator that no earlier session has used.
///
/// The generator depends only on the seed, the session's name, and how many sessions of that name
/// have used one. Sessions that a replay omits or restores therefore do not affect later ones.
struct SessionSeeds {
  private static let spentCountMax = 4096

  private var seed: UInt64
  private var takenCounts: [String: Int] = [:]
  /// The number of sessions that drew random numbers and have closed.
  private var spentCount = 0

  init(seed: UInt64) { self.seed = seed }

  /// The generator that the next session of this name gets.
  func next(for name: String) -> SeededRandom { generator(name, takenCounts[name] ?? 0) }

  mutating func take(for name: String) { takenCounts[name, default: 0] += 1 }

  /// Takes back a generator that its session no longer needs. An unused one is given out again.
  mutating func release(_ random: SeededRandom, of name: String) {
    guard let count = takenCounts[name] else { return }
    if random == generator(name, count - 1) {
      takenCounts[name] = count > 1 ? count - 1 : nil
      return
    }
    spentCount += 1
    // A server sees new names without end. With a new seed, the old counts are not needed.
    if spentCount == Self.spentCountMax { self = SessionSeeds(seed: StableHash.hash(seed)) }
  }

  private func generator(_ name: String, _ index: Int) -> SeededRandom {
    let first = StableHash.hash("sql.random.\(name)", seed: seed)
    return SeededRandom(seed: index == 0 ? first : StableHash.hash(UInt64(index), seed: first))
  }
}
