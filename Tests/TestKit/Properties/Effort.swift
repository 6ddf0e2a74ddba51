import EngineAPI
import Foundation

/// Controls how thorough random tests and sweeps are.
///
/// A test states the effort of `make test`. `SEEDS=N` multiplies it, as `make test-long` does, and
/// `SEED=N` repeats one seed of a test that failed. `FIRST_SEED=N` adds N to all seeds.
public enum Effort {
  /// The value of `SEEDS`.
  public static let multiplier = number(in: "SEEDS", minimum: 1) ?? 1
  private static let onlySeed = number(in: "SEED", minimum: 0)
  private static let seedOffset = UInt64(number(in: "FIRST_SEED", minimum: 0) ?? 0)

  /// Whether this run is more thorough than `make test`.
  public static var isLong: Bool { multiplier > 1 }

  /// The seeds to try: `count` of them, times the multiplier.
  public static func seeds(_ count: Int, from first: UInt64 = 0) -> Range<UInt64> {
    if let onlySeed { return UInt64(onlySeed)..<UInt64(onlySeed) + 1 }
    return seedOffset + first..<seedOffset + first + UInt64(times(count))
  }

  /// A number of random inputs or rounds, times the multiplier.
  public static func times(_ count: Int) -> Int { count * multiplier }

  /// A size that does not grow with the multiplier, such as that of a table.
  public static func size<Size>(short: Size, long: Size) -> Size { isLong ? long : short }

  /// Returns one in every `stride` points of a sweep, or all of them in a long run.
  ///
  /// The position within each stride varies, so that the sample does not follow a period of the
  /// sweep, such as "write, sync".
  public static func sample<Point>(_ points: some Sequence<Point>, oneIn stride: Int) -> [Point] {
    let points = Array(points)
    if isLong { return points }
    var random = SeededRandom(seed: UInt64(points.count))
    return Swift.stride(from: 0, to: points.count, by: stride).map {
      points[$0 + random.below(min(stride, points.count - $0))]
    }
  }

  private static func number(in name: String, minimum: Int) -> Int? {
    guard let text = ProcessInfo.processInfo.environment[name], !text.isEmpty else { return nil }
    guard let number = Int(text), number >= minimum else {
      print("\(name) must be a whole number of at least \(minimum), not '\(text)'")
      exit(2)
    }
    return number
  }
}
