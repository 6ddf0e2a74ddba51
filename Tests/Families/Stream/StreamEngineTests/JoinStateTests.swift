import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

/// A join's state survives a crash, even if its sources have lost their records.
@Suite struct JoinStateTests {
  private static let windowed = """
    CREATE STREAM j AS SELECT a.k, a.v, b.v AS w, b.ROWOFFSET AS o FROM a \
    JOIN b WITHIN 2 SECONDS GRACE PERIOD 1 SECOND ON a.k = b.k;
    """
  private static let lookup = "CREATE STREAM j AS SELECT a.k, t.v FROM a LEFT JOIN t ON a.k = t.k;"

  private func client(running statements: [String]) throws -> Client {
    let client = try Client()
    for name in ["a", "b", "t", "u"] {
      let (kind, key) = name < "t" ? ("STREAM", "KEY") : ("TABLE", "PRIMARY KEY")
      try client.run("topic create \(name) partitions=2")
      try client.run(
        "CREATE \(kind) \(name) (k VARCHAR \(key), v INT) "
          + "WITH (KAFKA_TOPIC='\(name)', VALUE_FORMAT='JSON');")
    }
    for statement in statements { try client.run(statement) }
    return client
  }

  @Test(arguments: [
    [windowed], [lookup],
    ["CREATE TABLE j AS SELECT t.k, t.v, u.v AS w FROM t JOIN u ON t.k = u.k;"],
    [
      "CREATE TABLE `a é` WITH (KAFKA_TOPIC='J') AS SELECT a.k, SUM(t.v) AS s FROM a "
        + "JOIN t ON a.k = t.k GROUP BY a.k;"
    ],
    [
      "CREATE STREAM j AS SELECT k, v FROM b;",
      "INSERT INTO j SELECT a.k AS k, t.v AS v FROM a JOIN t ON a.k = t.k;",
    ],
  ])
  func `crashes, deletions and compaction do not change the results`(queries: [String]) throws {
    for seed in Effort.seeds(1, from: 1) {
      var random = SeededRandom(seed: seed)
      let (victim, reference) = (try client(running: queries), try client(running: queries))
      let changelog = try #require(victim.engine.queries.running.last).joinChangelog
      for step in 0..<150 {
        let topic = Gen.oneOf(&random, ["a", "b", "t", "u"])
        let value = random.chance(1, in: 5) ? Gen.oneOf(&random, ["", "bad"]) : #"{"v":\#(step)}"#
        let time = victim.engine.now + Int64(step * 200 - random.below(7000))
        let write = "produce \(topic) key=k\(random.below(4)) timestamp=\(time) \(value)"
        for client in [victim, reference] { try client.run(write) }
        try victim.run("log delete-records \(topic)/\(random.below(2)) before=-1")
        if random.chance(1, in: 20) {
          for verb in ["roll", "compact"] { try victim.run("log \(verb) \(changelog)/0") }
        }
        if random.chance(1, in: 10) { try victim.crash(&random) }
      }
      let expected = try reference.values(of: "J")
      #expect(!expected.joined().isEmpty, "seed \(seed)")
      #expect(try victim.values(of: "J") == expected, "seed \(seed)")
    }
  }

  @Test(arguments: [0, 500, 1000])
  func `a late record matches only records that have not expired`(shift: Int) throws {
    for (streamTime, count) in [(14_900, 1), (15_100, 0)] {
      let client = try client(running: [Self.windowed])
      for (topic, time) in [("b", 10_000), ("b", streamTime), ("a", 11_000)] {
        try client.run("produce \(topic) key=k timestamp=\(time + shift) {}")
      }
      #expect(try client.values(of: "J").joined().count == count)
    }
  }

  @Test func `the changelog drops evicted records, and ends with its query`() throws {
    let client = try client(running: [Self.windowed])
    for minute in 0..<20 {
      try client.run("produce a key=k timestamp=\(client.engine.now + Int64(minute) * 60_000) {}")
    }
    let changelog = client.engine.queries.running[0].joinChangelog
    let log = try client.engine.broker.topic(changelog).partitions[0]
    #expect(try JoinChangelog(reading: log).entries.map(\.item.message.offset) == [19])
    #expect(throws: EngineError.self) { try client.run("topic delete \(changelog)") }
    try client.run("TERMINATE CSAS_J_1;")
    #expect(client.engine.broker.topics[changelog] == nil)
  }

  @Test(arguments: [false, true])
  func `a record that is read twice matches twice`(crashes: Bool) throws {
    var random = SeededRandom(seed: 1)
    let client = try client(running: [Self.windowed, "produce a key=k {}"])
    let group = client.engine.queries.running[0].group
    try client.run("group reset-offsets \(group) topic=a to=earliest")
    if crashes { try client.crash(&random) }
    try client.run("produce a key=other {}")
    if crashes { try client.crash(&random) }
    try client.run("produce b key=k {}")
    #expect(try client.values(of: "J").joined().count == 2)
  }

  @Test func `a join of an earlier release is rebuilt from its sources`() throws {
    var random = SeededRandom(seed: 1)
    let client = try client(running: [Self.lookup])
    let changelog = try client.engine.broker.topic(client.engine.queries.running[0].joinChangelog)
    var set = ChangeSet()
    set.add(.topicDeleted(number: changelog.number))
    try client.engine.broker.commit(set)
    try client.run(#"produce t partition=0 key=k {"v":7}"#)
    try client.crash(&random)
    try client.run("produce a key=k {}")
    #expect(try client.values(of: "J").flatMap { $0 } == [#"{"V":7}"#])
    #expect(client.engine.queries.running[0].warnings.isEmpty)
    try client.run("log delete-records t/0 before=-1")
    try client.crash(&random)
    #expect(client.engine.queries.running[0].warnings.count == 1)
  }

  @Test func `only a source of an earlier release stores numbers as text`() throws {
    var random = SeededRandom(seed: 1)
    let client = try Client()
    try client.run("topic create old partitions=1")
    var set = ChangeSet()
    let text = "CREATE STREAM old (n INT) WITH (KAFKA_TOPIC='old', VALUE_FORMAT='KAFKA');"
    set.add(.defined(name: "OLD", statement: text))
    try client.engine.broker.commit(set)
    try client.run("produce old acks=all 1234")
    try client.crash(&random)
    try client.run("SET 'auto.offset.reset'='earliest';")
    try client.run("CREATE STREAM copy AS SELECT n FROM old;")
    try client.crash(&random)
    try client.run("INSERT INTO old VALUES (7);")
    #expect(try client.values(of: "old").flatMap { $0 } == ["1234", "7"])
    #expect(try client.values(of: "COPY").flatMap { $0 }.last == "\0\0\0\u{7}")
  }
}
