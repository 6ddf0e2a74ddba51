import EngineAPI
import Foundation
import TestKit
import Testing
import Workbench

/// Fuzzes both sides of a family's protocol with corrupted copies of the other side's messages.
package struct ProtocolFuzzer {
  private let family: Family
  /// The lines of the family's `\connect` script that reach the first server.
  private let lines: [String]

  /// - Parameter file: a file next to the folder `Scripts/Connect`.
  package init(_ family: Family, file: String = #filePath) throws {
    let path = URL(filePath: file).deletingLastPathComponent()
      .appending(path: "Scripts/Connect/\(family.name).golden").path
    self.family = family
    lines = try GoldenScript(path: path).blocks.flatMap(\.commandLines).prefix {
      !$0.hasPrefix("(the server")
    }
  }

  /// No request may crash the server or keep it from serving the next client.
  /// - Parameter recordings: the messages of other drivers' connections.
  package func checkRequests(
    recordings: [[[UInt8]]] = [], sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let sessions = Fuzzing.onLargeStack {
      let prompt = ConnectedPrompt([family])
      for line in lines { _ = prompt.reply(line) }
      return prompt.network.sent.filter { $0.count > 1 } + recordings
    }
    Fuzzing.run("requests to \(family.name)", seeds: 2, sourceLocation: sourceLocation) {
      random, count in
      let server = Harness([family])
      for _ in 0..<10 {
        count += server.sendMangled(sessions[random.below(sessions.count)], &random)
      }
      // A blocked write outlives its client, until the transaction that blocks it is aborted.
      server.wait(milliseconds: 61_000)
      _ = server.take(0)
      guard server.workbench.hub.clients.isEmpty else {
        return "clients that have gone are still there"
      }
      let prompt = ConnectedPrompt([family])
      prompt.network.server = server
      return connectionFailure(at: prompt)
    }
  }

  /// No response may crash the prompt or keep it from connecting again.
  package func checkResponses(sourceLocation: SourceLocation = #_sourceLocation) {
    Fuzzing.run("responses of \(family.name)", seeds: 2, sourceLocation: sourceLocation) {
      random, count in
      let prompt = ConnectedPrompt([family])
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
      return connectionFailure(at: prompt)
    }
  }

  private func connectionFailure(at prompt: ConnectedPrompt) -> String? {
    let reply = prompt.reply(lines[0])
    return reply.hasPrefix("\(family.name) is connected to") ? nil : "connecting gives: \(reply)"
  }
}
