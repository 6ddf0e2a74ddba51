import Core

/// A bitset of a history's operations, with a hash that is updated incrementally in O(1).
struct OperationSet: Hashable {
  private var words: [UInt64]
  private var incrementalHash: UInt64 = 0

  /// - Parameter capacity: the number of operations in the history.
  init(capacity: Int) { words = [UInt64](repeating: 0, count: (capacity + 63) / 64) }

  func contains(_ number: Int) -> Bool { words[number >> 6] & (1 << UInt64(number & 63)) != 0 }

  /// Inserts an operation if it is absent, and removes it otherwise.
  mutating func toggle(_ number: Int) {
    words[number >> 6] ^= 1 << UInt64(number & 63)
    incrementalHash ^= StableHash.hash(UInt64(number))
  }

  static func == (one: OperationSet, other: OperationSet) -> Bool {
    one.incrementalHash == other.incrementalHash && one.words == other.words
  }

  func hash(into hasher: inout Hasher) { hasher.combine(incrementalHash) }
}
