import EngineAPI

/// macaddr and macaddr8: bytes in hexadecimal, kept as `08:00:2b:01:02:03`.
enum HardwareAddress {
  /// - Throws: 22P02.
  static func parse(_ text: [UInt8], byteCount: Int) throws(EngineError) -> [UInt8] {
    let marks = Array(":-. ".utf8)
    let digits = Blanks.trimmed(text).filter { !marks.contains($0) }
    guard digits.count == byteCount * 2 || byteCount == 8 && digits.count == 12,
      digits.allSatisfy({ Hexadecimal.value(of: $0) != nil })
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
