import EngineAPI
import Testing

@testable import Shell
@testable import Workbench

/// A new user can find the main commands, and they work without preparation.
@Suite struct HelpTests {
  private let harness = ShellHarness()

  private func commands(in text: String) -> Set<String> {
    let names = text.split(separator: "\\").dropFirst().map {
      $0.first == "!" ? "!" : String($0.prefix(while: \.isLetter))
    }
    return Set(names)
  }

  @Test func `the overview fits a small window and teaches one command for each task`() {
    let text = harness.reply("\\help")
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(lines.count <= 23 && lines.allSatisfy { $0.count <= 78 }, "\(text)")
    let named = commands(in: text)
    #expect(named.allSatisfy { MetaCommand.named($0) != nil }, "\(named)")
    #expect(named.isSuperset(of: ["undo", "advance", "compare", "panes", "stop", "partition"]))
    for name in ["rewind", "back", "forward", "clock", "step", "watch", "pane", "fork", "vs"] {
      #expect(!named.contains(name) && harness.run("\\help \(name)").contains("Prefer"), "\(name)")
    }
  }

  @Test func `the reference lists every command, and the cluster page lists the faults`() {
    #expect(
      commands(in: harness.run("\\help commands"))
        == Set(MetaCommand.all.filter(\.isListed).map(\.name)))
    let faults = MetaCommand.Group.faults.commands.map(\.name)
    #expect(commands(in: harness.run("\\help cluster")).isSuperset(of: faults))
  }

  @Test func `the list of views names the other families without opening them`() {
    #expect(harness.run("\\view").contains("lists the views of other"))
    #expect(!harness.workbench.engines.isOpen(1))
  }

  @Test func `help reflows to a narrow pane without losing a word`() {
    for block in MetaCommand.named("undo")?.page ?? [] {
      let lines: [String] = HelpLayout(width: 40).lines(of: block).map(\.plain)
      #expect(lines.allSatisfy { $0.count <= 40 }, "\(lines)")
      #expect(lines.flatMap { $0.split(separator: " ") } == block.text.split(separator: " "))
    }
  }

  @Test func `the index is built by the first search, which opens no family`() {
    _ = harness.run("\\help")
    #expect(harness.console.hooks.library.index == nil)
    #expect(harness.run("\\help spreadsheets").contains("\\import"))
    #expect(!harness.workbench.engines.isOpen(1))
  }

  @Test func `advance moves the clock unless there is a cluster`() {
    let other = ShellHarness()
    _ = (harness.run("set a 1"), other.run("set a 1"))
    #expect(harness.run("\\advance 2h") == other.run("\\clock +2h"))
    #expect(harness.run("\\timeline").contains("\\advance 2h"))
    #expect(harness.run("\\advance soon").contains("`\\advance DURATION [played]`"))
    _ = harness.run("\\topology raft")
    _ = harness.run("\\advance 1s")
    #expect(harness.run("\\clock") == other.run("\\clock"))
  }
}
