import EngineAPI

/// An inverted index of the help, ranked with BM25F: a word counts more in a name than in a
/// summary, and more there than in the rest of a page.
///
/// An entry also gains by matching more of the query's words, by having two of them in a row, and
/// by belonging to the family that the query names.
struct HelpIndex {
  private typealias Choice = (term: Int, weight: Double)

  /// The weight and the typical word count of the name, the summary, the subjects and the body.
  private static let fields: [(weight: Double, length: Double)] = [
    (2.5, 1.5), (1.5, 8), (1.5, 10), (0.4, 40),
  ]
  /// BM25's k1 and b.
  private static let (saturation, lengthEffect): (Double, Double) = (1.2, 0.5)
  private static let synonymWeight = 0.6
  private static let resultCountMax = 8
  private static let wordCountMax = 32

  private let entries: [HelpEntry]
  private let families: [Family]
  private var vocabulary = HelpVocabulary()
  /// For each term, its entries and its saturated frequency in them.
  private var postings: [Int: [(entry: Int, strength: Double)]] = [:]
  /// The entries in which two terms are adjacent outside of the body.
  private var pairs: [[Int]: Set<Int>] = [:]

  init(_ entries: [HelpEntry], families: [Family]) {
    (self.entries, self.families) = (entries, families)
    for (number, entry) in entries.enumerated() {
      var frequencies: [Int: Double] = [:]
      for (field, text) in zip(
        Self.fields, [entry.name, entry.summary, entry.subjects, entry.body])
      {
        let terms: [Int] = vocabulary.add(text)
        let length: Double = 1 + Self.lengthEffect * (Double(terms.count) / field.length - 1)
        for term in terms { frequencies[term, default: 0] += field.weight / length }
        guard field.weight > 1 else { continue }
        for (first, second) in zip(terms, terms.dropFirst()) {
          pairs[[first, second], default: []].insert(number)
        }
      }
      let kind: String =
        [.view, .demo, .lesson, .tour].contains(entry.kind) ? entry.kind.rawValue : ""
      for term in vocabulary.add((entry.families + [kind]).joined(separator: " ")) {
        frequencies[term, default: 0] += 1
      }
      for (term, frequency) in frequencies {
        postings[term, default: []].append((number, frequency / (frequency + Self.saturation)))
      }
    }
  }

  /// - Parameters:
  ///   - family: the family that is preferred if the text names none.
  ///   - isTyping: whether the last word may be unfinished.
  ///   - shareMin: the least score of a result, as a share of the best one.
  func search(_ text: String, in family: String?, isTyping: Bool, shareMin: Double) -> [HelpEntry] {
    let words = Array(HelpVocabulary.contentWords(in: text).prefix(Self.wordCountMax))
    var scores = [Double](repeating: 0, count: entries.count)
    var matchCounts: [Double] = scores
    for index in words.indices where !words[..<index].contains(words[index]) {
      for (entry, score) in self.scores(of: choices(at: index, of: words, isTyping: isTyping)) {
        scores[entry] += score
        matchCounts[entry] += 1
      }
    }
    let terms: [Int] = words.compactMap(vocabulary.term)
    for (first, second) in zip(terms, terms.dropFirst()) {
      let bonus: Double = 0.35 * min(rarity(of: first), rarity(of: second))
      for entry in pairs[[first, second]] ?? [] { scores[entry] += bonus }
    }
    let named: [String] = words.compactMap(families.canonicalName)
    for (number, entry) in entries.enumerated() where scores[number] > 0 {
      scores[number] *= entry.kind.weight * (1 + matchCounts[number] / Double(words.count))
      if named.isEmpty {
        if entry.families.first == family, family != nil { scores[number] *= 1.15 }
      } else if !entry.families.isEmpty {
        scores[number] *= entry.families.contains(where: named.contains) ? 1.15 : 0.65
      }
    }
    return best(of: scores, shareMin: shareMin)
  }

  /// The terms that can match one word of a query, starting with its own.
  private func choices(at index: Int, of words: [String], isTyping: Bool) -> [Choice] {
    let word: String = words[index]
    var choices: [Choice] = []
    if let term = vocabulary.term(of: word) {
      choices = [(term, 1)] + (vocabulary.synonyms[term] ?? []).map { ($0, Self.synonymWeight) }
    }
    if let term = families.canonicalName(of: word).flatMap(vocabulary.term) {
      // A product's name is rare in its own manual, and must not outweigh the other words.
      choices.insert((term, 1), at: 0)
    }
    // "back up" also means "backup".
    for start in [index - 1, index] where start >= 0 && start + 1 < words.count {
      if let term = vocabulary.term(of: words[start] + words[start + 1]) {
        choices.append((term, 0.9))
      }
    }
    guard choices.isEmpty else { return choices }
    let longer: [Int] =
      isTyping && index == words.count - 1 ? vocabulary.terms(startingWith: word) : []
    return (longer.isEmpty ? vocabulary.terms(near: word) : longer).map { ($0, 0.8) }
  }

  /// Each entry's score for its best choice. No choice counts as rarer than the first.
  private func scores(of choices: [Choice]) -> [Int: Double] {
    var scores: [Int: Double] = [:]
    for (term, weight) in choices {
      let factor: Double = weight * min(rarity(of: term), rarity(of: choices[0].term))
      for (entry, strength) in postings[term] ?? [] {
        scores[entry] = max(scores[entry] ?? 0, factor * strength)
      }
    }
    return scores
  }

  /// The inverse document frequency. It is damped, because in so little text an everyday word can
  /// be rare by chance.
  private func rarity(of term: Int) -> Double {
    Math.log(1 + Double(entries.count) / Double((postings[term]?.count ?? 0) + 8))
  }

  /// Each result lowers the scores of its own kind, so that no kind or family fills the list.
  private func best(of scores: [Double], shareMin: Double) -> [HelpEntry] {
    let scoreMin: Double = shareMin * (scores.max() ?? 0)
    var candidates = zip(entries, scores).filter { $1 > scoreMin }.map { (entry: $0, score: $1) }
    var found: [HelpEntry] = []
    while found.count < Self.resultCountMax,
      let best = candidates.max(by: { $0.score < $1.score })?.entry
    {
      found.append(best)
      candidates.removeAll {
        $0.entry.pageKey == best.pageKey || $0.entry.summary == best.summary && best.kind == .option
      }
      for index in candidates.indices where candidates[index].entry.kind == best.kind {
        let isOtherManual =
          best.kind == .statement && candidates[index].entry.families != best.families
        candidates[index].score *= isOtherManual ? 0.95 : 0.85
      }
    }
    return found
  }
}
