import EngineAPI
import Testing

@testable import Shell
@testable import Workbench

/// Input typed by users who are used to other shells.
@Suite struct TypingTests {
  /// Sequences of typed lines, each with the resulting command, or nil if the input is incomplete.
  static let typed: [(texts: [String], due: String?)] = [
    (["help"], "\\help"), (["HELP get;"], "\\help get"), (["?"], "\\help"),
    (["exit"], "\\quit"), (["quit;"], "\\quit"), (["sql help"], "\\help sql"),
    (["sql help get"], "\\help sql get"), (["set help 1"], "set help 1"),
    (["?why is my query slow"], "\\help why is my query slow"),
    (["exit now"], "exit now"),
    // Commands inside quotes are not recognized.
    (["set a \"x\n\\q"], nil), (["set a \"x\n\\q", "exit\""], "set a \"x\n\\q\nexit\""),
    (["set a x\n\\sessions"], "set a x\n\\sessions"),
  ]

  @Test func `words and commands work wherever they are typed`() {
    for (texts, expected) in Self.typed {
      let harness = ShellHarness(families: [makeToyFamily("kv"), makeToyFamily("sql")])
      let typing = InputRewriter(harness.console)
      var found: String?
      for text in texts { found = typing.take(text) }
      #expect(found == expected, "\(texts)")
    }
  }
}
