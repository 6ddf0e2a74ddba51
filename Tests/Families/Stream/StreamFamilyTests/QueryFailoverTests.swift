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
