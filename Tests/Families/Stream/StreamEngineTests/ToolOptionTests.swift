import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

/// An option is either honored or rejected before anything is done.
@Suite struct ToolOptionTests {
  private static let reset = "kafka-consumer-groups --reset-offsets --group g "

  /// Commands, each with a substring of its expected error.
  private static let refused: KeyValuePairs<String, String> = [
    "kafka-topics.sh --delete --topic t --dry-run": "--dry-run is not a recognized option",
    "kafka-topics --delete --topic t -dry-run": "--dry-run is not a recognized option",
    "kafka-topics --delete --topic t '--dry-run'": "--dry-run is not a recognized option",
    "kafka-topics --delete --topic t dry-run": "Unexpected argument",
    "kafka-topics --delete --topic t --describe": "exactly one action",
    "kafka-topics --delete --topic t --partitions 1": "can't be used with --delete",
    "kafka-topics --delete --topic other --topic t": "multiple arguments",
    "kafka-topics --delete --topic --if-exists": "requires an argument",
    "kafka-topics --create --topic n --replica-assignment 2": "must list broker 1",
    "kafka-topics --create --topic n --replica-assignment 1 --partitions 1": "can't be used with",
    "kafka-topics --delete --topic __consumer_offsets": "internal",
    "kafka-configs --alter --broker 1 --add-config log.retention.hours=1": "dynamically",
    "kafka-configs --alter --broker 1 --add-config ssl.client.auth=required": "does not support",
    "kafka-configs --alter --topic t --add-config remote.storage.enable=true": "does not support",
    "kafka-console-consumer --topic t --group h --formatter a.Other": "Only kafka.tools",
    "kafka-get-offsets --topic-partitions t:x": "Invalid partition",
    "kafka-delete-records --offset-json-file offsets.json": "the JSON itself",
    #"kafka-delete-records --offset-json-file '{"partitions": [{"topic": "t", "partition": 0, "#
      + #""offset": 1}, {"topic": "t", "partition": 1, "offset": 0}]}'"#: "no partition t-1",
    "kafka-topics --alter --topic t --config partitions=5": "Unknown topic config name",
    reset + "--topic t --to-earliest --execute --dry-run": "can't be used with",
    reset + "--topic t --to-earliest --execute=false": "does not take an argument",
    reset + "--topic t --to-earliest --to-latest --execute": "can't be used with",
    reset + "--to-earliest --execute": "reset scopes",
    reset + "--topic t --by-duration 0 --execute": "not a valid position",
    "kafka-consumer-groups --delete --group g --dry-run": "can't be used with --delete",
    "kafka-consumer-groups --delete --group g --topic t": "can't be used with --delete",
    "kafka-consumer-groups --delete --group g --group missing": "missing",
    "kafka-consumer-groups --delete-offsets --group g --topic t --dry-run": "can't be used with",
    "kafka-configs --describe --entity-type brokers --add-config num.partitions=2": "can't be used",
    "kafka-console-consumer --topic t --group h --partition 0": "can't be used with",
    "kafka-console-consumer --topic t --group h --max-messages few": "requires a number",
    "kafka-console-producer --topic t --property parse.keys=true\na": "is not supported",
    "kafka-console-producer --topic t --producer-property transactional.id=x\na": "not supported",
    "kafka-producer-perf-test --topic t --num-records 1 --throughput 5": "not supported",
    "kafka-get-offsets --topic t --time yesterday": "requires latest",
    "echo a | kcat -P -t t -D ,": "is not supported", "echo a | kcat -P -t t -p x": "a number",
    "echo a | kcat -P -C -t t": "exactly one action", "topic delete t --dry-run": "no option",
    "topic create --dry-run": "no option", "topic delete t if-exists=perhaps": "true or false",
    "log delete-records t/0 before=0 before=1": "given twice",
    "group reset-offsets g to-earliest=false": "exactly one target position",
    "poll t group=h timeout=soon": "number",
  ]

  @Test func `a rejected command changes nothing`() throws {
    let harness = try FamilyHarness(streamEngineFamily)
    _ = ["produce t a", "kafka-console-consumer --topic t --group g --from-beginning"].map(
      harness.run)
    let count = harness.runningEngine.changeCount
    for (line, reason) in Self.refused {
      let output = harness.run(line).split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(output.hasPrefix("ERROR") && output.containsBytes(reason), "\(line): \(output)")
      #expect(harness.runningEngine.changeCount == count, "\(line)")
    }
  }
}
