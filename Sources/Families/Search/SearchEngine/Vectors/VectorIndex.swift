import EngineAPI

/// The vectors of a field in a segment, one after the other, and who is near whom.
///
/// A few vectors are all compared. Of many, a graph leads to the nearest ones. It is made when it
/// is first asked: an index that is never searched by vectors does not pay for it.
final class VectorIndex {
  /// Up to so many comparing all takes no longer than following links.
  static let comparedCountMax = 10_000

  let similarity: VectorSimilarity
  /// In order.
  let documents: [UInt32]
  private var starts = [0]
  private var values: [Float] = []
  private var magnitudes: [Float] = []
  private var graph: HNSWIndex?

  /// - Returns: nil if there are none.
  init?(_ vectors: [UInt32: [Float]], _ field: Field) {
    guard !vectors.isEmpty else { return nil }
    similarity = field.vectorSimilarity
    documents = vectors.keys.sorted()
    for document in documents {
      let vector = vectors[document] ?? []
      values += vector
      starts.append(values.count)
      magnitudes.append(VectorMath.magnitude(vector))
    }
  }

  var count: Int { documents.count }

  subscript(document: UInt32) -> ArraySlice<Float>? {
    let place = documents.lowerBound(document)
    return place < count && documents[place] == document ? vector(at: place) : nil
  }

  func vector(at place: Int) -> ArraySlice<Float> { values[starts[place]..<starts[place + 1]] }

  /// A vector that others are compared with.
  struct Target {
    let vector: [Float]
    let magnitude: Float

    init(_ vector: [Float]) {
      self.vector = vector
      magnitude = VectorMath.magnitude(vector)
    }
  }

  /// Greater for vectors that are nearer.
  func closeness(_ place: Int, to target: Target) -> Float {
    let own = vector(at: place)
    switch similarity {
    case .euclidean: return -VectorMath.squaredDistance(own, target.vector)
    case .cosine:
      let size = magnitudes[place] * target.magnitude
      return size == 0 ? 0 : VectorMath.dot(own, target.vector) / size
    case .dotProduct, .innerProduct: return VectorMath.dot(own, target.vector)
    }
  }

  /// The nearest documents, in order of nearness.
  /// - Parameters:
  ///   - count: how many are looked for; of a graph, more of them make the answer surer.
  ///   - wanted: those that may be found.
  func nearest(
    to vector: [Float], count: Int, among wanted: DocumentBits, _ budget: StatementBudget
  ) throws(SearchFault) -> [(document: UInt32, closeness: Float)] {
    let target = Target(vector)
    if self.count > Self.comparedCountMax, wanted.count > Self.comparedCountMax {
      let graph: HNSWIndex
      if let known = self.graph { graph = known } else { graph = try HNSWIndex(self, budget) }
      self.graph = graph
      let found = graph.nearest(to: target, count: count, in: self).filter {
        wanted[documents[$0.place]]
      }
      // Where most of the near ones may not be found, all are looked through.
      if found.count * 2 >= min(count, wanted.count) {
        return found.map { (documents[$0.place], $0.closeness) }
      }
    }
    try PlanRunner.poll(budget, taking: max(1024, self.count * 16))
    var all: [(document: UInt32, closeness: Float)] = []
    for place in documents.indices where wanted[documents[place]] {
      all.append((documents[place], closeness(place, to: target)))
    }
    all.sort { ($1.closeness, $0.document) < ($0.closeness, $1.document) }
    return Array(all.prefix(count))
  }
}

extension Field {
  var vectorSimilarity: VectorSimilarity {
    parameters["similarity"]?.text.flatMap(VectorSimilarity.init(rawValue:)) ?? .cosine
  }
}
