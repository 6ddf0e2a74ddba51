import Foundation
import TestKit
import Testing

/// However a terminal session ends, `\recover` has the data of its last prompt.
@Suite struct EndedTerminalTests {
  private static let families = ["sql", "doc", "kv", "cql", "cypher", "search", "stream", "queue"]
  private static let setup = """
    sql CREATE TABLE t (v text PRIMARY KEY, u uuid DEFAULT gen_random_uuid());
    cql CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
    cql CREATE TABLE k.t (v text PRIMARY KEY, u uuid);
    search PUT /t {}
    stream topic create e partitions=1
    queue queue.declare q durable x-queue-type=quorum

    """
  private static let writes = """
    sql INSERT INTO t VALUES ('v:n');
    doc db.t.insertOne({v: 'v:n'});
    kv RPUSH l v:n
    cql INSERT INTO k.t (v, u) VALUES ('v:n', uuid());
    cypher CREATE (:T {v: 'v:n', u: randomUUID()});
    search POST /t/_doc?refresh=true {"v": "v:n"}
    stream produce e acks=all v:n
    queue publish q v:n persistent

    """
  private static let reads = """
    sql SELECT * FROM t ORDER BY v;
    sql SELECT count(*) FROM pg_tables;
    doc db.t.find().sort({v: 1}).toArray();
    kv LRANGE l 0 -1
    cql SELECT * FROM k.t;
    cypher MATCH (n:T) RETURN n.v, n.u ORDER BY n.v;
    search GET /t/_search?size=99&sort=v.keyword&filter_path=hits.hits._id,hits.hits._source
    stream consume e from=beginning
    queue peek q count=99

    """
  /// One session for each kind of command.
  private static let commands = [
    ["\\run 1.txt", "\\run 2.txt", "\\undo", "\\import parts.csv"],
    ["\\run 3.txt", "\\back 2", "\\checkpoint", "\\clock +1s"],
    ["\\fork mine", "\\run 4.txt", "kv \\restart", "\\copy t (v) from parts.csv"],
  ]

  @Test(
    arguments: Effort.size(short: [false], long: [false, true]),
    Effort.size(short: [0], long: [0, 1, 2]))
  func `all families, after each kind of command`(isClustered: Bool, firstEnding: Int) throws {
    let clusters = isClustered ? Self.families.map { "\\topology \($0) cluster" } : []
    try run(
      [["\\run setup.txt"] + clusters + ["\\run 0.txt"]]
        + Self.commands.prefix(isClustered ? 1 : 3), firstEnding)
  }

  @Test func `a cluster, after a fault and a load`() throws {
    try run(
      [
        ["\\run setup.txt", "\\topology kv raft", "\\run 0.txt"],
        ["kv", "\\stop n3", "\\run 1.txt"],
        ["\\load 20/s RPUSH l x", "\\advance 1s", "\\load off"],
      ], 0)
  }

  /// Each session begins with `\recover`, and ends by `\q`, SIGHUP or SIGKILL in turn.
  private func run(_ sessions: [[String]], _ firstEnding: Int) throws {
    var files = ["setup.txt": Self.setup, "reads.txt": Self.reads, "parts.csv": "name\nbolt\n"]
    for number in 0...4 { files["\(number).txt"] = Self.writes.replacing(":n", with: "\(number)") }
    let home = try ScratchHome(files)
    for (index, lines) in (sessions + [[]]).enumerated() {
      let terminal = try home.start("exec \"$LOUPE\" sql")
      try terminal.type("", until: "sql>")
      var script = index == 0 ? [] : ["\\recover", "\\o after", "\\run reads.txt", "\\o"]
      script += lines + ["\\o before\(index)", "\\run reads.txt", "\\o"]
      for (count, line) in script.enumerated() {
        try terminal.type("\(line)\r\\warn done  \(count).\r", until: "done \(count).")
      }
      if index > 0 {
        let before = try #require(home.text(of: "before\(index - 1)"))
        #expect(before.ranges(of: "v0").count >= 8 && home.text(of: "after") == before, "\(index)")
      }
      switch (firstEnding + index) % 3 {
      case 0: terminal.signal(SIGKILL)
      case 1: terminal.signal(SIGHUP)
      default: try terminal.type("\\q\r", until: "brings them back")
      }
      _ = terminal.exitCode()
    }
  }
}
