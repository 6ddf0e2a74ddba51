import EngineAPI
import Shell
import TestKit
import Testing

/// Script variables in the language of each family.
@Suite struct VariableTests {
  private static let pieces = [
    "'", "\"", "\"\"\"", "\\", "\\n", "\\u0041", "\\x41", "\n", "\r", "\t", " ", ";", "$$", "`",
    "${v}",
    "--", "//", "/*", "#", ":v", ":'v'", "{", "]", "%41", "é", "\u{301}", "\u{2028}", "😀", "null",
    "persistent", "key=1", "exchange=x", "\n\\.\n", "\n\\quit\n", "",
  ]

  /// Each script's last line of output has the value in the named field.
  @Test(arguments: [
    ("sql SELECT /* it's */ :'v' AS v;", "v"), ("kv SET k :'v'\nkv GET k", ""),
    ("doc db.c.insertOne({v: :'v'})\ndoc db.c.findOneAndDelete({})", "v"),
    ("cql SELECT /* it's */ (text) :'v' AS v FROM system.local;", "v"),
    ("cypher\n\\export RETURN :'v' AS v to v.jsonl", "v"),
    ("search PUT /i/_doc/1 {\"v\": :'v'}\nsearch GET /i/_source/1", "v"),
    ("stream produce t :'v'\nstream consume t from=beginning", "value"),
    ("queue queue.declare q\nqueue publish q :'v'\nqueue get q", "body"),
  ])
  func `a quoted value is read back unchanged`(script: String, field: String) {
    func failure(of value: String) -> String? {
      let harness = ImportHarness()
      let escaped = value.utf8.map { "\\" + String($0, radix: 8) }.joined()
      let output = harness.reply("\\format jsonl\n\\set raw '\(escaped)'\n\\set v :raw\n\(script)")
      let lines = (harness.files.contents["v.jsonl"] ?? Array(output.utf8)).split(separator: 0x0A)
      let json = try? JSON(parsing: Array(lines.last ?? []))
      let found = (field.isEmpty ? json : json?[field])?.stringValue
      return found?.utf8.elementsEqual(value.utf8) == true ? nil : "\([value]): \(output)"
    }
    for value in ["", "persistent", "exchange=x", Self.pieces.joined()] {
      #expect(failure(of: value) == nil)
    }
    forAll(seeds: 10) { random in
      failure(
        of: (0...random.below(5)).map { _ in Self.pieces[random.below(Self.pieces.count)] }.joined()
      )
    }
  }

  @Test(arguments: [
    ("sql SELECT 'C:\\' || :n || $a$:n$a$", "5:n"), ("kv ECHO log:ERROR-:n", "log:ERROR-5"),
    ("doc print(`:n` + /':n/.source + ({a:'n'}).a + (false?1:'n') + :n)", ":n':nnn5"),
    ("cql SELECT (text) $$':n$$, (int) :n FROM system.local;", "':n\t5"),
    ("cypher CREATE (a:n {k:'n'})-[:n]->(:n) RETURN labels(a)[0] + a.k + toString(:n);", "nn5"),
    ("search PUT /i/_doc/1 {\"a\":\"n\",\"b\": :n}\nsearch GET /i/_source/1", "\"n\""),
    ("search PUT /i/_doc/:'s' {}", "a'b c"),
    ("stream produce t {\"a\":\"n\",\"b\": :'s'}\nstream consume t from=beginning", "a'b c"),
  ])
  func `the colons of a language are not variables`(script: String, expected: String) {
    let output = ImportHarness().reply("SELECT 1;\n\\set n 5\n\\set s 'a''b c'\n" + script)
    #expect(output.contains(expected), "\(output)")
  }
}
