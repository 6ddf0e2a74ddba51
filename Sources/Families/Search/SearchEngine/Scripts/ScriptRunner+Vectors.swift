extension ScriptRunner {
  /// Vector functions that compare a query vector with a document's, as in
  /// `cosineSimilarity(params.vector, 'embedding') + 1.0`.
  /// - Returns: nil if there is no such function.
  mutating func vectorFunction(_ name: String, _ arguments: [ScriptValue]) throws(SearchError)
    -> ScriptValue?
  {
    guard ["cosineSimilarity", "dotProduct", "l1norm", "l2norm"].contains(name) else { return nil }
    guard arguments.count == 2, case .list(let first) = arguments[0] else {
      throw runtimeError("[\(name)] takes a vector and a field")
    }
    var other = arguments[1]
    if case .string(let field) = other, case .map(let document)? = variables["doc"] {
      other = document[field] ?? .null
    }
    guard case .list(let second) = other, !second.values.isEmpty else {
      throw runtimeError("A document doesn't have a value for a vector field!")
    }
    let (a, b) = (first.values.compactMap(\.number), second.values.compactMap(\.number))
    guard a.count == b.count else {
      throw runtimeError(
        "The query vector has a different number of dimensions [\(a.count)] than the document "
          + "vectors [\(b.count)].")
    }
    try charge(sizeBytes: a.count * 8)
    var (dot, sizeA, sizeB, distance, squares) = (0.0, 0.0, 0.0, 0.0, 0.0)
    for (x, y) in zip(a, b) {
      dot += x * y
      sizeA += x * x
      sizeB += y * y
      distance += (x - y).magnitude
      squares += (x - y) * (x - y)
    }
    switch name {
    case "cosineSimilarity":
      let size = (sizeA * sizeB).squareRoot()
      return .double(size == 0 ? 0 : dot / size)
    case "dotProduct": return .double(dot)
    case "l1norm": return .double(distance)
    default: return .double(squares.squareRoot())
    }
  }
}
