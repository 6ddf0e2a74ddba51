import Foundation
import TestKit
import Testing

/// The terminal is restored however full-screen mode ends.
@Suite struct ScreenRestoringTests {
  private static let program = "sh -c 'echo $$ > pid; exec \"$LOUPE\" --panes --no-history'"
  private static let check = "[ \"$before\" = \"$(stty -g)\" ] && echo modes restored"
  private static let endless =
    "sql SELECT count(*) FROM generate_series(1, 9000000) a, generate_series(1, 9000) b;\r"

  private func expectRestored(_ terminal: PseudoTerminal) throws {
    try terminal.type("", until: "modes restored")
    #expect(terminal.screen.modes == ["?7", "?25"])
  }

  /// - Parameter number: a signal, or 0 for Ctrl-D.
  @Test(arguments: [0, SIGTERM, SIGHUP, SIGQUIT, SIGSEGV], [false, true])
  func `the terminal is restored when the process exits`(number: Int32, isRunning: Bool) throws {
    let home = try ScratchHome()
    let terminal = try home.start("ulimit -c 0; before=$(stty -g); \(Self.program); \(Self.check)")
    try terminal.type("", until: "Ctrl-D quit")
    try terminal.type("SET kept 1\r", until: "OK")
    #expect(terminal.screen.modes.isSuperset(of: ["?1049", "?1000"]))
    if isRunning { try terminal.type(Self.endless, until: "Ctrl-C stops it") }
    if number == 0 {
      // Signal the process directly, so that the shell does not get the SIGINT.
      if isRunning { kill(try process(in: home), SIGINT) }
      if isRunning { try terminal.type("", until: "canceling statement") }
      terminal.waitUntilQuiet()
      terminal.send("\u{4}")
    } else {
      kill(try process(in: home), number)
    }
    try expectRestored(terminal)
    if [0, SIGTERM, SIGHUP].contains(number) {
      #expect(terminal.screen.textWithScrollback.contains("kv> SET kept 1"))
    }
  }

  @Test(arguments: [false, true])
  func `the terminal is restored on Ctrl-Z, and the screen returns with fg`(isRunning: Bool) throws
  {
    let home = try ScratchHome()
    let terminal = try home.start(
      "set -m; before=$(stty -g); \(Self.program); \(Self.check); read line; fg")
    try terminal.type("", until: "Ctrl-D quit")
    try terminal.type("SET kept 1\r", until: "OK")
    if isRunning { try terminal.type(Self.endless, until: "Ctrl-C stops it") }
    terminal.waitUntilQuiet(quietMilliseconds: 100)
    terminal.send("\u{1A}")
    try expectRestored(terminal)
    terminal.send("\r")
    #expect(terminal.wait { $0.modes.contains("?1049") })
    try terminal.type(isRunning ? "\u{3}" : "", until: "Ctrl-D quit")
    try terminal.type("STRLEN kept\r", until: "(integer) 1")
  }

  private func process(in home: ScratchHome) throws -> Int32 {
    try #require(home.text(of: "pid").flatMap { Int32($0.trimmingCharacters(in: .newlines)) })
  }
}
