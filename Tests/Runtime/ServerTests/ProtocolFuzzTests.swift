import EngineAPI
import Foundation
import TestKit
import Testing
import Workbench

/// Both sides of each protocol get what the other one has sent, with some bytes wrong.
/// `FUZZ_FAMILY=kv` takes one protocol.
struct ProtocolFuzzTests {
  private static let families = ConnectedPrompt.families.map(\.name).filter { name in
    ProcessInfo.processInfo.environment["FUZZ_FAMILY"].map { $0 == name } ?? true
  }
  /// What other drivers than ours have sent.
  private static let recordings: [String: [[[UInt8]]]] = [
    "sql": [
      [
        "Startup user anna", "Query create table e (a int primary key, b text)",
        "Parse s - insert into e values ($1, $2) returning *", "Describe S s", "Bind p s 1 x",
        "Describe P p", "Execute p 1", "Execute p", "Close S s", "Sync", "Query copy e from stdin",
        "CopyData 2\\x09y\\x0a", "CopyDone", "Query copy e to stdout (format binary)",
      ].compactMap(PostgreSQLMessages.bytes)
    ],
    "doc": bytes(Recordings.pymongo), "cypher": bytes(Recordings.neo4j),
    "cql": bytes(Recordings.cassandra4, Recordings.cassandra5),
    "stream": bytes(Recordings.kafkaProducer, Recordings.kafkaConsumer),
  ]

  private static func bytes(_ recordings: [String]...) -> [[[UInt8]]] {
    recordings.map { $0.map(Recordings.bytes) }
  }

  /// The lines of a family's golden script that go to the server.
  private static func lines(of family: String) throws -> [String] {
    let script = try GoldenScript.all(in: "Scripts/Servers").first {
      $0.path.hasSuffix("/\(family).golden")
    }
    return try #require(script).blocks.flatMap(\.commandLines).prefix {
      !$0.hasPrefix("(the server")
    }
  }

  @Test(arguments: families)
  func `no request ends the server, or its service to others`(family: String) throws {
    let lines = try Self.lines(of: family)
    let hostedSessions = Fuzzing.onLargeStack {
      let prompt = ConnectedPrompt()
      for line in lines { _ = prompt.reply(line) }
      return prompt.network.sent.filter { $0.count > 1 } + Self.recordings[family, default: []]
    }
    Fuzzing.run("requests to \(family)", quickCount: 15) { random, count in
      let server = Harness(ConnectedPrompt.families.filter { $0.name == family })
      for _ in 0..<10 {
        count += server.sendMangled(hostedSessions[random.below(hostedSessions.count)], &random)
      }
      // A blocked write outlives its client, until doc aborts the transaction that blocks it.
      server.wait(milliseconds: 61_000)
      _ = server.take(0)
      guard server.workbench.clients.isEmpty else {
        return "clients that have gone are still there"
      }
      let prompt = ConnectedPrompt()
      prompt.network.server = server
      let answer = prompt.reply(lines[0])
      return answer.hasPrefix("\(family) is connected to") ? nil : "the next client gets: \(answer)"
    }
  }

  @Test(arguments: families)
  func `no answer ends the prompt`(family: String) throws {
    let lines = try Self.lines(of: family)
    Fuzzing.run("answers of \(family)", quickCount: 3) { random, count in
      let prompt = ConnectedPrompt()
      _ = prompt.reply(lines[0])
      var own = SeededRandom(seed: random.next())
      var alteredCount = 0
      prompt.network.alter = { bytes in
        guard !bytes.isEmpty, own.below(3) == 0 else { return bytes }
        alteredCount += 1
        return bytes.mangled(&own)
      }
      for line in lines.dropFirst() { _ = prompt.reply(line) }
      count += alteredCount
      prompt.network.alter = { $0 }
      let answer = prompt.reply(lines[0])
      return answer.hasPrefix("\(family) is connected to")
        ? nil : "connecting anew brings: \(answer)"
    }
  }
}
