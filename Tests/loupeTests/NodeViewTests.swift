import Foundation
import TestKit
import Testing

/// The views of a single engine work for each node of a cluster.
@Suite struct NodeViewTests {
  /// A cluster in which n2 has missed the second key.
  private static let lagging = [
    "\\topology kv replicas", "SET old 1", "\\advance 1s", "\\partition n2 | n1 n3", "SET new 2",
  ]

  private func output(_ setup: [String], _ lines: [String]) throws -> String {
    let all = try ScratchHome().run(
      lines: setup + ["\\echo ====="] + lines, ["--clock", "virtual"])
    return all.components(separatedBy: "=====\n").last ?? ""
  }

  @Test(arguments: [
    ["\\view kv.keyspace @n2"], ["\\view keyspace @n2"], ["kv@n2 \\view keyspace"],
    ["kv@n2", "\\view keyspace"], ["sql", "kv@n2 \\view keyspace"], ["\\watch keyspace @n2"],
    ["kv@n2 \\watch keyspace"], ["kv@n1 \\view keyspace @n2"],
  ])
  func `a view shows the node that is named`(lines: [String]) throws {
    let shown = try output(Self.lagging, lines)
    let title = shown.prefix { $0 != "\n" }
    #expect(title.contains("@n2") && title.contains("1 key"), "\(shown)")
  }

  @Test func `a prefix applies to one command only`() throws {
    #expect(try output(Self.lagging, ["kv@n2 \\nodes", "GET new"]).hasSuffix("\n2\n"))
  }

  @Test func `the JSON of a node's view has the usual fields`() throws {
    let (leader, named) = (["\\view keyspace --json"], ["\\view keyspace @n1 --json"])
    #expect(try output(Self.lagging, leader) == output(Self.lagging, named))
  }

  @Test(arguments: ["raft", "sharded"])
  func `a node that cannot be shown is an error`(kind: String) throws {
    let setup = ["\\topology kv \(kind)", "\\stop n3"]
    #expect(try output(setup, ["\\view wal @n3"]).contains("n3 is not responding"))
    #expect(try output(setup, ["\\view wal @n7"]).contains("there is no node 'n7'"))
    #expect(try output(setup, ["\\view wal @x"]).contains("there is no node 'x'"))
    #expect(try output(setup, ["kv@n7 \\view wal"]).contains("there is no node 'n7'"))
  }

  @Test func `a key can look like a node`() throws {
    for (setup, line) in [
      (["SET @n2 1"], "\\view encoding @n2"),
      (["\\topology raft", "SET @n2 1"], "\\view encoding @n2 @n1"),
      (["\\topology raft", "SET @ann 1"], "\\view encoding @ann"),
    ] {
      let shown = try output(setup, [line])
      #expect(shown.contains("─ encoding") && !shown.contains("ERROR"), "\(shown)")
    }
  }

  @Test func `a proof runs on the node that was viewed`() throws {
    let sharded = ["\\topology kv sharded nodes=2", "SET a 1", "SET b 2", "SET d 3"]
    for (setup, view) in [(Self.lagging, "keyspace"), (sharded, "keyspace"), (sharded, "wal")] {
      let shown = try output(setup, ["\\view \(view) @n2", "\\prove"])
      #expect(shown.contains("✓") && !shown.contains("✗"), "\(shown)")
    }
    let raft = ["\\topology kv raft", "SET a 1"]
    #expect(try output(raft, ["\\view wal", "\\prove"]).contains("cannot be tested"))
  }

  @Test func `node names are completed`() throws {
    let home = try ScratchHome()
    let terminal = try home.start("exec $LOUPE --no-history")
    try terminal.type("\\topology kv raft nodes=1\r", until: "kv@raft>")
    try terminal.type("\\view wal @\t", until: "\\view wal @n1")
    try terminal.type("\rkv@n1 \\view keysp\t", until: "kv@n1 \\view keyspace")
  }
}
