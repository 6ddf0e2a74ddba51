import EngineAPI
import Foundation
import TestKit
import Testing
import Vectors

@testable import SearchEngine

/// Compares fuzzy term matching and nearest-neighbor vector search with brute force.
@Suite struct SimilaritySearchTests {
  /// Edit distance, counting insertions, deletions, substitutions and adjacent transpositions.
  private static func distance(_ a: [Character], _ b: [Character]) -> Int {
    var rows = [Array(0...b.count)]
    for i in 1...a.count {
      rows.append([i] + Array(repeating: 0, count: b.count))
      for j in 1...b.count {
        let replaced = rows[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)
        rows[i][j] = min(rows[i - 1][j] + 1, rows[i][j - 1] + 1, replaced)
        if i > 1, j > 1, a[i - 1] == b[j - 2], a[i - 2] == b[j - 1] {
          rows[i][j] = min(rows[i][j], rows[i - 2][j - 2] + 1)
        }
      }
    }
    return rows[a.count][b.count]
  }

  private static func word(_ random: inout SeededRandom) -> String {
    String((0..<(1 + random.below(7))).map { _ in Gen.oneOf(&random, ["a", "b", "c", "é"]) })
  }

  @Test func `the automaton's edit distance matches dynamic programming`() {
    forAll(seeds: 400) { random in
      let (a, b) = (Self.word(&random), Self.word(&random))
      let distanceMax = random.below(3)
      let automaton = LevenshteinAutomaton(Array(a.utf8), within: distanceMax)
      let expected = Self.distance(Array(a), Array(b))
      let found = automaton.distance(to: Array(b.utf8))
      return found == (expected <= distanceMax ? expected : nil)
        ? nil
        : "\(a) to \(b) within \(distanceMax) is \(expected), not \(found.map(String.init) ?? "–")"
    }
  }

  @Test func `graph search finds nearly all of the nearest vectors`() throws {
    var random = SeededRandom(seed: 7)
    var vectors = VectorSet(.cosine)
    var graph = HNSWIndex(linkCountMax: 16, candidateCount: 100)
    for _ in 0..<Effort.size(short: 400, long: 1500) {
      vectors.append((0..<8).map { _ in Float(random.below(1000)) / 500 - 1 })
      graph.addNext(of: vectors)
    }
    var foundCount = 0
    for _ in 0..<20 {
      let target = VectorSet.Target((0..<8).map { _ in Float(random.below(1000)) / 500 - 1 })
      let expected = (0..<vectors.count).sorted {
        vectors.closeness($0, to: target) > vectors.closeness($1, to: target)
      }.prefix(10)
      let found = graph.nearest(to: target, count: 100, in: vectors).prefix(10).map(\.number)
      foundCount += Set(expected).intersection(found).count
    }
    #expect(foundCount >= 190, "\(foundCount) of 200")
  }
}
