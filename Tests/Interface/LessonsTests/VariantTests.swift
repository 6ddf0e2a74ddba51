import EngineAPI
import Shell
import Testing

@testable import Lessons

/// Lessons with variants, and quiet exercises.
@Suite struct VariantTests {
  static let text = """
    ---
    lesson: outage
    title: Outage
    families: [kv]
    ---
    <!-- variant 1 -->
    <!-- setup
    kv> SET mode off
    -->
    <!-- variant 2 -->
    <!-- setup
    kv> SET mode on
    kv> SET mode broken
    -->

    ## 1. Repair

    - [ ] Turn it on.

    <!-- quiet -->
    <!-- check
    want: It is on.
    kv> GET mode
    == "on"
    -->
    <!-- variant 1 -->
    <details><summary>Hint 1</summary>It is switched off.</details>
    <!-- variant 2 -->
    <details><summary>Hint 1</summary>It is damaged.</details>
    <!-- variant all -->
    <details><summary>Solution</summary>

    ```console
    kv/admin> SET mode on
    OK
    ```
    </details>

    """

  private let room = LessonFixture()
  private let output = TextBuffer()

  private func tutor(seed: UInt64? = nil) throws -> Tutor {
    room.contents["course/a.lesson.md"] = Self.text
    let tutor = try Tutor(
      with: room.configuration, on: Page(output, width: 80, rowsMax: nil), lessons: room,
      folder: "course", progressPath: "progress")
    tutor.seed = seed
    try tutor.begin(["outage"])
    return tutor
  }

  private func reply(of tutor: Tutor, to lines: String...) -> String {
    _ = output.take()
    for line in lines { tutor.receive(line) }
    return output.take()
  }

  private func test(_ text: String, isUpdating: Bool = false) -> Shell.ExitStatus {
    room.contents["a.lesson.md"] = text
    var options = LessonRunner.Options()
    options.isUpdating = isUpdating
    return LessonRunner(with: room.configuration, output: output, errors: output)
      .test(["a.lesson.md"], options)
  }

  @Test(arguments: [(0, "damaged"), (1, "switched off"), (2, "damaged"), (3, "switched off")])
  func `the seed selects a variant`(seed: Int, hint: String) throws {
    #expect(reply(of: try tutor(seed: UInt64(seed)), to: "", "hint").contains(hint))
  }

  @Test func `a learner can switch variants, and resumes the same one`() throws {
    #expect(reply(of: try tutor(), to: "variant 3").contains("numbered from 1 to 2"))
    #expect(reply(of: try tutor(), to: "variant").contains("variant 2 of 2"))
    #expect(reply(of: try tutor(), to: "", "hint").contains("damaged"))
  }

  @Test func `a completed lesson starts again with its next variant`() throws {
    #expect(reply(of: try tutor(), to: "", "SET mode on", "").contains("[x]"))
    #expect(reply(of: try tutor(), to: "", "hint").contains("damaged"))
  }

  @Test func `a quiet exercise replies only on request`() throws {
    let learner = try tutor()
    #expect(!reply(of: learner, to: "", "DBSIZE").contains("Not yet"))
    #expect(!learner.prompt.contains("admin"))
    #expect(reply(of: learner, to: "check").contains("Expected: It is on."))
  }

  @Test func `undoing the setup does not solve an incident`() throws {
    let text = reply(of: try tutor(seed: 2), to: "", "\\undo")
    #expect(text.contains("it has not run") && !text.contains("[x]"), "\(text)")
  }

  @Test func `every variant is tested`() {
    #expect(test(Self.text) == .ok, "\(output.text)")
    #expect(test(Self.text.replacing("kv> SET mode broken\n", with: "")) == .checkFailed)
    #expect(output.text.contains("variant 2: this exercise is solved"))
  }

  @Test func `an update reports a shared transcript that differs between variants`() {
    let shared = "## 1. Repair\n\n```console\nkv> GET mode\n```\n"
    let text = Self.text.replacing("## 1. Repair\n", with: shared)
    #expect(test(text, isUpdating: true) == .checkFailed)
    #expect(output.text.contains("variant 1: the output differs"))
  }

  @Test(arguments: [
    ("variant 2 -->", "variant 3 -->", "numbered consecutively"),
    ("variant all", "variant two", "expected 'all' or numbers"),
    ("variant all", "variant 1", "needs a solution"),
  ])
  func `mistakes in markers are reported`(old: String, new: String, message: String) {
    #expect(test(Self.text.replacing(old, with: new)) == .checkFailed)
    #expect(output.text.contains(message), "\(output.text)")
  }
}
