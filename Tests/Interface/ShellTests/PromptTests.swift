import EngineAPI
import Rendering
import Testing

@testable import Shell

/// Behavior that applies at an interactive prompt but not in scripts.
struct PromptTests {
  private let harness = ShellHarness()

  init() {
    harness.console.printer.presentation = Presentation(format: .box, isTerminal: true)
    harness.console.printer.presentation.fit(width: 80, height: 16)
    harness.console.printer.presentation.hasPrompt = true
  }

  @Test func `the last command shows truncated output in full`() {
    check(harness.run("\\last").contains("returned a table or list"), "nothing to show yet")
    for number in 100..<140 { _ = harness.run("\\set v\(number) x") }
    let cut = harness.run("\\set")
    check(cut.split(separator: "\n").count == 14, "a table fits the window: \(cut)")
    check(cut.contains("33 of 40 rows not shown · \\last shows all"), "and says so: \(cut)")
    _ = harness.run("set a 1")
    let whole = harness.run("\\last")
    check(whole.split(separator: "\n").count == 45, "all rows: \(whole)")
    check(harness.run("\\last format=csv").hasPrefix("variable,value\nv100,x\n"), "in a format")
    check(harness.run("\\last format=cvs").contains("csv"), "a format that is not known")
  }

  @Test func `a long script runs quietly unless echo is requested`() {
    let short = "set a 1\nget a\n"
    harness.files.contents["short.toy"] = short
    check(harness.run("\\run short.toy") == "OK\n\"1\"\n", "a short file shows its answers")
    harness.files.contents["long.toy"] =
      String(repeating: short, count: 400) + "\\echo here\n\\run short.toy\nbad\n"
    let quiet = harness.run("\\run long.toy")
    check(quiet.hasPrefix("here\nlong.toy: 802 statements in 0.0 s, 1 error"), "\(quiet)")
    check(quiet.contains("long.toy:803: ERROR ERR: unknown command 'bad'"), "\(quiet)")
    check(harness.run("\\run --echo long.toy").hasPrefix("OK\n\"1\"\nOK\n"), "all is asked for")
    harness.console.printer.presentation.hasPrompt = false
    check(harness.run("\\run long.toy").hasPrefix("OK\n\"1\"\nOK\n"), "a script is as it was")
  }

  @Test func `a recording overwrites a file only after confirmation`() {
    _ = harness.run("\\record s.toy\nset a 1\n\\record off")
    check(harness.run("\\record s.toy").contains("'s.toy' already exists"), "nobody to ask")
    var isConfirmed = false
    harness.console.hooks.confirm = { _ in isConfirmed }
    check(harness.run("\\record s.toy") == "recording was not started\n", "no")
    check(
      harness.files.written["s.toy"]?.text.hasSuffix("toy set a 1\n") == true, "it is as it was")
    isConfirmed = true
    check(harness.run("\\record s.toy") == "recording to s.toy\n", "yes")
  }

  private func check(
    _ condition: Bool, _ rule: Comment, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    #expect(condition, rule, sourceLocation: sourceLocation)
  }
}
