import Core

/// The components of an ISO 8601 duration, in the order of the text.
///
///     P1Y2M3W4DT5H6M7.5S      with designators
///     P0001-02-03T04:05:06    alternative format, extended; trailing fields may be missing
///     P00010203T040506        alternative format, basic
///
/// The date and the time may use different formats. A number may have a minus sign and a fraction.
/// The caller adds up the components, because databases differ in the units that they allow, in
/// their ranges, and in how they distribute a fraction.
public struct ISODuration: Sendable {
  /// The unit of a component.
  public enum Unit: Sendable { case year, month, week, day, hour, minute, second }
  /// Why a text is not a duration.
  public enum Failure: Sendable { case syntax, overflow }

  /// One number with its unit, such as `3D`.
  public struct Component: Sendable {
    public let unit: Unit
    public let value: Double
    /// The exact value, if the number is written with digits only and fits.
    public let integer: Int64?
    /// Whether a letter names the unit. In the alternative format, the position does.
    public let hasDesignator: Bool
  }

  /// The forms that a dialect accepts.
  public struct Options: OptionSet, Sendable {
    public let rawValue: UInt8
    public init(rawValue: UInt8) { self.rawValue = rawValue }

    /// Accepts a plus sign and a decimal comma, as in `P+1,5D`.
    public static var plusAndComma: Self { Self(rawValue: 1 << 0) }
    /// Accepts exponents, as in `P1e3D`.
    public static var exponent: Self { Self(rawValue: 1 << 1) }
    /// A `T` may be repeated, or have no time after it.
    public static var emptyTime: Self { Self(rawValue: 1 << 2) }
  }

  /// The parsed components. After a failure, only those that precede it.
  public private(set) var components: [Component] = []
  public private(set) var failure: Failure?

  private typealias Number = (value: Double, integer: Int64?, wholeDigitCount: Int)

  private var scanner: DateScanner
  private let options: Options
  private let magnitudeMax: Double

  /// - Parameter magnitudeMax: a larger number fails with `overflow`.
  public init(_ text: ArraySlice<UInt8>, _ options: Options = [], magnitudeMax: Double = .infinity)
  {
    (scanner, self.options, self.magnitudeMax) = (DateScanner(text), options, magnitudeMax)
    if !read(), failure == nil { failure = .syntax }
  }

  private mutating func read() -> Bool {
    guard scanner.skip("P"), !scanner.isAtEnd, readPart(isTime: false) else { return false }
    while scanner.skip("T") {
      guard options.contains(.emptyTime) || !isAtEndOfPart, readPart(isTime: true) else {
        return false
      }
      guard options.contains(.emptyTime) else { break }
    }
    return scanner.isAtEnd
  }

  private var isAtEndOfPart: Bool { scanner.isAtEnd || scanner.isAt("T") }

  /// Reads the date or the time.
  private mutating func readPart(isTime: Bool) -> Bool {
    let start = components.count
    while !isAtEndOfPart {
      guard let number = number() else { return false }
      let unit: Unit
      switch (Unicode.Scalar(scanner.peek()), isTime) {
      case ("Y", false): unit = .year
      case ("M", false): unit = .month
      case ("W", false): unit = .week
      case ("D", false): unit = .day
      case ("H", true): unit = .hour
      case ("M", true): unit = .minute
      case ("S", true): unit = .second
      default: return components.count == start && readAlternative(number, isTime: isTime)
      }
      scanner.advance()
      append(unit, number.value, number.integer, hasDesignator: true)
    }
    return true
  }

  private mutating func readAlternative(_ first: Number, isTime: Bool) -> Bool {
    let units: [Unit] = isTime ? [.hour, .minute, .second] : [.year, .month, .day]
    let separator: Unicode.Scalar = isTime ? ":" : "-"
    var isComplete: Bool { isTime ? scanner.isAtEnd : isAtEndOfPart }
    guard isComplete || scanner.isAt(separator) else { return false }
    if isComplete, first.wholeDigitCount == (isTime ? 6 : 8) {
      let last = first.value.truncatingRemainder(dividingBy: 100)
      let leading = (first.value - last) / 100
      let middle = leading.truncatingRemainder(dividingBy: 100)
      for (unit, value) in zip(units, [(leading - middle) / 100, middle, last]) {
        append(unit, value, nil)
      }
      return true
    }
    append(units[0], first.value, first.integer)
    for unit in units.dropFirst() where scanner.skip(separator) {
      guard let number = number() else { return false }
      append(unit, number.value, number.integer)
    }
    return isComplete
  }

  private mutating func append(
    _ unit: Unit, _ value: Double, _ integer: Int64?, hasDesignator: Bool = false
  ) {
    components.append(
      Component(unit: unit, value: value, integer: integer, hasDesignator: hasDesignator))
  }

  private mutating func number() -> Number? {
    let (start, rest, isUnsigned) = (scanner.offset, scanner.rest, scanner.isAtDigit)
    if !scanner.skip("-"), options.contains(.plusAndComma) { _ = scanner.skip("+") }
    let wholeDigitCount = scanner.read(while: ASCII.isDigit).count
    if scanner.skip(".") || options.contains(.plusAndComma) && scanner.skip(",") {
      scanner.read(while: ASCII.isDigit)
    }
    var ahead = scanner
    if options.contains(.exponent), ahead.skip("e") || ahead.skip("E") {
      _ = ahead.sign()
      if !ahead.read(while: ASCII.isDigit).isEmpty { scanner = ahead }
    }
    let bytes = rest[start..<scanner.offset].map { $0 == UInt8(ascii: ",") ? 0x2E : $0 }
    let text = String(decoding: bytes, as: UTF8.self)
    guard let value = Double(text) else { return nil }
    guard value.magnitude <= magnitudeMax else {
      failure = .overflow
      return nil
    }
    return (value, isUnsigned ? Int64(text) : nil, wholeDigitCount)
  }
}
