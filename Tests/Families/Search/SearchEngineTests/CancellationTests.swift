import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

@Suite struct CancellationTests {
  /// Counts a statement's polls without ever interrupting it.
  private final class PollCounter: MemoryGauge {
    var count = 0
    func freeBytes(wanted: Int) -> Int {
      count += 1
      return .max
    }
  }

  @Test func `long requests poll for interrupts`() throws {
    let polls = PollCounter()
    let client = try SearchTestClient(
      StatementBudget(interrupt: InterruptFlag(), memory: polls, intervalBytes: 0))
    let lines = (0..<6000).map {
      "{\"index\": {\"_id\": \"\($0)\"}}\n{\"n\": \($0), \"k\": \"k\($0)\"}\n"
    }
    for (request, least) in [
      ("POST /a/_bulk?refresh&filter_path=errors\n" + lines.joined(), 5),
      (
        "POST /_query {\"query\": \"FROM a | EVAL x = n + 1 | WHERE x > 5 | STATS COUNT(*) BY k\"}",
        20
      ),
      ("GET /a/_count {\"query\": {\"script\": {\"script\": \"doc['n'].value > 5\"}}}", 90),
      (
        "GET /a/_search {\"runtime_mappings\": {\"r\": {\"type\": \"long\"}}, \"size\": 0}", 20
      ), ("GET /a/_count {\"query\": {\"wildcard\": {\"k.keyword\": \"*7*\"}}}", 3),
    ] {
      polls.count = 0
      client.send(request)
      #expect(polls.count >= least, "\(request.prefix(80)): \(polls.count)")
    }
  }
}
