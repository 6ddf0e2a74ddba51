import EngineAPI

/// The `macaddr` and `macaddr8` types, stored as text such as `08:00:2b:01:02:03`.
enum HardwareAddress {
  /// The ways to group the digits of a `macaddr`, by the separator and the size of a group.
  private static let groupings: [(separator: UInt8, digitCount: Int)] = [
    (0, 12), (UInt8(ascii: ":"), 2), (UInt8(ascii: "-"), 2), (UInt8(ascii: ":"), 6),
    (UInt8(ascii: "-"), 6), (UInt8(ascii: "."), 4), (UInt8(ascii: "-"), 4),
  ]

  /// - Throws: 22P02.
  static func parse(_ text: [UInt8], byteCount: Int) throws(EngineError) -> [UInt8] {
    let body = Blanks.trimmed(text)
    let separator = body.first { ":-.".utf8.contains($0) } ?? 0
    var groups = body.split(separator: separator, omittingEmptySubsequences: false)
    if byteCount == 6, groups.count == 6 { groups = groups.map { $0.count == 1 ? [48] + $0 : $0 } }
    let isGrouped =
      byteCount == 8
      ? groups.allSatisfy { !$0.isEmpty && $0.count % 2 == 0 }
      : groupings.contains { form in
        form.separator == separator && groups.allSatisfy { $0.count == form.digitCount }
      }
    let digits = Array(groups.joined())
    guard isGrouped, digits.count == byteCount * 2 || digits.count == 12,
      digits.allSatisfy(Hexadecimal.isDigit)
    else { throw .invalidText(text, for: byteCount == 8 ? "macaddr8" : "macaddr") }
    var pairs = stride(from: 0, to: digits.count, by: 2).map { index in
      digits[index..<(index + 2)].map { ASCII.lowercased($0) }
    }
    if byteCount == 8, pairs.count == 6 {
      pairs.insert(contentsOf: [[102, 102], [102, 101]], at: 3)
    }
    return Array(pairs.joined(separator: [UInt8(ascii: ":")]))
  }
}
