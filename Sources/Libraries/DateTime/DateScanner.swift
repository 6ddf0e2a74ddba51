import Core

/// A cursor over the bytes of a date or duration, with the steps that all date parsers share.
///
/// A step that fails may have consumed input. Copy the scanner to backtrack.
public struct DateScanner: Sendable {
  private let bytes: ArraySlice<UInt8>
  /// The index of the next byte.
  public private(set) var offset: Int

  public init(_ bytes: ArraySlice<UInt8>) { (self.bytes, offset) = (bytes, bytes.startIndex) }
  public init(_ text: String) { self.init(Array(text.utf8)[...]) }

  public var isAtEnd: Bool { offset >= bytes.endIndex }
  public var rest: ArraySlice<UInt8> { bytes[offset...] }
  public var restText: String { String(decoding: rest, as: UTF8.self) }

  /// The byte `distance` after the next one, or 0 past the end.
  public func peek(_ distance: Int = 0) -> UInt8 {
    offset + distance < bytes.endIndex ? bytes[offset + distance] : 0
  }

  public var isAtDigit: Bool { ASCII.isDigit(peek()) }
  public var isAtSign: Bool { isAt("+") || isAt("-") }
  /// Whether the next byte is this ASCII character.
  public func isAt(_ character: Unicode.Scalar) -> Bool {
    !isAtEnd && bytes[offset] == character.value
  }

  /// The number of consecutive digits that come next.
  public var digitCount: Int {
    var count = 0
    while ASCII.isDigit(peek(count)) { count += 1 }
    return count
  }

  public mutating func advance(by count: Int = 1) { offset = min(offset + count, bytes.endIndex) }

  public mutating func skip(_ character: Unicode.Scalar) -> Bool {
    guard isAt(character) else { return false }
    offset += 1
    return true
  }

  /// Consumes all of a text or nothing.
  public mutating func skip(text: String) -> Bool {
    var end = offset
    for byte in text.utf8 {
      guard end < bytes.endIndex, bytes[end] == byte else { return false }
      end += 1
    }
    offset = end
    return true
  }

  /// Consumes the bytes that satisfy a predicate.
  @discardableResult
  public mutating func read(while isMember: (UInt8) -> Bool) -> ArraySlice<UInt8> {
    let start = offset
    while !isAtEnd, isMember(bytes[offset]) { offset += 1 }
    return bytes[start..<offset]
  }

  /// Reads an optional sign as 1 or -1.
  public mutating func sign() -> Int {
    if skip("-") { return -1 }
    _ = skip("+")
    return 1
  }

  /// Reads as many digits as the range allows, which must be at most 18.
  public mutating func number(digits: ClosedRange<Int>) -> Int? {
    let (start, limit) = (offset, min(offset + digits.upperBound, bytes.endIndex))
    var (value, end) = (0, start)
    while end < limit, ASCII.isDigit(bytes[end]) {
      value = value &* 10 &+ Int(bytes[end] & 15)
      end &+= 1
    }
    offset = end
    return end - start >= digits.lowerBound ? value : nil
  }

  /// Reads at most nine digits of a fraction of a second, as nanoseconds.
  public mutating func fraction(digits: ClosedRange<Int>) -> Int? {
    let start = offset
    guard var value = number(digits: digits) else { return nil }
    for _ in offset - start..<9 { value *= 10 }
    return value
  }

  /// Reads `am` or `pm` in any case, if one of them comes next.
  /// - Returns: the hour at which that half of the day starts, 0 or 12.
  public mutating func halfDayStart() -> Int? {
    let (first, second) = (Unicode.Scalar(peek() | 0x20), Unicode.Scalar(peek(1) | 0x20))
    guard first == "a" || first == "p", second == "m" else { return nil }
    offset += 2
    return first == "p" ? 12 : 0
  }

  /// Reads a UTC offset in ISO 8601 form (`+01`, `+0100` or `+01:00`) as seconds east of UTC.
  /// - Parameter hourMax: nil accepts any two digits, also for the minutes.
  public mutating func utcOffset(hourMax: Int?, allowsSeconds: Bool = false) -> Int? {
    guard isAtSign else { return nil }
    let sign = sign()
    guard let hours = number(digits: 2...2), hours <= hourMax ?? 99 else { return nil }
    var seconds = hours * 3600
    let hasColons = isAt(":")
    for unit in [60, 1] where unit == 60 || allowsSeconds {
      guard hasColons ? skip(":") : isAtDigit else { break }
      guard let count = number(digits: 2...2), count < 60 || hourMax == nil else { return nil }
      seconds += count * unit
    }
    return sign * seconds
  }
}
