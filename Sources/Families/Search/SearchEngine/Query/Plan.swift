import EngineAPI

/// A query as it is run over the segments of one index: fields, terms and weights are known.
indirect enum Plan {
  case all(score: Float)
  case nothing
  case term(ScoredTerm)
  case phrase(ScoredPhrase)
  /// Any other query that computes its scores from postings: synonyms, spans and intervals.
  case leaf(description: String, (SegmentReader) throws(SearchFault) -> Matches)
  /// Documents that something is true of, all with the same score.
  case filter(score: Float, (SegmentReader) throws(SearchFault) -> [UInt32])
  case bool(BooleanPlan)
  case best([Plan], others: Float)
  case constant(Plan, score: Float)
  case boosting(Plan, negative: Plan, factor: Float)
  /// Changes the score of what a query finds.
  case scored(Plan, (SegmentReader, UInt32, Float) throws(SearchFault) -> Float, least: Float?)
  case nested(path: String, Plan, NestedScore, factor: Float)
  /// What has been found already, by the numbers of segments.
  case known([Int: Matches])

  struct BooleanPlan {
    var must: [Plan] = []
    var filter: [Plan] = []
    var should: [Plan] = []
    var not: [Plan] = []
    var minimum = 0
  }

  /// What the scores of objects are for the document that they are in.
  enum NestedScore: String, CaseIterable {
    case average = "avg"
    case sum, min, max, none
  }

  /// The best of several plans plus a share of the others; nil if there are none.
  static func best(of plans: [Plan], others share: Float) -> Plan? {
    plans.count > 1 ? .best(plans, others: share) : plans.first
  }
}

/// A term with what it adds to a score.
struct ScoredTerm {
  var field: String
  var bytes: [UInt8]
  /// Boost times rarity.
  var weight: Float
  /// What a frequency is weighed against, for each length of a field.
  var norms: LengthWeights

  /// What it adds to the score of each document that has it.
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
