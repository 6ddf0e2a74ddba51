import EngineAPI

/// Estimates the selectivity of a LIKE pattern on a column.
///
/// **Source:** PostgreSQL 15, `like_support.c`. The pattern is matched against the most common
/// values and the histogram bounds. For a small histogram, a heuristic based on the pattern's
/// characters is blended in.
struct PatternSelectivity {
  private static let fixedCharacter = 0.20
  private static let anyCharacter = 0.9
  private static let anyText = 5.0

  let statistics: ColumnStatistics
  let pattern: [UInt8]
  let ignoresCase: Bool

  /// The estimated fraction of matching rows; nil for an invalid pattern.
  func selectivity() -> Double? {
    var common = 0.0
    for (value, share) in statistics.mostCommon {
      guard let isMatch = matches(value) else { return nil }
      if isMatch { common += share }
    }
    let rest = max(0, 1 - statistics.nullFraction - statistics.mostCommonFraction)
    var other = heuristicSelectivity()
    let inner = statistics.histogramBounds.dropFirst().dropLast()
    if inner.count >= 10 {
      var found = 0
      for value in inner {
        guard let isMatch = matches(value) else { return nil }
        if isMatch { found += 1 }
      }
      let tried = Double(found) / Double(inner.count)
      let weight = min(1, Double(inner.count) / 100)
      other = tried * weight + other * (1 - weight)
    }
    other = min(0.9999, max(0.0001, other))
    return min(1, max(0, common + rest * other))
  }

  private func matches(_ value: SQLValue) -> Bool? {
    guard case .text(let text) = value else { return nil }
    return try? LikePattern.matches(text, pattern, ignoresCase: ignoresCase)
  }

  /// Estimates the fixed prefix from the histogram, and the remainder from its characters.
  private func heuristicSelectivity() -> Double {
    var prefix: [UInt8] = []
    var index = 0
    while index < pattern.count, !Self.isWildcard(pattern[index]) {
      if pattern[index] == UInt8(ascii: "\\") { index += 1 }
      if index < pattern.count { prefix.append(pattern[index]) }
      index += 1
    }
    var result = 1.0
    for byte in pattern[min(index, pattern.count)...] {
      switch byte {
      case UInt8(ascii: "%"): result *= Self.anyText
      case UInt8(ascii: "_"): result *= Self.anyCharacter
      default: result *= Self.fixedCharacter
      }
    }
    result = min(result, 1)
    guard !prefix.isEmpty, !ignoresCase, !statistics.histogramBounds.isEmpty,
      let end = ByteSearch.upperBound(ofPrefix: prefix)
    else { return result * Math.pow(Self.fixedCharacter, Double(prefix.count)) }
    let rest = max(0.0001, 1 - statistics.nullFraction - statistics.mostCommonFraction)
    let above = statistics.selectivity(below: .text(end))
    return result
      * min(1, max(0.0001, (above - statistics.selectivity(below: .text(prefix))) / rest))
  }

  private static func isWildcard(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "%") || byte == UInt8(ascii: "_")
  }
}
