import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import StreamEngine

/// Any sequence of input lines gets responses and leaves the broker usable.
@Suite struct LineFuzzTests {
  private static let names = ["t", "u", "g", "c", "tx", "a", "t-0", "s", "missing"]
  private static let values = [
    "0", "1", "-1", "3", "2147483648", "9223372036854775807", "-9223372036854775808",
    "9223372036854775808", "1e400", "0.1", "true", "", "[]", "{}", #"{"t": {"0": 5}}"#, "t-99999",
    "earliest", "latest", "@0", "@9223372036854775807", "+5", "P1D", "PT99999999999H", "'", "\"",
    "k:v", "a=b", "{9..1}", "ünï", "lz4", "compact", "range", "\u{0}",
    String(repeating: "x", count: 3000),
  ]
  private static let functions = [
    "ABS(#)", "ROUND(#, #)", "SUBSTRING(name, #, #)", "LPAD(name, #, #)", "RPAD(name, #, #)",
    "GENERATE_SERIES(#, #, #)", "TIMESTAMPTOSTRING(#, 'yyyy-MM-dd HH:mm:ss.SSS')",
    "STRINGTOTIMESTAMP(name, #)", "CHR(#)", "MASK_KEEP_LEFT(name, #)", "SPLIT(name, #)",
    "REGEXP_EXTRACT(#, name, #)", "CAST(# AS BIGINT)", "# + #", "# / #", "# % #", "-#", "# LIKE #",
    "SLICE(ARRAY[#, #], #, #)", "TOPK(id, #)", "COUNT(*)", "EXTRACTJSONFIELD(#, '$.a[#]')",
  ]
  private static let endings = [
    "", "LIMIT #", "GROUP BY name EMIT CHANGES LIMIT 1", "WHERE id > # LIMIT 1",
    "WINDOW TUMBLING (SIZE # SECONDS) GROUP BY id EMIT CHANGES LIMIT 1",
    "WINDOW HOPPING (SIZE 5 SECONDS, ADVANCE BY # SECONDS) GROUP BY id EMIT CHANGES LIMIT 1",
    "WINDOW SESSION (# SECONDS) GROUP BY id EMIT CHANGES LIMIT 1",
  ]
  private static let actions = [
    "\\advance 1", "\\advance 100000", "\\crash", "\\restart", "\\checkpoint", "\\undo", "\\redo",
    "\\why", "\\view stream.compaction t/0", "\\view stream.wal", "\\view stream.transactions",
    "\\prove",
  ]

  /// Messages with which the broker reports an internal failure. The disk never fails here, so each
  /// indicates a bug.
  private static let failures = [
    "KafkaStorageException", "UnknownServerException", "ERROR device:", "ERROR damaged:",
    "is damaged at offset",
  ]

  private static func query(_ random: inout SeededRandom) -> String {
    let text = "SELECT \(Gen.oneOf(&random, functions)) FROM s \(Gen.oneOf(&random, endings));"
    return text.split(separator: "#", omittingEmptySubsequences: false).enumerated()
      .reduce(into: "") { whole, part in
        if part.offset > 0 {
          let value = Gen.oneOf(&random, values)
          whole += random.chance(1, in: 3) ? QuotedText.quoted(value, with: 0x27) : value
        }
        whole += part.element
      }
  }

  private static func line(_ random: inout SeededRandom) -> String {
    if random.chance(1, in: 8) { return Gen.oneOf(&random, actions) }
    if random.chance(1, in: 3) { return query(&random) }
    let command = Gen.oneOf(&random, CommandTable.shared.commands)
    var words = [command.displayName]
    for _ in 0..<(command.wordCount.lowerBound + random.below(3)) {
      words.append(Gen.oneOf(&random, random.chance(2, in: 3) ? names : values))
    }
    for _ in 0..<random.below(3) where !command.optionNames.isEmpty {
      let name = Gen.oneOf(&random, command.optionNames)
      words.append("\(name)=\(Gen.oneOf(&random, values))")
    }
    return words.joined(separator: " ")
  }

  @Test func `every random line gets a response`() {
    Fuzzing.run("stream commands", seeds: 15) { random, count in
      let harness = try FamilyHarness(streamEngineFamily)
      _ = harness.run("topic create t partitions=3")
      _ = harness.run("produce t hello")
      _ = harness.run(
        "CREATE STREAM s (id BIGINT KEY, name VARCHAR) WITH (kafka_topic='s', "
          + "value_format='json', partitions=1);")
      _ = harness.run("INSERT INTO s (id, name) VALUES (1, 'ann');")
      for _ in 0..<80 {
        let line = Self.line(&random)
        let output = harness.run(line)
        count += 1
        if Self.failures.contains(where: output.contains) { return "\(line): \(output)" }
      }
      let before = try Self.readableTopics(in: harness)
      let restart = harness.run("\\restart")
      if restart.hasPrefix("ERROR") { return "restart: \(restart)" }
      let after = try Self.readableTopics(in: harness)
      return after == before ? nil : "a restart changed the topics \(before) to \(after)"
    }
  }

  /// The user's topics and their partition counts. Throws if a partition cannot be read.
  private static func readableTopics(in harness: FamilyHarness) throws -> [String: Int] {
    let topics = try #require(harness.runningEngine as? StreamEngine).broker.topics
    for log in topics.values.flatMap(\.partitions) {
      _ = try log.fetch(from: log.startOffset, isCommittedOnly: false)
    }
    return topics.filter { !$0.key.hasPrefix("_") }.mapValues(\.partitions.count)
  }
}
