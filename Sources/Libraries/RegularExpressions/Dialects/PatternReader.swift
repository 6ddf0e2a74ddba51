/// A cursor over the code points of a pattern.
struct PatternReader {
  let scalars: [Unicode.Scalar]
  var offset = 0

  init(_ pattern: String) { scalars = Array(pattern.unicodeScalars) }

  var peek: Unicode.Scalar? { offset < scalars.count ? scalars[offset] : nil }

  func isAt(_ text: String) -> Bool { scalars[offset...].starts(with: text.unicodeScalars) }

  mutating func skip(_ text: String) -> Bool {
    guard isAt(text) else { return false }
    offset += text.unicodeScalars.count
    return true
  }

  mutating func next(or reason: String = "unexpected end of pattern")
    throws(RegularExpressionError) -> Unicode.Scalar
  {
    guard let scalar = peek else { throw .invalid(reason) }
    offset += 1
    return scalar
  }

  /// Reads up to a delimiter, and skips the delimiter.
  mutating func text(until end: Unicode.Scalar) throws(RegularExpressionError) -> String {
    guard let last = scalars[offset...].firstIndex(of: end) else {
      throw .invalid("missing '\(end)'")
    }
    defer { offset = last + 1 }
    return String(String.UnicodeScalarView(scalars[offset..<last]))
  }

  /// Reads a number with a digit count in the given range, or nothing.
  mutating func number(radix: Int = 10, digits: ClosedRange<Int> = 1...9) -> UInt32? {
    let run = scalars[offset...].prefix(digits.upperBound).prefix {
      $0.isASCII && Character($0).hexDigitValue ?? radix < radix
    }
    guard run.count >= digits.lowerBound else { return nil }
    offset += run.count
    return UInt32(String(String.UnicodeScalarView(run)), radix: radix)
  }

  /// Reads a group number as Java does: one digit, and more while they name an existing group.
  mutating func groupNumber(upTo groupCount: Int) -> Int? {
    guard var index = number(digits: 1...1).map(Int.init) else { return nil }
    while let digit = peek.flatMap({ Int(String($0)) }), index * 10 + digit <= groupCount {
      index = index * 10 + digit
      offset += 1
    }
    return index
  }

  /// A code point in PCRE2's syntax, valid inside and outside a class.
  static func escaped(_ value: UInt32) -> String { #"\x{\#(String(value, radix: 16))}"# }
}
