import EngineAPI
import Shell
import Testing

/// Scripts that were written for earlier releases, or by `\record`.
@Suite struct ScriptCompatibilityTests {
  private let harness = ImportHarness()

  @Test(
    arguments: ["sql", "kv"],
    [
      ("\\set a x y\n\\echo :a", "x y"), ("\\echo run `ls` now", "run `ls` now"),
      (#"\echo now try \undo"#, #"now try \undo"#), ("\\set a ^\\d+$\n\\echo :a", #"^\d+$"#),
      ("\\set n 5\n\\echo :n€", "5€"), ("\\set a 'C:\\'\n\\echo :a", #"C:\"#),
      ("\\echo it's done\n", "its done"),
    ])
  func `text is read alike in all families`(family: String, row: (String, String)) {
    #expect(harness.console.runText("\(family)\n\(row.0)") == .ok)
    #expect(harness.output.text == row.1 + "\n")
  }

  @Test(arguments: [
    (#""x y""#, #""x y""#, "x y"), (#"'C:\new'"#, "C:\new", #"C:\new"#),
    (":n '/a'", "5/a", "5 /a"), (":'n'", "'5'", "5"), ("1::n", "1:5", "1::n"),
    ("'O''Brien'", "O'Brien", "O'Brien"),
  ])
  func `only sql follows psql, also in a recording`(text: String, psql: String, plain: String) {
    let lines = "\\set a \(text)\n\\echo :a"
    _ = harness.reply("\\set n 5\n\\record r")
    #expect(harness.reply("sql\n\(lines)\nkv\n\(lines)") == "\(psql)\n\(plain)")
    _ = harness.reply("\\record off")
    #expect(harness.reply("\\run r") == "\(psql)\n\(plain)")
  }

  @Test func `a report file gets its headings`() {
    _ = harness.reply("\\o f\n\\echo Total\nSELECT 1 AS n;\n\\o")
    #expect(harness.reply("show f") == "Total\nn\n1\n")
  }

  @Test(arguments: ["", "\\set ON_ERROR_STOP on"])
  func `an unclosed condition fails only where it does in psql`(setting: String) throws {
    harness.files.contents["a.sql"] = Array("\(setting)\n\\if true\n".utf8)
    #expect(try harness.console.play("a.sql") == (setting.isEmpty ? .ok : .statementFailed))
  }

  @Test(arguments: ["sql", "doc", "cql", "cypher", "kv"])
  func `a recording with a note runs`(family: String) {
    _ = harness.reply("\\record r\nCREATE ROLE a PASSWORD 'x';\nSELECT 4711;\n\\record off")
    #expect(harness.console.runText("\(family)\n\\run r") == .ok)
    #expect(harness.output.text.contains("4711"))
  }

  @Test(arguments: [
    #"{"count": 2, "results": [{"id": 1, "n": 1.50}, {"id": 2}]}"#,
    #"[\n {\n  "id": 1,\n  "n": 1.50\n },\n {\n  "id": 2\n }\n]"#,
  ])
  func `an envelope or an indented array gives one message per element`(json: String) {
    _ = harness.reply("file e.json \(json)")
    _ = harness.reply("stream\n\\import e.json\n\\copy e to out")
    #expect(harness.reply("show out") == "{\"id\":1,\"n\":1.50}\n{\"id\":2}\n")
    #expect(harness.reply("queue\n\\import e.json").contains("queue e: 2 "))
  }
}
