import EngineAPI
import Vectors

/// A similarity measure for float vectors. A higher score means closer, and the scores of unit
/// vectors are between 0 and 1.
///
/// **Source:** Cassandra 5.0, `VectorFcts`; JVector, `VectorSimilarityFunction`.
enum VectorSimilarity: String, CaseIterable, Sendable {
  case euclidean
  case dotProduct = "dot_product"
  case cosine

  var functionName: String { "similarity_" + rawValue }

  func score(_ a: [Float], _ b: [Float]) -> Float {
    switch self {
    case .euclidean: return 1 / (1 + VectorMath.squaredDistance(a[...], b))
    case .dotProduct: return (1 + VectorMath.dot(a[...], b)) / 2
    case .cosine:
      let squares = Double(VectorMath.dot(a[...], a)) * Double(VectorMath.dot(b[...], b))
      return (1 + Float(Double(VectorMath.dot(a[...], b)) / squares.squareRoot())) / 2
    }
  }

  private func isUndefined(for vector: [Float]) -> Bool {
    self == .cosine && vector.allSatisfy { $0 == 0 }
  }

  private static let componentMax: Float = 1e17

  /// Refuses a vector that an index can neither hold nor search for.
  func checkIndexable(_ vector: [Float]) throws(EngineError) {
    if let index = vector.firstIndex(where: { !(abs($0) <= Self.componentMax) }) {
      let value = CQLType.float.literal(BigEndian.bytes(vector[index]))
      let kind = vector[index].isFinite ? "Out-of-bounds" : "non-finite"
      throw .invalidRequest("\(kind) value at vector[\(index)]=\(value)")
    }
    if isUndefined(for: vector) {
      throw .invalidRequest("Zero vectors cannot be indexed or queried with cosine similarity")
    }
  }

  /// The CQL function for vectors of one type.
  func function(on type: CQLType) -> Function {
    Function(
      name: functionName, argumentTypes: [type, type], returnType: .float,
      body: .scalar { (arguments, _) throws(EngineError) in
        let vectors = arguments.compactMap { $0.map(Composite.floats) }
        guard vectors.count == 2 else { return nil }
        if vectors.contains(where: isUndefined) {
          throw .invalidRequest("Function \(functionName) doesn't support all-zero vectors.")
        }
        return BigEndian.bytes(score(vectors[0], vectors[1]))
      })
  }
}

extension ExpressionCompiler {
  /// The type of a similarity function's arguments. A marker or a null has the other one's type.
  mutating func vectorType(
    of arguments: [Selector], in name: QualifiedName
  ) throws(EngineError) -> CQLType {
    var found: CQLType?
    for argument in arguments {
      var type = try exactType(of: argument)
      if case .list(let elements) = argument.kind, !elements.isEmpty {
        type = .vector(.float, dimension: elements.count)
      }
      guard let type else { continue }
      guard case .vector(.float, _) = type else {
        throw .invalidRequest(
          "Function system.\(name.name) requires a float vector argument, but found argument"
            + " \(argument.text) of type \(type.name)", at: argument.span)
      }
      guard found ?? type == type else {
        throw .invalidRequest("All arguments must have the same vector dimensions", at: name.span)
      }
      found = type
    }
    guard let found else {
      throw .invalidRequest(
        "Cannot infer the type of the arguments in call to function system.\(name.name)",
        at: name.span, hint: "Write a type before one of them: (vector<float, 3>) ?")
    }
    return found
  }
}
