import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// A search that skips the documents of common terms returns the same hits as one that scores them
/// all.
@Suite struct BestMatchTests {
  /// One segment in which the word `wN` is in about every Nth document.
  private static func sample(deleting: Bool) throws -> SearchTestClient {
    let client = try SearchTestClient()
    var random = SeededRandom(seed: 1)
    let lines = (0..<1200).map { id in
      let words = [1, 1, 2, 3, 90, 90, 150, 400].filter { random.chance(1, in: $0) }
      let text = words.map { "w\($0)" }.joined(separator: " ")
      return #"{"index": {"_id": "\#(id)"}}\#n{"t": "\#(text)"}\#n"#
    }
    client.send("POST /a/_bulk?refresh\n" + lines.joined())
    let deletions = stride(from: 0, to: 1200, by: 7).map { #"{"delete": {"_id": "\#($0)"}}\#n"# }
    if deleting { client.send("POST /a/_bulk?refresh\n" + deletions.joined()) }
    return client
  }

  @Test(arguments: [false, true])
  func `hits, scores and totals match a full evaluation`(deleting: Bool) throws {
    let client = try Self.sample(deleting: deleting)
    var partialCount = 0
    for words in ["w1 w90", "w400 w2 w150 w1", "w1 w2 w3", "w150 w150 w1 none", "w400 w90"] {
      for options in ["\"size\": 3", "\"from\": 2, \"size\": 4, \"track_total_hits\": 50"] {
        let body = #""query": {"match": {"t": "\#(words)"}}, \#(options)"#
        let best = client.send("GET /a/_search?filter_path=hits {\(body)}")
        if client.engine.lastSearch?.isCountPartial == true { partialCount += 1 }
        // `min_score` needs every score.
        #expect(best == client.send("GET /a/_search?filter_path=hits {\(body), \"min_score\": 0}"))
        #expect(best.contains("_score"))
      }
    }
    #expect(partialCount >= 2)
  }
}
