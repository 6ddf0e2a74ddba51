import EngineAPI
import TextAnalysis

/// A full-text query in Lucene syntax: `title:harbor AND "every ship"~2 -war*`.
indirect enum FullTextQuery {
  enum Occur { case should, must, mustNot }

  case matchAll
  /// A term that has not been analyzed yet.
  case word([UInt8])
  case phrase([UInt8], slop: Int)
  /// A wildcard pattern with `*` and `?`.
  case pattern([UInt8])
  case fuzzy([UInt8], distance: Int)
  case range(from: [UInt8]?, to: [UInt8]?, isInclusive: Bool)
  case field(String, FullTextQuery)
  case boosted(FullTextQuery, Double)
  case boolean([(need: Occur, query: FullTextQuery)])

  /// The scores of the matching entities.
  func scores(in index: FullTextIndex, _ names: [String], _ fields: [Int]? = nil) -> [UInt32: Float]
  {
    let fields = fields ?? Array(names.indices)
    func sum(_ found: (Int) -> [UInt32: Float]) -> [UInt32: Float] {
      fields.reduce(into: [:]) { $0.merge(found($1), uniquingKeysWith: +) }
    }
    func same(_ words: [[UInt8]], _ field: Int) -> [UInt32: Float] {
      var scores: [UInt32: Float] = [:]
      for word in words {
        for posting in index.fields[field].postings[word] ?? NumberList() {
          scores[posting.number] = 1
        }
      }
      return scores
    }
    switch self {
    case .matchAll: return sum { index.fields[$0].lengths.mapValues { _ in 1 } }
    case .word(let word):
      let terms = index.analyze(word).map(\.bytes)
      return sum { field in
        terms.reduce(into: [:]) { scores, term in
          let postings = index.fields[field].postings[term] ?? NumberList()
          let found = index.scores(
            postings.map { ($0.number, $0.positions.count) }, of: [term], in: field)
          scores.merge(found, uniquingKeysWith: +)
        }
      }
    case .phrase(let text, let slop):
      let terms = index.analyze(text).map(\.bytes)
      return sum {
        index.scores(Self.phraseMatches(of: text, slop, in: index, $0), of: terms, in: $0)
      }
    case .pattern(let pattern):
      return sum { field in
        same(index.fields[field].matchingTerms { Self.matches($0[...], pattern[...]) }, field)
      }
    case .fuzzy(let word, let distance):
      let target = Texts.characters(word).map(\.value)
      return sum { field in
        let words = index.fields[field].matchingTerms {
          EditDistance().between(Texts.characters($0).map(\.value), target) <= distance
        }
        return same(words, field)
      }
    case .range(let from, let to, let isInclusive):
      return sum { field in
        let words = index.fields[field].matchingTerms { word in
          if isInclusive, word == from || word == to { return true }
          return from.map { $0.lexicographicallyPrecedes(word) } ?? true
            && to.map { word.lexicographicallyPrecedes($0) } ?? true
        }
        return same(words, field)
      }
    case .field(let name, let query):
      return names.firstIndex(of: name).map { query.scores(in: index, names, [$0]) } ?? [:]
    case .boosted(let query, let factor):
      return query.scores(in: index, names, fields).mapValues { $0 * Float(factor) }
    case .boolean(let parts): return Self.joined(parts) { $0.scores(in: index, names, fields) }
    }
  }

  private static func joined(
    _ parts: [(need: Occur, query: FullTextQuery)], _ scores: (FullTextQuery) -> [UInt32: Float]
  ) -> [UInt32: Float] {
    var total: [UInt32: Float] = [:]
    let needed = parts.filter { $0.need == .must }.map { scores($0.query) }
    for found in needed { total.merge(found, uniquingKeysWith: +) }
    for part in parts where part.need == .should {
      total.merge(scores(part.query), uniquingKeysWith: +)
    }
    let forbidden = parts.filter { $0.need == .mustNot }.map { scores($0.query) }
    return total.filter { entity, _ in
      needed.allSatisfy { $0[entity] != nil } && forbidden.allSatisfy { $0[entity] == nil }
    }
  }

  /// The entities that contain a phrase, each with its number of occurrences.
  private static func phraseMatches(
    of text: [UInt8], _ slop: Int, in index: FullTextIndex, _ field: Int
  )
    -> [(entity: UInt32, count: Int)]
  {
    let terms = index.analyze(text)
    guard let first = terms.first else { return [] }
    let others = terms.dropFirst().map { term in
      let postings = index.fields[field].postings[term.bytes] ?? NumberList()
      return (
        term.position - first.position,
        Dictionary(postings.map { ($0.number, $0.positions) }) { $1 }
      )
    }
    return (index.fields[field].postings[first.bytes] ?? NumberList()).compactMap { posting in
      let count = posting.positions.count { start in
        others.allSatisfy { offset, positions in
          positions[posting.number]?.contains { abs($0 - start - offset) <= slop } == true
        }
      }
      return count > 0 ? (posting.number, count) : nil
    }
  }

  /// Wildcard matching: `*` matches any bytes and `?` one byte. On a mismatch it backtracks to the
  /// last `*` and retries one byte further, without recursion.
  private static func matches(_ word: ArraySlice<UInt8>, _ pattern: ArraySlice<UInt8>) -> Bool {
    var (position, next) = (word.startIndex, pattern.startIndex)
    var star: (position: Int, next: Int)?
    while position < word.endIndex {
      if next < pattern.endIndex, pattern[next] == UInt8(ascii: "*") {
        star = (position, next + 1)
        next += 1
      } else if next < pattern.endIndex,
        pattern[next] == UInt8(ascii: "?") || pattern[next] == word[position]
      {
        (position, next) = (position + 1, next + 1)
      } else if let last = star {
        star = (last.position + 1, last.next)
        (position, next) = (last.position + 1, last.next)
      } else {
        return false
      }
    }
    return pattern[next...].allSatisfy { $0 == UInt8(ascii: "*") }
  }
}
