import EngineAPI
import Vectors

/// The vectors of one field in a segment.
///
/// A small set is searched exhaustively. A large one gets an HNSW graph on its first search, so an
/// index that is never searched by vector does not pay for it.
final class VectorIndex {
  let similarity: VectorSimilarity
  /// The documents with a vector, in ascending order. Position `i` holds the document of vector
  /// `i`.
  let documents: [UInt32]
  private var vectors: VectorSet
  private var graph = HNSWIndex(linkCountMax: 16, candidateCount: 100)

  /// - Returns: nil if there are no vectors.
  init?(_ byDocument: [UInt32: [Float]], _ field: Field) {
    guard !byDocument.isEmpty else { return nil }
    similarity = field.vectorSimilarity
    documents = byDocument.keys.sorted()
    vectors = VectorSet(similarity.metric)
    for document in documents { vectors.append(byDocument[document] ?? []) }
  }

  var count: Int { documents.count }

  func vector(at index: Int) -> ArraySlice<Float> { vectors[index] }

  subscript(document: UInt32) -> ArraySlice<Float>? {
    let index = documents.lowerBound(document)
    return index < count && documents[index] == document ? vectors[index] : nil
  }

  /// Returns the nearest documents, closest first.
  /// - Parameters:
  ///   - count: the number of neighbors to find. A larger count improves the recall of a graph
  ///     search.
  ///   - wanted: the documents that are eligible as results.
  func nearest(
    to vector: [Float], count: Int, among wanted: DocumentBits, _ budget: StatementBudget
  ) throws(SearchError) -> [(document: UInt32, closeness: Float)] {
    let target = VectorSet.Target(vector)
    if min(self.count, wanted.count) > HNSWIndex.exhaustiveCountMax {
      while graph.count < self.count {
        if graph.count % 64 == 0 { try PlanRunner.poll(budget) }
        graph.addNext(of: vectors)
      }
      let found = graph.nearest(to: target, count: count, in: vectors).filter {
        wanted[documents[$0.number]]
      }
      // If the filter rejected most of the neighbors, fall back to an exhaustive search.
      if found.count * 2 >= min(count, wanted.count) {
        return found.map { (documents[$0.number], $0.closeness) }
      }
    }
    try PlanRunner.poll(budget, taking: max(1024, self.count * 16))
    var all: [(document: UInt32, closeness: Float)] = []
    for index in documents.indices where wanted[documents[index]] {
      all.append((documents[index], vectors.closeness(index, to: target)))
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
