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

  private static let mixed = """
    ---
    lesson: mixed
    title: Mixed
    kind: assignment
    families: [sql, kv]
    ---
    <!-- setup
    sql> CREATE TABLE t AS SELECT 1 AS n;
    kv> SET a 1
    -->
    ## 1. Both
    - [ ] Make `n` unique.
    <!-- points 3 -->
    <!-- check
    sql> INSERT INTO t VALUES (2);
    ! sql> INSERT INTO t VALUES (2);
    -->
    <details><summary>Solution</summary>

    ```console
    sql> ALTER TABLE t ADD UNIQUE (n);
    ...
    ```

    </details>

    - [ ] Read `a`.
    <!-- query
    kv> SET a 2
    -->
    <details><summary>Solution</summary>

    ```console
    kv> GET a
    ...
    ```

    </details>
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
      "in/junk": "junk", "lab.md": Self.lab, "mixed.md": Self.mixed,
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

  @Test func `a class gets marks for the statements that it chose`() throws {
    let typed =
      "\\nCREATE UNIQUE INDEX ON t (n);\\nINSERT INTO t VALUES (2);\\nsubmit %s\\nSET a 5\\nGET a\\n"
    let shown = try run(
      "loupe test mixed.md --publish h.md; mkdir class; echo junk >class/bob.txt;"
        + " printf '\(typed)submit\\n' 1 | loupe learn h.md --hand-in class/ada.txt;"
        + " printf '\(typed)submit\\n' '' | loupe learn h.md --hand-in 'class/=1+1,x.txt';"
        + " for i in 1 2; do loupe test mixed.md --hand-in class --marks class/m.csv; done;"
        + " loupe test mixed.md --hand-in class --marks class/ada.txt")
    #expect(shown.contains("class/ada.txt exists and is not a file of marks"), "\(shown)")
    #expect(shown.contains("2 of 2 exercises passed, 4 of 4 points"), "\(shown)")
    #expect(
      home.text(of: "class/m.csv")?.split(separator: "\n") == [
        "student,exercise 1 (3),exercise 2 (1),total (4),problem", #""'=1+1,x",0,1,1,"#,
        "ada,3,1,4,",
        "bob,,,,class/bob.txt: this is not a hand-in for the assignment 'mixed'",
      ])
  }

  @Test func `a solution that no student can type is not published`() throws {
    let shown = try run(
      "echo 'ALTER TABLE t ADD UNIQUE (n);' >u.sql; sed -i.old 's/^sql> ALTER.*/> \\\\run u.sql/;"
        + " s/^kv> SET a 1/sql> SELECT 1;/' mixed.md; loupe test mixed.md --publish h.md")
    #expect(shown.contains("fails when a student types it"), "\(shown)")
    #expect(home.text(of: "h.md") == nil)
  }

  @Test func `submit lists the statements, and names the one that answers a query`() throws {
    let shown = try run(
      "loupe test a.lesson.md --publish h.md; printf '\\nSELECT 1;\\nTABLE loans;\\nsubmit\\n'"
        + " | loupe learn h.md --seed 1 --hand-in 1.txt")
    #expect(shown.contains("1. sql> SELECT 1;\n2. sql> TABLE loans;"), "\(shown)")
    #expect(shown.contains("last one counts: TABLE loans;"))
  }

  @Test func `a student is warned of each way to lose a mark`() throws {
    _ = try run("loupe test a.lesson.md --publish h.md")
    let terminal = try home.start("$LOUPE learn h.md --no-panes --seed 1 --hand-in 1.txt; cat")
    for (line, shown) in [
      ("steps 2", "[ ]"), ("sql> BEGIN;", "is still open"), ("quit", "are not submitted"),
      ("submit", "Type submit again"), ("COMMIT\rsubmit", "name their numbers"),
      ("submit 3", "no such statement"), ("submit 1-2", "Saved 2 statements"),
      ("steps 2", "You have submitted"), ("SELECT 7;", "Not submitted yet"),
      ("Submit;", "This replaces your answer"), ("submit", "Your earlier answer was"),
      ("quit", "No answer yet for exercise 1."),
    ] {
      try terminal.type(line + "\r", until: shown)
    }
    #expect(home.text(of: "1.txt")?.hasSuffix("exercise: 2\nsql> SELECT 7;\n") == true)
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

  @Test(arguments: ["Text. <!-- secret -->", "  <!-- secret -->"])
  func `a comment inside text is not published`(line: String) throws {
    let shown = try run(
      "printf '\\n\(line)\\n' >>lab.md; loupe test lab.md --publish h.md; cat h.md")
    #expect(shown.contains("would see this comment") && !shown.contains("secret"), "\(shown)")
  }

  @Test func `grading finds nested and hidden files, and limits memory`() throws {
    let report = try run(
      "mkdir -p c/bob; sed 's/++count/id/' start.js | tee c/.al.js >c/bob/ids.js;"
        + " sed 's/++count/new ArrayBuffer(1.2e9).byteLength/' start.js >c/big.js;"
        + " printf '\\377\\376a' >c/wide.txt; loupe test lab.md --hand-in c")
    for text in [".al.js: 2 of 2", "bob/ids.js: 2 of 2", "not in UTF-8", "ExceededMemoryLimit"] {
      #expect(report.contains(text), "\(report)")
    }
  }

  @Test func `grading lists every file of a large class`() throws {
    let count = try run(
      "mkdir c; seq -f c/%g.txt 1100 | xargs touch;"
        + " loupe test lab.md --hand-in c | grep -o 'c/[0-9]*.txt' | sort -u | wc -l")
    #expect(count == "1100\n")
  }

  @Test func `a mistyped setting stops the grading`() throws {
    let report = try run(
      "sed s/schedules=8/sead=7/ lab.md >b.md; loupe test b.md --hand-in start.js")
    #expect(report.contains("sead") && !report.contains("stages passed"), "\(report)")
  }

  @Test func `a program and its harness each keep their own check`() throws {
    let report = try run(
      """
      sed 's/faults=.* /harness=h.js /' lab.md >b.md; mkdir c
      echo 'const base = 1
      function setup() {}
      function main() { setup() }
      function check() { if (answer() != 2) return "wrong" }' >h.js
      echo 'const check = () => base + 1, answer = () => check()' >c/a.js
      echo 'function check() { return 2 }; function answer() { return check() }' >c/b.js
      echo 'check = () => {}; function answer() {}' >c/c.js
      loupe test b.md --hand-in c
      """)
    for text in ["a.js: 2 of 2", "b.js: 2 of 2", "c.js: 0 of 2"] {
      #expect(report.contains(text), "\(report)")
    }
  }

  @Test func `an application has timers, output and the results of every family`() throws {
    let report = try run(
      """
      sed 's/faults=.* /harness=h.js /' lab.md >b.md; mkdir c
      echo 'function setup() { kv("SET a x"); doc("db.t.insertOne({n: 2})") }
      function main() {}
      async function check() { const a = await answer(); if (a !== "x2") return `got ${a}` }' >h.js
      echo 'async function answer() { print("hi"); await new Promise(r => setTimeout(r, 5000))
        return kv("GET a") + doc("db.t.find()")[0].n }' >c/a.js
      echo 'function answer() { setInterval(() => {}, 1) }' >c/b.js
      echo 'function answer() { print("hello", 7) }' >ids.js
      loupe test b.md --hand-in c; printf '\\ncheck\\n' | loupe learn b.md
      """)
    for text in ["a.js: 2 of 2", "timers never end", "printed: hello 7"] {
      #expect(report.contains(text), "\(report)")
    }
  }

  @Test(arguments: ["run s", "-f s", "serve -- '\(ProgramTests.program.path)' control '\\run s'"])
  func `a failed verdict does not stop a script that keeps going`(command: String) throws {
    let report = try run(
      #"""
      printf '%s\n' 'reference sql' 'list get SELECT 7' 'require Data.' 'run get SELECT 1 AS k' >w
      printf '%s\n' '\operation get kv GET k' '\judge w' 'kv GET' '\echo reached' >s
      loupe \#(command) --keep-going; echo "status $?"
      """#)
    #expect(report.contains("reached\n") && report.hasSuffix("status 4\n"), "\(report)")
  }

  @Test func `a race that never runs does not pass`() throws {
    let report = try run(#"loupe -c '\race' -c 'kv/A SET a 1'; echo "status $?""#)
    #expect(report.hasSuffix("status 1\n"), "\(report)")
  }

  @Test func `a design is judged on the data of a reopened folder`() throws {
    let report = try run(
      #"""
      printf '%s\n' 'reference sql' 'list get SELECT 7' 'require Data.' 'run get SELECT 1 AS k' >w
      loupe ./db -c 'kv SET k 7'
      loupe ./db -c '\operation get kv GET k' -c '\judge w'
      """#)
    #expect(report.contains("PASSED"), "\(report)")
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
