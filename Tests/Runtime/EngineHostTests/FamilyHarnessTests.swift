import EngineAPI
import TestKit
import Testing

/// Tests the features that the host provides to every engine, using a minimal one.
@Suite struct FamilyHarnessTests {
  private static let workload = Workload(
    family: "tally", setup: ["add a 1"], queries: ["list"],
    nondeterministic: { "add c \($0.below(9))" },
    statement: { random in
      let name = Gen.oneOf(&random, ["a", "b", "c"])
      return random.chance(1, in: 4) ? "drop \(name)" : "add \(name) \(random.below(100))"
    })

  @Test(arguments: try GoldenScript.all())
  func `a family's output matches its golden scripts`(script: GoldenScript) throws {
    let harness = try FamilyHarness(tallyFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test func `a family passes the replay and fault checks`() throws {
    FamilyHarness.checkReplays(tallyFamily, Self.workload, seeds: 50)
    let count = try FamilyHarness.checkFaults(tallyFamily, Self.workload)
    #expect(count > 100)
  }

  @Test func `a manual alone provides completion, hints and highlighting`() {
    let prompt = ManualPrompt(tallyFamily.manual())
    #expect(prompt.completions(in: "a", at: 1).candidates.map(\.text) == ["add"])
    #expect(prompt.hint(after: "add") == " name number")
    #expect(prompt.hint(after: "add ") == "name number")
    #expect(prompt.tokens(in: "drop a") == [Token(0..<4, .keyword)])
    #expect(prompt.tokens(in: "dropped a").isEmpty)
  }

  @Test func `unconsumed pushes are kept`() {
    var queue = EventQueue()
    for number in 0..<120_000 { queue.append(.reply(.integer(Int64(number))), to: "A") }
    #expect(queue.take().count == 120_000)
  }

  @Test func `a session's interrupt stops only its own statement`() {
    let flag = InterruptFlag()
    let (a, b) = (InterruptFlag.Holder(of: flag), InterruptFlag.Holder(of: flag))
    a.begin()
    #expect(!b.set() && !flag.isSet)
    #expect(a.set() && flag.isSet)
    flag.clear()
    b.begin()
    #expect(!a.set() && !flag.isSet)
  }
}
