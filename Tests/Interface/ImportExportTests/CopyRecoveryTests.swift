import EngineAPI
import Shell
import Testing

/// The recovery log is replayed by a process that lacks the original files and variables.
@Suite struct CopyRecoveryTests {
  private final class MemoryLog: StatementLog {
    var entries: [LoggedStatement] = []

    func append(_ entries: [LoggedStatement]) { self.entries += entries }
    func noteInterrupt() {}
    func note(isRunning: Bool) {}
    func takeProblem() -> String? { nil }
    func end() {}
  }

  private static let keyspace =
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};"

  @Test(arguments: [
    ("\\copy t from f", "TABLE t;"), ("COPY t FROM 'f';", "TABLE t;"),
    ("\\copy t from f\n\\copy (DELETE FROM t WHERE n = 1 RETURNING n) to g", "TABLE t;"),
    ("\\set ON_ERROR_ROLLBACK\nBEGIN;\n\\copy t from f\n\\copy t from f\nCOMMIT;", "TABLE t;"),
    (
      "cql\n\(keyspace)\nCREATE TABLE k.t (n int PRIMARY KEY);\nCOPY k.t FROM 'f';",
      "cql SELECT n FROM k.t;"
    ),
    ("\\set ON_ERROR_ROLLBACK\n\\copy t from f\nBEGIN;\nDELETE FROM t;\n\\undo", "TABLE t;"),
    ("stream \\copy t from f", "stream kafka-console-consumer.sh --topic t --from-beginning"),
    ("\\set a '4711\\n''\\\\'\nkv \\set b :a x\\y\n\\set c :b z\\y", "\\echo :c"),
  ])
  func `a replay restores the same data`(script: String, query: String) {
    let (first, second, log) = (ImportHarness(), ImportHarness(), MemoryLog())
    first.console.recoveryLog.statementLog = log
    first.files.contents["f"] = Array("1\n4711\n".utf8)
    _ = first.console.runText("CREATE TABLE t (n int PRIMARY KEY);\n\(script)", keepsGoing: true)
    _ = first.reply("sql")
    #expect(second.console.replay(log.entries))
    let result = second.reply(query)
    #expect(result.contains("4711") && result == first.reply(query), "\(result)")
    #expect(second.files.contents.isEmpty)
  }
}
