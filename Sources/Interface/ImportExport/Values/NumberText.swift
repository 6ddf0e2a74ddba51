import EngineAPI

/// Parses numbers in common human and machine formats: `-12`, `1.234,56`, `1 234.5`, `1'000`,
/// `2.5e-3`.
///
/// Text with a redundant leading zero or a leading plus is treated as a code or phone number
/// instead.
struct NumberText {
  /// Whether the number has no fractional part.
  var isWhole = true
  /// See ``TypeCandidates/tight``.
  var isTight = true
  var hasExponent = false

  /// Whether the text is digits with a redundant leading zero, such as a postal code.
  static func isZeroPadded(_ text: ArraySlice<UInt8>) -> Bool {
    text.count > 1 && text.first == UInt8(ascii: "0") && text.allSatisfy(ASCII.isDigit)
  }

  /// Parses a number and appends it in the syntax of SQL and JSON.
  /// - Parameter hasComma: whether the decimal mark is a comma and points group digits, instead of
  ///   the reverse.
  /// - Returns: nil if the text is not a number; the appended bytes are then invalid.
  init?(_ text: ArraySlice<UInt8>, hasComma: Bool, into output: inout [UInt8]) {
    var rest = text
    if rest.first == UInt8(ascii: "-") {
      output.append(rest.removeFirst())
      if rest.elementsEqual("Infinity".utf8) {
        output.append(contentsOf: rest)
        (isWhole, hasExponent) = (false, true)
        return
      }
    }
    let decimalMark = UInt8(ascii: hasComma ? "," : ".")
    guard let digitCount = readWhole(&rest, decimalMark, into: &output) else { return nil }
    if rest.first == decimalMark {
      rest.removeFirst()
      if digitCount == 0 { output.append(UInt8(ascii: "0")) }
      output.append(UInt8(ascii: "."))
      guard Self.readDigits(&rest, into: &output) > 0 else { return nil }
      (isWhole, isTight) = (false, true)
    } else if digitCount == 0 {
      return nil
    }
    guard let letter = rest.first else { return }
    guard letter | 0x20 == UInt8(ascii: "e") else { return nil }
    rest.removeFirst()
    output.append(UInt8(ascii: "e"))
    if let sign = rest.first, sign == UInt8(ascii: "-") || sign == UInt8(ascii: "+") {
      output.append(rest.removeFirst())
    }
    guard Self.readDigits(&rest, into: &output) > 0, rest.isEmpty else { return nil }
    (isWhole, hasExponent) = (false, true)
  }

  /// Whether a text is a number, apart from a currency symbol, a unit or an accountant's sign:
  /// `$1,200`, `15%`, `3 kg`, `(17.75)`, `17.75-`.
  static func isAmount(_ cell: ArraySlice<UInt8>) -> Bool {
    guard cell.count <= 40 else { return false }
    func isMark(_ character: Character) -> Bool {
      character.isCurrencySymbol || character.isWhitespace || "%()-−".contains(character)
    }
    var text = String(decoding: cell, as: UTF8.self).drop(while: isMark)
    if let space = text.lastIndex(where: \.isWhitespace), text[space...].count <= 4,
      text[space...].dropFirst().allSatisfy(\.isLetter)
    {
      text = text[..<space]
    }
    while text.last.map(isMark) == true { text.removeLast() }
    var scratch: [UInt8] = []
    return [false, true].contains {
      NumberText(ArraySlice(text.utf8), hasComma: $0, into: &scratch) != nil
    }
  }

  /// Parses the integer part, which may have thousands separators.
  /// - Returns: the number of digits; nil if the integer part is malformed.
  private mutating func readWhole(
    _ rest: inout ArraySlice<UInt8>, _ decimalMark: UInt8, into output: inout [UInt8]
  ) -> Int? {
    let startsWithZero = rest.first == UInt8(ascii: "0")
    var count = Self.readDigits(&rest, into: &output)
    var groupMark: ArraySlice<UInt8> = []
    var groupCount = 0
    while count > 0, let byte = rest.first, byte != decimalMark, byte | 0x20 != UInt8(ascii: "e") {
      guard let mark = Self.groupMark(rest), groupCount > 0 || count <= 3,
        groupMark.isEmpty || groupMark.elementsEqual(mark)
      else { return nil }
      rest = rest.dropFirst(mark.count)
      guard Self.readDigits(&rest, into: &output) == 3 else { return nil }
      groupMark = mark
      groupCount += 1
      count += 3
    }
    guard !startsWithZero || count == 1 else { return nil }
    let isPoint = groupMark.first == UInt8(ascii: ".")
    isTight = !(isPoint && groupCount > 1 || groupMark.first == 0x20)
    return count
  }

  /// The thousands separator at the start of `text`: a comma, point, space, apostrophe, or a
  /// Unicode variant.
  private static func groupMark(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    switch text.first {
    case UInt8(ascii: ","), UInt8(ascii: "."), UInt8(ascii: "'"), 0x20: text.prefix(1)
    // The no-break space, the narrow no-break space, and the typographic apostrophe.
    case 0xC2 where text.dropFirst().first == 0xA0: text.prefix(2)
    case 0xE2 where text.starts(with: [0xE2, 0x80, 0xAF]): text.prefix(3)
    case 0xE2 where text.starts(with: [0xE2, 0x80, 0x99]): text.prefix(3)
    default: nil
    }
  }

  private static func readDigits(_ rest: inout ArraySlice<UInt8>, into output: inout [UInt8])
    -> Int
  {
    let digits = rest.prefix { $0 &- 48 < 10 }
    output.append(contentsOf: digits)
    rest = rest.dropFirst(digits.count)
    return digits.count
  }
}
