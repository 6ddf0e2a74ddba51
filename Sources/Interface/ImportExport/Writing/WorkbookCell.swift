import DataFormats
import EngineAPI

/// Encodes values as the cells of a worksheet.
///
/// A value becomes a number or a date only if a spreadsheet holds it unchanged. Otherwise it is
/// written as text in the style ``NumberFormat/valueAsText``, from which `\import` restores its
/// type.
///
/// **Source:** ECMA-376, part 1, 18.17 and 22.9.2.19; "Excel specifications and limits".
struct WorkbookCell {
  /// The maximum length of a cell's text, in UTF-16 code units.
  static let textLengthMax = 32_767
  private static let digitCountMax = 15

  /// Indexes into the workbook's cell formats.
  enum Style: Int { case date = 1, timestamp, time, valueAsText }

  /// Why a cell cannot be written at all.
  enum CellError: Error { case tooLong, invalidUTF8 }

  /// How many numbers, dates and times were written as text.
  private(set) var valueAsTextCount = 0
  /// How many texts contain a character that XML cannot hold.
  private(set) var escapedTextCount = 0

  /// Appends everything that follows a cell's reference.
  /// - Parameter isExact: the column holds integers or decimals, not floating-point numbers.
  mutating func append(
    _ cell: ArraySlice<UInt8>, _ kind: CellKind, isExact: Bool, to xml: inout [UInt8]
  ) throws(CellError) {
    switch kind {
    case .boolean:
      xml += " t=\"b\"><v>\(cell.first == UInt8(ascii: "t") ? 1 : 0)</v></c>".utf8
      return
    case .number:
      if let digits = Self.number(cell, isExact: isExact) {
        xml += Array("><v>".utf8) + digits + Array("</v></c>".utf8)
        return
      }
    case .temporal:
      if let (serial, style) = Self.serial(of: cell) {
        xml += " s=\"\(style.rawValue)\"><v>\(serial)</v></c>".utf8
        return
      }
    case .text, .other: return try append(text: cell, to: &xml)
    }
    valueAsTextCount += 1
    xml += " s=\"\(Style.valueAsText.rawValue)\"".utf8
    try append(text: cell, to: &xml)
  }

  private mutating func append(text cell: ArraySlice<UInt8>, to xml: inout [UInt8])
    throws(CellError)
  {
    guard let text = String(validating: cell, as: UTF8.self) else { throw .invalidUTF8 }
    guard cell.count <= Self.textLengthMax || text.utf16.count <= Self.textLengthMax else {
      throw .tooLong
    }
    let open = Array("<t xml:space=\"preserve\">".utf8)
    var content = open
    var (offset, hasRuns, hasEscape) = (cell.startIndex, false, false)
    for scalar in text.unicodeScalars {
      let bytes = cell[offset..<offset + UTF8.width(scalar)]
      offset = bytes.endIndex
      switch scalar {
      case "&": content += "&amp;".utf8
      case "<": content += "&lt;".utf8
      case ">": content += "&gt;".utf8
      case "\r": content += "&#13;".utf8
      case "\t", "\n": content += bytes
      case "\0"..<" ", "\u{FFFE}", "\u{FFFF}":
        content += "_x\(Hexadecimal.text(of: UInt16(scalar.value)).uppercased())_".utf8
        hasEscape = true
      case "_" where Self.looksEscaped(cell[offset...]):
        // Excel would decode `_x0041_`, and openpyxl would not decode the `_x005F_` that prevents
        // that. Both join the runs of a rich text.
        content += Array("_</t></r><r>".utf8) + open
        hasRuns = true
      default: content += bytes
      }
    }
    if hasEscape { escapedTextCount += 1 }
    xml += (hasRuns ? " t=\"inlineStr\"><is><r>" : " t=\"inlineStr\"><is>").utf8
    xml += content
    xml += (hasRuns ? "</t></r></is></c>" : "</t></is></c>").utf8
  }

  private static func looksEscaped(_ rest: ArraySlice<UInt8>) -> Bool {
    rest.count > 5 && rest.first == UInt8(ascii: "x")
      && rest.dropFirst().prefix(4).allSatisfy(Hexadecimal.isDigit)
  }

  /// The text of a number, or nil if a cell would change it.
  private static func number(_ cell: ArraySlice<UInt8>, isExact: Bool) -> [UInt8]? {
    var text: [UInt8] = []
    guard let form = NumberText(cell, hasComma: false, into: &text) else { return nil }
    if form.isWhole { return text.count { $0 &- 48 < 10 } <= digitCountMax ? text : nil }
    let digits = DecimalDigits.significant(in: text[...])
    guard let value = Double(String(decoding: text, as: UTF8.self)),
      value.isNormal || value == 0 && digits.isEmpty
    else { return nil }
    if isExact { return digits.count <= digitCountMax && abs(value) < 1e15 ? text : nil }
    // A cell is a double, so it holds the 17 digits of a double.
    return DecimalDigits.fitsDouble(text[...]) ? text : nil
  }

  /// A date, a time or both as days since the end of 1899. Nil for values that a spreadsheet cannot
  /// hold: a time zone, a fraction of a millisecond, 24:00, or a date before March 1900 or after
  /// 9999.
  private static func serial(of cell: ArraySlice<UInt8>) -> (String, Style)? {
    var text: [UInt8] = []
    guard let kind = DateText.kind(cell, .yearFirst, into: &text), kind != .instant else {
      return nil
    }
    let fraction = text.drop { $0 != UInt8(ascii: ".") }.dropFirst()
    let parts = String(decoding: text, as: UTF8.self).split { "-: ".contains($0) }
    let numbers = parts.compactMap { Double($0) }
    guard numbers.count == parts.count, fraction.dropFirst(3).allSatisfy({ $0 == 48 }) else {
      return nil
    }
    var days = 0
    if kind != .time {
      guard
        let serial = SerialDate.serial(
          year: Int(numbers[0]), month: Int(numbers[1]), day: Int(numbers[2]))
      else { return nil }
      days = serial
    }
    let clock = numbers.suffix(kind == .date ? 0 : 3)
    guard let hour = clock.first, let second = clock.last else { return ("\(days)", .date) }
    guard hour < 24, second < 60 else { return nil }
    let minutes = hour * 60 + clock[clock.startIndex + 1]
    let serial = Double(days) + (minutes * 60 + second) / 86_400
    return ("\(serial)", kind == .time ? .time : .timestamp)
  }
}
