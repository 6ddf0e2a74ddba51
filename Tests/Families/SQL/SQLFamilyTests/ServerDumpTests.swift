import SQLFamily
import ServerKit
import TestKit
import Testing

/// `\dump` of a server either writes all data in a portable form or fails.
struct ServerDumpTests {
  private static func prompt(after lines: [String]) -> ConnectedPrompt {
    let prompt = ConnectedPrompt([sqlFamily])
    for line in lines { #expect(!prompt.reply(line).contains("ERR")) }
    return prompt
  }

  @Test func `dumped values neither depend on nor change the session's settings`() {
    Fuzzing.onLargeStack {
      let prompt = Self.prompt(after: [
        "\\connect postgresql://localhost", "CREATE TABLE t (d date, f float8, b bytea);",
        "INSERT INTO t VALUES ('2024-04-03', 0.123456789012345, 'a');",
        "SET DateStyle = 'SQL, DMY';", "SET extra_float_digits = -9;", "SET bytea_output = escape;",
      ])
      #expect(prompt.reply("\\dump").contains("\n2024-04-03\t0.123456789012345\t\\\\x61\n"))
      #expect(prompt.reply("SELECT d FROM t;") == "d\n03/04/2024")
    }
  }

  @Test(arguments: [
    ("ALTER TABLE t ENABLE ROW LEVEL SECURITY;", "row-level security"),
    ("CREATE SEQUENCE s;", "permission denied for sequence"),
    ("CREATE TABLE u (a int);", "permission denied for table"),
  ])
  func `data that the user cannot read is an error`(statement: String, reason: String) {
    Fuzzing.onLargeStack {
      let prompt = Self.prompt(after: [
        "\\connect postgresql://localhost", "CREATE ROLE ann;", "CREATE TABLE t (a int);",
        "GRANT SELECT ON t TO ann;", statement, "SET ROLE ann;",
      ])
      #expect(prompt.reply("\\dump").contains(reason))
    }
  }

}
