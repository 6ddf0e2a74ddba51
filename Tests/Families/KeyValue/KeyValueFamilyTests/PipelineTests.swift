import EngineAPI
import EngineHost
import KeyValueFamily
import Server
import ServerKit
import TestKit
import Testing
import Workbench

/// kv commands that run in one call behave like those that run one by one.
struct PipelineTests {
  private static func array(_ command: String) -> String {
    let words = command.split(separator: " ")
    return "*\(words.count)\r\n" + words.map { "$\($0.utf8.count)\r\n\($0)\r\n" }.joined()
  }

  private static let commands = [
    "SET a 1", "SET b text PX 5", "GET a", "GET b", "INCR a", "INCR b", "LPUSH l x y", "RPOP l",
    "GET l", "DEL a l", "MGET a b c", "GET", "NOPE", "PING", "MULTI", "EXEC", "WATCH a", "HELLO 3",
    "SELECT 1", "SELECT 0", "CLIENT REPLY SKIP", "SADD s 1 2 3", "SPOP s", "DBSIZE",
    "DEL " + (0..<600).map { "k\($0)" }.joined(separator: " "),
  ]

  /// Inline commands are never batched, so they serve as the reference.
  @Test func `a pipeline has the replies and undo steps of single commands`() {
    forAll(seeds: 3) { random in
      let (piped, single) = (Harness([keyValueFamily]), Harness([keyValueFamily]))
      for harness in [piped, single] { harness.open(1, "kv") }
      func difference(_ commands: [String]) -> String? {
        let bytes = Array(commands.map(Self.array).joined().utf8)
        let cut = random.below(bytes.count)
        let replies = [bytes[..<cut], bytes[cut...]].flatMap { piped.send(Array($0), from: 1) }
        let expected = single.send(Array(commands.map { $0 + "\r\n" }.joined().utf8), from: 1)
        return replies == expected ? nil : "\(commands)"
      }
      for _ in 0..<4 {
        let commands = (0..<40).map { _ in Gen.oneOf(&random, Self.commands) }
        if let failure = difference(commands) { return failure }
        let undoCount = random.below(3)
        for harness in [piped, single] {
          harness.wait(milliseconds: 3)
          for _ in 0..<undoCount { _ = try? harness.workbench.time.undo(in: 0) }
        }
        if let failure = difference(["EXEC", "MGET a b", "LRANGE l 0 -1", "SCARD s"]) {
          return failure
        }
      }
      let counts = [piped, single].map { $0.workbench.hub.clients.map(\.statementCount) }
      return counts[0] == counts[1] ? nil : "\(counts)"
    }
  }

  @Test func `undo reverts one command of a pipeline`() throws {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    _ = harness.send(["INCR a", "INCR a", "INCR a", "GET a"].map(Self.array).joined(), from: 1)
    _ = try harness.workbench.time.undo(in: 0)
    #expect(harness.send(Self.array("GET a"), from: 1) == "$1\r\n2\r\n")
  }

  @Test func `a blocked client is served before the next command of a pipeline`() {
    let harness = Harness([keyValueFamily])
    let (consumer, producer) = (harness.connect("kv"), harness.connect("kv"))
    #expect(harness.send(Self.array("BLPOP l 0"), from: consumer).isEmpty)
    let replies = harness.send(Self.array("RPUSH l x") + Self.array("LLEN l"), from: producer)
    #expect(replies == ":1\r\n:0\r\n")
    #expect(harness.take(consumer) == Array(Self.array("l x").utf8))
  }
}
