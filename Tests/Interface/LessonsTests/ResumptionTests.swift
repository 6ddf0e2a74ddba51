import EngineAPI
import Shell
import Testing

@testable import Lessons

/// Where a learner continues after leaving or ending a lesson.
@Suite struct ResumptionTests {
  private let fixture = LessonFixture()

  init() {
    func lesson(_ name: String, _ matter: String, _ body: String) -> String {
      "---\nlesson: \(name)\ntitle: About \(name)\nfamilies: [kv]\n\(matter)\n---\n\(body)"
    }
    let drills = ["a", "b", "c"].map {
      "- [ ] Set \($0).\n\n<!-- check\nkv> GET \($0)\n= \"1\"\n-->\n"
        + "<details><summary>Solution</summary>\n\n```console\nkv> SET \($0) 1\nOK\n```\n</details>\n"
    }
    let questions = ["First?", "Second?"].map { "<!-- predict\n\($0)\n- x * | X\n- y | Y\n-->\n" }
    let link = "\nNext: [About drills](3.lesson.md)\n"
    fixture.contents = [
      "course/1.lesson.md": lesson("intro", "part: One", ""),
      "course/2.lesson.md": lesson("exam", "part: One\nkind: quiz", questions.joined() + link),
      "course/3.lesson.md": lesson(
        "drills", "part: Two", "## 1. Keys\nTable.\n\n" + drills.joined()),
      "course/4.lesson.md": lesson("last", "part: Two", ""),
      "course/paths/whole.md": "- intro\n- exam\n- drills\n- last\n",
    ]
  }

  /// Everything that one visit shows, with the footer at its end.
  private func visit(_ name: String, _ lines: String...) throws -> String {
    let output = TextBuffer()
    let tutor = try Tutor(
      with: fixture.configuration, on: Page(output, width: 80, rowsMax: 40), lessons: fixture,
      folder: "course", progressPath: "progress")
    try tutor.begin([name])
    lines.forEach(tutor.receive)
    return (output.text + tutor.footer.joined(separator: "\n")).collapsingWhitespace
  }

  @Test func `a lesson continues at the first unsolved exercise`() throws {
    _ = try visit("drills", "", "SET a 1", "quit")
    let page = try visit("drills", "GET a")
    #expect(page.contains("Table.") && page.contains("[ ] Set b.") && page.contains("\"1\""))
    #expect(try visit("drills", "steps 1").contains("[ ] Set a."))
  }

  @Test func `an exercise that was solved after a skipped one is not repeated`() throws {
    _ = try visit("drills", "", "skip", "SET b 1", "quit")
    #expect(try visit("drills").contains("[ ] Set a."))
    #expect(try visit("drills", "SET a 1").contains("[ ] Set c."))
  }

  @Test func `a quiz is complete once every question is answered`() throws {
    #expect(try visit("exam", "", "", "").contains("exam is not complete"))
    #expect(try visit("exam", "", "a", "").contains("exam is not complete"))
    let page = try visit("exam", "b", "")
    #expect(!page.contains("Second?") && page.contains("Score: 1 of 2"), "\(page)")
    #expect(!page.contains("not complete"))
  }

  @Test func `Enter leads to the lesson that Next names`() throws {
    let page = try visit("exam", "a", "a", "")
    #expect(page.contains("Next: About drills") && page.contains("Enter begins About drills"))
    _ = try visit("drills", "", "SET a 1", "SET b 1", "SET c 1", "quit")
    let later = try visit("exam", "a", "a", "")
    #expect(!later.contains("Next:") && later.contains("Enter begins About last"), "\(later)")
  }
}
