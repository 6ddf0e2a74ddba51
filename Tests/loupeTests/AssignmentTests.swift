import Foundation
import Testing

/// Publishes, answers and grades the example assignment.
@Suite struct AssignmentTests {
  private static let lab = """
    ---
    lesson: unique
    title: Unique IDs
    kind: lab
    ---
    <!-- starter ids.js
    from: start.js
    -->
    ## 1. Nodes
    - [ ] Make the IDs differ.
    <!-- judge faults=none schedules=2 -->
    <!-- solution
    - ++count
    + node.id + ++count + 'secret'
    -->
    ## 2. Crashes
    - [ ] Survive crashes.
    <!-- judge faults=crashes schedules=8 -->
    <!-- solution
    - ++count
    + id
    -->
    """

  private let home: ScratchHome

  init() throws {
    let example = DocsPage.root.appending(path: "Tutorials/assignments/library.lesson.md")
    let text = try String(contentsOf: example, encoding: .utf8)
    let head = "assignment: library\nseed: 1\n"
    let loan =
      "BEGIN; UPDATE books SET on_shelf = 2 WHERE id = 4; INSERT INTO loans VALUES (4, 0); END;"
    let loop = "DO $$ BEGIN LOOP END LOOP; END $$;"
    home = try ScratchHome([
      "a.lesson.md": text.replacing("book 1..6", with: "book 4..4"), "solution.sql": loan + "\n",
      "in/files": head + "exercise: 2\n> \\run solution.sql\n> \\dump solution.sql\n",
      "in/junk": "junk", "lab.md": Self.lab,
      "start.js": "// workload: ids\nlet count = 0\n"
        + "function request(node, id) { node.reply(id, ++count) }\n",
      "in/slow": head + "exercise: 1\nsql> \(loop)\nexercise: 2\nsql> \(loan)\n",
    ])
  }

  private func run(_ command: String) throws -> String {
    try home.run(shell: "exec 2>&1; loupe() { '\(ProgramTests.program.path)' \"$@\"; }; \(command)")
      .output
  }

  @Test func `a student's answers to a handout are graded against the teacher's copy`() throws {
    let handout = try run("loupe test --strict a.lesson.md --publish h.lesson.md; cat h.lesson.md")
    #expect(handout.contains("kind: handout"), "\(handout)")
    for secret in ["Solution", "LEFT JOIN", "(70, 1)", "say:", "RETURNING", "want:"] {
      #expect(!handout.contains(secret))
    }
    let tasks = try [1, 2].map {
      try run("echo | loupe learn h.lesson.md --seed \($0) --hand-in \($0).txt | grep -A1 List")
    }
    #expect(tasks[0] != tasks[1])
    _ = try run(
      "(echo steps 2; cat solution.sql; echo submit) | loupe learn h.lesson.md --hand-in 1.txt")
    let report = try run("loupe test a.lesson.md --hand-in 1.txt --junit r.xml; cat r.xml")
    #expect(report.contains("exercise 2: passed") && report.contains(#"tests="2" failures="1""#))
    #expect(try run("loupe test a.lesson.md --publish a.lesson.md").contains("is not a handout"))
    #expect(
      try run("loupe learn h.lesson.md --hand-in in/junk </dev/null").contains("not a hand-in"))
  }

  @Test func `submit lists the statements, and names the one that answers a query`() throws {
    let shown = try run(
      "loupe test a.lesson.md --publish h.md; printf '\\nSELECT 1;\\nTABLE loans;\\nsubmit\\n'"
        + " | loupe learn h.md --seed 1 --hand-in 1.txt")
    #expect(shown.contains("  sql> SELECT 1;\n  sql> TABLE loans;"), "\(shown)")
    #expect(shown.contains("last statement counts: TABLE loans;"))
  }

  @Test func `a lab's handout has no solution, and each stage gets a mark`() throws {
    let handout = try run("mkdir s class; loupe test lab.md --publish s/h.md; cat s/h.md")
    #expect(handout.contains("+ let count = 0") && !handout.contains("secret"), "\(handout)")
    let session = try run(
      "cd s; sed 's/++count/node.id + ++count/' ../start.js >ids.js;"
        + " printf '\\nsolution\\ncheck\\nsubmit\\n'"
        + " | loupe learn h.md --seed 1 --hand-in ../class/ada.txt")
    for text in ["has no solutions", "PASSED", "Saved ids.js (3 lines)"] {
      #expect(session.contains(text), "\(session)")
    }
    let report = try run(
      "sed 's/++count/id/' start.js >class/bob.js; ln -s bob.js class/link.js;"
        + " sed 's/++count/{ get x() { for (;;) new ArrayBuffer(1e7) } }/' start.js"
        + " >class/al.js; loupe test lab.md --hand-in class")
    for text in [
      "(seed 1): 1 of 2 stages passed\n  stage 1: passed\n  stage 2: failed. No answer",
      "stage 2: failed. endless loop", "bob.js: 2 of 2", "link.js: 0 of 2",
    ] {
      #expect(report.contains(text), "\(report)")
    }
  }

  @Test func `a hand-in cannot use files or stop the grading`() throws {
    let report = try run("loupe test a.lesson.md --hand-in in --timeout 3; cat solution.sql")
    for text in [
      "files (seed 1): 0 of 2", "junk: 0 of 2", "time limit.\n  exercise 2: passed\nBEGIN; UPDATE",
    ] {
      #expect(report.contains(text), "\(report)")
    }
  }
}
