import EngineAPI
import Testing

@testable import ImportExport

/// Excel workbooks, assembled from their XML parts.
@Suite struct WorkbookTests {
  static let parts: [(String, String)] = [
    (
      "xl/workbook.xml",
      """
      <?xml version="1.0" encoding="UTF-8" standalone="yes"?>
      <workbook xmlns:r="r"><!-- > --><workbookPr/><sheets>
      <sheet name="Notes" sheetId="1" state="hidden" r:id="rId1"/>
      <sheet name="Sales &amp; more" sheetId="2" r:id="rId2"/></sheets></workbook>
      """
    ),
    (
      "xl/_rels/workbook.xml.rels",
      """
      <Relationships><Relationship Id="rId1" Target="worksheets/sheet1.xml"/>
      <Relationship Id="rId2" Target="/xl/worksheets/sheet2.xml"/></Relationships>
      """
    ),
    (
      "xl/styles.xml",
      """
      <styleSheet><numFmts><numFmt numFmtId="164" formatCode="dd\\.mm\\.yyyy;@"/>
      <numFmt numFmtId="165" formatCode="00000"/>
      <numFmt numFmtId="166" formatCode="#,##0.00\\ &quot;days&quot;"/></numFmts>
      <cellStyleXfs><xf numFmtId="14"/></cellStyleXfs>
      <cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/><xf numFmtId="166"/>
      <xf numFmtId="22"/></cellXfs></styleSheet>
      """
    ),
    (
      "xl/sharedStrings.xml",
      """
      <sst><si><t>Name</t></si><si><r><t xml:space="preserve">Ann </t></r><r><t>Lee</t></r>
      <rPh><t>no</t></rPh></si><si><t>=1+1_x000A_</t></si></sst>
      """
    ),
    ("xl/worksheets/sheet1.xml", "<worksheet><sheetData/></worksheet>"),
    (
      "xl/worksheets/sheet2.xml",
      """
      <worksheet><sheetData><row r="2"><c r="A2" t="inlineStr"><is><t>Title</t></is></c></row>
      <row r="4"><c r="A4" t="s"><v>0</v></c><c r="B4" t="str"><v>Zip</v></c>
      <c r="C4" t="str"><v>Day</v></c><c r="D4" t="str"><v>Sum</v></c>
      <c r="E4" t="str"><v>At</v></c><c r="F4" t="str"><v>Ok</v></c></row>
      <row r="5"><c r="A5" t="s"><v>1</v></c><c r="B5" s="2"><v>123</v></c>
      <c r="C5" s="1"><v>45657</v></c><c r="D5" s="3"><f>A1*2</f><v>1.1000000000000001</v></c>
      <c r="E5" s="4"><v>45657.4375</v></c><c r="F5" t="b"><v>1</v></c></row>
      <row r="6"><c r="A6" t="s"><v>2</v></c><c r="D6" t="e"><v>#N/A</v></c>
      <c r="E6" s="4"><v>45658</v></c></row></sheetData></worksheet>
      """
    ),
  ]

  @Test func `cells are read as Excel displays them`() throws {
    let file = try ReaderFuzzTests.table(zip(Self.parts), "a.xlsx")
    #expect(file.shape.columns.map(\.name) == ["Name", "Zip", "Day", "Sum", "At", "Ok"])
    #expect(
      file.shape.columns.map(\.type) == [.text, .text, .date, .decimal, .timestamp, .boolean])
    #expect(
      try ReaderFuzzTests.cells(file) == [
        ["Ann Lee", "00123", "2024-12-31", "1.1", "2024-12-31 10:30:00", "true"],
        ["=1+1\n", nil, nil, nil, "2025-01-01", nil],
      ])
  }

  @Test func `elements of extensions do not count, and a text is read once`() throws {
    let changes = [
      ("<workbookPr/>", "<workbookPr date1904='1'/>"),
      ("</sheets>", "</sheets><extLst><ext><x14:workbookPr/></ext></extLst>"),
      ("<c r=\"A5\" t=\"s\"><v>1</v>", "<c r='A5' t='inlineStr'><v>1.0</v><is><t>1.</t></is>"),
      (
        "</row></sheetData>",
        "</row></sheetData><controls><from><xdr:row>5</xdr:row></from></controls>"
      ),
    ]
    let parts = Self.parts.map { name, text in
      (name, changes.reduce(text) { $0.replacing($1.0, with: $1.1) })
    }
    let file = try ReaderFuzzTests.table(zip(parts), "a.xlsx")
    #expect(try ReaderFuzzTests.cells(file)[0][..<3] == ["1.", "00123", "2029-01-01"])
    #expect(!file.inferredSettings.contains { $0.text.contains("empty row") })
  }

  @Test func `parts are found by their relationships`() throws {
    let names = [
      "xl/workbook.xml": "book/main.xml", "xl/styles.xml": "looks.xml",
      "xl/sharedStrings.xml": "book/my strings.xml", "xl/worksheets/sheet2.xml": "book/2.xml",
    ]
    func relationships(_ targets: [(id: String, type: String, path: String)]) -> String {
      let all = targets.map {
        #"<Relationship Id="\#($0.id)" Type="x/\#($0.type)" Target="\#($0.path)"/>"#
      }
      return "<Relationships>\(all.joined())</Relationships>"
    }
    var parts = Self.parts.compactMap { name, text in
      names[name].map { ($0, text.split(separator: "r:id").joined(separator: "rel:id")) }
    }
    parts.append(("_rels/.rels", relationships([("a", "officeDocument", "/book/main.xml")])))
    let targets = [
      ("rId1", "chartsheet", "chart.xml"), ("rId2", "worksheet", "./2.xml"),
      ("b", "styles", "../looks.xml"), ("c", "sharedStrings", "My%20strings.xml"),
    ]
    parts.append(("book/_rels/main.xml.rels", relationships(targets)))
    let (moved, usual) = (zip(parts), zip(Self.parts))
    #expect(
      try ReaderFuzzTests.cells(try ReaderFuzzTests.table(moved, "a.xlsx"))
        == ReaderFuzzTests.cells(try ReaderFuzzTests.table(usual, "a.xlsx")))
  }

  @Test func `missing strings are rejected, and lost values are reported`() throws {
    let withoutStrings = zip(Self.parts.filter { $0.0 != "xl/sharedStrings.xml" })
    #expect(throws: EngineError.self) { try ReaderFuzzTests.table(withoutStrings, "a.xlsx") }
    var parts = Self.parts
    parts[parts.count - 1].1 = """
      <worksheet><sheetData><row><c><v>1</v></c><c><f>A1*2</f><v/></c></row>
      <row><c><v>2</v></c><c t="e"><v>#REF!</v></c></row></sheetData></worksheet>
      """
    let notes = try ReaderFuzzTests.table(zip(parts), "a.xlsx").inferredSettings.map(\.text)
    #expect(notes.contains("errors, such as #REF! in line 2, are read as NULL"))
    #expect(notes.contains("formulas without a saved result, as in line 1, are read as NULL"))
  }

  @Test func `a ZIP archive with one file is read as that file`() throws {
    let stage = ImportHarness()
    stage.files.contents["a.zip"] = zip([("data/", ""), ("data/a.csv", "id,name\n1,nut\n")])
    stage.files.contents["b.zip"] = zip([("a.csv", "1\n"), ("b.csv", "2\n")])
    #expect(stage.reply("\\import a.zip").hasPrefix("table a: 1 row"))
    _ = stage.reply("cypher")
    #expect(stage.reply("LOAD CSV WITH HEADERS FROM 'a.zip' AS r RETURN r.name;").contains("nut"))
    #expect(stage.reply("LOAD CSV FROM 'b.zip' AS r RETURN r;").contains("several files"))
  }

  @Test func `more rows than a sheet can hold are rejected`() throws {
    var rows = RowBatch(columnCount: 1)
    for _ in 0...Workbook.rowCountMax { rows.append(nil as [UInt8]?) }
    let writer = WorkbookWriter(TextBuffer(), hasHeader: false)
    try writer.begin([Column("a", type: "text", kind: .text)])
    #expect(throws: EngineError.self) { try writer.write(rows) }
  }

  @Test func `an out-of-range row number is rejected`() {
    var parts = Self.parts
    let last = Int.max
    parts[parts.count - 1].1 = """
      <worksheet><sheetData><row><c><v>1</v></c></row><row r="\(last)"><c><v>1</v></c></row>
      <row><c><v>1</v></c></row></sheetData></worksheet>
      """
    #expect(throws: EngineError.self) { try ReaderFuzzTests.table(zip(parts), "a.xlsx") }
  }

  /// Builds a ZIP archive with uncompressed entries.
  private func zip(_ parts: [(String, String)]) -> [UInt8] {
    var bytes: [UInt8] = []
    var directory: [UInt8] = []
    func number(_ value: Int, _ size: Int) -> [UInt8] {
      (0..<size).map { UInt8(truncatingIfNeeded: value >> ($0 * 8)) }
    }
    for (name, text) in parts {
      var checksum = CRC32()
      checksum.add(ArraySlice(text.utf8))
      let sizes =
        number(Int(checksum.value), 4) + number(text.utf8.count, 4) + number(text.utf8.count, 4)
        + number(name.utf8.count, 2)
      directory += number(0x0201_4B50, 4) + number(0, 12) + sizes + number(0, 12)
      directory += number(bytes.count, 4) + Array(name.utf8)
      bytes += number(0x0403_4B50, 4) + number(0, 10) + sizes + number(0, 2)
      bytes += Array(name.utf8) + Array(text.utf8)
    }
    let end =
      number(0x0605_4B50, 4) + number(0, 4) + number(parts.count, 2) + number(parts.count, 2)
      + number(directory.count, 4) + number(bytes.count, 4) + number(0, 2)
    return bytes + directory + end
  }
}
