import Foundation
import TestKit
import Testing

/// `\view cluster` and moving by events, on every kind of cluster.
@Suite struct ClusterPictureTests {
  private let home: ScratchHome

  init() throws { home = try ScratchHome() }

  /// The output of the lines after `\echo START`, with all whitespace reduced to single spaces.
  private func run(_ topology: String, _ lines: [String], then shown: [String]) throws -> String {
    let process = Process()
    process.executableURL = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent()
      .appending(path: "loupe")
    process.arguments =
      ["--seed", "1", "--clock", "virtual"]
      + (["\\topology \(topology)"] + lines + ["\\echo START"] + shown).flatMap { ["-c", $0] }
    let output = Pipe()
    (process.standardOutput, process.standardError) = (output, output)
    try process.run()
    let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    process.waitUntilExit()
    try #require(text.contains("START\n"), "\(text)")
    return text.components(separatedBy: "START\n")[1].split(whereSeparator: \.isWhitespace).joined(
      separator: " ")
  }

  private func picture(_ topology: String, _ lines: [String]) throws -> String {
    try run(topology, lines, then: ["\\view cluster"])
  }

  /// A topology, its setup, a write of `WORD` that n1 acknowledges alone, and a read.
  private static let asynchronous: [(String, [String], String, String)] = [
    ("sql patroni", ["CREATE TABLE t (v text)"], "INSERT INTO t VALUES ('WORD')", "TABLE t"),
    (
      "doc cluster", ["db.createCollection('t')"],
      "db.t.insertOne({v: 'WORD'}, {writeConcern: {w: 1}})", "db.t.find()"
    ),
    ("kv sentinel", [], "RPUSH t WORD", "LRANGE t 0 -1"),
    ("kv cluster", [], "RPUSH b WORD", "LRANGE b 0 -1"),
    (
      "stream cluster", ["topic create t partitions=1"], "produce t acks=1 WORD",
      "consume t from=beginning"
    ),
  ]

  @Test(arguments: asynchronous, [false, true])
  func `the picture reports a loss exactly if a read misses the writes`(
    system: (String, [String], String, String), isCutFirst: Bool
  ) throws {
    let (topology, setup, write, read) = system
    let late = Array(repeating: write.replacing("WORD", with: "risky"), count: 2)
    let lines =
      setup + [write.replacing("WORD", with: "safe")] + (isCutFirst ? ["\\partition n1"] : [])
      + late
      + ["\\advance 300ms", "\\stop n1", "\\heal", "\\advance 40s"]
    let text = try run(topology, lines, then: ["\\view cluster", read])
    #expect(text.contains("safe") && text.contains("risky") != isCutFirst, "\(text)")
    #expect(text.contains("n1 ✗ down") && text.contains(/n\d took over .*from n1/), "\(text)")
    #expect(text.contains(/data lost n\d lacks 2\b/) == isCutFirst, "\(text)")
    #expect(text.contains("and has all its") != isCutFirst, "\(text)")
  }

  @Test(arguments: [
    ("cypher cluster", ["CREATE (:A)"]), ("kv raft", ["SET a 1"]),
    ("search cluster", ["PUT /t/_doc/1 {\"v\": 1}"]),
    (
      "queue cluster",
      ["queue.declare t durable x-queue-type=quorum", "basic.publish v routing_key=t"]
    ),
  ])
  func `a synchronous cluster loses nothing in a failover`(topology: String, writes: [String])
    throws
  {
    let text = try picture(topology, writes + ["\\advance 1s", "\\stop n1", "\\advance 30s"])
    #expect(text.contains("from n1 and has all its") && !text.contains("data lost"), "\(text)")
  }

  @Test func `a search write that was never acknowledged is not reported as lost`() throws {
    let lines = [
      #"PUT /t/_doc/1 {"v": "safe"}"#, "\\advance 2s", "\\partition n1",
      #"!(503) search@n1 PUT /t/_doc/2 {"v": "risky"}"#, "\\advance 70s", "\\heal", "\\advance 70s",
    ]
    let text = try run("search cluster", lines, then: ["\\view cluster", "GET /t/_search"])
    #expect(text.contains("safe") && !text.contains("risky"), "\(text)")
    #expect(text.contains("never acknowledged") && !text.contains("data lost"), "\(text)")
  }

  @Test(arguments: [(1, true), (3, false)])
  func `a ring loses unsynced writes only if they have no other replica`(factor: Int, isLost: Bool)
    throws
  {
    let lines =
      [
        "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', "
          + "'replication_factor': \(factor)}",
        "CREATE TABLE s.t (k int PRIMARY KEY)",
      ] + (1...9).map { "INSERT INTO s.t (k) VALUES (\($0))" } + ["\\advance 10ms", "\\stop n2"]
    let text = try run(
      "cql cluster", lines, then: ["\\view cluster", "\\start n2", "SELECT count(*) FROM s.t"])
    #expect(text.contains("data lost") == isLost && text.contains("count 9") != isLost, "\(text)")
  }

  @Test(arguments: [
    ("kv sentinel", #"SET a 1|WAIT 2 100|\stop n1|\start n1|\advance 5s"#),
    ("kv sentinel", #"\partition n1|SET b 2|\advance 2s|\stop n1|\start n1|\advance 45s"#),
    ("cypher replicas", #"\partition n1|CREATE (:A)|\advance 5s|\heal|\advance 5s"#),
    ("cypher replicas", #"\partition n1|CREATE (:A)|\advance 5s|\heal|\advance 5s|\stop n2"#),
  ])
  func `a loss is still reported after a restart or a repair`(topology: String, script: String)
    throws
  {
    let text = try picture(topology, script.components(separatedBy: "|"))
    #expect(text.contains("data lost"), "\(text)")
  }

  @Test(arguments: [
    ("search", #"PUT /b/_doc/1 {"a":1}|PUT /b/_doc/2 {"a":1}"#, "DELETE /b|PUT /b"),
    (
      "stream", "topic create o|produce o a",
      "topic delete o|kafka-topics.sh --create --topic o --replication-factor 2"
    ),
  ])
  func `a log that is created again is not compared with the old one`(
    family: String, before: String, after: String
  ) throws {
    let script = "\(before)|\\stop n1|\\advance 20s|\(after)"
    let text = try picture("\(family) cluster", script.components(separatedBy: "|"))
    #expect(text.contains("n1 ✗ down") && !text.contains("lost"), "\(text)")
  }

  @Test func `a waiting client is shown without its arguments`() throws {
    let text = try picture(
      "sql cluster sync", ["\\partition n1", "sql/A CREATE ROLE ann PASSWORD 'hunter2'"])
    #expect(text.contains("A → n1 CREATE ◌ waiting") && text.contains("n1 ╳ n2 n3"), "\(text)")
    #expect(!text.contains("hunter2"))
  }

  @Test(arguments: ["doc cluster", "kv sentinel failover_after=2s", "stream cluster", "kv raft"])
  func `going back and forward by events restores the same pictures`(topology: String) throws {
    let (back, forward, view) = (
      "\\back event", "\\forward event", ["\\echo <", "\\view cluster --json", "\\echo >"]
    )
    let moves =
      view + [back] + view + [back] + view + [back, forward] + view + [forward] + view + [forward]
      + view
    let pictures = try run(topology, ["\\stop n1", "\\advance 13s"], then: moves)
      .matches(of: /< (\{.*?\}) >/).map(\.1)
    #expect(pictures.count == 6 && Set(pictures).count == 3)
    #expect(pictures == pictures.reversed())
  }

  @Test func `a fault in the middle of an election changes its outcome`() throws {
    let lines = ["\\stop n1", "\\advance 13s", "\\back", "\\forward event"]
    #expect(try picture("doc cluster", lines).contains("dry run ●○ 1/2"))
    #expect(try picture("doc cluster", lines + ["\\forward"]).contains("★ primary"))
    #expect(try !picture("doc cluster", lines + ["\\partition n2", "\\advance 3s"]).contains("★"))
  }

  @Test func `replaying a statement shows its two-phase commit and changes nothing`() throws {
    let lines = [
      "CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t SELECT generate_series(1, 9)",
    ]
    let text = try run("sql sharded by=id", lines, then: ["\\play last"])
    #expect(text.contains(/prepare T2.*vote yes on T2.*commit T2/), "\(text)")
    #expect(
      try picture("sql sharded by=id", lines + ["\\play last"])
        == picture("sql sharded by=id", lines))
  }

  @Test func `keys select a box, and playing skips the quiet half minute`() throws {
    let terminal = try home.start(
      "exec \"$LOUPE\" --seed 1 --clock virtual --no-history --panes",
      screen: VirtualScreen(columns: 120, rows: 35))
    try terminal.type("\\topology sentinel\r", until: "n1 ★ primary")
    try terminal.type("\u{F}\u{1B}[B\u{1B}[Bx", until: "\\stop n2")
    try terminal.type("\u{7F}1\r", until: "SDOWN in")
    try terminal.type("\\speed faster\r\\speed faster\r\u{F} ", until: "n2 took over from n1")
    try terminal.type(" ", until: "paused at")
    // Where a replay is slow, Left shows a kept picture, and Enter goes back to it.
    let (command, offer) = ("\\back event", "Enter go back to this one")
    terminal.send("\u{1B}[D")
    try #require(terminal.wait { $0.text.contains { $0.contains(command) || $0.contains(offer) } })
    if terminal.screen.text.contains(where: { $0.contains(offer) }) {
      try terminal.type("\r", until: "> \\back")
    }
    #expect(terminal.wait { $0.row(33).contains("✗ stop n1") })
  }
}
