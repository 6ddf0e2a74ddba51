import EngineAPI
import Rendering
import Testing

@testable import Shell

/// Behavior that applies at an interactive prompt but not in scripts.
struct PromptTests {
  private let stage = Stage()

  init() {
    stage.console.presentation = Presentation(format: .box, isTerminal: true)
    stage.console.presentation.fit(width: 80, height: 16)
    stage.console.presentation.hasPrompt = true
  }

  @Test func `what was cut is shown whole by the last command`() {
    check(stage.answer("\\last").contains("returned a table or list"), "nothing to show yet")
    for number in 100..<140 { _ = stage.answer("\\set v\(number) x") }
    let cut = stage.answer("\\set")
    check(cut.split(separator: "\n").count == 14, "a table fits the window: \(cut)")
    check(cut.contains("33 of 40 rows not shown · \\last shows all"), "and says so: \(cut)")
    _ = stage.answer("set a 1")
    let whole = stage.answer("\\last")
    check(whole.split(separator: "\n").count == 45, "all rows: \(whole)")
    check(stage.answer("\\last as csv").hasPrefix("variable,value\nv100,x\n"), "in a format")
    check(stage.answer("\\last as cvs").contains("csv"), "a format that is not known")
  }

  @Test func `a long file is quiet unless all is asked for`() {
    let short = "set a 1\nget a\n"
    stage.files.contents["short.toy"] = short
    check(stage.answer("\\run short.toy") == "OK\n\"1\"\n", "a short file shows its answers")
    stage.files.contents["long.toy"] =
      String(repeating: short, count: 400) + "\\echo here\n\\run short.toy\nbad\n"
    let quiet = stage.answer("\\run long.toy")
    check(quiet.hasPrefix("here\nlong.toy: 802 statements in 0.0 s, then stopped"), "\(quiet)")
    check(quiet.contains("long.toy:803: ERROR ERR: unknown command 'bad'"), "\(quiet)")
    check(stage.answer("\\run --echo long.toy").hasPrefix("OK\n\"1\"\nOK\n"), "all is asked for")
    stage.console.presentation.hasPrompt = false
    check(stage.answer("\\run long.toy").hasPrefix("OK\n\"1\"\nOK\n"), "a script is as it was")
  }

  @Test func `a recording replaces a file only if somebody says so`() {
    _ = stage.answer("\\record s.toy\nset a 1\n\\record off")
    check(stage.answer("\\record s.toy").contains("'s.toy' already exists"), "nobody to ask")
    var answer = false
    stage.console.ask = { _ in answer }
    check(stage.answer("\\record s.toy") == "recording was not started\n", "no")
    check(stage.files.written["s.toy"]?.text == "toy set a 1\n", "it is as it was")
    answer = true
    check(stage.answer("\\record s.toy") == "recording to s.toy\n", "yes")
  }

  private func check(
    _ condition: Bool, _ rule: Comment, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    #expect(condition, rule, sourceLocation: sourceLocation)
  }
}
