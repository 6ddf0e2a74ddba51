import EngineAPI

/// Generators of small random inputs for property tests, biased toward edge cases.
public enum Gen {
  /// Returns an unsigned integer whose bit length is roughly uniformly distributed.
  public static func unsigned(_ random: inout SeededRandom) -> UInt64 {
    if random.chance(1, in: 16) { return oneOf(&random, [0, 1, .max, .max - 1, 1 << 63]) }
    return random.next() >> UInt64(random.below(64))
  }

  /// Returns an integer with a random sign and magnitude.
  public static func signed(_ random: inout SeededRandom) -> Int64 {
    Int64(bitPattern: unsigned(&random)) &* (random.chance(1, in: 2) ? 1 : -1)
  }

  /// Returns a double: an ordinary value, a special value or an arbitrary bit pattern.
  public static func double(_ random: inout SeededRandom) -> Double {
    switch random.below(4) {
    case 0:
      return oneOf(
        &random,
        [0, -0.0, 1, -1, .infinity, -.infinity, .greatestFiniteMagnitude, .leastNonzeroMagnitude])
    case 1: return Double(signed(&random))
    case 2: return Double(random.below(2_000) - 1_000) / 8
    default: return Double(bitPattern: random.next())
    }
  }

  /// Returns up to `countMax` bytes, biased toward 0, 1 and high values.
  public static func bytes(_ random: inout SeededRandom, countMax: Int) -> [UInt8] {
    array(&random, countMax: countMax) { random in
      random.chance(1, in: 3)
        ? oneOf(&random, [0, 1, 0x7F, 0x80, 0xFE, 0xFF]) : UInt8(random.below(256))
    }
  }

  /// Returns up to `countMax` characters, including control characters, wide characters, combining
  /// marks and emoji.
  public static func text(_ random: inout SeededRandom, countMax: Int) -> String {
    array(&random, countMax: countMax) { random in
      oneOf(
        &random,
        [
          "a", "b", "Z", "0", " ", "\"", "\\", "\n", "\t", "\u{0}", "\u{1B}", "é", "ß", "e\u{301}",
          "漢", "한", "\u{FF21}", "👩‍💻", "🇩🇪", "👍🏽", "❤️", "\u{200B}", "\u{202E}", "क्ष",
        ])
    }.joined()
  }

  /// Returns a uniformly chosen element of `values`.
  public static func oneOf<Value>(_ random: inout SeededRandom, _ values: [Value]) -> Value {
    values[random.below(values.count)]
  }

  /// Returns up to `countMax` generated elements.
  public static func array<Element>(
    _ random: inout SeededRandom, countMax: Int, _ element: (inout SeededRandom) -> Element
  ) -> [Element] {
    (0..<random.below(countMax + 1)).map { _ in element(&random) }
  }

  /// Returns `values` in random order.
  public static func shuffled<Element>(
    _ random: inout SeededRandom, _ values: [Element]
  ) -> [Element] {
    var result = values
    for index in stride(from: result.count - 1, to: 0, by: -1) {
      result.swapAt(index, random.below(index + 1))
    }
    return result
  }
}
