/// The set of types that a cell could have. A column's set is the intersection over all of its
/// cells, so every row counts and row order does not matter.
///
///     12      point comma wholePoint wholeComma …
///     1.234   point comma            wholeComma …      1.234 or 1234
///     0,5           comma
///     ─────────────────────
///     column        comma
struct TypeCandidates: OptionSet, Equatable {
  let rawValue: UInt32

  /// A number if the decimal mark is a point. `wholePoint` adds that it is an integer.
  static let point = TypeCandidates(rawValue: 1 << 0)
  static let wholePoint = TypeCandidates(rawValue: 1 << 1)
  /// A number if the decimal mark is a comma. `wholeComma` adds that it is an integer.
  static let comma = TypeCandidates(rawValue: 1 << 2)
  static let wholeComma = TypeCandidates(rawValue: 1 << 3)
  /// An integer that fits in 64 bits.
  static let narrow = TypeCandidates(rawValue: 1 << 4)
  /// A number whose digits are not grouped like those of a phone number, IP address or version.
  static let tight = TypeCandidates(rawValue: 1 << 5)
  /// A number that may have an exponent.
  static let real = TypeCandidates(rawValue: 1 << 6)
  static let trueFalse = TypeCandidates(rawValue: 1 << 7)
  static let tf = TypeCandidates(rawValue: 1 << 8)
  static let yesNo = TypeCandidates(rawValue: 1 << 9)
  /// A date in year-month-day, day-month-year or month-day-year order.
  static let ymd = TypeCandidates(rawValue: 1 << 10)
  static let dmy = TypeCandidates(rawValue: 1 << 11)
  static let mdy = TypeCandidates(rawValue: 1 << 12)
  /// A date with an optional time of day, in the same three orders.
  static let stampYMD = TypeCandidates(rawValue: 1 << 13)
  static let stampDMY = TypeCandidates(rawValue: 1 << 14)
  static let stampMDY = TypeCandidates(rawValue: 1 << 15)
  /// A date and a time with an offset from UTC.
  static let instant = TypeCandidates(rawValue: 1 << 16)
  static let time = TypeCandidates(rawValue: 1 << 17)
  static let json = TypeCandidates(rawValue: 1 << 18)

  static let integer: TypeCandidates = [
    .point, .comma, .wholePoint, .wholeComma, .narrow, .tight, .real, .json,
  ]
  static let dates: TypeCandidates = [.ymd, .dmy, .mdy]
  /// The types to which a string can be converted without losing information.
  static let exact: TypeCandidates = [.ymd, .stampYMD, .instant]

  /// The candidates of a cell's text that its form leaves.
  func restricted(to form: Record.Form, of cell: UnsafeBufferPointer<UInt8>) -> TypeCandidates {
    switch form {
    case .missing: return []
    case .plain, .quoted: return self
    case .text:
      // A string becomes a date only without changing: `2024-12-31`, optionally with a full time.
      let hyphen = UInt8(ascii: "-")
      let isExact = (cell.count == 10 || cell.count >= 19) && cell[4] == hyphen && cell[7] == hyphen
      return isExact ? intersection(.exact) : []
    case .value: return subtracting([.comma, .wholeComma, .dmy, .mdy])
    case .json: return .json
    }
  }
}

/// The order of a date's fields. The year may have two digits unless it comes first.
enum DateOrder: String, CaseIterable, Sendable {
  case yearFirst = "ymd"
  case dayFirst = "dmy"
  case monthFirst = "mdy"

  var date: TypeCandidates {
    switch self {
    case .yearFirst: .ymd
    case .dayFirst: .dmy
    case .monthFirst: .mdy
    }
  }

  var stamp: TypeCandidates {
    switch self {
    case .yearFirst: .stampYMD
    case .dayFirst: .stampDMY
    case .monthFirst: .stampMDY
    }
  }
}

/// Determines the candidate types of cells.
struct CellClassifier {
  /// Longer cells are never numbers or dates.
  private static let sizeBytesMax = 64
  private var scratch: [UInt8] = []

  mutating func candidates(of record: Record, _ index: Int) -> TypeCandidates {
    record.bytes.withUnsafeBufferPointer {
      let cell = record.cell(index, in: $0)
      return candidates(of: cell).restricted(to: record.form(index), of: cell)
    }
  }

  mutating func candidates(of cell: ArraySlice<UInt8>) -> TypeCandidates {
    cell.withUnsafeBufferPointer { candidates(of: $0) }
  }

  /// The types that a cell could have if it were written without quotes.
  mutating func candidates(of cell: UnsafeBufferPointer<UInt8>) -> TypeCandidates {
    guard let first = cell.first else { return [] }
    if first == UInt8(ascii: "{") || first == UInt8(ascii: "[") || first == UInt8(ascii: "\"") {
      return JSONText.candidates(ArraySlice(cell))
    }
    guard cell.count <= Self.sizeBytesMax else { return [] }
    let isLetter = (first | 0x20) &- 97 < 26
    if isLetter {
      let word = Self.word(cell)
      let mayBeDate = word.isEmpty && DateText.startsWithMonth(cell)
      return mayBeDate ? dateCandidates(of: ArraySlice(cell)) : word
    }
    return CanonicalText(cell)?.candidates ?? parsedCandidates(of: ArraySlice(cell))
  }

  /// The number and date types of a cell in any format.
  mutating func parsedCandidates(of cell: ArraySlice<UInt8>) -> TypeCandidates {
    let numbers = numberCandidates(of: cell)
    return numbers.isEmpty ? dateCandidates(of: cell) : numbers
  }

  private static func word(_ cell: UnsafeBufferPointer<UInt8>) -> TypeCandidates {
    guard cell.count <= 8 else { return [] }
    switch Unicode.Scalar(cell[0] | 0x20) {
    case "t", "f", "y", "n", "i": break
    default: return []
    }
    return switch String(decoding: cell, as: UTF8.self) {
    case "true", "false": [.trueFalse, .json]
    case "TRUE", "FALSE", "True", "False": .trueFalse
    case "t", "f": .tf
    case "yes", "no", "Yes", "No", "YES", "NO": .yesNo
    case "NaN", "Infinity": [.real, .tight]
    default: []
    }
  }

  private mutating func numberCandidates(of cell: ArraySlice<UInt8>) -> TypeCandidates {
    var result: TypeCandidates = []
    scratch.removeAll(keepingCapacity: true)
    if let number = NumberText(cell, hasComma: false, into: &scratch) {
      result = Self.isInRange(scratch) ? [.real] : []
      if !number.hasExponent { result.insert(.point) }
      if number.isWhole { result.insert(.wholePoint) }
      if number.isTight { result.insert(.tight) }
      if number.isWhole, Int64(text: scratch) != nil { result.insert(.narrow) }
      if cell.elementsEqual(scratch) { result.insert(.json) }
    }
    scratch.removeAll(keepingCapacity: true)
    if let number = NumberText(cell, hasComma: true, into: &scratch), !number.hasExponent {
      result.insert(.comma)
      if number.isWhole { result.insert(.wholeComma) }
      if number.isTight { result.insert(.tight) }
      if number.isWhole, Int64(text: scratch) != nil { result.insert(.narrow) }
    }
    return result
  }

  /// Whether a number with an exponent fits a double without overflow or underflow.
  private static func isInRange(_ number: [UInt8]) -> Bool {
    guard let letter = number.firstIndex(of: UInt8(ascii: "e")) else { return true }
    let value = Double(String(decoding: number, as: UTF8.self)) ?? .infinity
    return value.isFinite && (value != 0 || number[..<letter].allSatisfy { $0 < 49 })
  }

  private mutating func dateCandidates(of cell: ArraySlice<UInt8>) -> TypeCandidates {
    guard cell.count >= 4 else { return [] }
    var result: TypeCandidates = []
    let startsWithYear = cell.prefix(4).allSatisfy { $0 &- 48 < 10 }
    for order in startsWithYear ? [.yearFirst] : DateOrder.allCases {
      scratch.removeAll(keepingCapacity: true)
      switch DateText.kind(cell, order, into: &scratch) {
      case .date: result.formUnion([order.date, order.stamp])
      case .timestamp: result.insert(order.stamp)
      case .instant: if order == .yearFirst { result.insert(.instant) }
      case .time: result.insert(.time)
      case nil: break
      }
    }
    return result
  }
}

extension Int64 {
  /// Parses optionally negative digits; nil on overflow.
  init?(text: [UInt8]) {
    guard text.count <= 20, let value = Int64(String(decoding: text, as: UTF8.self)) else {
      return nil
    }
    self = value
  }
}
