import Foundation
import Testing

/// Tests cluster time at the prompt: wait notices, `\timing`, `\why`, regions and capacity.
@Suite struct ClusterLatencyTests {
  static let regions = "regions=east,west,europe rtt=120ms"
  static let insert = "CREATE TABLE t (n int); / INSERT INTO t VALUES (1);"
  /// For each family, a script that ends with a write.
  static let writes = [
    "sql": insert, "kv": "SET a 1", "doc": "db.t.insertOne({_id: 1})", "cypher": "CREATE (:A);",
    "search": "PUT /t/_doc/1 {\"a\": 1}", "stream": "topic create t / produce t tea",
    "queue": "queue.declare t durable x-queue-type=quorum / basic.publish tea routing_key=t",
  ]

  /// Runs lines that are separated by ` / `. `WRITE` stands for the family's write.
  private func run(_ family: String, _ script: String) throws -> String {
    let lines = "\\topology \(script)\n".replacing("WRITE", with: Self.writes[family] ?? "")
    return try ScratchHome(["s.txt": lines.replacing(" / ", with: "\n")])
      .run(shell: "loupe run s.txt --keep-going --seed 1 --clock virtual --family \(family)").output
  }

  static let cases: [(String, String, String)] = [
    ("doc", "cluster / \\stop n1 / WRITE", " was elected"),
    ("kv", "raft / \\stop n1 / WRITE", " was elected"),
    ("kv", "raft \(regions) / WRITE", "for a response from n"),
    ("kv", "raft \(regions) / \\partition west europe / WRITE", "n2 and n3 were unreachable"),
    ("kv", "sentinel capacity=5/s / WRITE", "waited 200 ms for n1, whose capacity is 5/s"),
    ("kv", "sharded capacity=5/s / WRITE", "whose capacity is 5/s"),
    ("kv", "quorum capacity=5/s / WRITE", "whose capacity is 5/s"),
    ("kv", "cluster \(regions) / WRITE", "between the client and n3 (europe)"),
    ("kv", "sentinel / \\partition n1 / WRITE / \\why", "n1 has the write; n2 and n3 lack it"),
    ("kv", "sentinel \(regions) / WRITE / \\advance 1s / \\why", "n1, n2 and n3 have the write"),
    ("kv", "sentinel / \\partition n1 / WRITE / \\stop n1 / \\why", "no running node has"),
    ("kv", "raft nodes=5 \(regions) / WRITE / \\stop west / \\why", "n2 and n5 are down"),
    ("sql", "cluster async \(regions) / \\timing / WRITE", "(cluster time: 0 ms)"),
    ("sql", "cluster semi \(regions) / \\timing / WRITE", "(cluster time: 12"),
    ("kv", "raft rtt=5ms", "Add regions="), ("kv", "raft regions=a,n2", "name of a region"),
    ("kv", "raft regions=a,b,c,d", "3 nodes cannot fill 4 regions"),
    ("kv", "sharded capacity=0/s", "a rate from 1/s"),
    ("cql", "cluster dcs=2 regions=a,b", "either regions= or dcs="),
  ]

  @Test(arguments: cases)
  func `the prompt reports time and its cause`(family: String, script: String, text: String) throws
  {
    let output = try run(family, script)
    #expect(output.contains(text), "\(output)")
  }

  @Test(arguments: writes.keys.sorted(), ["", regions + " capacity=500/s"])
  func `why names the nodes that have a write`(family: String, settings: String) throws {
    let output = try run(family, "cluster \(settings) / WRITE / \\advance 5s / \\why")
    #expect(output.contains("client → n") && output.contains(" have the write"), "\(output)")
  }

  @Test func `background replication is not reported as a wait`() throws {
    let output = try run("stream", "cluster / WRITE / \\slow n3 1s / produce t acks=1 coffee")
    #expect(!output.contains("waited"), "\(output)")
  }
}
