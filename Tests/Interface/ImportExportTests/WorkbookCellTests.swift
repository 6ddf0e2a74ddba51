import DataFormats
import EngineAPI
import Testing

@testable import ImportExport

/// A value is stored in a cell unchanged, or written as text, or the export fails.
struct WorkbookCellTests {
  private static func xml(_ bytes: [UInt8], _ kind: CellKind, isExact: Bool = false) throws
    -> String
  {
    var (cell, xml) = (WorkbookCell(), [UInt8]())
    try cell.append(bytes[...], kind, isExact: isExact, to: &xml)
    return String(decoding: xml, as: UTF8.self)
  }

  @Test(arguments: [
    ("999999999999999", true), ("1000000000000000", false), ("0.30000000000000004", true),
    ("0.30000000000000005", false), ("1e+308", true), ("1e+309", false), ("1e-400", false),
    ("0.0", true), ("NaN", false), ("-Infinity", false), ("1900-03-01", true),
    ("1900-02-28", false), ("10000-01-01", false), ("10:00:01.001", true), ("24:00:00", false),
    ("2024-01-01 10:00:00.0001", false), ("2024-01-01 10:00:00+02", false),
  ])
  func `only values that Excel can represent are written as numbers or dates`(
    text: String, fits: Bool
  ) throws {
    let isTimestamp = text.contains(":") || text.count { $0 == "-" } == 2
    #expect(
      try Self.xml(Array(text.utf8), isTimestamp ? .temporal : .number).contains("<v>") == fits)
  }

  @Test func `a value that fits in no cell is an error`() throws {
    let emoji = Array(String(repeating: "😀", count: 16_384).utf8)
    #expect(throws: WorkbookCell.CellError.tooLong) { try Self.xml(emoji, .text) }
    #expect(throws: WorkbookCell.CellError.invalidUTF8) { try Self.xml([0xFF], .text) }
    let columns = Array(repeating: Column("a", type: "text", kind: .text), count: 16_385)
    #expect(throws: EngineError.self) {
      try WorkbookWriter(TextBuffer(), hasHeader: true).begin(columns)
    }
  }

  @Test func `every fill has a pattern, which openpyxl requires`() throws {
    let output = TextBuffer()
    let writer = WorkbookWriter(output, hasHeader: false)
    try writer.begin([])
    writer.end()
    let archive = try ZipArchive(output.bytes, StatementBudget(interrupt: InterruptFlag()))
    let styles = try #require(archive.entries.first { $0.name == "xl/styles.xml" })
    let xml = XMLReader(try archive.open(styles)) { reason, _ in .file(reason) }
    var counts = (fills: 0, patterns: 0)
    while let event = try xml.next() {
      if event == .open, xml.isNamed("fill") { counts.fills += 1 }
      if event == .open, xml.isNamed("patternFill") { counts.patterns += 1 }
    }
    #expect(counts == (2, 2))
  }
}
