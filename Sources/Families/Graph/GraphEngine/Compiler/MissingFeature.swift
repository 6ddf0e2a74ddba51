/// Explains unknown procedures and functions that belong to a plugin or to a newer Cypher.
enum MissingFeature {
  private static let plugins = [
    ("apoc.", "APOC", "implements only part of it"),
    ("gds.", "Graph Data Science", "implements only part of it"),
    ("algo.", "Graph Algorithms", "implements part of its successor, under gds"),
    ("genai.", "GenAI", "does not implement it"), ("ai.", "GenAI", "does not implement it"),
    ("n10s.", "neosemantics", "does not implement it"),
    ("spatial.", "Neo4j Spatial", "does not implement it"),
  ]
  private static let newerFunctions = [
    "vector", "vector_distance", "vector_norm", "vector_dimension_count", "allreduce", "format",
    "cosh", "sinh", "tanh", "coth",
  ]

  /// A sentence to append to the error for an unknown name; empty for any other name.
  static func remark(about name: String) -> String {
    let name = name.lowercased()
    if let (_, plugin, extent) = plugins.first(where: { name.hasPrefix($0.0) }) {
      return ". The name belongs to the \(plugin) plugin, and Loupe \(extent)."
    }
    let isNewer = newerFunctions.contains(name) || name.hasPrefix("coll.")
    return isNewer ? ". It needs Cypher 25, and Loupe implements Cypher 5." : ""
  }
}
