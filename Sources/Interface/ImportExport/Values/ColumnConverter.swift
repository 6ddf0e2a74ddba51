import DateTime
import EngineAPI

/// Converts the cells of a column, given its type, decimal mark and date order.
struct ColumnConverter: Equatable {
  var type: ValueType
  var hasComma = false
  var order = DateOrder.yearFirst
  var firstYear = DateText.usualFirstYear

  /// The conventions to assume for ambiguous cells.
  struct Preference: Equatable {
    /// Whether the decimal mark is a comma; nil to infer it from the cells.
    var hasComma: Bool?
    /// Whether the user specified the decimal mark, which allows digit groups that resemble phone
    /// numbers.
    var isExplicit = false
    var startsWithDay = true
    var firstYear = DateText.usualFirstYear
    /// Whether the separator is a semicolon, which suggests that `1,234` has a decimal comma.
    var hasSemicolons = false
  }

  init(_ type: ValueType, hasComma: Bool = false, order: DateOrder = .yearFirst) {
    self.type = type
    self.hasComma = hasComma
    self.order = order
  }

  /// Chooses the narrowest type that fits all cells.
  /// - Parameter candidates: nil if no cell has a value.
  init(_ candidates: TypeCandidates?, _ preference: Preference) {
    guard let candidates else {
      self.init(.text)
      return
    }
    let comma = Self.hasComma(candidates, preference)
    let isWhole = candidates.contains(comma ? .wholeComma : .wholePoint)
    let isNumber = candidates.contains(comma ? .comma : .point)
    let isTight = candidates.contains(.tight) || preference.isExplicit
    if isNumber, isTight || !isWhole {
      self.init(isWhole && candidates.contains(.narrow) ? .integer : .decimal, hasComma: comma)
    } else if candidates.contains(.real) {
      self.init(isTight ? .real : .text)
    } else if !candidates.isDisjoint(with: [.trueFalse, .tf, .yesNo]) {
      self.init(.boolean)
    } else {
      self.init(temporalIn: candidates, preference)
      firstYear = preference.firstYear
    }
  }

  private init(temporalIn candidates: TypeCandidates, _ preference: Preference) {
    let orders: [DateOrder] =
      preference.startsWithDay
      ? [.yearFirst, .dayFirst, .monthFirst] : [.yearFirst, .monthFirst, .dayFirst]
    if let order = orders.first(where: { candidates.contains($0.date) }) {
      self.init(.date, order: order)
    } else if let order = orders.first(where: { candidates.contains($0.stamp) }) {
      self.init(.timestamp, order: order)
    } else if candidates.contains(.instant) {
      self.init(.instant)
    } else if candidates.contains(.time) {
      self.init(.time)
    } else {
      self.init(candidates.contains(.json) ? .json : .text)
    }
  }

  /// Whether a column's decimal mark is a comma.
  static func hasComma(_ candidates: TypeCandidates, _ preference: Preference) -> Bool {
    guard candidates.contains(.comma) else { return false }
    guard candidates.contains(.point) else { return true }
    guard isAmbiguousNumber(candidates) else { return false }
    // A file that uses semicolons probably does so because `1,234` has a decimal comma.
    return preference.hasComma ?? (preference.hasSemicolons && candidates.contains(.wholePoint))
  }

  /// Whether the decimal mark is ambiguous: `1.234` may be 1234 or a little over 1.
  static func isAmbiguousNumber(_ candidates: TypeCandidates) -> Bool {
    candidates.contains([.point, .comma]) && !candidates.contains([.wholePoint, .wholeComma])
  }

  static func isAmbiguousDate(_ candidates: TypeCandidates) -> Bool {
    !candidates.contains(.ymd) && candidates.contains([.dmy, .mdy])
      || !candidates.contains(.stampYMD) && candidates.contains([.stampDMY, .stampMDY])
  }

  /// Whether ``convert(_:_:into:)`` would certainly append the cell unchanged.
  func keeps(_ cell: UnsafeBufferPointer<UInt8>) -> Bool {
    switch type {
    case .text: return true
    case .integer: return CanonicalText(cell) == .integer
    case .decimal:
      let text = CanonicalText(cell)
      return text == .integer || text == .decimal && !hasComma
    case .date: return CanonicalText(cell) == .date
    default: return false
    }
  }

  /// Appends a cell in the canonical text format of the column's type.
  /// - Returns: false if the cell is not a valid value of that type.
  func convert(_ cell: ArraySlice<UInt8>, _ form: Record.Form, into output: inout [UInt8]) -> Bool {
    switch type {
    case .text: output.append(contentsOf: cell)
    case .integer, .decimal:
      let isComma = hasComma && form != .value
      guard let number = NumberText(cell, hasComma: isComma, into: &output), !number.hasExponent,
        type == .decimal || number.isWhole
      else { return false }
    case .real:
      if cell.elementsEqual("NaN".utf8) || cell.elementsEqual("Infinity".utf8) {
        output.append(contentsOf: cell)
      } else {
        return NumberText(cell, hasComma: hasComma && form != .value, into: &output) != nil
      }
    case .boolean:
      guard let flag = Self.flag(cell) else { return false }
      output.append(contentsOf: (flag ? "true" : "false").utf8)
    case .date, .time, .timestamp, .instant:
      return convert(temporal: cell, form, into: &output)
    case .json:
      if form == .text {
        JSON.write(String(decoding: cell, as: UTF8.self), to: &output)
      } else {
        guard form == .json || !JSONText.candidates(cell).isEmpty else { return false }
        output.append(contentsOf: cell)
      }
    }
    return true
  }

  /// A text that is equal for two cells if their converted values are.
  func identity(of cell: ArraySlice<UInt8>, _ form: Record.Form) -> String {
    var bytes: [UInt8] = []
    guard convert(cell, form, into: &bytes) else { return String(decoding: cell, as: UTF8.self) }
    let text = String(decoding: bytes, as: UTF8.self)
    switch type {
    case .integer: return Int(text).map { "\($0)" } ?? text
    case .real: return Double(text).map { "\($0)" } ?? text
    case .timestamp, .instant: return bytes.count == 10 ? text + " 00:00:00" : Self.inUTC(text)
    default: return text
    }
  }

  /// Applies the offset of a converted timestamp, if it has one.
  private static func inUTC(_ text: String) -> String {
    guard let sign = text.suffix(6).first, sign == "+" || sign == "-" else { return text }
    let fields: [Int] = text.split { !$0.isNumber }.compactMap { Int($0) }
    let offset: Int = fields[fields.count - 2] * 60 + fields[fields.count - 1]
    let minutes: Int = (24 + fields[3]) * 60 + fields[4] + (sign == "-" ? offset : -offset)
    let days = CivilDate(year: fields[0], month: fields[1], day: fields[2]).daysSince1970
    var bytes = Array("\(CivilDate(daysSince1970: days - 1 + minutes / 1440).text) ".utf8)
    ASCII.append(minutes / 60 % 24, digits: 2, to: &bytes)
    bytes.append(UInt8(ascii: ":"))
    ASCII.append(minutes % 60, digits: 2, to: &bytes)
    return String(decoding: bytes, as: UTF8.self) + text.dropFirst(16).dropLast(6)
  }

  private func convert(
    temporal cell: ArraySlice<UInt8>, _ form: Record.Form, into output: inout [UInt8]
  ) -> Bool {
    let wanted: [DateText.Kind] =
      switch type {
      case .date: [.date]
      case .time: [.time]
      case .timestamp: [.timestamp, .date]
      default: [.instant, .timestamp, .date]
      }
    let start = output.count
    for order in [order, .yearFirst] {
      output.removeSubrange(start...)
      guard let kind = DateText.kind(cell, order, firstYear: firstYear, into: &output) else {
        continue
      }
      return wanted.contains(kind)
    }
    return false
  }

  private static func flag(_ cell: ArraySlice<UInt8>) -> Bool? {
    switch String(decoding: cell, as: UTF8.self).lowercased() {
    case "true", "t", "yes", "y", "1": true
    case "false", "f", "no", "n", "0": false
    default: nil
    }
  }
}
