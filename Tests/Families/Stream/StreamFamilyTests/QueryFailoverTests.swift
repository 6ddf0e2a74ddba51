import EngineAPI
import ServerKit
import StreamFamily
import TestKit
import Testing

/// Persistent ksqlDB queries while the brokers of a Kafka cluster fail.
@Suite struct QueryFailoverTests {
  private static let faults = [
    #"\partition n1 | n2 n3"#, #"\partition n2 | n1 n3"#, #"\partition n3 | n1 n2"#,
    #"\stop n1"#, #"\stop n2"#, #"\stop n3"#,
  ]

  @Test func `a query processes each record exactly once through failovers`() {
    forAll(seeds: 2) { random in
      let bench = try ClusterBench(streamFamily, "cluster")
      // With two replicas, a source partition still commits records while a third broker, which
      // leads a partition of the results, is cut off.
      var lines = [
        "topic create s partitions=3 replication.factor=2",
        "CREATE STREAM s (k INT, v INT) WITH (KAFKA_TOPIC='s', VALUE_FORMAT='JSON');",
        "CREATE STREAM copy AS SELECT * FROM s PARTITION BY v;",
        "CREATE TABLE counts AS SELECT k, COUNT(*) AS n FROM s GROUP BY k;",
      ]
      for round in 0..<3 {
        let fault = Self.faults[random.below(Self.faults.count)]
        lines.append(fault)
        for number in 0..<5 {
          let value = #"{"k": \#(random.below(3)), "v": \#(5 * round + number)}"#
          lines.append("produce s partition=\(random.below(3)) acks=1 \(value)")
        }
        lines.append(#"\advance \#([1, 15][random.below(2)])s"#)
        lines.append(fault.hasPrefix(#"\stop"#) ? #"\start \#(fault.suffix(2))"# : #"\heal"#)
        lines += [
          #"\advance 5s"#,
          "kafka-leader-election.sh --election-type preferred --all-topic-partitions",
        ]
      }
      for line in lines + [#"\advance 15s"#] { _ = bench.run(line) }
      func numbers(_ query: String) -> [Int] {
        bench.run(query).split { !$0.isNumber }.compactMap { Int($0) }.sorted()
      }
      let source = numbers("SELECT v FROM s;")
      let (copy, counts) = (numbers("SELECT v FROM copy;"), numbers("SELECT n FROM counts;"))
      guard source.count >= 5, copy == source, counts.reduce(0, +) == source.count else {
        return "the source has \(source), the copy \(copy), and the counts are \(counts)"
      }
      return nil
    }
  }

  private static let joinSources = [
    "CREATE STREAM a (k VARCHAR KEY, v INT) "
      + "WITH (KAFKA_TOPIC='a', VALUE_FORMAT='JSON', PARTITIONS=1);",
    "CREATE TABLE t (k VARCHAR PRIMARY KEY, v INT) "
      + "WITH (KAFKA_TOPIC='t', VALUE_FORMAT='JSON', PARTITIONS=1);",
  ]
  private static let joinChangelog = "_confluent-ksql-default_query_CSAS_J_1-Join-changelog"

  /// Records are processed again only if their results were not replicated.
  @Test(arguments: [("J", [1, 1, 4]), (joinChangelog, [1, 4])])
  func `a join resumes with the state of its offsets`(stalled: String, expected: [Int]) throws {
    let bench = try ClusterBench(streamFamily, "cluster")
    func run(_ lines: [String]) {
      for line in lines { #expect(!bench.run(line).hasPrefix("error"), "\(line)") }
    }
    run(Self.joinSources)
    run([
      "CREATE STREAM j AS SELECT a.k, t.v FROM a LEFT JOIN t ON a.k = t.k;",
      "topic alter \(Self.joinChangelog) segment.bytes=200", "INSERT INTO t VALUES ('x', 1);",
    ])
    run([#"\advance 1s"#, "topic alter \(stalled) min.insync.replicas=3"])
    run([#"\stop n2"#, #"\advance 20s"#])
    // The table's records must be later, because they win ties when both are read again.
    run(["INSERT INTO a VALUES ('x', 0);", #"\advance 1s"#])
    run((2...4).map { "INSERT INTO t VALUES ('x', \($0));" })
    run([#"\advance 1s"#, #"\crash"#, #"\advance 30s"#, "INSERT INTO a VALUES ('x', 0);"])
    run([#"\advance 1s"#])
    let values = bench.run("SELECT IFNULL(v, 0) AS v FROM j;").split { !$0.isNumber }
    #expect(values.compactMap { Int($0) } == expected)
  }

  @Test func `a join keeps two records that an unclean election gave one offset`() throws {
    let bench = try ClusterBench(streamFamily, "cluster")
    let lines = [
      "topic create a replica.assignment=2:3 unclean.leader.election.enable=true",
      Self.joinSources[0],
      "CREATE STREAM b (k VARCHAR KEY) WITH (KAFKA_TOPIC='b', VALUE_FORMAT='JSON', PARTITIONS=1);",
      "CREATE STREAM j AS SELECT a.k, a.v FROM a JOIN b WITHIN 1 HOUR ON a.k = b.k;",
      #"\stop n3"#, #"\advance 15s"#, "INSERT INTO a VALUES ('x', 1);", #"\advance 1s"#,
      #"\stop n2"#, #"\start n3"#, #"\advance 15s"#,
      // This step moves the query's offset back to the end of the truncated log.
      "produce b key=y {}", "INSERT INTO a VALUES ('x', 2);", #"\start n2"#, #"\advance 15s"#,
      #"\crash"#, #"\advance 10s"#, "produce b key=x {}", #"\advance 1s"#,
    ]
    for line in lines { #expect(!bench.run(line).hasPrefix("error"), "\(line)") }
    let values = bench.run("SELECT v FROM j;").split { !$0.isNumber }
    #expect(values.compactMap { Int($0) } == [1, 2])
  }

  @Test func `a join changelog is replicated even if its sink is not`() throws {
    let bench = try ClusterBench(streamFamily, "cluster")
    for line in Self.joinSources + [#"\stop n2"#, #"\advance 20s"#] { _ = bench.run(line) }
    _ = bench.run("CREATE STREAM j WITH (REPLICAS=1) AS SELECT * FROM a JOIN t ON a.k = t.k;")
    for (topic, factor) in [("J", 1), (Self.joinChangelog, 3)] {
      let description = bench.run("kafka-topics.sh --describe --topic \(topic)")
      #expect(description.contains("ReplicationFactor: \(factor)"))
    }
  }

  @Test func `the first Avro table of a cluster is created with its REPLICAS`() throws {
    let bench = try ClusterBench(streamFamily, "cluster")
    for line in [
      "CREATE STREAM s (k INT) WITH (KAFKA_TOPIC='s', VALUE_FORMAT='JSON', PARTITIONS=1);",
      "CREATE TABLE c WITH (VALUE_FORMAT='AVRO', REPLICAS=2) AS "
        + "SELECT k, COUNT(*) FROM s GROUP BY k;",
      "INSERT INTO s VALUES (77);",
    ] { _ = bench.run(line) }
    #expect(bench.run("SELECT k FROM c;").contains("77"))
    #expect(bench.run("kafka-topics.sh --describe --topic C").contains("ReplicationFactor: 2"))
  }
}
