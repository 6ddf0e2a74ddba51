import EngineAPI
import SQLSyntax
import Vectors

/// pgvector: the type `vector`, with its distances, arithmetic and aggregates.
///
/// **Source:** pgvector 0.8, README, "Reference". **Differs:** there is no `halfvec` or
/// `sparsevec`, and `bit` values have distances but no index.
enum VectorExtension {
  static let bundle = BundledExtension(
    name: "vector", version: "0.8.1",
    comment: "vector data type and ivfflat and hnsw access methods",
    functions: distanceFunctions + functions + aggregates,
    operators: distanceOperators + arithmetic, types: [.vector])

  private static func components(_ value: SQLValue) -> [Float] {
    StoredVector(stored: value.bytes).components
  }

  private static func pair(_ a: [SQLValue]) throws(EngineError) -> ([Float], [Float]) {
    let (left, right) = (components(a[0]), components(a[1]))
    try StoredVector.requireSameSize(left.count, right.count)
    return (left, right)
  }

  private static func body(_ distance: VectorDistance) -> ScalarBody {
    { a, _ throws(EngineError) in
      let (left, right) = try pair(a)
      return .double(distance.between(left[...], right))
    }
  }

  private static let distanceFunctions: [FunctionDefinition] =
    VectorDistance.all.map {
      function("\($0.function)(vector, vector) float8", .immutable, body($0))
    } + [
      function("hamming_distance(bit, bit) float8", .immutable, hamming),
      function("jaccard_distance(bit, bit) float8", .immutable, jaccard),
    ]

  private static let distanceOperators: [OperatorDefinition] =
    VectorDistance.all.map {
      operation("vector \($0.symbol) vector = float8", .immutable, body($0))
    } + [
      operation("bit <~> bit = float8", .immutable, hamming),
      operation("bit <%> bit = float8", .immutable, jaccard),
    ]

  private static func bitCount(_ a: [SQLValue], _ combine: (UInt8, UInt8) -> UInt8)
    throws(EngineError) -> Double
  {
    guard case .bits(let left) = a[0], case .bits(let right) = a[1] else { return 0 }
    guard left.count == right.count else {
      throw .sql(.dataException, "different bit lengths \(left.count) and \(right.count)")
    }
    return Double(
      zip(left.bytes, right.bytes).reduce(0) { $0 + combine($1.0, $1.1).nonzeroBitCount })
  }

  private static let hamming: ScalarBody = { a, _ throws(EngineError) in .double(try bitCount(a, ^))
  }

  private static let jaccard: ScalarBody = { a, _ throws(EngineError) in
    let shared = try bitCount(a, &)
    return .double(shared == 0 ? 1 : 1 - shared / (try bitCount(a, |)))
  }

  private static func norm(_ vector: [Float]) -> Double {
    vector.reduce(0.0) { $0 + Double($1) * Double($1) }.squareRoot()
  }

  private static let functions: [FunctionDefinition] = [
    function("inner_product(vector, vector) float8") { a, _ throws(EngineError) in
      let (left, right) = try pair(a)
      return .double(Double(VectorMath.dot(left[...], right)))
    },
    function("vector_dims(vector) int4") { a, _ in .int(a[0].bytes.count / 4) },
    function("vector_norm(vector) float8") { a, _ in .double(norm(components(a[0]))) },
    function("l2_normalize(vector) vector") { a, _ throws(EngineError) in
      let vector = components(a[0])
      let length = norm(vector)
      return try checked(vector.map { length == 0 ? 0 : Float(Double($0) / length) })
    },
    function("subvector(vector, int4, int4) vector") { a, _ throws(EngineError) in
      let vector = components(a[0])
      let start = Int(a[1].integer) - 1
      let (first, end) = (max(0, start), min(vector.count, start + Int(a[2].integer)))
      return try checked(first < end ? Array(vector[first..<end]) : [])
    },
    function("binary_quantize(vector) bit") { a, _ in
      var bits = BitString(bytes: [], count: 0)
      for component in components(a[0]) { bits.append(component > 0) }
      return .bits(bits)
    },
  ]

  /// Checks the components of an arithmetic result and converts it to a vector value.
  private static func checked(_ result: [Float]) throws(EngineError) -> SQLValue {
    guard result.allSatisfy(\.isFinite) else {
      throw .sql(.numericValueOutOfRange, "value out of range: overflow")
    }
    return try StoredVector(checking: result).value
  }

  private static let arithmetic: [OperatorDefinition] = [
    operation("vector + vector = vector") { a, _ throws(EngineError) in
      let (left, right) = try pair(a)
      return try checked(zip(left, right).map(+))
    },
    operation("vector - vector = vector") { a, _ throws(EngineError) in
      let (left, right) = try pair(a)
      return try checked(zip(left, right).map(-))
    },
    operation("vector * vector = vector") { a, _ throws(EngineError) in
      let (left, right) = try pair(a)
      guard !zip(left, right).contains(where: { $0 * $1 == 0 && $0 != 0 && $1 != 0 }) else {
        throw .sql(.numericValueOutOfRange, "value out of range: underflow")
      }
      return try checked(zip(left, right).map(*))
    },
    operation("vector || vector = vector") { a, _ throws(EngineError) in
      try checked(components(a[0]) + components(a[1]))
    },
  ]

  private static let aggregates: [FunctionDefinition] = ["sum", "avg"].map { name in
    definition(
      "\(name)(vector) vector", isStrict: false, .immutable,
      .aggregate(
        AggregateDefinition(kind: .normal, isStrict: true, emptyResult: .null) {
          _, _, _ throws(EngineError) in StateArray(Total(isAverage: name == "avg"), isStrict: true)
        }))
  }

  /// As in pgvector, `sum` adds in single precision and `avg` in double precision.
  private struct Total: AggregateState {
    let isAverage: Bool
    var sums: [Double] = []
    var count = 0

    mutating func step(_ arguments: [SQLValue], _ context: inout EvaluationContext)
      throws(EngineError)
    {
      let vector = components(arguments[0])
      if count == 0 { sums = vector.map { _ in 0 } }
      if isAverage { _ = try StoredVector.fit(arguments[0].bytes, modifier: Int32(sums.count)) }
      try StoredVector.requireSameSize(sums.count, vector.count)
      sums = zip(sums, vector).map { isAverage ? $0 + Double($1) : Double(Float($0) + $1) }
      count += 1
    }

    func finish(_ context: inout EvaluationContext) throws(EngineError) -> SQLValue {
      count == 0 ? .null : try checked(sums.map { Float(isAverage ? $0 / Double(count) : $0) })
    }
  }
}
