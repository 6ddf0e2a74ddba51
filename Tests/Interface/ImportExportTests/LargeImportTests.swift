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
  func `format detection does not depend on a file's first bytes alone`(index: Int) {
    let (file, query, expected) = [
      ("\(Self.long)1;b\n1;2\n", "sum(b)", "2"), ("a;b\n\"\(Self.long)\";2\nx;3\n", "sum(b)", "5"),
      ("\(Self.long),2\n\(Self.long),3\n", "sum(column2)", "5"),
      ("a\tb\n2\t\\N\n\(Self.filler)3\tC:\\dir\n", "min(b)", "C:\\\\dir"),
      ("a\tb\n2\tp\\tq\n\(Self.filler)3\t\\N\n", "min(length(b))", "3"),
    ][index]
    let harness = ImportHarness()
    harness.files.contents["t.csv"] = Array(file.utf8)
    let report = harness.reply("sql\n\\import t.csv")
    #expect(
      harness.reply("SELECT \(query) AS r FROM t;") == "r\n" + expected, "\(report.prefix(200))")
  }

  /// The reader's buffer ends at a different byte of a row each time it is refilled.
  @Test func `a row may cross the end of the buffer anywhere`() {
    let harness = ImportHarness()
    let rows = (0..<6000).map {
      "\($0), \"a,\"\"b\r\nc\" ,NULL,\(String(repeating: "x", count: $0 % 53)) "
    }
    harness.files.contents["t.csv"] = Array(("id,q,n,x\r\n" + rows.joined(separator: "\r\n")).utf8)
    _ = harness.reply("sql\n\\import t.csv")
    let query = #"SELECT count(*) FROM t WHERE q = E'a,"b\nc' AND n IS NULL"#
    #expect(harness.reply(query + " AND coalesce(length(x), 0) = id % 53;") == "count\n6000")
  }

  @Test(arguments: [
    ("cql", "quorum", "SELECT count(*) FROM imported.big;"),
    ("cql", "raft", "SELECT count(*) FROM imported.big;"),
    ("cypher", "cluster", "MATCH (n:Big) RETURN count(n);"),
    ("cypher", "raft", "MATCH (n:Big) RETURN count(n);"),
    ("search", "cluster", "GET /big/_count"), ("doc", "cluster", "db.big.countDocuments()"),
  ])
  func `a cluster takes the same batches`(family: String, topology: String, count: String) {
    let harness = ImportHarness()
    let rows = (0..<1100).map { "\($0),it's; \($0)\n" }
    harness.files.contents["big.csv"] = Array(("id,text\n" + rows.joined()).utf8)
    _ = harness.reply("\(family)\n\\topology \(family) \(topology)")
    #expect(harness.reply("\\import big.csv").contains("1100 rows"))
    for view in ["quorum", "replication"] {
      #expect(!harness.reply("\\view \(view)").contains("\\x00"))
    }
    #expect(harness.reply(count).contains("1100"))
    #expect(harness.reply("\\undo") == "undone: \\import big.csv")
  }

  @Test func `an error that aborts the transaction is not reported as a failed rollback`() {
    let harness = ImportHarness()
    _ = harness.reply("file k.csv :START_ID,:END_ID\\na,b\\n")
    let reply = harness.reply("cypher \\import k.csv")
    #expect(reply.contains("No imported node") && !reply.contains("could not be rolled back"))
  }

  static let families = [
    ("sql", "select count(*) from big", "select count(*) from before"),
    ("kv", "EXISTS big:7", "EXISTS before:1"),
    ("cql", "select text from imported.big where id = 7", "select * from imported.before"),
    ("doc", "db.big.countDocuments()", "db.before.countDocuments()"),
    ("cypher", "MATCH (n:Big) RETURN count(n);", "MATCH (n:Before) RETURN n.x;"),
    ("search", "GET /big/_count", "GET /before/_count"),
  ]

  @Test func `a canceled import into a queue with a consumer is a step`() {
    let harness = ImportHarness()
    harness.files.contents["big.csv"] = Self.file(rowCount: 3_000)
    _ = harness.reply("queue\nqueue.declare big\nbasic.consume big")
    var readCount = 0
    harness.files.willRead = {
      readCount += 1
      if readCount == 45 { harness.interrupt.set() }
    }
    #expect(harness.reply("\\import big.csv").contains("its consumers keep the messages"))
    #expect(harness.reply("\\undo") == "undone: \\import big.csv")
  }

  @Test(arguments: families.indices)
  func `a large import is one undo step, and Ctrl-C rolls it back`(index: Int) {
    let (family, question, earlier) = Self.families[index]
    let harness = ImportHarness()
    _ = harness.reply("file before.csv id,x\\n1,2\\n")
    harness.files.contents["big.csv"] = Self.file(rowCount: 3_000)
    #expect(harness.reply(family) == "")
    _ = harness.reply("\\import before.csv")
    let nothing = harness.reply(question)
    let before = harness.reply(earlier)
    // Interrupt the second pass over the rows.
    var readCount = 0
    harness.files.willRead = {
      readCount += 1
      if readCount == 45 { harness.interrupt.set() }
    }
    #expect(harness.reply("\\import big.csv").contains("cancel"))
    #expect(readCount >= 45 && harness.reply(question) == nothing)
    harness.files.willRead = {}
    #expect(harness.reply("\\import big.csv").contains("3000 rows"))
    let full = harness.reply(question)
    #expect(full != nothing)
    #expect(harness.reply("\\undo") == "undone: \\import big.csv")
    #expect(harness.reply(question) == nothing && harness.reply(earlier) == before)
    _ = harness.reply("\\redo")
    #expect(harness.reply(question) == full)
    _ = harness.reply("\\undo")
    #expect(harness.reply("\\undo") == "undone: \\import before.csv")
  }
}
