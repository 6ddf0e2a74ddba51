import EngineAPI
import SQLSyntax

/// Parses input against a date/time template. This is the first phase of `to_date` and
/// `to_timestamp`.
///
/// **Source:** PostgreSQL 15, formatting.c: DCH_from_char.
struct DateTimeScanner {
  /// The field values parsed from the input. Zero means that the field was not set.
  struct ParsedFields {
    var convention: DateTimePattern.Convention?
    var hour = 0
    var isTwelveHourClock = false
    var isAfternoon = 0
    var minute = 0
    var second = 0
    var secondOfDay = 0
    var milliseconds = 0
    var microseconds = 0
    var weekday = 0
    var dayOfMonth = 0
    var dayOfYear = 0
    var month = 0
    var year = 0
    /// The number of year digits in the pattern.
    var yearDigits = 0
    var isBeforeChrist = 0
    var week = 0
    var weekOfMonth = 0
    var century = 0
    var julianDay = 0
    /// The sign of the UTC offset (-1 or 1), or 0 if none was read.
    var zoneSign = 0
    var zoneHour = 0
    var zoneMinute = 0
    /// The precision of an FF1…FF6 pattern, or 0 if there was none.
    var fractionDigits = 0
  }

  typealias Template = FormatTemplate<DateTimePattern>

  let text: [UInt8]
  let nodes: [Template.Node]
  var offset = 0
  var fields = ParsedFields()
  /// Whether the text must follow the template character by character.
  private var isFixed = false
  /// The number of input spaces skipped beyond those in the template.
  private var extraSpaceCount = 0
  /// Strict mode for jsonpath's `datetime()`: separators must match exactly and no input may
  /// remain.
  private let isStandard: Bool

  init(_ text: [UInt8], _ template: [UInt8], isStandard: Bool = false) {
    self.text = text
    nodes = Template(template).nodes
    self.isStandard = isStandard
    isFixed = isStandard
  }

  var byte: UInt8? { offset < text.count ? text[offset] : nil }

  mutating func scan() throws(EngineError) -> ParsedFields {
    var index = 0
    while index < nodes.count, offset < text.count {
      let node = nodes[index]
      defer { index += 1 }
      guard case .pattern(let pattern, let name, let modifiers) = node else {
        if index == 0, !isFixed { skipBlanks() }
        try skip(node)
        continue
      }
      if pattern == .fixed {
        isFixed = true
        continue
      }
      if !isFixed { skipBlanks() }
      if let convention = pattern.convention {
        if let before = fields.convention, before != convention { throw Self.mixedConventions }
        fields.convention = convention
      }
      let takesAll =
        modifiers.contains(.fill) || modifiers.hasOrdinal || isFollowedByNonDigit(index)
      let field = Field(name: name, takesAllDigits: takesAll)
      try read(pattern, field)
      if modifiers.hasOrdinal, pattern.mayHaveOrdinal { skipCharacters(2) }
      if !isFixed {
        extraSpaceCount = 0
        skipBlanks()
      }
    }
    if isStandard { try checkEnd(index) }
    return fields
  }

  private static let mixedConventions = EngineError.sql(
    .invalidDatetimeFormat, "invalid combination of date conventions",
    hint: "Do not mix Gregorian and ISO week date conventions in a formatting template.")

  private mutating func checkEnd(_ index: Int) throws(EngineError) {
    if index < nodes.count {
      throw .sql(.invalidDatetimeFormat, "input string is too short for datetime format")
    }
    skipBlanks()
    if offset < text.count {
      throw .sql(
        .invalidDatetimeFormat, "trailing characters remain in input string after datetime format")
    }
  }

  private mutating func skipBlanks() {
    while let byte, Blanks.contains(byte) {
      offset += 1
      extraSpaceCount += 1
    }
  }

  mutating func skipCharacters(_ count: Int) {
    for _ in 0..<count where offset < text.count {
      offset = UTF8Text.end(ofCharacterAt: offset, in: text)
    }
  }

  /// Skips the input that corresponds to a space, separator, or literal in the template.
  private mutating func skip(_ node: Template.Node) throws(EngineError) {
    switch node {
    case .pattern: break
    case .space(let blank): try skipSeparator(blank[0])
    case .separator(let separator): try skipSeparator(separator)
    case .literal(let letter):
      if isStandard, !text[offset...].starts(with: letter) {
        let shown = String(decoding: letter, as: UTF8.self)
        throw .sql(.invalidDatetimeFormat, "unmatched format character \"\(shown)\"")
      }
      // An extra space that was already skipped counts as this literal character.
      if !isFixed, extraSpaceCount > 0 { extraSpaceCount -= 1 } else { skipCharacters(1) }
    }
  }

  private mutating func skipSeparator(_ separator: UInt8) throws(EngineError) {
    if isStandard {
      guard byte == separator else {
        let shown = String(decoding: [separator], as: UTF8.self)
        throw .sql(.invalidDatetimeFormat, "unmatched format separator \"\(shown)\"")
      }
      offset += 1
    } else if isFixed {
      skipCharacters(1)
    } else {
      extraSpaceCount -= 1
      if let byte, Blanks.contains(byte) || FormatText.isSeparator(byte) {
        offset += 1
        extraSpaceCount += 1
      }
    }
  }

  /// Whether the next template node cannot start with a digit, so that this field may have any
  /// width.
  private func isFollowedByNonDigit(_ index: Int) -> Bool {
    guard index + 1 < nodes.count else { return true }
    switch nodes[index + 1] {
    case .pattern(let pattern, _, _): return !pattern.isDigits
    case .literal(let text): return !(text.count == 1 && ASCII.isDigit(text[0]))
    case .space, .separator: return true
    }
  }

  /// Reads the sign of a UTC offset. A minus sign may already have been consumed as a separator.
  mutating func readZoneSign() {
    switch byte {
    case UInt8(ascii: "+"), UInt8(ascii: " "):
      fields.zoneSign = 1
      offset += 1
    case UInt8(ascii: "-"):
      fields.zoneSign = -1
      offset += 1
    default:
      let before = offset > 0 ? text[offset - 1] : 0
      fields.zoneSign = extraSpaceCount > 0 && before == UInt8(ascii: "-") ? -1 : 1
    }
  }
}

extension DateTimePattern {
  /// Whether a `TH` suffix after this pattern is skipped when parsing.
  fileprivate var mayHaveOrdinal: Bool {
    switch self {
    case .meridiem, .era, .dayName, .monthName, .romanMonth, .zoneHour, .zoneMinute: false
    default: true
    }
  }
}
