import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import QueueEngine

/// Any sequence of input lines gets responses and leaves the broker usable.
@Suite struct BrokerFuzzTests {
  private static let names = ["a", "b", "amq.topic", "amq.direct", "x", "guest", "/", "c", "''"]
  private static let values = [
    "0", "1", "-1", "7", "9223372036854775807", "9223372036854775808", "1e400", "0.1", "true", "no",
    "[]", "{}", #"{"a": [1, {"b": null}], "x-match": "all"}"#, #"{"x-max-length": -3}"#, "'", "\"",
    "[[[[", "}", "=", "a=b", "\u{0}", "ünï", #""\xff\x""#, "fanout", "x-delayed-message", "quorum",
    "reject-publish", "persistent", "^a", ".*", "#", "*.#",
    String(repeating: "[", count: 3000) + String(repeating: "]", count: 3000),
    String(repeating: "k", count: 300),
  ]
  private static let arguments = [
    "x-max-length", "x-max-length-bytes", "x-message-ttl", "x-expires", "x-max-priority",
    "x-dead-letter-exchange", "x-dead-letter-routing-key", "x-overflow", "x-queue-type",
    "x-single-active-consumer", "x-delivery-limit", "x-priority", "x-delayed-type",
    "alternate-exchange", "header.x-delay", "header.CC", "expiration", "priority", "properties",
    "count", "queue", "ackmode", "name", "exchange", "routing_key",
  ]
  private static let tools = [
    "rabbitmqctl set_policy p", "rabbitmqctl add_user", "rabbitmqctl set_permissions",
    "rabbitmqctl list_queues", "rabbitmqctl import_definitions", "rabbitmqadmin declare queue",
    "rabbitmqadmin publish", "rabbitmqadmin get", "rabbitmqctl delete_vhost",
  ]
  private static let actions = [
    "\\advance 1", "\\advance 100000", "\\crash", "\\restart", "\\checkpoint", "\\undo", "\\redo",
    "\\why", "\\view queue.broker", "\\view queue.queue a", "\\view queue.journal",
    "\\view queue.rates", "\\prove", "\\close B", "\\recovery",
  ]

  /// Messages with which the broker reports an internal failure. The disk never fails here, so each
  /// indicates a bug.
  private static let failures = [
    "ERROR 541:", "ERROR device:", "ERROR damaged:", "ERROR corruption:", "a disk write failed",
  ]

  private static func word(_ random: inout SeededRandom) -> String {
    Gen.oneOf(&random, random.chance(2, in: 3) ? names : values)
  }

  private static func line(_ random: inout SeededRandom) -> String {
    if random.chance(1, in: 8) { return Gen.oneOf(&random, actions) }
    let command = Gen.oneOf(&random, CommandTable.commands)
    let isTool = random.chance(1, in: 10)
    var words = [isTool ? Gen.oneOf(&random, tools) : command.name]
    for _ in 0..<(isTool ? random.below(5) : command.words.count + random.below(8) / 7) {
      words.append(word(&random))
    }
    for _ in 0..<random.below(4) {
      let isOwn = !command.options.isEmpty && random.chance(2, in: 3)
      let name =
        isOwn ? Gen.oneOf(&random, command.options).name : Gen.oneOf(&random, arguments)
      let isFlag = random.chance(1, in: 4)
      words.append(isFlag ? name : "\(name)=\(word(&random))")
    }
    return (random.chance(1, in: 4) ? "B: " : "") + words.joined(separator: " ")
  }

  @Test func `every random line gets a response`() {
    Fuzzing.run("broker commands", seeds: 8) { random, count in
      let harness = try FamilyHarness(queueEngineFamily)
      _ = harness.run("queue.declare a durable")
      for _ in 0..<100 {
        let line = Self.line(&random)
        let output = harness.run(line)
        count += 1
        if Self.failures.contains(where: output.contains) { return "\(line): \(output)" }
        let session = try harness.host.hostedSession(named: "main").session
        guard let prompting = session.promptSupport else { return "there is no prompting" }
        let end = line.utf8.count
        _ = prompting.tokens(in: line)
        _ = prompting.hint(after: line)
        for offset in [end, end / 2] { _ = prompting.completions(in: line, at: offset) }
      }
      return Self.restartFailure(of: harness)
    }
  }

  /// Checks that the broker still responds, and that a restart keeps its virtual hosts and users.
  private static func restartFailure(of harness: FamilyHarness) -> String? {
    func definitions() -> [Substring] {
      // Lines with a prompt are events of other sessions.
      ["list_vhosts", "list_users"].flatMap { command in
        harness.run("probe: rabbitmqctl \(command)").split(separator: "\n")
      }.filter { !$0.hasPrefix("main> ") && !$0.hasPrefix("B> ") }
    }
    let before = definitions()
    guard before.first?.hasPrefix("ERROR") == false else {
      return "the broker responds with \(before)"
    }
    let restart = harness.run("\\restart")
    if restart.hasPrefix("ERROR") { return "restart: \(restart)" }
    let after = definitions()
    return after == before ? nil : "a restart changed \(before) to \(after)"
  }
}
