import EngineAPI
import SQLSyntax

/// Validates the definition of an `hnsw` or `ivfflat` index.
enum VectorIndexRules {
  private static let dimensionCountMax = 2000

  /// The storage parameters `m` and `ef_construction`.
  static func graphOptions(of index: IndexDefinition) -> (linkCountMax: Int, choiceCount: Int) {
    func option(_ name: String) -> Int? {
      index.options.first { $0.hasPrefix(name + "=") }
        .flatMap { Double($0.dropFirst(name.count + 1)) }.flatMap { Int(exactly: $0.rounded()) }
    }
    // Clamp the values, because earlier releases stored them without validation.
    return (max(2, option("m") ?? 16), max(4, option("ef_construction") ?? 64))
  }

  static func check(_ index: IndexDefinition) throws(EngineError) {
    guard VectorDistance.of(index) != nil else { return }
    let dimensionCount = index.keys[0].bound.type.modifier
    guard dimensionCount >= 0 else {
      throw .sql(.invalidParameterValue, "column does not have dimensions")
    }
    guard dimensionCount <= dimensionCountMax else {
      throw .sql(
        .programLimitExceeded,
        "column cannot have more than \(dimensionCountMax) dimensions for \(index.method) index")
    }
    let options = graphOptions(of: index)
    guard options.choiceCount >= 2 * options.linkCountMax else {
      throw .sql(.invalidParameterValue, "ef_construction must be greater than or equal to 2 * m")
    }
  }
}

extension VectorDistance {
  /// The distance by which an index orders rows; nil unless it is a vector index.
  static func of(_ index: IndexDefinition) -> VectorDistance? {
    guard ["hnsw", "ivfflat"].contains(index.method), let key = index.keys.first,
      key.bound.type.id.base == .vector
    else { return nil }
    return all.first { $0.operatorClass == key.operatorClass ?? "vector_l2_ops" }
  }
}
