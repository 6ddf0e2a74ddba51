import Testing

@testable import Lessons

/// What is read in a lesson's file, and what is said of mistakes.
@Suite struct ParserTests {
  static let matter = """
    ---
    lesson: shop
    title: A shop
    families: [kv]
    minutes: 5
    ---

    """

  /// What stands behind front matter, and what is said of it. It begins at line 7.
  static let mistakes: [(text: String, said: String)] = [
    ("## 2. Second\n", "7: this step is '## 1. …'"),
    ("```console\nOK\n```\n", "8: a session begins with a prompt, such as 'kv> '"),
    ("```console\n....> 1\n```\n", "8: this line continues nothing"),
    ("```console\nkv> GET a\n", "7: this fence has no end"),
    (
      "```console\nsql> SELECT 1;\n```\n",
      "8: 'sql>' is no prompt here: front matter has the families kv"
    ),
    ("<!-- setpu\n-->\n", "7: 'setpu' is no part of a lesson. Did you mean `setup`?"),
    ("<!-- check\nkv> GET a\n= 1\n-->\n", "7: there is no goal '- [ ] …' above in this step"),
    (
      "- [ ] Set a.\n",
      "7: a goal needs a '<!-- check' with lines '= …'\n7: a goal needs a solution"
    ),
    ("<!-- predict\nWhat?\n- It | Yes\n-->\n", "8: a prediction needs two answers"),
    ("<details><summary>More</summary>x</details>", "7: '<details>' holds a 'Hint …', or a"),
  ]

  @Test func `mistakes have their line`() {
    for (text, said) in Self.mistakes {
      check(Self.matter + text, said)
    }
    check("# No front matter", "1: front matter needs 'lesson'")
    check("---\nlesson: a\ntitel: b\n---", "3: front matter has no 'titel'. Did you mean `title`?")
  }

  private func check(_ text: String, _ said: String) {
    do throws(LessonMistakes) {
      _ = try Lesson(parsing: text, path: "f")
      Issue.record("nothing was said of \(text)")
    } catch {
      let found = error.description.split(separator: "\n").map { $0.dropFirst(2) }
        .joined(separator: "\n")
      #expect(found.contains(said), "\(found)")
    }
  }

  /// Lines of pages, what was answered, and whether that is as expected.
  static let answers: [(page: String, answer: String, isAsExpected: Bool)] = [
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

  @Test func `answers are compared with elisions`() {
    for (page, answer, isAsExpected) in Self.answers {
      var captures = ExpectedAnswer.Captures()
      let lines = { (text: String) in text.split(separator: "|").map(String.init) }
      let found = ExpectedAnswer(lines(page)).matches(lines(answer), &captures)
      #expect(found == isAsExpected, "\(page) and \(answer)")
    }
    var captures = ExpectedAnswer.Captures()
    #expect(ExpectedAnswer(["a", "b"]).matchesInAnyOrder(["b", "a"], &captures))
    #expect(!ExpectedAnswer(["a", "b"]).matchesInAnyOrder(["b", "b"], &captures))
  }

  @Test func `no page crashes what reads it`() {
    let lines = PlayerTests.text.split(separator: "\n", omittingEmptySubsequences: false)
    for index in lines.indices {
      for piece in [lines[..<index] + lines[(index + 1)...], lines[..<index], lines[index...]] {
        _ = try? Lesson(parsing: piece.joined(separator: "\n"), path: "f")
      }
    }
    let parts = ["...", "[..]", "<n>", "a", "", "a[..]b<n>c", "<n>[..]<n>"]
    let answers = ["", "a", "abc", "ab<n>c"]
    for page in parts.flatMap({ first in parts.map { [first, $0] } }) {
      for answer in answers.flatMap({ first in answers.map { [first, $0] } }) + [[], ["a"]] {
        var captures = ExpectedAnswer.Captures()
        _ = ExpectedAnswer(page).matches(answer, &captures)
        _ = ExpectedAnswer(page).matchesInAnyOrder(answer, &captures)
      }
    }
  }
}
