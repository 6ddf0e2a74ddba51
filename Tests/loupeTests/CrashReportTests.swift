import Foundation
import TestKit
import Testing

/// The report that a user gets when the process crashes.
@Suite struct CrashReportTests {
  private static let endless =
    "sql SELECT count(*) FROM generate_series(1, 9000000) a, generate_series(1, 9000) b WHERE a < b"

  @Test(arguments: [SIGILL, SIGSEGV, SIGABRT])
  func `the report shows the statement, and the data is recovered`(number: Int32) throws {
    let home = try ScratchHome()
    let terminal = try home.start("exec \"$LOUPE\"")
    try terminal.type("", until: "kv>")
    try terminal.type("SET kept 4711\r", until: "OK")
    try terminal.type(Self.endless + ";\r", until: "Ctrl-C")
    terminal.signal(number)
    try terminal.type("", until: "Last statement: SELECT count(*) FROM generate_series")
    try terminal.type("", until: "start loupe again and type \\recover")
    _ = terminal.exitCode()
    let next = try home.start("exec \"$LOUPE\"")
    try next.type("", until: "restores the data")
    try next.type("\\recover\r", until: "recovered kv")
    try next.type("GET kept\r", until: "4711")
  }

  @Test func `the terminal is restored, and the report names the folder but no password`() throws {
    let home = try ScratchHome()
    let terminal = try home.start(
      "before=$(stty -g); sh -c 'echo $$ > pid; exec \"$LOUPE\"'; "
        + "[ \"$before\" = \"$(stty -g)\" ] && echo modes restored")
    try terminal.type("", until: "kv>")
    try terminal.type("\\save shop\r", until: "saved in shop")
    try terminal.type("sql CREATE ROLE ann PASSWORD 'tiger';\r", until: "CREATE ROLE")
    terminal.waitUntilQuiet()
    let start = terminal.output.count
    let digits = try #require(home.text(of: "pid")).trimmingCharacters(in: .newlines)
    kill(try #require(Int32(digits)), SIGSEGV)
    try terminal.type("", until: "modes restored")
    let report = String(decoding: terminal.output[start...], as: UTF8.self)
    #expect(
      report.contains("CREATE ROLE ann PASSWORD ...") && !report.contains("tiger"), "\(report)")
    #expect(report.contains("To continue, run: loupe shop") && report.contains("\u{1B}[?2004l"))
  }
}
