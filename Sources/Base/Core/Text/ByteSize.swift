/// Parses human-readable sizes such as `64mb`, `4GB` and `1048576`.
public enum ByteSize {
  /// Parses a size in bytes, ignoring case. Returns nil if it is invalid or overflows.
  /// - Parameters:
  ///   - letters: the unit prefixes, each 1,024 times the previous one.
  ///   - shortBase: the base of a unit written without `b`. In Redis, `1k` is 1,000 bytes.
  public static func bytes(
    of text: String, letters: String = "kmgt", shortBase: Int = 1024
  ) -> Int? {
    let digits = text.utf8.prefix(while: ASCII.isDigit)
    let unit = text.utf8.dropFirst(digits.count).map(ASCII.lowercased)
    guard let number = Int(Substring(digits)) else { return nil }
    guard let letter = unit.first, unit != [UInt8(ascii: "b")] else { return number }
    guard let unitIndex = letters.utf8.firstIndex(of: letter),
      unit.count == 1 || unit.count == 2 && unit[1] == UInt8(ascii: "b")
    else { return nil }
    let base = unit.count == 1 ? shortBase : 1024
    var size = number
    for _ in 0...letters.utf8.distance(from: letters.utf8.startIndex, to: unitIndex) {
      let (product, overflow) = size.multipliedReportingOverflow(by: base)
      if overflow { return nil }
      size = product
    }
    return size
  }
}
