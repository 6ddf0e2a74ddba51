extension BigDecimal {
  /// The maximum number of digits accepted by the parser.
  private static let digitCountMax = 150_000

  /// Creates the number `± decimals / 10^scale`.
  /// - Parameters:
  ///   - decimals: at least one decimal digit, either in ASCII or as values from 0 to 9.
  ///   - scale: negative to append trailing zeros.
  public init(isNegative: Bool, decimals: [UInt8], scale: Int) {
    let leading = decimals.count - scale
    let weight = (leading - 1) >> 2
    var filled = (weight + 1) * 4 - leading
    let count = (filled + decimals.count + 3) / 4
    let digits = [Int32](unsafeUninitializedCapacity: count) { buffer, size in
      var index = 0
      var digit: Int32 = 0
      for decimal in decimals {
        digit = digit * 10 + Int32(decimal & 15)
        filled += 1
        if filled == 4 {
          buffer[index] = digit
          index += 1
          (digit, filled) = (0, 0)
        }
      }
      if filled > 0 {
        buffer[index] = digit * Int32(truncatingIfNeeded: Self.powersOfTen[4 - filled])
      }
      size = count
    }
    self.init(isNegative: isNegative, weight: weight, displayScale: scale, digits: digits)
    strip()
  }

  /// Parses text such as `1`, `-1.50` or `1e10`. Returns nil for invalid syntax or an exponent that
  /// overflows 32 bits. The scale follows Java's rules: -10 for `1e10`.
  public init?(_ text: some Sequence<UInt8>) {
    var scanner = ByteScanner(Array(text))
    let sign = scanner.peek()
    if sign == UInt8(ascii: "-") || sign == UInt8(ascii: "+") { scanner.advance() }
    var start = scanner.offset
    scanner.skip(while: ASCII.isDigit)
    var decimals = Array(scanner.bytes[start..<scanner.offset])
    var scale = 0
    if scanner.peek() == UInt8(ascii: ".") {
      scanner.advance()
      start = scanner.offset
      scale = scanner.skip(while: ASCII.isDigit)
      decimals += scanner.bytes[start..<scanner.offset]
    }
    if scanner.peek() | 0x20 == UInt8(ascii: "e") {
      scanner.advance()
      let exponent = Int32(String(decoding: scanner.bytes[scanner.offset...], as: UTF8.self))
      guard let exponent else { return nil }
      scale -= Int(exponent)
    } else if !scanner.isAtEnd {
      return nil
    }
    guard !decimals.isEmpty, decimals.count <= Self.digitCountMax, Int32(exactly: scale) != nil
    else { return nil }
    self.init(isNegative: sign == UInt8(ascii: "-"), decimals: decimals, scale: scale)
  }

  /// The decimal digits in ASCII, without leading or trailing zeros.
  public var significantDecimals: [UInt8] {
    guard let last = digits.last else { return [] }
    var result: [UInt8] = []
    result.reserveCapacity(digits.count * 4)
    for digit in digits { Self.append(digit, to: &result) }
    let zeros = 4 - (leadingDecimalPosition - weight * 4)
    var rest = last
    while rest % 10 == 0 {
      result.removeLast()
      rest /= 10
    }
    if zeros > 0 { result.removeFirst(zeros) }
    return result
  }

  @inline(__always)
  private static func append(_ digit: Int32, to output: inout [UInt8]) {
    let (high, low) = (digit / 100, digit % 100)
    output.append(UInt8(truncatingIfNeeded: 48 + high / 10))
    output.append(UInt8(truncatingIfNeeded: 48 + high % 10))
    output.append(UInt8(truncatingIfNeeded: 48 + low / 10))
    output.append(UInt8(truncatingIfNeeded: 48 + low % 10))
  }

  /// The nearest `Double` to this value.
  public var double: Double { Double(exponentNotation) ?? .nan }

  /// The nearest `Float` to this value.
  public var float: Float { Float(exponentNotation) ?? .nan }

  /// The value in exponent notation, which avoids writing out long runs of zeros.
  private var exponentNotation: String {
    if isZero { return "0" }
    let decimals = significantDecimals
    return (isNegative ? "-" : "") + String(decoding: decimals, as: UTF8.self) + "e"
      + String(leadingDecimalPosition - decimals.count)
  }

  /// The value in PostgreSQL's text format: all digits, with no exponent.
  public var text: [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(max(0, weight + 1) * 4 + max(0, displayScale) + 6)
    if isNegative { result.append(UInt8(ascii: "-")) }
    if weight < 0 || isZero {
      result.append(UInt8(ascii: "0"))
    } else {
      let start = result.count
      for position in stride(from: weight, through: 0, by: -1) {
        Self.append(digit(at: position), to: &result)
      }
      let zeros = 4 - (leadingDecimalPosition - weight * 4)
      if zeros > 0 { result.removeSubrange(start..<start + zeros) }
    }
    guard displayScale > 0 else { return result }
    result.append(UInt8(ascii: "."))
    let end = result.count + displayScale
    var position = -1
    while result.count < end {
      Self.append(digit(at: position), to: &result)
      position -= 1
    }
    result.removeSubrange(end...)
    return result
  }
}
