import EngineAPI
import EngineHost
import Testing
import Workbench

@testable import Shell

/// Tests that follow from the commands' declarations.
@Suite struct CommandGrammarTests {
  private let harness = ImportHarness()
  private static let checked = MetaCommand.all.filter { $0.text == .grammar }

  private static func sample(of term: CommandGrammar.Term) -> String {
    switch term.type {
    case nil: term.text
    case .count: "2"
    case .duration, .delay, .seconds: "2s"
    case .size: "2MB"
    default: "sample"
    }
  }

  /// Every beginning of a call, up to four words.
  private static func beginnings(of command: MetaCommand) -> [[String]] {
    var level: [[String]] = [[]]
    return (0...4).flatMap { _ in
      defer {
        level = level.flatMap { words in
          Set(command.grammar.terms(after: words).map(sample)).sorted().map { words + [$0] }
        }
      }
      return level
    }
  }

  private func arguments(of line: String) throws(EngineError) -> CommandArguments {
    var arguments = try CommandArguments(parsing: line, in: harness.workbench, files: NoFiles())
    _ = try arguments.substituteVariables(of: line, at: harness.console)
    return arguments
  }

  private func expectRefusal(_ command: MetaCommand, _ words: [String], naming text: String) {
    let line = (["\\" + command.name] + words).joined(separator: " ")
    guard command.programSyntax.flatMap({ try? CommandGrammar($0).read(words) }) == nil else {
      return
    }
    do throws(EngineError) {
      _ = try arguments(of: line).checked()
      Issue.record("\(line) was accepted")
    } catch {
      #expect(error.message.contains(text), "\(line)")
      #expect(error.hint?.contains(command.usage) == true, "\(line)")
    }
  }

  @Test func `a missing, surplus or mistyped argument is named`() {
    var counts = (missing: 0, surplus: 0, mistyped: 0)
    for command in Self.checked {
      for words in Self.beginnings(of: command) {
        let terms = command.grammar.terms(after: words)
        if (try? command.grammar.read(words)) == nil {
          expectRefusal(command, words, naming: "needs")
          counts.missing += 1
        }
        guard terms.allSatisfy({ $0.type == nil || $0.type?.noun != nil }) else { continue }
        expectRefusal(command, words + ["bogus"], naming: "'bogus'")
        if terms.isEmpty { counts.surplus += 1 } else { counts.mistyped += 1 }
      }
    }
    #expect(min(counts.missing, counts.surplus, counts.mistyped) > 20, "\(counts)")
  }

  @Test func `tab offers each keyword, node and family in its position`() {
    _ = harness.reply("kv\n\\topology raft")
    for command in Self.checked {
      for words in Self.beginnings(of: command) {
        let line = (["\\" + command.name] + words).joined(separator: " ") + " "
        let list = CommandCompletion(harness.console).completions(in: line, at: line.utf8.count)
        let offered = list.candidates.map(\.text)
        let terms = command.grammar.terms(after: words)
        if terms.isEmpty { #expect(offered.count <= command.grammar.options.count * 20, "\(line)") }
        for term in terms where !list.isTruncated {
          let wanted =
            term.type == .node
            ? "n2" : term.type == .family ? "cql" : term.type == nil ? term.text : nil
          guard let wanted else { continue }
          #expect(offered.contains(wanted) || offered.contains("@" + wanted), "\(line)")
        }
      }
    }
  }

  @Test(arguments: [
    ("\\compare seriali", "serializable"), ("\\race default vs rep", "replicas"),
    ("\\compare \"read c", "\"read committed\""), ("\\learn mv", "mvcc"),
    ("\\learn eveni", "evening"),
    ("\\load 5/s cli", "clients="), ("\\play fail", "failover"),
  ])
  func `tab offers the values of a parameter's type`(line: String, value: String) {
    _ = harness.reply("sql")
    harness.console.hooks.library.paths = { ["evening"] }
    harness.console.hooks.library.lessons = { ["---\nlesson: mvcc\ntitle: A\n---\n"] }
    let list = CommandCompletion(harness.console).completions(in: line, at: line.utf8.count)
    #expect(list.candidates.map(\.text).contains(value))
  }

  @Test func `every example fits its declaration`() throws {
    for example in MetaCommand.all.flatMap(\.examples) where example.text.hasPrefix("\\") {
      #expect(throws: Never.self, "\(example.text)") {
        try arguments(of: example.text).checked()
      }
    }
  }

  @Test(arguments: [
    ("\\crash n2", "\\stop n2"), ("\\restart n2", "\\start n2"), ("\\pause", "\\play off"),
    ("\\load trips.csv", "\\import trips.csv"), ("\\open trips.csv", "\\import trips.csv"),
    ("\\demo failover", "\\play failover"), ("\\load stop", "\\load off"),
    ("\\slow n2 off", "\\heal"), ("\\fork off", "\\fork main"), ("\\view nodes x", "not take 'x'"),
    ("\\load 1/s clients 2", "clients=2"), ("\\view wal n9", "no node 'n9'"),
    ("\\undo 2", "\\rewind 2"), ("\\session off", "\\session main"),
  ])
  func `a near miss names what was meant`(line: String, hint: String) {
    _ = harness.reply(line == "\\fork off" ? "kv" : "kv\n\\topology raft")
    #expect(harness.reply(line).contains(hint))
  }

  @Test(arguments: [
    ("\\advance 60", "\\advance 60s"), ("\\advance +1m", "\\advance 60s"),
    ("\\disk n2 size=1MB", "\\disk n2 size 1MB"), ("\\view expiry n3", "\\view expiry @n3"),
    ("\\view wal node=n3", "\\view wal @n3"),
    ("\\stop @n2", "\\stop n2"), ("\\view wal n3", "\\view wal @n3"),
    ("\\topology off", "\\topology standalone"),
    ("\\view nodes format=json", "\\view nodes --json"),
  ])
  func `two spellings have one effect`(new: String, released: String) {
    let outputs = [new, released].map { line in
      let harness = ImportHarness()
      _ = harness.reply("kv\n\\topology raft\nSETEX a 99 1\nSETEX b 99 2")
      return harness.reply(line + "\nTTL a")
    }
    #expect(outputs[0] == outputs[1] && !outputs[0].contains("ERROR"))
  }

  @Test(arguments: [
    ("select * from c where sh", "\"Ship Date\""), ("insert into o (", "c_id"),
    ("select date_t", "date_trunc("), ("select coal", "coalesce("),
    ("select * from c join ", "o ON o.c_id = c.id"),
    ("select * from o x join c on ", "x.c_id = c.id"),
  ])
  func `tab completes everyday SQL`(text: String, wanted: String) throws {
    _ = harness.reply(
      "CREATE TABLE c (id int PRIMARY KEY, \"Ship Date\" date); CREATE TABLE o (c_id int REFERENCES c);"
    )
    let support = try #require(harness.workbench.currentSession().session.promptSupport)
    #expect(
      support.completions(in: text, at: text.utf8.count).candidates.map(\.text).contains(wanted))
  }
}
