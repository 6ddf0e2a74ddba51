import EngineAPI
import TestKit

extension Workload {
  /// A workload whose partitions grow, are compacted and are trimmed at the front, with batches
  /// from idempotent and transactional producers.
  static let stream = Workload(
    family: "stream",
    setup: [
      "topic create t0 partitions=2 segment.bytes=600",
      "topic create c0 cleanup.policy=compact segment.bytes=500 delete.retention.ms=1000",
      "CREATE STREAM s (k VARCHAR KEY, v VARCHAR) WITH (KAFKA_TOPIC='t0', VALUE_FORMAT='KAFKA');",
      "CREATE TABLE n WITH (VALUE_FORMAT='JSON') AS SELECT k, COUNT(*) AS c, "
        + "LATEST_BY_OFFSET(v) AS v FROM s "
        + "WINDOW TUMBLING (SIZE 2 SECONDS) GROUP BY k;",
    ],
    // With idempotence, each producer's last batch survives compaction. A killed process has had
    // more producers than the reference, so the logs would differ.
    sessionSetup: ["set enable.idempotence=false"],
    queries: ["topic list", "group offsets g0", "group offsets g1"]
      + ["t0/0", "t0/1", "c0/0", "x0/0", "x1/0"].flatMap { partition in
        [
          "log watermarks \(partition)", "log offsets \(partition)",
          "fetch \(partition) isolation=read_committed",
        ]
      } + ["consume t0", "consume c0 isolation=read_committed", "consume N", "SELECT * FROM n;"],
    arguments: [
      "stream.group": [["g0", "g1", "g2"]]
    ],
    isNonAtomic: { $0.hasPrefix("kafka-console-producer") },
    nondeterministic: { random in
      let (number, group) = (random.below(4), random.below(3))
      return Gen.oneOf(&random, Gen.oneOf(&random, streamScenarios(number, group)))
    },
    statement: { random in
      let (key, value, partition) = (random.below(6), random.below(1_000_000), random.below(2))
      let producer = 1 + random.below(3)
      return Gen.oneOf(
        &random,
        [
          "produce t0 key=k\(key) enable.idempotence=false \(value)",
          "produce t0 partition=\(partition) enable.idempotence=false count=\(1 + key)",
          "produce c0 key=k\(key) enable.idempotence=false \(value)",
          "produce c0 key=k\(key) enable.idempotence=false \(value)",
          "produce c0 key=k\(key) enable.idempotence=false",
          "produce t0 partition=0 enable.idempotence=false "
            + String(repeating: "y", count: 90 * key),
          "log append t0/\(partition) producer_id=\(producer) producer_epoch=0 "
            + "base_sequence=\(key) count=1 transactional",
          "log append c0/0 producer_id=\(producer) producer_epoch=0 base_sequence=\(key) "
            + "keys=[\(key)] transactional",
          "transaction end producer_id=\(producer) producer_epoch=0 "
            + "type=\(value % 3 == 0 ? "ABORT" : "COMMIT")",
          "transaction send-offsets producer_id=\(producer) producer_epoch=0 group=g1 "
            + #"offsets={"t0-0": \#(key)}"#,
          #"commit t0 group=g\#(partition) offsets={"\#(partition)": \#(value % 20)}"#,
          "log roll t0/\(partition)", "log roll c0/0", "log compact c0/0",
          "log delete-records t0/\(partition) before=\(value % 8)",
          "topic create x\(partition)", "topic delete x\(partition)",
          "produce x\(partition) enable.idempotence=false made",
          "topic alter x\(partition) retention.records=\(key)",
          "group reset-offsets g0 topic=t0 to=\(value % 2 == 0 ? "end" : "beginning")",
          "kafka-console-producer.sh --topic t0 --property parse.key=true --property "
            + "key.separator=: --producer-property enable.idempotence=false\n"
            + "a:\(value)\nb:\(key)\nc:1",
        ])
    })

  /// Statement groups that exercise consumers joining and leaving, transactions and buffered
  /// records.
  private static func streamScenarios(_ number: Int, _ group: Int) -> [[String]] {
    [
      [
        "subscribe t0 group=g\(group)",
        "subscribe t0 c0 group=g\(group) auto.offset.reset=earliest",
        "subscribe t0 group=g\(group) partition.assignment.strategy=cooperative-sticky",
        "subscribe t0 group=g\(group) group.instance.id=i\(number)",
        "poll", "poll max=\(number + 1)", "poll t0 group=g\(group) reset=earliest",
        "poll timeout=500",
        "commit", "seek t0 to=beginning", "position", "pause t0/0", "resume t0/0",
        "consume t0 group=g\(group) from=beginning max=3", "consume t0 from=end wait=1000",
      ],
      [
        "unsubscribe", "consumer new group=g\(group)", "consumer kill", "group step g\(group)",
        "group describe g\(group)", "group members g\(group)", "group delete g\(group)",
        "broker rebalance.stepped=\(number == 0)", "topic alter t0 partitions=\(number + 2)",
      ],
      [
        "begin", "begin", "produce t0 key=k\(number) in a transaction", "transaction send-offsets",
        "commit", "abort", "transaction init shared", "transaction list",
      ],
      [
        "produce t0 no key at all", "produce t0 linger.ms=700 waits", "flush",
        "set linger.ms=\(number * 300)", "set enable.idempotence=true", "set acks=\(number % 2)",
        "produce t0 acks=0 key=a x", "topic alter t0 retention.ms=\(number * 1000)",
        "kafka-console-consumer.sh --topic t0 --from-beginning --group g\(group)",
      ],
    ]
  }
}
