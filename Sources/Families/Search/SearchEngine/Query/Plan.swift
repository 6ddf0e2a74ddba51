import EngineAPI

/// A query as it is run over the segments of one index: fields, terms and weights are known.
indirect enum Plan {
  case all(score: Float)
  case nothing
  case term(ScoredTerm)
  case phrase(ScoredPhrase)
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
  enum NestedScore: String {
    case average = "avg"
    case sum, min, max, none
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
    let terms = field.terms
    guard norms.values.count > 1, !field.norms.isEmpty, terms.hasPositions else {
      return postings.map {
        weight
          * norms.saturation(Float(terms.frequency(of: $0)), field.norms, terms.documents[$0])
      }
    }
    return [Float](unsafeUninitializedCapacity: postings.count) { scores, count in
      var start = terms.positionStarts[postings.lowerBound]
      for posting in postings {
        let end = terms.positionStarts[posting + 1]
        let frequency = Float(end - start)
        let norm = norms.values[Int(field.norms[Int(terms.documents[posting])])]
        scores[count] = weight * (frequency / (frequency + norm))
        count += 1
        start = end
      }
    }
  }
}

/// **Source:** Robertson, Zaragoza, "The Probabilistic Relevance Framework: BM25 and Beyond", with
/// k1 = 1.2 and b = 0.75, and as Lucene has it.
struct LengthWeights {
  static let k1: Float = 1.2
  static let b: Float = 0.75

  /// By the byte of a length; one where lengths don't count.
  private(set) var values: [Float]
  let averageLength: Float

  init(averageLength: Float, hasLengths: Bool) {
    self.averageLength = averageLength
    let average = max(averageLength, .leastNonzeroMagnitude)
    values =
      hasLengths
      ? LengthNorm.lengths.map { Self.k1 * (1 - Self.b + Self.b * $0 / average) }
      : [Self.k1 * (1 - Self.b + Self.b / average)]
  }

  /// How much a frequency counts, from 0 to 1.
  func saturation(_ frequency: Float, _ norms: [UInt8], _ document: UInt32) -> Float {
    let norm = values.count == 1 || norms.isEmpty ? values[0] : values[Int(norms[Int(document)])]
    return frequency / (frequency + norm)
  }

  static func rarity(documentCount: Int, frequency: Int) -> Float {
    let (all, own) = (Double(documentCount), Double(frequency))
    return Float(Math.log(1 + (all - own + 0.5) / (own + 0.5)))
  }
}
