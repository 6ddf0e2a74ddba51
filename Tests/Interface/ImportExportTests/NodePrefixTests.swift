import EngineAPI
import Shell
import Testing

/// A statement for one node, as it is typed.
@Suite struct NodePrefixTests {
  @Test func `the node's family reads the statement`() {
    let harness = ImportHarness()
    _ = harness.reply("doc\n\\topology cluster")
    let assistant = PromptAssistant(harness.console)
    #expect(assistant.tokens(in: "doc@n1 db.a.find()").allSatisfy { $0.kind != .error })
    _ = harness.reply("sql")
    #expect(assistant.isComplete("doc@n1 db.a.find()"))
  }
}
