/// Sizes as people type them: `64mb`, `4GB`, `1048576`.
public enum ByteSize {
  /// The bytes of a size, in any case; nil if it is none, or too large.
  /// - Parameters:
  ///   - letters: of the units, each 1,024 times the one before.
  ///   - shortBase: what a unit without its `b` counts in: Redis has 1,000 bytes in `1k`.
  public static func bytes(
    of text: String, letters: String = "kmgt", shortBase: Int = 1024
  ) -> Int? {
    let digits = text.utf8.prefix(while: ASCII.isDigit)
    let unit = text.utf8.dropFirst(digits.count).map(ASCII.lowercased)
    guard let number = Int(Substring(digits)) else { return nil }
    guard let letter = unit.first, unit != [UInt8(ascii: "b")] else { return number }
    guard let place = letters.utf8.firstIndex(of: letter),
      unit.count == 1 || unit.count == 2 && unit[1] == UInt8(ascii: "b")
    else { return nil }
    let base = unit.count == 1 ? shortBase : 1024
    var size = number
    for _ in 0...letters.utf8.distance(from: letters.utf8.startIndex, to: place) {
      let (product, overflow) = size.multipliedReportingOverflow(by: base)
      if overflow { return nil }
      size = product
    }
    return size
  }
}
