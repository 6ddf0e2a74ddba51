import DataFormats
import EngineAPI

/// Reads the rows of a worksheet.
///
/// A number becomes a date or zero-padded text if its format displays it that way. A formula yields
/// its cached result, and an error yields NULL.
final class SheetReader {
  /// Excel's column limit.
  static let columnCountMax = 16_384

  private let workbook: Workbook
  private let xml: XMLReader
  private var lastRow = 0
  /// A row that was read ahead and is returned after the blank row that precedes it.
  private var pendingRow: Record?
  /// The first cell with an error, such as `#DIV/0!`.
  private(set) var firstError: (line: Int, text: String)?
  /// The first row with a formula that was never computed, as libraries write them.
  private(set) var firstUncomputedLine: Int?

  init(_ workbook: Workbook, _ sheet: Workbook.Sheet) throws(EngineError) {
    self.workbook = workbook
    guard let xml = try workbook.parts.xml(at: sheet.path) else {
      throw .file("the sheet '\(sheet.name)' is missing from the workbook")
    }
    self.xml = xml
  }

  /// Reads the next row. A run of rows that the file omits is returned as one blank row.
  func next(_ record: inout Record) throws(EngineError) -> Bool {
    if let pendingRow {
      record = pendingRow
      self.pendingRow = nil
      return true
    }
    while let event = try xml.next() {
      // The anchor of a drawing has a `row` too, but deeper than that of `sheetData`.
      guard event == .open, xml.depth == 3, xml.isNamed("row") else { continue }
      let row = xml.attributeText("r").flatMap { Int($0) } ?? lastRow + 1
      guard 1...Workbook.rowCountMax ~= row else {
        throw .file("row number \(row) is out of range")
      }
      record.begin(line: row)
      try readRow(&record)
      if row > lastRow + 1 {
        pendingRow = record
        record.begin(line: lastRow + 1)
        record.addEmpty(.missing)
      }
      lastRow = row
      return true
    }
    return false
  }

  private func readRow(_ record: inout Record) throws(EngineError) {
    while let event = try xml.next() {
      if event == .close, xml.isNamed("row") { return }
      guard event == .open, xml.isNamed("c") else { continue }
      let column = xml.attribute("r").flatMap(Self.column) ?? record.count
      guard column >= record.count, column < Self.columnCountMax else {
        throw .file(line: record.line, "the cells are out of order")
      }
      record.pad(to: column)
      try readCell(&record)
      try xml.checkSize(record.bytes.count)
    }
  }

  /// The zero-based column of a cell reference such as `AB12`.
  private static func column(_ reference: [UInt8]) -> Int? {
    var column = 0
    for byte in reference.prefix(4) where byte >= 65 && byte <= 90 {
      column = column * 26 + Int(byte - 64)
    }
    return column > 0 ? column - 1 : nil
  }

  private func readCell(_ record: inout Record) throws(EngineError) {
    let type = xml.attribute("t") ?? []
    let style = xml.attributeText("s").flatMap { Int($0) } ?? 0
    var value: [UInt8] = []
    var (isValue, hasFormula) = (false, false)
    while let event = try xml.next() {
      if event == .close {
        if xml.isNamed("c") { break }
        isValue = false
      } else if event == .text {
        if isValue { value += xml.text }
        try xml.checkSize(value.count)
      } else if xml.isNamed("is") {
        // Some programs also write the text as a value.
        value.removeAll()
        try SharedStrings.readText(xml, until: "is", into: &value)
      } else {
        isValue = xml.isNamed("v") && value.isEmpty
        if xml.isNamed("f") { hasFormula = true }
      }
    }
    if hasFormula, value.isEmpty, !type.elementsEqual("str".utf8) {
      firstUncomputedLine = firstUncomputedLine ?? record.line
    }
    try add(value, type, style, to: &record)
  }

  private func add(_ value: [UInt8], _ type: [UInt8], _ style: Int, to record: inout Record)
    throws(EngineError)
  {
    switch String(decoding: type, as: UTF8.self) {
    // An empty inline string is deliberate, so it is text instead of NULL.
    case "inlineStr" where value.isEmpty: record.addEmpty(.text)
    case _ where value.isEmpty: record.addEmpty(.missing)
    case "s":
      let index = Int(String(decoding: value, as: UTF8.self))
      guard let text = index.flatMap({ workbook.strings[$0] }) else {
        throw .file(line: record.line, "a cell refers to a string that the workbook does not have")
      }
      record.add(text, text.isEmpty ? .missing : .text)
    case "inlineStr" where format(of: style) == .valueAsText: record.add(value, .value)
    case "str", "inlineStr": record.add(value, .text)
    case "b": record.add((value == [49] ? "true" : "false").utf8, .value)
    case "e":
      firstError = firstError ?? (record.line, String(decoding: value.prefix(20), as: UTF8.self))
      record.addEmpty(.missing)
    case "d": record.add(value, .value)
    default: add(number: value, style, to: &record)
    }
  }

  private func format(of style: Int) -> NumberFormat {
    workbook.formats.indices.contains(style) ? workbook.formats[style] : .number
  }

  private func add(number: [UInt8], _ style: Int, to record: inout Record) {
    let text = String(decoding: number, as: UTF8.self)
    let format = format(of: style)
    switch format {
    case .number, .valueAsText: break
    case .padded(let count):
      if number.count < count, number.allSatisfy({ $0 &- 48 < 10 }) {
        return record.add([UInt8](repeating: 48, count: count - number.count) + number, .text)
      }
    case .date, .duration:
      if let serial = Double(text),
        let dateText = SerialDate.text(serial, format, startsIn1904: workbook.startsIn1904)
      {
        return record.add(dateText.utf8, .value)
      }
    }
    record.add(Self.shortened(text).utf8, .value)
  }

  /// Shortens the 17 digits that spreadsheets write, such as 1.1000000000000001 for 1.1.
  private static func shortened(_ text: String) -> String {
    let digitCount = text.utf8.count { $0 &- 48 < 10 }
    let isDouble = digitCount > 15 && digitCount < 18 && text.contains(".")
    guard isDouble || text.contains("E"), let value = Double(text) else { return text }
    let short = value.description
    return short.hasSuffix(".0") ? String(short.dropLast(2)) : short
  }
}
