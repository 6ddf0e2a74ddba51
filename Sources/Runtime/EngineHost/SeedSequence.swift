import EngineAPI

/// Seeds that have never been used with a host's data. Reusing one would generate UUIDs that the
/// engine has already stored, so every copy of the data continues the sequence.
struct SeedSequence {
  let base: UInt64
  private var count: UInt64 = 0

  init(base: UInt64) { self.base = base }

  mutating func next() -> UInt64 {
    count += 1
    return StableHash.hash(count, seed: base)
  }
}
