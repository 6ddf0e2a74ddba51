import Core

/// Some of a history's operations, with a hash that costs one step an operation.
struct OperationSet: Hashable {
  private var words: [UInt64]
  private var mixed: UInt64 = 0

  /// - Parameter capacity: how many operations there are.
  init(capacity: Int) { words = [UInt64](repeating: 0, count: (capacity + 63) / 64) }

  func contains(_ number: Int) -> Bool { words[number >> 6] & (1 << UInt64(number & 63)) != 0 }

  /// Takes an operation in, or out if it is in.
  mutating func toggle(_ number: Int) {
    words[number >> 6] ^= 1 << UInt64(number & 63)
    mixed ^= StableHash.hash(UInt64(number))
  }

  static func == (one: OperationSet, other: OperationSet) -> Bool {
    one.mixed == other.mixed && one.words == other.words
  }

  func hash(into hasher: inout Hasher) { hasher.combine(mixed) }
}
