import EngineAPI

/// How the frequency of a term and the length of a field affect a score: the field's `similarity`.
///
/// **Source:** Robertson, Zaragoza, "The Probabilistic Relevance Framework: BM25 and Beyond", as
/// Lucene implements it.
struct LengthWeights {
  static let k1: Float = 1.2
  static let b: Float = 0.75

  let k1: Float
  let b: Float
  /// With the `boolean` similarity, the score of a match is its boost.
  let isBoolean: Bool
  /// The length normalization for each encoded length; a single value if length is ignored.
  let values: [Float]
  let averageLength: Float
  let countsFrequency: Bool
  /// Whether the field can have several terms at one position, which count once in its length.
  private let discountsOverlaps: Bool

  init(_ field: Field, in index: SearchIndex, averageLength: Float) {
    let name = field.parameters["similarity"]?.text ?? "default"
    func setting(_ key: String) -> JSON? { index.settings["index.similarity.\(name).\(key)"] }
    isBoolean = (setting("type")?.text ?? name) == "boolean"
    let k1 = isBoolean ? 0 : setting("k1")?.double.map { Float($0) } ?? Self.k1
    let b = setting("b")?.double.map { Float($0) } ?? Self.b
    (self.k1, self.b, self.averageLength) = (k1, b, averageLength)
    let average = max(averageLength, .leastNormalMagnitude)
    values = (field.hasNorms ? LengthNorm.lengths : [1]).map { k1 * (1 - b + b * $0 / average) }
    countsFrequency = field.hasFrequencies
    let analyzer = field.hasNorms ? try? index.analysis.indexAnalyzer(for: field) : nil
    discountsOverlaps =
      setting("discount_overlaps")?.bool != false
      && analyzer?.filters.contains { $0.applyToWord == nil } == true
  }

  /// The score that a term approaches as its frequency grows.
  func weight(_ boost: Float, _ idf: Float) -> Float {
    isBoolean ? boost : boost * idf * (k1 + 1)
  }

  /// The length of a field in each document, as a ``LengthNorm``.
  func lengths(of field: FieldIndex) -> [UInt8] {
    discountsOverlaps && !field.norms.isEmpty ? field.positionNorms.norms(of: field) : field.norms
  }

  func frequency(of posting: Int, _ terms: TermIndex) -> Float {
    countsFrequency ? Float(terms.frequency(of: posting)) : 1
  }

  /// BM25's term frequency saturation, from 0 to 1.
  func saturation(_ frequency: Float, _ norms: [UInt8], _ document: UInt32) -> Float {
    let norm = values.count == 1 || norms.isEmpty ? values[0] : values[Int(norms[Int(document)])]
    return frequency / (frequency + norm)
  }

  static func idf(documentCount: Int, frequency: Int) -> Float {
    let (all, own) = (Double(documentCount), Double(frequency))
    return Float(Math.log(1 + (all - own + 0.5) / (own + 0.5)))
  }
}

/// The lengths of a field in a segment, where synonyms and n-grams at one position count once. The
/// first search that needs them computes them from the postings.
final class PositionNorms {
  private var cached: [UInt8]?

  func norms(of field: FieldIndex) -> [UInt8] {
    if let cached { return cached }
    let terms = field.terms
    guard terms.hasPositions else { return field.norms }
    // A counting sort groups the positions by document.
    var starts = [Int](repeating: 0, count: field.lengths.count + 1)
    for (posting, document) in terms.documents.enumerated() {
      starts[Int(document) + 1] += terms.frequency(of: posting)
    }
    for document in field.lengths.indices { starts[document + 1] += starts[document] }
    var ends = starts
    var positions = terms.positions
    for (posting, document) in terms.documents.enumerated() {
      for position in terms.positions(of: posting) {
        positions[ends[Int(document)]] = position
        ends[Int(document)] += 1
      }
    }
    let norms = field.lengths.indices.map {
      LengthNorm.byte(UInt32(positions[starts[$0]..<ends[$0]].sorted().unique.count))
    }
    cached = norms
    return norms
  }
}

extension Field {
  var hasFrequencies: Bool { type.isText && parameters["index_options"]?.text != "docs" }
}
