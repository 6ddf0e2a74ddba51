import EngineAPI

/// A breakdown of a document's score.
struct Explanation: Equatable {
  var value: Float
  var description: String
  var details: [Explanation] = []

  var json: JSON {
    [
      "value": .float(value), "description": .string(description),
      "details": .array(details.map(\.json)),
    ]
  }

  static func of(_ plan: Plan, _ document: UInt32, _ reader: SegmentReader, _ runner: PlanRunner)
    throws(SearchError) -> Explanation
  {
    let score = try runner.run(plan).score(of: document)
    guard let score else { return Explanation(value: 0, description: "no matching clause") }
    switch plan {
    case .sharded(let plans):
      return try of(plans.plan(for: document, in: reader.segment), document, reader, runner)
    case .all: return Explanation(value: score, description: "*:*")
    case .term(let term): return explain(term, score, document, reader)
    case .phrase(let phrase):
      let words = phrase.slots.map { String(decoding: $0.terms[0], as: UTF8.self) }
      return Explanation(
        value: score,
        description: "weight(\(phrase.field):\"\(words.joined(separator: " "))\" in \(document))")
    case .leaf(let description, _):
      return Explanation(value: score, description: "weight(\(description) in \(document))")
    case .bool(let plan):
      let parts = try (plan.must + plan.should).typedCompactMap { (part) throws(SearchError) in
        try runner.contains(part, document) ? try of(part, document, reader, runner) : nil
      }
      return Explanation(value: score, description: "sum of:", details: parts)
    case .best(let plans, let share):
      let parts = try plans.typedCompactMap { (part) throws(SearchError) in
        try runner.contains(part, document) ? try of(part, document, reader, runner) : nil
      }
      let description =
        share == 0 ? "max of:" : share == 1 ? "sum of:" : "max plus \(share) times others of:"
      return Explanation(value: score, description: description, details: parts)
    case .nested(_, _, let mode, _):
      return Explanation(
        value: score, description: "Score based on child documents, \(mode.rawValue) of them")
    case .scored: return Explanation(value: score, description: "function score")
    case .boosting: return Explanation(value: score, description: "boosting query")
    case .precomputed: return Explanation(value: score, description: "precomputed score")
    case .nothing, .filter, .constant, .labeled:
      return Explanation(value: score, description: "ConstantScore")
    }
  }

  private static func explain(
    _ term: ScoredTerm, _ score: Float, _ document: UInt32, _ reader: SegmentReader
  ) -> Explanation {
    guard !term.norms.isBoolean, let field = reader.segment.fields[term.field],
      let number = field.terms.find(term.bytes),
      let posting = field.terms.postings(of: number).first(where: {
        field.terms.documents[$0] == document
      })
    else { return Explanation(value: score, description: "weight") }
    let frequency = term.norms.frequency(of: posting, field.terms)
    let lengths = term.norms.values.count > 1 ? term.norms.lengths(of: field) : []
    let length = lengths.isEmpty ? 1 : LengthNorm.lengths[Int(lengths[Int(document)])]
    let word = String(decoding: term.bytes, as: UTF8.self)
    let parts = [
      Explanation(
        value: term.weight / (term.norms.k1 + 1),
        description: "boost * idf, computed as log(1 + (N - n + 0.5) / (n + 0.5))"),
      Explanation(
        value: term.norms.saturation(frequency, lengths, document),
        description: "tf, computed as freq / (freq + k1 * (1 - b + b * dl / avgdl)) from:",
        details: [
          Explanation(value: frequency, description: "freq, occurrences of term within document"),
          Explanation(value: term.norms.k1, description: "k1, term saturation parameter"),
          Explanation(value: term.norms.b, description: "b, length normalization parameter"),
          Explanation(value: length, description: "dl, length of field"),
          Explanation(
            value: term.norms.averageLength, description: "avgdl, average length of field"),
        ]),
    ]
    return Explanation(
      value: score, description: "weight(\(term.field):\(word) in \(document)), product of:",
      details: [Explanation(value: term.norms.k1 + 1, description: "k1 + 1")] + parts)
  }
}
