import EngineAPI

/// A compiled query for the segments of one index, with its fields, terms and weights resolved.
indirect enum Plan {
  case all(score: Float)
  case nothing
  case term(ScoredTerm)
  case phrase(ScoredPhrase)
  /// Any other query that computes its scores from postings: synonyms, spans and intervals.
  case leaf(description: String, (SegmentReader) throws(SearchError) -> Matches)
  /// The documents that satisfy a predicate, all with the same score.
  case filter(score: Float, (SegmentReader) throws(SearchError) -> [UInt32])
  case bool(BooleanPlan)
  case best([Plan], others: Float)
  case constant(Plan, score: Float)
  case boosting(Plan, negative: Plan, factor: Float)
  /// Recomputes the scores of a query's matches.
  case scored(Plan, (SegmentReader, UInt32, Float) throws(SearchError) -> Float, least: Float?)
  case nested(path: String, Plan, NestedScore, factor: Float)
  /// Precomputed matches, keyed by segment number.
  case precomputed([Int: Matches])
  case sharded(ShardedPlan)
  /// A plan with its text. Only the plans of a ``LuceneQuery`` have labels.
  case labeled(Plan, LuceneQuery.Label)

  struct BooleanPlan {
    var must: [Plan] = []
    var filter: [Plan] = []
    var should: [Plan] = []
    var not: [Plan] = []
    var minimum = 0
  }

  /// How the scores of nested objects combine into their parent's score (`score_mode`).
  enum NestedScore: String, CaseIterable {
    case average = "avg"
    case sum, min, max, none
  }

  /// The best of several plans plus a share of the others; nil if there are none.
  static func best(of plans: [Plan], others share: Float) -> Plan? {
    plans.count > 1 ? .best(plans, others: share) : plans.first
  }
}

/// A term with its scoring parameters.
struct ScoredTerm {
  var field: String
  var bytes: [UInt8]
  /// The boost times the inverse document frequency.
  var weight: Float
  /// The length normalization of the term's field.
  var norms: LengthWeights

  /// The term's score for each posting in a range.
  func scores(of postings: Range<Int>, in field: FieldIndex) -> [Float] {
    let (terms, lengths) = (field.terms, norms.lengths(of: field))
    guard norms.values.count > 1, norms.countsFrequency, !lengths.isEmpty, terms.hasPositions else {
      return postings.map {
        weight * norms.saturation(norms.frequency(of: $0, terms), lengths, terms.documents[$0])
      }
    }
    return [Float](unsafeUninitializedCapacity: postings.count) { scores, count in
      var start = terms.positionStarts[postings.lowerBound]
      for posting in postings {
        let end = terms.positionStarts[posting + 1]
        let frequency = Float(end - start)
        let norm = norms.values[Int(lengths[Int(terms.documents[posting])])]
        scores[count] = weight * (frequency / (frequency + norm))
        count += 1
        start = end
      }
    }
  }
}
