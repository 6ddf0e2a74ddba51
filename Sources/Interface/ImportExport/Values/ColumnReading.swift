import EngineAPI

/// Converts the cells of a column, given its type, decimal mark and date order.
struct ColumnReading: Equatable {
  var type: ValueType
  var hasComma = false
  var order = DateOrder.yearFirst

  /// The conventions to assume for ambiguous cells.
  struct Preference: Equatable {
    /// Whether the decimal mark is a comma; nil to infer it from the cells.
    var hasComma: Bool?
    /// Whether the user specified the decimal mark, which allows digit groups that resemble phone
    /// numbers.
    var isSaid = false
    var startsWithDay = true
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
  init(_ readings: TypeCandidates?, _ preference: Preference) {
    guard let readings else {
      self.init(.text)
      return
    }
    let comma = Self.hasComma(readings, preference)
    let isWhole = readings.contains(comma ? .wholeComma : .wholePoint)
    let isNumber = readings.contains(comma ? .comma : .point)
    let isTight = readings.contains(.tight) || preference.isSaid
    if isNumber, isTight || !isWhole {
      self.init(isWhole && readings.contains(.narrow) ? .integer : .decimal, hasComma: comma)
    } else if readings.contains(.real) {
      self.init(isTight ? .real : .text)
    } else if !readings.isDisjoint(with: [.trueFalse, .tf, .yesNo]) {
      self.init(.boolean)
    } else {
      self.init(momentIn: readings, preference)
    }
  }

  private init(momentIn readings: TypeCandidates, _ preference: Preference) {
    let orders: [DateOrder] =
      preference.startsWithDay
      ? [.yearFirst, .dayFirst, .monthFirst] : [.yearFirst, .monthFirst, .dayFirst]
    if let order = orders.first(where: { readings.contains($0.date) }) {
      self.init(.date, order: order)
    } else if let order = orders.first(where: { readings.contains($0.stamp) }) {
      self.init(.timestamp, order: order)
    } else if readings.contains(.instant) {
      self.init(.instant)
    } else if readings.contains(.time) {
      self.init(.time)
    } else {
      self.init(readings.contains(.json) ? .json : .text)
    }
  }

  /// Whether a column's decimal mark is a comma.
  static func hasComma(_ readings: TypeCandidates, _ preference: Preference) -> Bool {
    guard readings.contains(.comma) else { return false }
    guard readings.contains(.point) else { return true }
    guard isAmbiguousNumber(readings) else { return false }
    // A file that uses semicolons probably does so because `1,234` has a decimal comma.
    return preference.hasComma ?? (preference.hasSemicolons && readings.contains(.wholePoint))
  }

  /// Whether the decimal mark is ambiguous: `1.234` may be 1234 or a little over 1.
  static func isAmbiguousNumber(_ readings: TypeCandidates) -> Bool {
    readings.contains([.point, .comma]) && !readings.contains([.wholePoint, .wholeComma])
  }

  static func isAmbiguousDate(_ readings: TypeCandidates) -> Bool {
    !readings.contains(.ymd) && readings.contains([.dmy, .mdy])
      || !readings.contains(.stampYMD) && readings.contains([.stampDMY, .stampMDY])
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
      return convert(moment: cell, form, into: &output)
    case .json:
      if form == .text {
        JSON.write(String(decoding: cell, as: UTF8.self), to: &output)
      } else {
        guard form == .json || !JSONText.readings(cell).isEmpty else { return false }
        output.append(contentsOf: cell)
      }
    }
    return true
  }

  private func convert(
    moment cell: ArraySlice<UInt8>, _ form: Record.Form, into output: inout [UInt8]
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
      guard let kind = DateText.kind(cell, order, into: &output) else { continue }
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
