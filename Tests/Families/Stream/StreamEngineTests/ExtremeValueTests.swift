import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

/// Extreme timestamps, and expressions that exhaust memory.
@Suite struct ExtremeValueTests {
  private static let times: [Int64] = [.min, .min + 1, -1, 0, .max - 700_000_000, .max - 1, .max]

  private static func stream(_ name: String, _ more: String = "") -> String {
    "CREATE STREAM \(name) (k VARCHAR, at BIGINT) WITH (KAFKA_TOPIC='\(name)', "
      + "VALUE_FORMAT='JSON', PARTITIONS=1\(more));"
  }

  @Test(arguments: ["retention.ms=0", "retention.ms=604800000", "cleanup.policy=compact"])
  func `records with any timestamp are stored, shown and expired`(setting: String) throws {
    for (first, second) in zip(Self.times + Self.times, Self.times.reversed() + Self.times) {
      let harness = try FamilyHarness(streamEngineFamily)
      _ = harness.run("topic create t \(setting)")
      _ = harness.run(Self.stream("t"))
      for time in [first, second] {
        // Unlike `produce`, INSERT accepts a negative time, as a driver's batch does.
        let rowtime = time == .min ? "-9223372036854775807 - 1" : "\(time)"
        if setting.hasPrefix("cleanup") {
          _ = harness.run("produce t key=k timestamp=\(max(0, time)) v")
        } else {
          #expect(harness.run("INSERT INTO t (ROWTIME, k) VALUES (\(rowtime), 'k');") == "")
        }
      }
      for line in [
        #"commit t group=g offsets={"0": 0}"#, "\\view stream.group g", "consume t", "log roll t/0",
        "log compact t/0", "\\restart", "\\advance 3153600000000", "log clean-by-retention t/0",
      ] {
        let output = harness.run(line)
        #expect(!output.hasPrefix("ERROR") || line == "log compact t/0", "\(line): \(output)")
      }
      let broker = try #require(harness.runningEngine as? StreamEngine).broker
      #expect(try broker.topic("t").partitions[0].endOffset == 2)
    }
  }

  @Test(arguments: [
    "SELECT k, COUNT(*) FROM a WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY k",
    "SELECT k, COUNT(*) FROM a WINDOW HOPPING (SIZE 1 HOUR, ADVANCE BY 7 MINUTES) GROUP BY k",
    "SELECT k, COUNT(*) FROM a WINDOW SESSION (1 HOUR) GROUP BY k",
    "SELECT a.k, b.at FROM a JOIN b WITHIN 1 HOUR ON a.k = b.k",
    "SELECT MASK_RIGHT(k, at), MASK_KEEP_RIGHT(k, at), SUBSTRING(k, at, at) FROM a",
  ])
  func `windows and joins accept any event time`(query: String) throws {
    for times in [Self.times, Self.times.reversed()] {
      let harness = try FamilyHarness(streamEngineFamily)
      for name in ["a", "b"] {
        _ = harness.run(Self.stream(name, ", TIMESTAMP='at'"))
        for time in times { _ = harness.run(#"produce \#(name) {"k": "x", "at": \#(time)}"#) }
      }
      let rows = try harness.cells(of: query + " EMIT CHANGES;")
      #expect(!rows.isEmpty || times.first == .max)
    }
  }

  @Test func `a group with a member causes no periodic work, and expires once it is empty`() throws
  {
    let client = try Client()
    for line in ["produce t a", "consume t group=g from=beginning"] { try client.run(line) }
    try client.advance(8 * 86_400_000)
    #expect(client.engine.broker.retentionDeadline == nil)
    #expect(client.engine.broker.groups["g"]?.offsets.isEmpty == false)
    try client.run("consumer kill")
    for _ in 0..<2 { try client.advance(Configuration().number(BrokerKeys.retentionInterval)) }
    // Retention counts from the moment when the group became empty.
    #expect(client.engine.broker.groups["g"]?.offsets.isEmpty == false)
    try client.advance(8 * 86_400_000)
    #expect(client.engine.broker.groups["g"]?.offsets.isEmpty != false)
  }

  private final class Gauge: MemoryGauge {
    func freeBytes(wanted: Int) -> Int { 8 << 20 }
  }

  @Test(arguments: [
    "REPLACE(LPAD(k, 9000, k), k, LPAD(k, 9000, k))", "MASK(LPAD(k, 9000, k), k, LPAD(k, 9000, k))",
    "REGEXP_REPLACE(LPAD(k, 9000, k), k, LPAD(k, 9000, k))",
    "ARRAY_JOIN(SPLIT(LPAD(k, 9000, k), ''), LPAD(k, 9000, k))",
  ])
  func `an expression that runs out of memory is an error`(expression: String) throws {
    let budget = StatementBudget(interrupt: InterruptFlag(), memory: Gauge(), intervalBytes: 0)
    let engine = try StreamEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let session = engine.openSession(named: "main")
    _ = try session.execute(Self.stream("a"))
    _ = try session.execute("INSERT INTO a (k) VALUES ('x');")
    let error = #expect(throws: EngineError.self) {
      _ = try session.execute("SELECT \(expression) FROM a;")
    }
    #expect(error?.code == "OutOfMemoryError")
    _ = try session.execute("SELECT k FROM a;")
    withExtendedLifetime(engine) {}
  }
}
