import EngineAPI

/// Procedures that query full-text and vector indexes.
extension GraphProcedure {
  private static func index(
    _ name: GraphValue, _ kind: IndexDefinition.Kind, isForRelationships: Bool, _ store: GraphStore
  ) throws(EngineError) -> Int {
    let text = ValueText.plain(name)
    guard
      let position = store.indexes.firstIndex(where: { $0.definition.name.isSameName(as: text) })
    else {
      throw .procedure(
        "There is no such \(kind.rawValue) schema index: \(text)",
        hint: NearestName.hint(text, among: store.indexes.map(\.definition.name)))
    }
    let definition = store.indexes[position].definition
    guard definition.kind == kind, definition.isForRelationships == isForRelationships else {
      throw .procedure(
        "The index \(text) is a \(definition.kind.rawValue) index of "
          + (definition.isForRelationships ? "relationships" : "nodes"))
    }
    return position
  }

  private static func entity(_ number: UInt32, isForRelationships: Bool) -> GraphValue {
    isForRelationships
      ? .relationship(RelationshipID(number: number)) : .node(NodeID(number: number))
  }

  // Full-text search.

  private static func fulltextQuery(_ isForRelationships: Bool) -> GraphProcedure {
    GraphProcedure(
      name: "db.index.fulltext.query" + (isForRelationships ? "Relationships" : "Nodes"),
      summary: "queries a full-text index, best match first",
      parameters: [.text("indexName"), .text("queryString"), .map("options")],
      columns: [
        isForRelationships ? ("relationship", .relationship) : ("node", .node), ("score", .float),
      ]
    ) { (arguments, frame, emit) throws(EngineError) in
      let position = try index(
        arguments[0], .fulltext, isForRelationships: isForRelationships, frame.store)
      let (skip, limit) = try Options.read(arguments[2], of: "a full-text query") {
        (options) throws(EngineError) in
        try options.refuse("analyzer")
        return (
          try options.integer("skip", in: 0 ... .max) ?? 0,
          try options.integer("limit", in: 0 ... .max) ?? .max
        )
      }
      let text = Array(ValueText.plain(arguments[1]).utf8)
      let query = try FullTextQueryParser.parse(text, frame.context.meter)
      let names = frame.store.indexes[position].definition.keys
      let scores = query.scores(in: frame.store.fullTextIndex(of: position), names)
      let best = scores.sorted { $0.value == $1.value ? $0.key < $1.key : $0.value > $1.value }
      for (found, score) in best.dropFirst(skip).prefix(limit) {
        let row = [entity(found, isForRelationships: isForRelationships), .float(Double(score))]
        guard try emit(row) else { return }
      }
    }
  }

  // Vector search.

  private static func vectorQuery(_ isForRelationships: Bool) -> GraphProcedure {
    GraphProcedure(
      name: "db.index.vector.query" + (isForRelationships ? "Relationships" : "Nodes"),
      summary: "queries a vector index, nearest neighbor first",
      parameters: [
        .text("indexName"), .init("numberOfNearestNeighbours", .integer), .list("query"),
      ],
      columns: [
        isForRelationships ? ("relationship", .relationship) : ("node", .node), ("score", .float),
      ]
    ) { (arguments, frame, emit) throws(EngineError) in
      let position = try index(
        arguments[0], .vector, isForRelationships: isForRelationships, frame.store)
      guard case .integer(let count) = arguments[1], count > 0 else {
        throw .argument("'numberOfNearestNeighbours' must be positive")
      }
      let index = frame.store.indexes[position]
      let query = try Vectors.numbers(arguments[2])
      let dimensions = index.definition.options["vector.dimensions"].flatMap(Int.init)
      guard let query, dimensions == nil || dimensions == query.count else {
        throw .argument(
          "Index query vector has \(query?.count ?? 0) dimensions, but indexed vectors have "
            + "\(dimensions ?? 0).")
      }
      let isEuclidean =
        index.definition.options["vector.similarity_function"]?.lowercased() == "euclidean"
      var found: [(number: UInt32, score: Double)] = []
      var failure: EngineError?
      frame.store.forEachEntity(of: index) { number, properties in
        guard failure == nil, let value = properties.find(index.keys[0]),
          let vector = try? Vectors.numbers(value.pointee.value), vector.count == query.count,
          let score = Vectors.similarity(vector, query, isEuclidean: isEuclidean)
        else { return }
        found.append((number, score))
        do throws(EngineError) { try frame.context.step() } catch { failure = error }
      }
      if let failure { throw failure }
      found.sort { $0.score == $1.score ? $0.number < $1.number : $0.score > $1.score }
      for (number, score) in found.prefix(Int(clamping: count)) {
        let row = [entity(number, isForRelationships: isForRelationships), .float(score)]
        guard try emit(row) else { return }
      }
    }
  }

  private static func settingVector(_ kind: String, _ entity: Parameter) -> GraphProcedure {
    GraphProcedure(
      name: "db.create.set\(kind)VectorProperty", summary: "sets a vector property",
      parameters: [entity, .text("key"), .list("vector")], columns: [], isWriting: true
    ) { (arguments, frame, _) throws(EngineError) in
      guard !arguments[0].isNull, let numbers = try Vectors.numbers(arguments[2]) else {
        throw .argument("'\(arguments[0].isNull ? entity.name : "vector")' must not be null")
      }
      try frame.context.transaction.set(
        frame.store.keys.intern(ValueText.plain(arguments[1])), of: arguments[0],
        to: .list(numbers.map { .float($0) }))
    }
  }

  static let indexProcedures: [GraphProcedure] = [
    fulltextQuery(false), fulltextQuery(true), vectorQuery(false), vectorQuery(true),
    settingVector("Node", .node("node")),
    settingVector("Relationship", .init("relationship", .relationship)),
    GraphProcedure(
      name: "db.index.fulltext.listAvailableAnalyzers", summary: "lists the full-text analyzers",
      columns: [("analyzer", .text), ("description", .text)]
    ) { (_, _, emit) throws(EngineError) in
      for analyzer in FullTextAnalyzer.all {
        guard try emit([.text(analyzer.name), .text(analyzer.summary)]) else { return }
      }
    },
  ]
}

/// Vector conversion and similarity measures.
enum Vectors {
  /// Converts a list to a vector of finite numbers; nil for null.
  static func numbers(_ value: GraphValue) throws(EngineError) -> [Double]? {
    guard let values = try Lists.values(of: value) else { return nil }
    return try values.map { (value) throws(EngineError) in
      guard let number = Arithmetic.number(value), number.isFinite else {
        throw .argument(
          "A vector must contain only finite numbers, not \(ValueText.text(of: value))")
      }
      return number
    }
  }

  /// Similarity normalized to 0...1, as in Neo4j; nil for the cosine of a zero vector.
  static func similarity(_ a: [Double], _ b: [Double], isEuclidean: Bool) -> Double? {
    if isEuclidean {
      return 1 / (1 + zip(a, b).reduce(0) { $0 + ($1.0 - $1.1) * ($1.0 - $1.1) })
    }
    var (product, first, second) = (0.0, 0.0, 0.0)
    for (x, y) in zip(a, b) {
      product += x * y
      first += x * x
      second += y * y
    }
    guard first > 0, second > 0 else { return nil }
    return (1 + product / (first * second).squareRoot()) / 2
  }
}

extension GraphFunction {
  private static func similarity(_ name: String, isEuclidean: Bool) -> GraphFunction {
    .many("vector.similarity." + name, 2...2, .float) { (arguments, _) throws(EngineError) in
      guard let a = try Vectors.numbers(arguments[0]), let b = try Vectors.numbers(arguments[1])
      else { return .null }
      guard a.count == b.count, !a.isEmpty else {
        throw .argument("The supplied vectors do not have the same number of dimensions.")
      }
      guard let score = Vectors.similarity(a, b, isEuclidean: isEuclidean) else {
        throw .argument("A vector of zeros has no direction to compare")
      }
      return .float(score)
    }
  }

  static let vectorFunctions = [
    similarity("cosine", isEuclidean: false), similarity("euclidean", isEuclidean: true),
  ]
}
