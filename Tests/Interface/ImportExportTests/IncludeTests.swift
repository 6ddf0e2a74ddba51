import Rendering
import Testing

@testable import Shell

/// `\i` at a prompt, which goes on after errors as psql's does.
@Suite struct IncludeTests {
  private func run(_ script: String, hasPrompt: Bool = true) -> (reply: String, count: String) {
    let harness = ImportHarness()
    _ = harness.reply("create table t (n int)")
    _ = harness.reply("file inner.sql select nothing;\\nselect nothing;\\n")
    _ = harness.reply("file leaves.sql \\\\c nowhere\\n")
    harness.files.contents["a.sql"] = Array("\(script)\ninsert into t values (1);\n".utf8)
    harness.console.printer.presentation.hasPrompt = hasPrompt
    let reply = harness.reply("\\i a.sql")
    harness.console.printer.presentation.hasPrompt = false
    #expect(harness.reply("\\echo free") == "free")
    return (reply, String(harness.reply("select count(*) from t").suffix(1)))
  }

  @Test(arguments: [
    ("drop table gone;\n\\! echo made", "a.sql: 2 errors\n", "1"),
    ("\\i inner.sql", "a.sql: 2 errors\n", "1"),
    ("! select 1 / 0;\nselect 1 / 0;", "a.sql: 1 error\n", "1"),
    ("\\restrict k\nselect 1 / 0;", "a.sql: 1 error\n", "1"),
    ("\\c nowhere", "a.sql: 1 error, then stopped", "0"),
    ("\\i leaves.sql", "a.sql: 1 error, then stopped", "0"),
    ("\\race repeatable read", "a.sql: 1 error, then stopped", "0"),
    ("\\set ON_ERROR_STOP on\n\\restrict k\nselect 1 / 0;", "a.sql: 1 error, then stopped", "0"),
  ])
  func `errors are counted, and only a few stop the file`(
    script: String, summary: String, count: String
  ) {
    let result = run(script)
    #expect(result.reply.contains(summary))
    #expect(result.count == count)
  }

  @Test func `a script stops at its first error`() {
    #expect(run("drop table gone;", hasPrompt: false).count == "0")
  }
}
