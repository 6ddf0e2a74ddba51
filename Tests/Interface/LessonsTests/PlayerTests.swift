import EngineAPI
import Shell
import Testing

@testable import Lessons

/// Tests and plays a small lesson, with correct and incorrect input.
@Suite struct PlayerTests {
  static let text = """
    ---
    lesson: counting
    title: Counting
    families: [kv]
    minutes: 3
    ---
    # Counting

    A **counter** is a text.

    <!-- setup
    kv> SET visits 41
    -->

    ## 1. One more

    <!-- predict
    What is 41 and one?
    - 42 * | Yes.
    - 411 | That is what APPEND does.
    -->

    ```console
    kv> INCR visits
    (integer) 42
    ! kv> LPUSH visits 1
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    ```

    ## 2. Your turn

    - [ ] Make `visits` 50.

    <!-- check
    kv> GET visits
    = "50"
    -->
    <!-- wrong
    kv> INCRBY visits 50
    say: That adds fifty.
    -->
    <details><summary>Hint 1</summary>How many are missing?</details>
    <details><summary>Solution</summary>

    ```console
    kv> INCRBY visits 8
    (integer) 50
    ```
    </details>

    """

  private let fixture = LessonFixture()

  private func tutor(_ output: TextBuffer) throws -> Tutor {
    try Tutor(
      with: fixture.configuration, on: Page(output, width: 80, rowsMax: nil), lessons: fixture,
      folder: "lessons", progressPath: "progress")
  }

  /// Typed inputs, each with text that must then be shown. `quit` ends a run, and the next input
  /// starts a new one.
  static let inputs: [(text: String, shown: String)] = [
    ("", "A counter is a text."), ("", "a) 42\nb) 411"), ("z", "There is no such choice."),
    ("B)", "Not quite. That is what APPEND does."),
    ("", "kv> INCR visits\n(integer) 42"), ("", "[ ] Make visits 50."),
    ("INCRBY visits 50", "That adds fifty."), ("GET visits", "\"92\""),
    ("INCRBY visits 7", "Not yet. The result is not"), ("quit", ""),
    ("1", "[ ] Make visits 50."), ("hint", "How many are missing?"),
    ("help", "quit leaves"), ("SET visits\n?", "quit leaves"),
    ("solution", "kv> INCRBY visits 8"), ("SET visits", "wrong number of arguments"),
    ("SET visits 50", "[x] Make visits 50."), ("reset", "[ ] Make visits 50."),
    ("back", "b) 411"), ("42", "Correct. Yes."), ("SET visits\nsteps", "> 1. One more"),
    ("steps 2", "[ ] Make visits 50."),
    ("skip", "This is the last step."), ("quit", ""), ("", ""),
  ]

  @Test func `a lesson can be played with mistakes and resumes where it was left`() throws {
    fixture.contents["lessons/counting.lesson.md"] = Self.text
    let output = TextBuffer()
    var learner = try tutor(output)
    try learner.begin([])
    for (text, shown) in Self.inputs {
      learner.receive(text)
      let page = output.take()
      #expect(page.contains(shown) || shown.isEmpty, "\(text): \(page)")
      guard text == "quit" else { continue }
      #expect(learner.isOver)
      learner = try tutor(output)
      try learner.begin([])
    }
    #expect(learner.isOver, "all is done, and Enter leaves")
    #expect(fixture.written["progress"]?.text == "counting 2 0 1 2 v2 p1 r1 done\n")
  }

  /// Edits to the lesson, each with the expected test report.
  static let changes: [(old: String, new: String, said: String)] = [
    ("", "", "1 lesson, 2 steps, 5 statements, 0 mismatches"),
    (
      "(integer) 42\n", "(integer) 43\n",
      "f:24: the output differs: kv> INCR visits\n--- f\n+++ f\n@@ -25,1"
    ),
    ("# Counting", "<!-- panes wal, nothing -->", "the pane 'nothing' is never shown"),
    ("# Counting", "<!-- play -->", "must be just before a console block"),
    ("# Counting", "<!-- probe\nsays: is a text\n! sql> SELECT 1;\n-->", "no longer confirms"),
    ("# Counting", "<!-- probe\nsays: is a list\nkv> PING\n-->", "does not say 'is a list'"),
    ("# Counting", "<!-- probe\nsays: is a text\n! sql> SELCT 1;\n-->", "no longer confirms"),
    ("! kv> LPUSH", "!(ERR) kv> LPUSH", "marked with '!(ERR) ', but fails with WRONGTYPE"),
    ("minutes: 3", "kind: exam", "'kind' must be one of"),
    ("minutes: 3", "values: [n 9..1]", "NAME LOW..HIGH"),
    ("! kv> LPUSH", "kv> LPUSH", "f:26: fails, but is not marked with '! '"),
    ("= \"50\"", "= \"42\"", "f:32: this exercise is solved before"),
    ("INCRBY visits 50", "INCRBY visits 8", "f:38: this wrong answer passes"),
    (
      "<!-- wrong\nkv> INCRBY visits 50\nsay: That adds fifty.", "<!-- right\nkv> INCR visits",
      "f:38: this answer does not pass"
    ),
    (
      "INCRBY visits 8\n(integer) 50", "INCRBY visits 7\n(integer) 49",
      "f:32: the solution does not"
    ),
  ]

  @Test func `testing a lesson reports its errors`() {
    for (old, new, expected) in Self.changes {
      fixture.contents["f"] = old.isEmpty ? Self.text : Self.text.replacing(old, with: new)
      let output = TextBuffer()
      let runner = LessonRunner(with: fixture.configuration, output: output, errors: output)
      let status = runner.test(["f"])
      #expect(output.text.contains(expected), "\(output.text)")
      #expect(status == (old.isEmpty ? .ok : .checkFailed))
    }
  }

  @Test func `updating rewrites expected output unless it has elisions`() {
    fixture.contents["f"] = Self.text.replacing("(integer) 42", with: "old\nlines")
      .replacing("(integer) 50", with: "(string) [..]")
    let output = TextBuffer()
    let runner = LessonRunner(with: fixture.configuration, output: output, errors: output)
    var options = LessonRunner.Options()
    options.isUpdating = true
    #expect(runner.test(["f"], options) == .checkFailed)
    let written = fixture.written["f"]?.text
    #expect(written == Self.text.replacing("(integer) 50", with: "(string) [..]"))
  }
}
