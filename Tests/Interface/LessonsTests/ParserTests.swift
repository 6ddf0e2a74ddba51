import Shell
import Testing

@testable import Lessons

/// Lesson file parsing and its error messages.
@Suite struct ParserTests {
  static let matter = """
    ---
    lesson: shop
    title: A shop
    families: [kv]
    minutes: 5
    ---

    """

  /// Invalid lesson bodies, each with its expected error. A body follows the front matter and
  /// starts at line 7.
  static let mistakes: [(text: String, said: String)] = [
    ("## 2. Second\n", "7: expected the heading '## 1. TITLE' or '## Recap'"),
    ("```console\nOK\n```\n", "8: expected a prompt, such as 'kv> '"),
    ("```console\n....> 1\n```\n", "8: a continuation line must follow a statement"),
    ("```console\nkv> GET a\n", "7: this code block is not closed"),
    ("```console\nsql> SELECT 1;\n```\n", "8: unknown prompt 'sql>': the lesson's families are kv"),
    ("<!-- setpu\n-->\n", "7: unknown block 'setpu'. Did you mean `setup`?"),
    ("<!-- check\nkv> GET a\n= 1\n-->\n", "7: this block must follow an exercise"),
    ("- [ ] Set a.\n", "survives or observe block\n7: an exercise needs a solution"),
    ("- [ ] A.\n<!-- check twice\n-->\n", "8: expected '<!-- check' or '<!-- check isolated'"),
    ("- [ ] A.\n<!-- check\nkv> GET a\n=~ (\n-->\n", "10: invalid regular expression '('"),
    ("- [ ] A.\n<!-- check\nkv> GET a\nunchangd\n-->\n", "10: expected 'want: …', a statement"),
    ("- [ ] A.\n<!-- survives crash\nkv> GET a\n-->\n", "8: 'survives' needs a line 'then:'"),
    ("- [ ] A.\n<!-- observe\nwant: It.\n-->\n", "8: 'observe' needs 'statement: …' or a test"),
    ("<!-- setup kv> SET a 1 -->\n", "7: the 'setup' block needs its contents on separate lines"),
    ("<!-- predict\nWhat?\n- It | Yes\n-->\n", "8: a prediction needs two to eight choices"),
    ("<details><summary>More</summary>x</details>", "7: '<details>' must hold a 'Hint …'"),
  ]

  @Test func `parse errors report their line`() {
    for (text, expected) in Self.mistakes {
      check(Self.matter + text, expected)
    }
    check("# No front matter", "1: the front matter needs the key 'lesson'")
    check(
      "---\nlesson: a\ntitel: b\n---", "3: unknown front-matter key 'titel'. Did you mean `title`?")
  }

  private func check(_ text: String, _ expected: String) {
    do throws(LessonMistakes) {
      _ = try Lesson(parsing: text, path: "f")
      Issue.record("nothing was said of \(text)")
    } catch {
      let found = error.description.split(separator: "\n").map { $0.dropFirst(2) }
        .joined(separator: "\n")
      #expect(found.contains(expected), "\(found)")
    }
  }

  /// Each case has the expected lines, the actual output, and whether they match.
  static let comparisons: [(page: String, answer: String, isAsExpected: Bool)] = [
    ("a|b", "a|b", true), ("a|b", "a", false), ("a", "a|b", false), ("", "", true),
    ("...", "a|b", true), ("a|...|d", "a|b|c|d", true), ("a|...|d", "a|d", true),
    ("a|...|d", "a|b", false), ("took [..] ms", "took 3.1 ms", true),
    ("took [..] ms", "took", false),
    ("<id> of <id>", "7 of 7", true), ("<id> of <id>", "7 of 8", false), ("<id>|<id>", "7|7", true),
    ("<id>|<id>", "7|8", false), ("a [..] b [..]", "a 1 b 2 b", true), ("[..]b", "abcb", true),
    ("[..]b", "abc", false),
    ("<n>", "<n>", true), ("...|a|...|b|...", "x|a|y|b", true), ("...|b|a|...", "a|b|b|a", true),
    ("a < b > c", "a < b > c", true),
  ]

  @Test func `output is compared with support for elisions`() {
    for (page, answer, isAsExpected) in Self.comparisons {
      var captures = ExpectedOutput.Captures()
      let lines = { (text: String) in text.split(separator: "|").map(String.init) }
      let found = ExpectedOutput(lines(page)).matches(lines(answer), &captures)
      #expect(found == isAsExpected, "\(page) and \(answer)")
    }
    var captures = ExpectedOutput.Captures()
    #expect(ExpectedOutput(["a", "b"]).matchesInAnyOrder(["b", "a"], &captures))
    #expect(!ExpectedOutput(["a", "b"]).matchesInAnyOrder(["b", "b"], &captures))
  }

  @Test func `a byte order mark and CRLF do not change a lesson`() throws {
    let units = ("\u{FEFF}" + PlayerTests.text.replacing("\n", with: "\r\n")).utf16
    let bytes = units.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] }
    let saved = try String(fileContents: bytes, path: "f")
    #expect(try Lesson(parsing: saved, path: "f") == Lesson(parsing: PlayerTests.text, path: "f"))
  }

  @Test func `HTML comments and pipes in code spans are not lesson syntax`() throws {
    let body = "<!-- review later --> Text\n<!-- predict\nWhich?\n- `a || b` * | Yes\n- c | No\n-->"
    let parts = try Lesson(parsing: Self.matter + body, path: "f").steps[0].parts
    guard case .prediction(let prediction)? = parts.last else {
      throw LessonMistakes(path: "f", mistakes: [])
    }
    #expect(parts.first == .prose(["Text"]))
    #expect(prediction.choices.first == .init(text: "`a || b`", reply: "Yes", isRight: true))
  }

  @Test func `no input crashes the lesson parser`() {
    let lines = (PlayerTests.text + JudgeTests.exercises.values.sorted().joined()).split(
      separator: "\n", omittingEmptySubsequences: false)
    for index in lines.indices {
      for piece in [lines[..<index] + lines[(index + 1)...], lines[..<index], lines[index...]] {
        _ = try? Lesson(parsing: piece.joined(separator: "\n"), path: "f")
      }
    }
    let parts = ["...", "[..]", "<n>", "a", "", "a[..]b<n>c", "<n>[..]<n>"]
    let answers = ["", "a", "abc", "ab<n>c"]
    for page in parts.flatMap({ first in parts.map { [first, $0] } }) {
      for answer in answers.flatMap({ first in answers.map { [first, $0] } }) + [[], ["a"]] {
        var captures = ExpectedOutput.Captures()
        _ = ExpectedOutput(page).matches(answer, &captures)
        _ = ExpectedOutput(page).matchesInAnyOrder(answer, &captures)
      }
    }
  }
}
