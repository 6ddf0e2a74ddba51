import EngineAPI
import TestKit
import Testing

@Suite struct TestKitTests {
  @Test func `a golden script parses into its commands and expected output`() {
    let text = """
      # A comment.
      set a 1
      get a
      ---
      OK
      "1"

      nothing
      ---

      # Long.
      help
      ---
      ---
      one

      two
      ---
      ---

      a \\
      b
      ---
      ab

      # The end.

      """
    let script = GoldenScript(text)
    checkEqual(script.text, text, "the text")
    checkEqual(
      script.blocks.map(\.commandLines),
      [["set a 1", "get a"], ["nothing"], ["help"], ["a \\", "b"]],
      "commands")
    checkEqual(
      script.blocks.map(\.output), [["OK", "\"1\""], [], ["one", "", "two"], ["ab"]], "answers")
    let outputs = ["set a 1": "OK", "get a": "\"1\"\n", "help": "one\n\ntwo", "a\nb": "ab  "]
    script.check { outputs[$0] ?? "" }
    check((try? GoldenScript.all(in: "NoSuchFolder")) == nil, "a missing folder is no empty one")
    withKnownIssue { script.check { $0 == "get a" ? "\"2\"" : outputs[$0] ?? "" } }
  }

  @Test(arguments: [
    ("get a\n# Comment.\nget b\n---\n", 1), ("get a\n\n# Comment.\nget b\n---\n", 2),
    ("# Comment.\nget a\n---\n", 0), ("get a\n# Sent on purpose. \\\nget b\n---\n", 0),
  ])
  func `a comment between commands is reported as a flaw`(text: String, count: Int) {
    checkEqual(GoldenScript(text).flaws.count, count, "flaws")
  }

  @Test func `shrinking reduces a failing list to a minimal one`() {
    let shortest = shrinking(Array(0..<200)) { $0.contains(17) && $0.contains(150) }
    checkEqual(shortest, [17, 150], "the shortest list")
    checkEqual(shrinking([1]) { _ in true }, [], "a list that need not be")
    withKnownIssue {
      forAll(seeds: 3, generate: { _ in [1, 2, 3] }, holds: { $0.contains(2) ? "two" : nil })
    }
    withKnownIssue { forAll(seeds: 3) { $0.below(3) == 5 ? nil : "never five" } }
  }

  @Test func `a faulty disk fails only at the injected faults`() throws {
    let faults: [(FaultyDisk.Fault?, written: Int, isRefused: Bool)] = [
      (nil, 4, false), (.failing(at: 1), 0, true), (.failing(at: 2), 4, true),
      (.failingFrom(1), 0, true), (.tearing(at: 1), 2, true), (.losing(at: 1), 0, false),
      (.losing(at: 2), 4, false), (.failing(at: 9), 4, false),
    ]
    for (fault, written, isRefused) in faults {
      let memory = MemoryDisk()
      let disk = FaultyDisk(memory, fault: fault)
      var hasFailed = false
      do {
        let file = try disk.open("a", create: true)
        try file.write([1, 2, 3, 4], at: 0)
        try file.sync()
        try disk.syncNames()
      } catch {
        hasFailed = true
      }
      checkEqual(hasFailed, isRefused, "refused under \(fault as FaultyDisk.Fault?)")
      checkEqual(try memory.image().files["a"]?.count, written, "written under \(fault as Any)")
      checkEqual(
        disk.hasTriggered, fault != nil && fault != .failing(at: 9), "struck \(fault as Any)")
    }
    let disk = FaultyDisk(MemoryDisk())
    _ = try disk.open("a", create: true).sizeBytes
    try disk.rename("a", to: "b")
    checkEqual(disk.operations, ["open a", "size a", "rename a"], "the operations")
  }
}
