import EngineAPI
import Testing

/// An import too large for the undo journal can still be undone, and an interrupted import has no
/// effect.
@Suite struct LargeImportTests {
  private static func file(rowCount: Int) -> [UInt8] {
    var bytes = Array("id,text\n".utf8)
    let text = String(repeating: "x", count: 400)
    for id in 0..<rowCount { bytes += Array("\(id),\(text)\n".utf8) }
    return bytes
  }

  private static let long = String(repeating: "y", count: 300_000)
  private static let filler = String(
    repeating: "1\t\(String(repeating: "x", count: 99))\n", count: 3000)

  /// Each file has a row that ends after the first 256 KiB.
  @Test(arguments: 0..<5)
  func `the form of a file does not depend on its first bytes`(index: Int) {
    let (file, query, expected) = [
      ("\(Self.long)1;b\n1;2\n", "sum(b)", "2"), ("a;b\n\"\(Self.long)\";2\nx;3\n", "sum(b)", "5"),
      ("\(Self.long),2\n\(Self.long),3\n", "sum(column2)", "5"),
      ("a\tb\n2\t\\N\n\(Self.filler)3\tC:\\dir\n", "min(b)", "C:\\\\dir"),
      ("a\tb\n2\tp\\tq\n\(Self.filler)3\t\\N\n", "min(length(b))", "3"),
    ][index]
    let stage = ImportStage()
    stage.files.contents["t.csv"] = Array(file.utf8)
    let report = stage.reply("sql\n\\import t.csv")
    #expect(
      stage.reply("SELECT \(query) AS r FROM t;") == "r\n" + expected, "\(report.prefix(200))")
  }

  static let families = [
    ("sql", "select count(*) from big", "select count(*) from before"),
    ("kv", "EXISTS big:7", "EXISTS before:1"),
    ("cql", "select text from imported.big where id = 7", "select * from imported.before"),
  ]

  @Test(arguments: families.indices)
  func `a large file is one step, and Ctrl-C leaves nothing`(index: Int) {
    let (family, question, earlier) = Self.families[index]
    let stage = ImportStage()
    _ = stage.reply("file before.csv id,x\\n1,2\\n")
    stage.files.contents["big.csv"] = Self.file(rowCount: 3_000)
    #expect(stage.reply(family) == "")
    _ = stage.reply("\\import before.csv")
    let nothing = stage.reply(question)
    let before = stage.reply(earlier)
    // Interrupt the second pass over the rows.
    var readCount = 0
    stage.files.willRead = {
      readCount += 1
      if readCount == 45 { stage.interrupt.set() }
    }
    #expect(stage.reply("\\import big.csv").contains("cancel"))
    #expect(readCount >= 45 && stage.reply(question) == nothing)
    stage.files.willRead = {}
    #expect(stage.reply("\\import big.csv").contains("3000 rows"))
    let full = stage.reply(question)
    #expect(full != nothing)
    #expect(stage.reply("\\undo") == "undone: \\import big.csv")
    #expect(stage.reply(question) == nothing && stage.reply(earlier) == before)
    _ = stage.reply("\\redo")
    #expect(stage.reply(question) == full)
    _ = stage.reply("\\undo")
    #expect(stage.reply("\\undo") == "undone: \\import before.csv")
  }
}
