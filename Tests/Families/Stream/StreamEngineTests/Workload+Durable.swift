import EngineAPI
import TestKit

extension Workload {
  /// A workload whose records, offsets, transactions, topics and segments must survive every fault.
  static let durable = Workload(
    family: "stream",
    setup: [
      "topic create t partitions=2 segment.bytes=300",
      "topic create c cleanup.policy=compact segment.bytes=300 delete.retention.ms=0",
      "CREATE STREAM s (k VARCHAR KEY, v VARCHAR) WITH (KAFKA_TOPIC='t', VALUE_FORMAT='KAFKA');",
      "CREATE TABLE n AS SELECT k, COUNT(*) AS c FROM s GROUP BY k;",
    ],
    queries: [
      "topic list", "log offsets t/0", "log offsets t/1", "log offsets c/0", "log offsets x/0",
      "fetch t/0 isolation=read_committed", "fetch t/1 isolation=read_committed", "group offsets g",
      "consume c", "topic describe x", "log producers t/0", "SELECT * FROM n;", "consume N",
      "kafka-get-offsets.sh --topic c",
    ], nondeterministic: { _ in "topic list" },
    statement: { random in
      let (key, partition, producer) = (random.below(4), random.below(2), 1 + random.below(2))
      return Gen.oneOf(
        &random,
        [
          "produce t key=k\(key) some value", "produce t partition=\(partition) count=\(key + 1)",
          "produce c key=k\(key) \(random.below(100))", "produce c key=k\(key)",
          "log append t/\(partition) producer_id=\(producer) base_sequence=\(key) transactional",
          "transaction end producer_id=\(producer) type=\(key == 0 ? "ABORT" : "COMMIT")",
          #"transaction send-offsets producer_id=\#(producer) group=g offsets={"t-0": \#(key)}"#,
          #"commit t group=g offsets={"0": \#(key), "1": \#(partition)}"#,
          "log roll t/\(partition)",
          "log compact c/0", "log delete-records t/\(partition) before=\(key)",
          "topic create x retention.records=\(key)", "topic delete x", "produce x new",
          "topic alter x partitions=\(2 + key)", "transaction init i",
          "kafka-console-producer.sh --topic t --property parse.key=true --property "
            + "key.separator=:\na:1\nb:2\nc:3", "topic alter c min.cleanable.dirty.ratio=0.\(key)",
          "begin", "commit", "\\checkpoint", "\\compact",
        ])
    })
}
