import Shell
import Testing

@Suite struct DumpStatusTests {
  @Test(
    arguments: [
      ("CREATE TABLE t (n int);", .ok), ("DROP TABLE gone;", .ok),
      ("COMMENT ON EXTENSION gone IS 'x';", .ok), ("CREATE TABEL t (n int);", .statementFailed),
      ("UPDATE gone SET n = 1;", .statementFailed),
      (
        "-- PostgreSQL database dump\nCREATE TABLE t (n int);\nCOPY t FROM stdin;\n1\n",
        .statementFailed
      ),
    ] as [(String, Shell.ExitStatus)])
  func `a dump fails unless what it skips is harmless`(dump: String, status: Shell.ExitStatus) {
    let harness = ImportHarness()
    harness.files.contents["d.sql"] = Array(dump.utf8)
    #expect(harness.console.runText("\\import d.sql") == status)
  }
}
