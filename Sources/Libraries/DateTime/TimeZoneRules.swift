import Core

/// A time zone's UTC offsets and the transitions between them.
public struct TimeZoneRules: Sendable, Equatable {
  /// The UTC offset, abbreviation and daylight saving flag in effect between two transitions.
  public struct LocalTimeType: Sendable, Equatable {
    public var abbreviation: String
    public var secondsEast: Int
    public var isDaylightSaving: Bool

    public init(abbreviation: String, secondsEast: Int, isDaylightSaving: Bool) {
      self.abbreviation = abbreviation
      self.secondsEast = secondsEast
      self.isDaylightSaving = isDaylightSaving
    }
  }

  private struct Change: Sendable, Equatable {
    /// The time of the transition, in Unix seconds.
    var unixSeconds: Int
    /// The index in `types` of the local time type that takes effect.
    var typeIndex: Int
  }

  private var types: [LocalTimeType] = []
  /// The transitions, in chronological order.
  private var changes: [Change] = []
  private var rule: PosixZoneRule?

  /// - Parameter row: a row of ``TimeZoneTable``, without the zone name.
  init(row: ArraySlice<UInt8>) {
    var unixSeconds = 0
    for word in row.split(whereSeparator: { $0 == 0x20 || $0 == 0x0A }) {
      if word.first == UInt8(ascii: "=") {
        rule = PosixZoneRule(String(decoding: word.dropFirst(), as: UTF8.self))
      } else if word.contains(UInt8(ascii: ":")) {
        let parts = word.split(separator: UInt8(ascii: ":"))
        types.append(
          LocalTimeType(
            abbreviation: String(decoding: parts[0], as: UTF8.self),
            secondsEast: Self.number(parts[1], radix: 10), isDaylightSaving: parts[2] == [0x31]))
      } else {
        let end = word.lastIndex(of: UInt8(ascii: ".")) ?? word.endIndex
        unixSeconds += Self.number(word[..<end], radix: 36)
        let kind = Self.number(word[end...].dropFirst(), radix: 36)
        changes.append(Change(unixSeconds: unixSeconds, typeIndex: kind))
      }
    }
  }

  private static func number(_ digits: ArraySlice<UInt8>, radix: Int) -> Int {
    let isNegative = digits.first == UInt8(ascii: "-")
    var value = 0
    for digit in isNegative ? digits.dropFirst() : digits {
      value = value * radix + Int(digit) - (ASCII.isDigit(digit) ? 48 : 87)
    }
    return isNegative ? -value : value
  }

  /// Creates a zone that is defined by a single POSIX rule.
  public init(_ rule: PosixZoneRule) { self.rule = rule }

  /// The local time type in effect at a Unix timestamp.
  public func localTimeType(atUnixSeconds unixSeconds: Int) -> LocalTimeType {
    if let rule, changes.last.map({ unixSeconds >= $0.unixSeconds }) ?? true {
      return rule.localTimeType(at: unixSeconds)
    }
    guard let first = changes.first, unixSeconds >= first.unixSeconds else {
      return types.first
        ?? LocalTimeType(abbreviation: "UTC", secondsEast: 0, isDaylightSaving: false)
    }
    var low = 0
    var high = changes.count
    while high - low > 1 {
      let middle = (low + high) / 2
      if changes[middle].unixSeconds <= unixSeconds { low = middle } else { high = middle }
    }
    return types[changes[low].typeIndex]
  }

  /// The UTC offset for a local time. A time skipped in spring uses the offset before the
  /// transition, and a time repeated in the fall uses standard time.
  /// - Parameter local: the local time in seconds since 1970, as if it were UTC.
  public func secondsEast(atLocalSeconds local: Int) -> Int {
    let before = localTimeType(atUnixSeconds: local - 86_400).secondsEast
    let after = localTimeType(atUnixSeconds: local + 86_400).secondsEast
    if before == after { return before }
    let earlyHolds = localTimeType(atUnixSeconds: local - before).secondsEast == before
    let lateHolds = localTimeType(atUnixSeconds: local - after).secondsEast == after
    if earlyHolds != lateHolds { return earlyHolds ? before : after }
    return min(before, after)
  }
}
