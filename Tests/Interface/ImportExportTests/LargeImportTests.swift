import EngineAPI
import Testing

/// What is too large for the journal is taken back all the same; what is stopped leaves nothing.
@Suite struct LargeImportTests {
  private static func file(rowCount: Int) -> [UInt8] {
    var bytes = Array("id,text\n".utf8)
    let text = String(repeating: "x", count: 400)
    for id in 0..<rowCount { bytes += Array("\(id),\(text)\n".utf8) }
    return bytes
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
    // While the rows are read for the second time.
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
