import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// COPY TO and COPY FROM round-trip values through a file.
@Suite struct CopyTests {
  @Test func `values round-trip through exported lines`() throws {
    let harness = try Harness()
    try harness.reset()
    let definition =
      "(k int PRIMARY KEY, v text, s set<text>, m map<text, frozen<list<int>>>, b blob)"
    try harness.execute("CREATE TABLE a \(definition)")
    try harness.execute("CREATE TABLE b \(definition)")
    for values in [
      #"1, 'two "lines"\#nand a \, comma', {'a', 'it''s'}, {'x': [1, 2]}, 0x00ff"#,
      "2, '', null, null, null", "3, null, {'NULL'}, {}, 0x",
    ] {
      try harness.execute("INSERT INTO a (k, v, s, m, b) VALUES (\(values))")
    }
    guard case .rows(let lines) = try harness.execute("COPY a TO STDOUT") else {
      Issue.record("COPY TO gives rows")
      return
    }
    var text = "COPY b FROM STDIN;\n"
    while let batch = try lines.nextBatch() {
      for row in 0..<batch.rowCount {
        text += String(decoding: batch.cell(row: row, column: 0) ?? [], as: UTF8.self) + "\n"
      }
    }
    try harness.execute(text)
    #expect(harness.run("SELECT * FROM b") == harness.run("SELECT * FROM a"))
  }

  @Test(arguments: [
    ("SOURCE 'a.cql'", "\\run 'a.cql'"), ("expand on;", "\\x on"), ("EXIT", "\\quit"),
    ("HELP", "\\help cql"), ("SELECT 1", nil), ("COPY t FROM STDIN", nil),
    ("source 'a  b.cql' ;", "\\run 'a  b.cql'"), ("copy t to stdout", nil),
    ("COPY t TO STDOUT WITH HEADER = TRUE;", nil),
    ("CAPTURE 'a.txt'", "\\o 'a.txt'"), ("capture Off;", "\\o"),
  ])
  func `cqlsh commands map to workbench commands`(statement: String, line: String?) throws {
    let session = try Harness().session()
    #expect(session.workbenchCommand(for: Array(statement.utf8).span) == line)
  }
}
