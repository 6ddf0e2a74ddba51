import Foundation
import TestKit
import Testing

/// Tests the cluster lab as a separate process, as other programs use it.
@Suite struct ClusterProgramTests {
  private func run(_ arguments: [String], input: String = "") throws -> String {
    let process = Process()
    process.executableURL = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent()
      .appending(path: "loupe")
    process.arguments = arguments
    let (lines, output) = (Pipe(), Pipe())
    (process.standardInput, process.standardOutput) = (lines, output)
    try process.run()
    lines.fileHandleForWriting.write(Data(input.utf8))
    try lines.fileHandleForWriting.close()
    let text = output.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return String(decoding: text, as: UTF8.self)
  }

  /// Hashing is seeded per process, so this detects any dependence on hash order.
  @Test(arguments: ["raft", "quorum", "semi"])
  func `the same schedule gives the same trace in two processes`(name: String) throws {
    let path = "\(NSTemporaryDirectory())/loupe-schedule-\(UInt64.random(in: 0 ... .max))"
    defer { try? FileManager.default.removeItem(atPath: path) }
    let schedule = """
      loupe schedule 1
      protocol \(name)
      seed 12
      at 300ms partition n1 n2 | n3 n4 n5
      at 700ms stop n4
      at 800ms lose 20%
      at 1200ms start n4
      at 1500ms heal
      """
    try schedule.write(toFile: path, atomically: true, encoding: .utf8)
    let reports = try (0..<2).map { _ in try run(["-c", "\\replay \(path)"]) }
    let trace = reports[0].split(separator: " ").drop { $0 != "trace" }.dropFirst().first
    #expect((trace?.count ?? 0) > 8, "\(reports[0])")
    #expect(reports[0] == reports[1])
  }

  private static let scripts: [(lines: [String], expected: String)] = [
    // Every Raft group has the Raft tools.
    (["\\topology cypher cluster", "\\align"], "neo4j: election timeout in"),
    (["\\topology stream cluster", "\\view raft"], "controller quorum"),
    (["\\topology search cluster", "\\stop n1", "\\view raft"], "no leader"),
    (["\\topology queue cluster", "\\view raft"], "no Raft group yet"),
    (
      [
        "\\topology queue cluster", "queue.declare a durable x-queue-type=quorum",
        "queue.declare b durable x-queue-type=quorum", "\\view raft b",
      ], "queue b"
    ),
    // A session's name has no meaning.
    (
      [
        "\\topology kv sentinel", "kv/client1 SELECT 3", "kv/client1 SET a green",
        "kv/client1@n2 GET a",
      ], "green"
    ),
    (["\\topology sql patroni", "sql/cluster SELECT 6 * 111;"], "666"),
    // All clusters share one clock.
    (
      [
        "\\topology kv raft", "SET a 1 EX 900", "\\topology sql sharded", "\\advance 23s",
        "kv TTL a",
      ], "877"
    ),
    (
      [
        "\\topology kv quorum", "SET a 1 EX 900", "\\topology sql cluster", "\\advance 23s",
        "\\undo", "kv TTL a",
      ], "900"
    ),
    (
      [
        "kv SET a 1 EX 900", "\\topology sql cluster", "\\advance 23s", "\\topology kv sharded",
        "TTL a",
      ], "877"
    ),
    (["\\topology kv raft", "\\topology sql raft", "\\step 2", "\\back"], "before: \\step 2"),
    // One setting for the failover delay.
    (["\\topology doc replicaset failover_after=1s", "\\stop n1", "\\advance 3s"], "term 2"),
    (["\\topology cql cluster failover_after=5s", "\\stop n1", "\\advance 8s"], "marks n1 DOWN"),
    (["\\topology kv raft failover_after=5s", "\\stop n1", "\\advance 3s"], "no events to report"),
  ]

  @Test(arguments: scripts)
  func `all topologies have the same tools`(lines: [String], expected: String) throws {
    let output = try run(["--seed", "1", "--clock", "virtual"] + lines.flatMap { ["-c", $0] })
    #expect(output.contains(expected), "\(output)")
  }

  @Test func `state that only views use does not keep a family from being sharded`() throws {
    let lines = [
      "topic create orders", "produce orders hello", "subscribe orders group=g", "unsubscribe",
      "\\topology sharded", "consume orders from=beginning",
    ]
    let output = try run(["--family", "stream"] + lines.flatMap { ["-c", $0] })
    #expect(output.contains("hello"), "\(output)")
  }

  @Test(arguments: [
    ["CREATE TABLE t (a int);", "x\\undo"], ["CREATE TABLE t (a int);", "x\\restart"],
    ["\\topology sharded", "CREATE TABLE t (a int PRIMARY KEY);", "cc;", "\\stop n1", "\\why"],
  ])
  func `a session whose engine is gone is not used`(lines: [String]) throws {
    let output = try ScratchHome().run(lines: lines + ["\\echo alive"], ["--family", "sql"])
    #expect(output.hasSuffix("alive\n"), "\(output)")
  }

  @Test func `a compared file works in a data folder, and its settings end with it`() throws {
    let home = try ScratchHome([
      "g.txt": "GET a\n\\set v 2\n\\o leak.txt\n\\watch wal\n\\fork try\n\\quit\n"
    ])
    let lines = ["SET a 1", "\\set v 1", "\\compare raft vs raft g.txt", "\\echo v=:v"]
    let output = try home.run(lines: lines, ["data", "--format", "jsonl"])
    #expect(output.contains(#""answers": ["1", "1"]"#) && output.hasSuffix("v=1\n"), "\(output)")
    #expect(!output.contains("ERROR"), "\(output)")
  }

  @Test func `the maelstrom command replies line by line`() throws {
    let questions = [
      #"{"type": "init", "msg_id": 1, "node_id": "n1", "node_ids": ["n1"]}"#,
      #"{"type": "add", "msg_id": 2, "element": 4}"#, #"{"type": "read", "msg_id": 3}"#,
    ].map { "{\"src\": \"c1\", \"dest\": \"n1\", \"body\": \($0)}\n" }
    let replies = try run(["maelstrom", "--workload", "g-set"], input: questions.joined())
    let head = #"{"src":"n1","dest":"c1","body":{"type":"#
    #expect(
      replies.split(separator: "\n").map(String.init) == [
        head + #""init_ok","in_reply_to":1}}"#, head + #""add_ok","in_reply_to":2}}"#,
        head + #""read_ok","value":[4],"in_reply_to":3}}"#,
      ])
  }
}
