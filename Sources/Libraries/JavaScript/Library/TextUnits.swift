import RegularExpressions

/// String operations indexed by UTF-16 code units, as in JavaScript.
extension String {
  var unitCount: Int { utf16.count }

  /// Like `lowercased()`, with Unicode's Final_Sigma rule: Σ becomes ς at the end of a word.
  var lowercasedInContext: String {
    guard utf8.contains(0xA3) else { return lowercased() }
    func startsCased(_ scalars: some Sequence<Unicode.Scalar>) -> Bool {
      scalars.first { !$0.properties.isCaseIgnorable }?.properties.isCased == true
    }
    var scalars = Array(unicodeScalars)
    for index in scalars.indices where scalars[index] == "Σ" {
      if startsCased(scalars[..<index].reversed()), !startsCased(scalars[(index + 1)...]) {
        scalars[index] = "ς"
      }
    }
    return String(UnicodeScalarView(scalars)).lowercased()
  }

  private func index(ofUnit offset: Int) -> Index {
    utf16.index(startIndex, offsetBy: offset, limitedBy: endIndex) ?? endIndex
  }

  /// The substring for a range of UTF-16 offsets.
  func units(_ range: Range<Int>) -> String {
    if range.isEmpty { return "" }
    if range.lowerBound == 0, range.upperBound >= unitCount { return self }
    return String(self[index(ofUnit: range.lowerBound)..<index(ofUnit: range.upperBound)])
  }

  /// The UTF-16 offset of the first occurrence of `other`.
  func firstUnit(of other: String) -> Int? {
    Self.search(Array(other.utf8), in: Array(utf8), from: 0)
      .map { utf16.distance(from: startIndex, to: utf8.index(startIndex, offsetBy: $0)) }
  }

  /// The UTF-16 offset of the last occurrence of `other` that starts at or before `start`.
  func lastUnit(of other: String, upTo start: Int) -> Int? {
    let text = utf16.prefix(start + other.unitCount).reversed().map { UInt32($0) }
    let wanted = other.utf16.reversed().map { UInt32($0) }
    return SubstringSearch.firstIndex(of: wanted, in: text, from: 0)
      .map { text.count - wanted.count - $0 }
  }

  static func search(_ wanted: [UInt8], in text: [UInt8], from start: Int) -> Int? {
    SubstringSearch.firstIndex(of: wanted, in: text, from: Swift.min(start, text.count))
  }

  /// Splits the string at each occurrence of `separator`.
  func pieces(between separator: String) -> [String] {
    if separator.isEmpty { return unicodeScalars.map { String(Character($0)) } }
    let (text, wanted) = (Array(utf8), Array(separator.utf8))
    var pieces: [String] = []
    var start = 0
    while let found = Self.search(wanted, in: text, from: start) {
      pieces.append(String(decoding: text[start..<found], as: UTF8.self))
      start = found + wanted.count
    }
    pieces.append(String(decoding: text[start...], as: UTF8.self))
    return pieces
  }
}
