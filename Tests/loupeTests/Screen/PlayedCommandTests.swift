import TestKit
import Testing

/// psql's commands in a script that is played line by line.
@Suite struct PlayedCommandTests {
  @Test func `rows stay with their command, and no program starts`() throws {
    let script = #"""
      \! true
      \e
      \if true \\ CREATE TABLE t (a text); \endif
      \copy t from stdin
      it's
      # data
      \.
      SELECT count(*) + 4700 FROM t;
      """#
    let home = try ScratchHome(["class.sql": script])
    let terminal = try home.start(
      "exec \"$LOUPE\" --no-history", screen: VirtualScreen(columns: 80, rows: 24))
    try terminal.type("", until: "kv>")
    try terminal.type("\\play class.sql\r", until: "line 1 of 5")
    for shown in ["\\! works only", "\\e works only", "line 4 of 5", "COPY 2", "4702"] {
      try terminal.type("\r", until: shown)
    }
    withExtendedLifetime(home) {}
  }
}
