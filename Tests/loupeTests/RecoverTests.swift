import Foundation
import TestKit
import Testing

/// Unsaved work survives an exit from the terminal.
@Suite struct RecoverTests {
  private let home: ScratchHome

  init() throws { home = try ScratchHome([".loupe_history.session-notes": "the user's"]) }

  private func files() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: home.url.path)
      .filter { $0.contains(".session-") && !$0.hasSuffix("notes") }.sorted()
  }

  /// Types each line, waits for its text, and leaves with Ctrl-D.
  /// - Returns: the last screen.
  @discardableResult
  private func session(_ options: String = "", _ lines: [(String, String)]) throws -> String {
    let terminal = try home.start("$LOUPE --family kv \(options); echo left; read -r line")
    try terminal.type("", until: "kv>")
    for (line, shown) in lines { try terminal.type(line + "\r", until: shown) }
    try #require(terminal.wait { $0.text.last { !$0.isEmpty }?.hasSuffix(">") == true })
    try terminal.type("\u{4}", until: "left")
    return terminal.screen.text.joined(separator: "\n")
  }

  @Test func `only unsaved changes leave a copy, and recovery takes it over`() throws {
    #expect(try !session("", [("GET a", "nil")]).contains("not saved"))
    #expect(try session("--no-history", [("SET a 1", "OK")]).contains("not saved"))
    #expect(try files() == [])
    #expect(try session("", [("SET a 4711", "OK")]).contains("\\recover brings them back"))
    let path = home.url.appending(path: try #require(try files().first)).path
    #expect(
      try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int == 0o700)
    try session("data", [("\\recover", "would replace the data in data")])
    try session("", [("\\recover", "recovered kv"), ("INCR a", "4712")])
    #expect(try files().count == 1)
    try session("", [("\\recover", "recovered kv"), ("\\save kept", "saved in")])
    #expect(try files() == [] && home.run(lines: ["GET a"], ["kept"]) == "4712\n")
  }

  @Test func `an exit says that forks in a folder are not kept`() throws {
    #expect(try session("data", [("\\fork mine", "mine")]).contains("forks were only in memory"))
  }

  @Test func `a running process's copy is neither listed nor removed`() throws {
    let running = try home.start("exec $LOUPE kv")
    try running.type("", until: "kv>")
    try running.type("SET early 1\r", until: "OK")
    running.waitUntilQuiet()
    let manifest = home.url.appending(path: try #require(try files().first) + "/manifest").path
    let age = [FileAttributeKey.modificationDate: Date(timeIntervalSinceNow: -31 * 86400)]
    try FileManager.default.setAttributes(age, ofItemAtPath: manifest)
    try session("", [("\\recover", "there is no session to recover")])
    #expect(try files().count == 1)
    running.signal(SIGKILL)
    _ = running.exitCode()
    try session("", [("\\recover", "there is no session to recover")])
    #expect(try files() == [] && home.text(of: ".loupe_history.session-notes") == "the user's")
  }
}
