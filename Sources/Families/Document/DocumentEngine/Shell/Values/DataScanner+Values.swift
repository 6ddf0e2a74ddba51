import JavaScript

/// Scanning of strings, numbers and keyword literals.
extension DataScanner {
  private static let powers: [Double] = [
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17,
    1e18, 1e19, 1e20, 1e21, 1e22,
  ]

  mutating func readValue() -> BSONType? {
    switch text[position] {
    case UInt8(ascii: "\""), UInt8(ascii: "'"): return readText() ? .string : nil
    case UInt8(ascii: "{"): return readContainer() ? .document : nil
    case UInt8(ascii: "["): return readContainer() ? .array : nil
    case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "."):
      return readNumber()
    case UInt8(ascii: "t"):
      guard skip("true") else { return nil }
      put(UInt8(1))
      return .bool
    case UInt8(ascii: "f"):
      guard skip("false") else { return nil }
      put(UInt8(0))
      return .bool
    case UInt8(ascii: "n"): return skip("null") ? .null : nil
    default: return nil
    }
  }

  private mutating func skip(_ word: StaticString) -> Bool {
    let size = word.utf8CodeUnitCount
    guard position + size <= end else { return false }
    for index in 0..<size where text[position + index] != word.utf8Start[index] { return false }
    position += size
    return isAtWordEnd
  }

  /// Whether the token ends here: `nullable` is an identifier, `5n` a BigInt, and `1.5.toFixed()` a
  /// call.
  @inline(__always)
  private var isAtWordEnd: Bool {
    guard position < end else { return true }
    let byte = text[position]
    return !Self.isNamePart(byte) && byte < 0x80 && byte != UInt8(ascii: ".")
      && byte != UInt8(ascii: "\\")
  }

  // MARK: - Strings

  private mutating func readText() -> Bool {
    let quote = text[position]
    position += 1
    let sizeOffset = count
    count &+= 4
    guard copyPlain(to: quote) else {
      count = sizeOffset
      return readAnyText(quote)
    }
    put(UInt8(0))
    store(Int32(truncatingIfNeeded: count - sizeOffset - 4), at: sizeOffset)
    return true
  }

  /// Reads a string that is not plain ASCII, starting after its opening quote.
  private mutating func readAnyText(_ quote: UInt8) -> Bool {
    let first = position
    while position < end {
      let byte = text[position]
      if byte == quote { break }
      if byte == UInt8(ascii: "\\") { return readEscapedText(from: first, quote) }
      if byte == 0x0A || byte == 0x0D { return false }
      position &+= 1
    }
    guard position < end, isUnicode(first..<position) else { return false }
    let size = position - first
    position += 1
    reserve(size)
    put(Int32(truncatingIfNeeded: size + 1))
    put(text + first, size)
    put(UInt8(0))
    return true
  }

  private mutating func readEscapedText(from first: Int, _ quote: UInt8) -> Bool {
    let all = UnsafeBufferPointer(start: text, count: end)
    var bytes = Array(all[first..<position])
    while position < end, text[position] != quote {
      let byte = text[position]
      if byte == 0x0A || byte == 0x0D { return false }
      position += 1
      if byte != UInt8(ascii: "\\") {
        bytes.append(byte)
      } else if position >= end || !ScriptEscape.append(all, at: &position, to: end, &bytes) {
        return false
      }
    }
    guard position < end, String(validating: bytes, as: UTF8.self) != nil else { return false }
    position += 1
    reserve(bytes.count)
    put(Int32(truncatingIfNeeded: bytes.count + 1))
    bytes.withUnsafeBufferPointer { if let base = $0.baseAddress { put(base, bytes.count) } }
    put(UInt8(0))
    return true
  }

  // MARK: - Numbers

  private mutating func readNumber() -> BSONType? {
    let isNegative = skip(UInt8(ascii: "-"))
    let first = position
    var mantissa: UInt64 = 0
    let wholeCount = readDigits(&mantissa)
    // A leading zero means octal: `010` is 8.
    if wholeCount > 1, text[first] == UInt8(ascii: "0") { return nil }
    if wholeCount > 0, wholeCount < 10, isAtWordEnd, mantissa > 0 || !isNegative {
      let number = Int32(truncatingIfNeeded: mantissa)
      put(isNegative ? -number : number)
      return .int32
    }
    var scale = 0
    if skip(UInt8(ascii: ".")) { scale = readDigits(&mantissa) }
    guard wholeCount + scale > 0 else { return nil }
    var isExact = wholeCount + scale < 19 && mantissa <= 1 << 53 && scale < Self.powers.count
    if position < end, text[position] | 0x20 == UInt8(ascii: "e") {
      position += 1
      if !skip(UInt8(ascii: "-")) { _ = skip(UInt8(ascii: "+")) }
      var exponent: UInt64 = 0
      guard readDigits(&exponent) > 0 else { return nil }
      isExact = false
    }
    guard isAtWordEnd else { return nil }
    var number: Double
    if isExact {
      // Both operands are exact doubles, so the quotient is correctly rounded.
      number = scale == 0 ? Double(mantissa) : Double(mantissa) / Self.powers[scale]
    } else {
      let digits = UnsafeBufferPointer(start: text + first, count: position - first)
      guard let found = Double(String(decoding: digits, as: UTF8.self)) else { return nil }
      number = found
    }
    if isNegative { number = -number }
    guard case .int32(let whole) = Shell.number(number) else {
      put(Int32(truncatingIfNeeded: number.bitPattern))
      put(Int32(truncatingIfNeeded: number.bitPattern >> 32))
      return .double
    }
    put(whole)
    return .int32
  }

  /// - Returns: the number of digits read.
  @inline(__always)
  private mutating func readDigits(_ number: inout UInt64) -> Int {
    let first = position
    while position < end, text[position] &- 48 < 10 {
      number = number &* 10 &+ UInt64(text[position] &- 48)
      position &+= 1
    }
    return position - first
  }
}
