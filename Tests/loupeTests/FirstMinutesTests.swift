import Foundation
import TestKit
import Testing

/// A new user's first session in an 80-by-24 terminal, without reading any documentation.
@Suite struct FirstMinutesTests {
  typealias Key = (text: String, shown: String)

  static let first: [Key] = [
    ("", "unless you run \\save DIR"), ("help\r", "Try \\help kv"),
    ("SET greeting hello\r", "OK"), ("sql\r", "sql>"), ("show tables\r", "In Loupe, use `\\dt`"),
    ("GET greeting\r", "That is for kv: `kv GET greeting`"),
    ("FLUSHALL\r", "type `kv` to switch to it"),
    ("CREATE TABLE t (a int)\r", "; runs it, Ctrl-C discards it"),
    ("exit\r", "Use \\q to leave, or Ctrl-C to discard the statement"), ("\u{3}", "^C"),
    ("CREATE TABLE t (a int);\r", "CREATE TABLE"), ("SELECT 7\r\\sessions\r", "current"),
    ("* 6;\r", "42"), ("CREATE ROLE r PASSWORD 'tiger';\r", "CREATE ROLE"),
    ("COPY t FROM stdin;\r1234567\r\\N\r", "\\. ends the rows"), ("\\.\r", "COPY 2"),
  ]
  static let afterKill: [Key] = [
    ("", "\\recover restores the "), ("\\recover\r", "recovered "),
    ("kv GET greeting\r", "\"hello\""), ("sql BEGIN;\r", "BEGIN"),
    ("\\save shop\r", "sql has an open transaction"), ("sql COMMIT;\r", "COMMIT"),
    ("\\save shop\r", "saved in shop; later changes are stored there too"),
    ("sql SELECT a FROM t;\r", "1234567"),
    ("\\q\r", "left with 0"),
  ]
  static let afterSave: [Key] = [
    ("", "lost on exit"), ("\\open shop\r", "now in shop"),
    ("sql SELECT a FROM t;\r", "1234567"), ("quit\r", "left with 0"),
  ]

  @Test func `a new user loses no work, even if the process is killed`() throws {
    let home = try ScratchHome()
    let killed = try home.start("exec \"$LOUPE\"")
    try type(Self.first, at: killed)
    let lost = try #require(try sessions(in: home).first)
    for file in try FileManager.default.contentsOfDirectory(
      at: lost, includingPropertiesForKeys: nil)
    {
      #expect(try Data(contentsOf: file).firstRange(of: Data("tiger".utf8)) == nil)
    }
    killed.waitUntilQuiet()
    killed.signal(SIGKILL)
    _ = killed.exitCode()
    try type(Self.afterKill, at: try start(in: home))
    #expect(try sessions(in: home).isEmpty, "a clean end leaves nothing behind")
    try type(Self.afterSave, at: try start(in: home))
  }

  private func start(in home: ScratchHome) throws -> PseudoTerminal {
    try home.start("\"$LOUPE\"; echo left with $?")
  }

  private func type(_ keys: [Key], at terminal: PseudoTerminal) throws {
    for (text, expected) in keys { try terminal.type(text, until: expected) }
  }

  private func sessions(in home: ScratchHome) throws -> [URL] {
    try FileManager.default.contentsOfDirectory(at: home.url, includingPropertiesForKeys: nil)
      .filter { $0.lastPathComponent.contains(".session-") }
  }
}
