import Compression
import DataFormats
import EngineAPI

/// Writes rows as an Excel workbook with one sheet.
///
/// Strings are always stored as text: `00123` keeps its zeros and `=1+1` is not a formula. The
/// sheet is compressed as it is written, so memory use is constant.
///
/// **Source:** ECMA-376, part 1; PKWARE, APPNOTE.TXT, 4.3.9 "data descriptor".
public final class WorkbookWriter: TableWriter {
  private struct Entry {
    var name: String
    var checksum: UInt32
    var compressedSizeBytes: Int
    var sizeBytes: Int
    var offset: Int
  }

  private static let sheetNameLengthMax = 31
  /// A ZIP file without the ZIP64 extension stores sizes in 32 bits; the rest is for its directory.
  private static let sizeBytesMax = Int(UInt32.max) - (16 << 20)

  private let output: any TextOutput
  private let sheet: String
  private let hasHeader: Bool
  private var offset = 0
  private var entries: [Entry] = []
  private var kinds: [CellKind] = []
  private var columns: [Column] = []
  /// For each column, whether it holds integers or decimals.
  private var isExact: [Bool] = []
  private var cells = WorkbookCell()
  private var rowNumber = 0
  // The compression state of the part that is being written.
  private var compressor = Compressor(.deflate)
  private var checksum = CRC32()
  private var sizeBytes = 0
  private var partOffset = 0

  /// - Parameter sheet: the name of the sheet; nil for `Sheet1`.
  public init(_ output: any TextOutput, hasHeader: Bool, sheet: String? = nil) {
    self.output = output
    self.hasHeader = hasHeader
    self.sheet = sheet ?? "Sheet1"
  }

  /// Notices about values that were written in a different form.
  public var notices: [Notice] {
    func values(_ count: Int) -> String { counted(count, "value") }
    var notices: [String] = []
    if cells.valueAsTextCount > 0 {
      notices.append(
        "wrote \(values(cells.valueAsTextCount)) as text, because a spreadsheet cannot hold such "
          + "numbers, dates or times exactly")
    }
    if cells.escapedTextCount > 0 {
      notices.append(
        "wrote the control characters in \(values(cells.escapedTextCount)) as _xHHHH_; Excel and "
          + "\\import decode them, but openpyxl and pandas do not")
    }
    return notices.map { Notice($0) }
  }

  public func begin(_ columns: [Column]) throws(EngineError) {
    guard columns.count <= SheetReader.columnCountMax else {
      throw Self.limit("a sheet cannot hold more than \(SheetReader.columnCountMax) columns")
    }
    for (name, text) in Self.fixedParts + [try workbookPart()] {
      beginPart(name)
      add(Array(text.utf8))
      endPart(name)
    }
    self.columns = columns
    kinds = columns.map(CellKind.init)
    isExact = columns.map { ["numeric", "decimal"].contains(where: $0.type.hasPrefix) }
    beginPart(Self.sheetName)
    add(Array("\(Self.declaration)<worksheet xmlns=\"\(Self.namespace)\"><sheetData>".utf8))
    guard hasHeader else { return }
    var names = RowBatch(columnCount: columns.count)
    for column in columns { names.append(column.name) }
    try write(names, columns.map { _ in .text })
  }

  public func write(_ batch: RowBatch) throws(EngineError) {
    guard rowNumber + batch.rowCount <= Workbook.rowCountMax else {
      throw Self.limit("a sheet cannot hold more than \(Workbook.rowCountMax) rows")
    }
    try write(batch, kinds)
    guard max(sizeBytes, offset) <= Self.sizeBytesMax else {
      throw Self.limit("a sheet cannot hold more than 4 GB")
    }
  }

  private static func limit(_ message: String) -> EngineError {
    EngineError("export", .limit, message, hint: "Export to a .csv file instead.")
  }

  private func workbookPart() throws(EngineError) -> (name: String, text: String) {
    let hasForbidden = sheet.unicodeScalars.contains {
      $0 < " " || "[]:*?/\\\u{FFFE}\u{FFFF}".unicodeScalars.contains($0)
    }
    guard (1...Self.sheetNameLengthMax).contains(sheet.utf16.count), !hasForbidden,
      sheet.first != "'", sheet.last != "'"
    else {
      throw EngineError(
        "export", .usage, "'\(sheet)' is not a valid sheet name",
        hint: "Use 1 to 31 characters, none of [ ] : * ? / \\, and no apostrophe at either end.")
    }
    let name = XMLEntities.escaped(sheet)
    return (
      "xl/workbook.xml",
      Self.declaration + "<workbook xmlns=\"\(Self.namespace)\" xmlns:r=\"\(Self.office)\">"
        + "<sheets><sheet name=\"\(name)\" sheetId=\"1\" r:id=\"rId1\"/></sheets></workbook>"
    )
  }

  public func end() {
    add(Array("</sheetData></worksheet>".utf8))
    endPart(Self.sheetName)
    writeDirectory()
  }

  // MARK: - Cells

  private func write(_ batch: RowBatch, _ kinds: [CellKind]) throws(EngineError) {
    var text: [UInt8] = []
    for row in 0..<batch.rowCount {
      rowNumber += 1
      text += Array("<row r=\"\(rowNumber)\">".utf8)
      for (index, kind) in kinds.enumerated() {
        guard let cell = batch.cell(row: row, column: index) else { continue }
        text += Array("<c r=\"\(Self.letters(of: index))\(rowNumber)\"".utf8)
        do throws(WorkbookCell.CellError) {
          try cells.append(cell, kind, isExact: isExact[index], to: &text)
        } catch {
          let reason =
            error == .tooLong
            ? "is longer than a cell's \(WorkbookCell.textLengthMax) characters"
            : "is not valid UTF-8"
          throw Self.limit(
            "the value in row \(rowNumber), column '\(columns[index].name.prefix(60))' \(reason)")
        }
      }
      text += Array("</row>".utf8)
    }
    add(text)
  }

  /// The letters of a zero-based column: `A`, `Z`, `AA`.
  private static func letters(of column: Int) -> String {
    let last = String(UnicodeScalar(UInt8(65 + column % 26)))
    return column < 26 ? last : letters(of: column / 26 - 1) + last
  }

  // MARK: - Package parts

  private func beginPart(_ name: String) {
    (compressor, checksum, sizeBytes) = (Compressor(.deflate), CRC32(), 0)
    partOffset = offset
    // Flags: the sizes follow the data (bit 3), and names are UTF-8 (bit 11).
    write([(0x0403_4B50, 4), (20, 2), (0x0808, 2), (8, 2), (0, 2), (0x21, 2)])
    write([(0, 4), (0, 4), (0, 4), (name.utf8.count, 2), (0, 2)])
    write(Array(name.utf8))
  }

  private func add(_ bytes: [UInt8]) {
    checksum.add(bytes[...])
    sizeBytes += bytes.count
    write(bytes.withUnsafeBytes { compressor.compress($0, isLast: false) })
  }

  private func endPart(_ name: String) {
    write(compressor.compress(UnsafeRawBufferPointer(start: nil, count: 0), isLast: true))
    let packedSize = offset - partOffset - 30 - name.utf8.count
    entries.append(
      Entry(
        name: name, checksum: checksum.value, compressedSizeBytes: packedSize, sizeBytes: sizeBytes,
        offset: partOffset))
    write([(0x0807_4B50, 4), (Int(checksum.value), 4), (packedSize, 4), (sizeBytes, 4)])
  }

  private func writeDirectory() {
    let start = offset
    for entry in entries {
      write([(0x0201_4B50, 4), (20, 2), (20, 2), (0x0808, 2), (8, 2), (0, 2), (0x21, 2)])
      write([(Int(entry.checksum), 4), (entry.compressedSizeBytes, 4), (entry.sizeBytes, 4)])
      write([(entry.name.utf8.count, 2), (0, 2), (0, 2), (0, 2), (0, 2), (0, 4)])
      write([(entry.offset, 4)])
      write(Array(entry.name.utf8))
    }
    let sizeBytes = offset - start
    write([(0x0605_4B50, 4), (0, 2), (0, 2), (entries.count, 2), (entries.count, 2)])
    write([(sizeBytes, 4), (start, 4), (0, 2)])
  }

  private func write(_ bytes: [UInt8]) {
    output.write(bytes)
    offset += bytes.count
  }

  /// Writes little-endian integers of the given sizes.
  private func write(_ numbers: [(value: Int, sizeBytes: Int)]) {
    write(
      numbers.flatMap { number in
        (0..<number.sizeBytes).map { UInt8(truncatingIfNeeded: number.value >> ($0 * 8)) }
      })
  }

  private static let declaration = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
  private static let namespace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
  private static let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
  private static let package = "http://schemas.openxmlformats.org/package/2006"
  private static let sheetName = "xl/worksheets/sheet1.xml"

  private static let fixedParts: [(name: String, text: String)] = [
    (
      "[Content_Types].xml",
      declaration + "<Types xmlns=\"\(package)/content-types\">"
        + "<Default Extension=\"rels\" ContentType=\"application/vnd.openxmlformats-package"
        + ".relationships+xml\"/><Default Extension=\"xml\" ContentType=\"application/xml\"/>"
        + type("workbook", "sheet.main") + type("styles", "styles")
        + type("worksheets/sheet1", "worksheet") + "</Types>"
    ),
    ("_rels/.rels", relations([("officeDocument", "xl/workbook.xml")])),
    (
      "xl/_rels/workbook.xml.rels",
      relations([("worksheet", "worksheets/sheet1.xml"), ("styles", "styles.xml")])
    ),
    ("xl/styles.xml", styles),
  ]

  private static func type(_ part: String, _ kind: String) -> String {
    "<Override PartName=\"/xl/\(part).xml\" ContentType=\"application/"
      + "vnd.openxmlformats-officedocument.spreadsheetml.\(kind)+xml\"/>"
  }

  private static func relations(_ targets: [(kind: String, target: String)]) -> String {
    let parts = targets.enumerated().map { index, part in
      "<Relationship Id=\"rId\(index + 1)\" Type=\"\(office)/\(part.kind)\""
        + " Target=\"\(part.target)\"/>"
    }
    return declaration + "<Relationships xmlns=\"\(package)/relationships\">" + parts.joined()
      + "</Relationships>"
  }

  /// The cell formats are in the order of ``WorkbookCell/Style``.
  private static let styles = [
    declaration, "<styleSheet xmlns=\"\(namespace)\"><numFmts count=\"4\">",
    #"<numFmt numFmtId="164" formatCode="yyyy\-mm\-dd"/>"#,
    #"<numFmt numFmtId="165" formatCode="yyyy\-mm\-dd\ hh:mm:ss"/>"#,
    #"<numFmt numFmtId="166" formatCode="hh:mm:ss"/>"#,
    "<numFmt numFmtId=\"167\" formatCode=\"\(NumberFormat.valueAsTextCode)\"/></numFmts>",
    #"<fonts count="1"><font><sz val="11"/><name val="Calibri"/></font></fonts>"#,
    #"<fills count="2"><fill><patternFill patternType="none"/></fill>"#,
    #"<fill><patternFill patternType="gray125"/></fill></fills>"#,
    #"<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>"#,
    #"<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/>"#,
    #"</cellStyleXfs><cellXfs count="5">"#,
    [0, 164, 165, 166, 167].map {
      #"<xf numFmtId="\#($0)" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>"#
    }.joined(),
    #"</cellXfs><cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/>"#,
    "</cellStyles></styleSheet>",
  ].joined()
}
