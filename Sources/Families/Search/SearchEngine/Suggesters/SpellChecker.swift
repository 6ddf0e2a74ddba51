import EngineAPI

/// Finds the terms of a field that a word may be a misspelling of.
///
/// **Source:** the behavior of Lucene's DirectSpellChecker.
struct SpellChecker {
  typealias Correction = (term: [UInt8], score: Float, frequency: Int)

  enum Mode: String, CaseIterable { case missing, popular, always }

  let mode: Mode
  /// The minimum document frequency: a count, or a fraction of all documents if below 1.
  var frequencyMin: Float
  private let frequencyMax: Float
  private let sortsByFrequency: Bool
  private let measure: String
  private let scoreMin: Float
  private let distanceMax: Int
  private let inspectionFactor: Int
  private let prefixLength: Int
  private let lengthMin: Int

  /// - Parameter options: the options of a `term` suggester or a `direct_generator`.
  init(_ options: Options) throws(SearchError) {
    mode = try options.choice("suggest_mode", Mode.self) ?? .missing
    sortsByFrequency = try options.choice("sort", ["score", "frequency"]) == "frequency"
    let measures = ["internal", "damerau_levenshtein", "levenshtein", "jaro_winkler", "ngram"]
    measure = try options.choice("string_distance", measures) ?? "internal"
    if measure == "ngram" || measure == "jaro_winkler" {
      throw .unsupported("the string distance [\(measure)]")
    }
    scoreMin = try options.float("accuracy") ?? 0.5
    distanceMax = try options.int("max_edits") ?? 2
    guard 1...2 ~= distanceMax else { throw .illegalArgument("maxEdits must be between 1 and 2") }
    inspectionFactor = try options.int("max_inspections", from: 1) ?? 5
    frequencyMax = try options.float("max_term_freq") ?? 0.01
    frequencyMin = try options.float("min_doc_freq") ?? 0
    prefixLength = try options.int("prefix_length", from: 0) ?? 1
    lengthMin = try options.int("min_word_length", from: 1) ?? 4
  }

  func corrections(of word: [UInt8], in source: TermSource, countMax: Int) throws(SearchError)
    -> [Correction]
  {
    try PlanRunner.poll(source.budget)
    let (own, all) = (source.frequency(of: word), Float(source.documentCount))
    let limit = frequencyMax >= 1 ? frequencyMax : (frequencyMax * all).rounded(.up)
    let automaton = LevenshteinAutomaton(word, within: distanceMax, prefixLength: prefixLength)
    guard automaton.count >= lengthMin, mode != .missing || own == 0, Float(own) <= limit else {
      return []
    }
    let least = frequencyMin >= 1 ? frequencyMin : (frequencyMin * all).rounded(.down) - 1
    let floor = max(mode == .popular ? Float(own) : 0, least)
    var seen: Set<[UInt8]> = [word]
    var found: [(correction: Correction, distance: Int)] = []
    for target in source.targets {
      for (term, distance) in target.compiler.terms(near: automaton, in: source.field.name)
      where seen.insert(term).inserted {
        let score = score(word, term, automaton.similarity(to: term, at: distance))
        let frequency = source.frequency(of: term)
        if Float(frequency) > floor, score >= scoreMin {
          found.append(((term, score, frequency), distance))
        }
      }
    }
    // Terms at edit distance 2 are considered only if there are too few at distance 1.
    let enough = countMax * inspectionFactor
    if found.count(where: { $0.distance == 1 }) >= enough { found.removeAll { $0.distance > 1 } }
    return Array(found.map(\.correction).sorted(by: isBefore).prefix(countMax))
  }

  private func isBefore(_ a: Correction, _ b: Correction) -> Bool {
    if sortsByFrequency, a.frequency != b.frequency { return a.frequency > b.frequency }
    guard a.score == b.score, a.frequency == b.frequency else {
      return (a.score, a.frequency) > (b.score, b.frequency)
    }
    return a.term.lexicographicallyPrecedes(b.term)
  }

  private func score(_ word: [UInt8], _ term: [UInt8], _ similarity: Float) -> Float {
    guard measure == "levenshtein" else { return similarity }
    let (a, b) = (
      Array(String(decoding: word, as: UTF8.self).utf16),
      Array(String(decoding: term, as: UTF8.self).utf16)
    )
    var row = Array(0...b.count)
    for (i, x) in a.enumerated() {
      var next = [i + 1]
      for (j, y) in b.enumerated() {
        next.append(min(row[j + 1] + 1, next[j] + 1, row[j] + (x == y ? 0 : 1)))
      }
      row = next
    }
    return 1 - Float(row[b.count]) / Float(max(a.count, b.count))
  }
}
