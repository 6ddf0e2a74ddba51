import EngineAPI

/// A GDS algorithm, from which one procedure per execution mode is generated.
///
/// `stream` returns the rows, `stats` only summarizes them, `mutate` stores them in the named
/// graph, and `write` stores them in the database.
///
/// **Source:** Neo4j Graph Data Science manual, "Running algorithms".
struct AlgorithmProcedure: Sendable {
  /// The kind of result row.
  enum Output: Sendable {
    /// A node's ID and its value.
    case nodes
    /// The IDs of two nodes and their value.
    case pairs
    /// Paths are only streamed.
    case paths
  }

  struct Result {
    var rows: [[GraphValue]]
    /// Summary values, keyed by the column names in ``statistics``.
    var statistics: () -> GraphMap = { [:] }
    /// The column that `mutate` and `write` store; by default the one after the IDs.
    var storedColumn: Int?
  }

  typealias Computation = (ProjectedGraph, QueryContext) throws(EngineError) -> Result

  private enum Mode: String, CaseIterable {
    case stream, stats, mutate, write

    var summary: String {
      switch self {
      case .stream: ""
      case .stats: "; returns statistics"
      case .mutate: "; stores the result in the projected graph"
      case .write: "; stores the result in the database"
      }
    }
  }

  /// The configuration keys that all algorithms share.
  private struct Settings {
    var labels: [String]
    var types: [String]
    var weight: String?
    var sizeMin = 0
    var property = ""
    var type = ""
  }

  var name: String
  var summary: String
  var output = Output.nodes
  var columns: [GraphProcedure.Column]
  var statistics: [GraphProcedure.Column] = []
  var acceptsWeights = true
  /// The configuration key that excludes small communities from `stream` and `write`.
  var sizeKey: String?
  /// Reads the algorithm's own configuration keys.
  var configure: @Sendable (Options) throws(EngineError) -> Computation

  var procedures: [GraphProcedure] {
    (output == .paths ? [.stream] : Mode.allCases).flatMap { [procedure($0), estimate($0)] }
  }

  private func prepare(_ mode: Mode, _ arguments: [GraphValue], _ context: QueryContext)
    throws(EngineError) -> (ProjectedGraph, Settings, Computation)
  {
    let projection = try context.projections.graph(named: arguments[0])
    let (settings, computation) = try Options.readGDS(arguments[1], of: "gds.\(name).\(mode)") {
      (options) throws(EngineError) in (try self.settings(mode, options), try configure(options))
    }
    try context.charge(projection.nodes.count * 160 + projection.relationshipCount * 64)
    let graph = try ProjectedGraph(
      projection, labels: settings.labels, types: settings.types, weight: settings.weight)
    return (graph, settings, computation)
  }

  private func settings(_ mode: Mode, _ options: Options) throws(EngineError) -> Settings {
    var settings = Settings(
      labels: try options.texts("nodeLabels") ?? ["*"],
      types: try options.texts("relationshipTypes") ?? ["*"],
      weight: acceptsWeights ? try options.text("relationshipWeightProperty") : nil)
    if let sizeKey, mode == .stream || mode == .write {
      settings.sizeMin = try options.integer(sizeKey, in: 0 ... .max) ?? 0
    }
    if mode == .write { try options.acceptWithoutEffect("writeConcurrency", as: .integer) }
    guard mode == .mutate || mode == .write else { return settings }
    settings.property = try options.required("\(mode)Property", options.text)
    if output == .pairs {
      settings.type = try options.required("\(mode)RelationshipType", options.text)
    }
    return settings
  }

  private func procedure(_ mode: Mode) -> GraphProcedure {
    var counters = ["preProcessingMillis", "computeMillis", "postProcessingMillis"]
    let written = output == .pairs ? "relationshipsWritten" : "nodePropertiesWritten"
    if mode != .stats { counters += ["\(mode)Millis", written] }
    let summaryColumns = statistics + counters.map { ($0, .integer) } + [("configuration", .map)]
    return GraphProcedure(
      name: "gds.\(name).\(mode)", summary: summary + mode.summary,
      parameters: [.text("graphName"), .map("configuration")],
      columns: mode == .stream ? columns : summaryColumns, isWriting: mode == .write
    ) { (arguments, frame, emit) throws(EngineError) in
      var (durations, start) = (GraphMap(), frame.context.elapsedMilliseconds)
      func endPhase(_ name: String) {
        let now = frame.context.elapsedMilliseconds
        durations.set(name + "Millis", .integer(now - start))
        start = now
      }
      let (graph, settings, computation) = try prepare(mode, arguments, frame.context)
      endPhase("preProcessing")
      var result = try computation(graph, frame.context)
      endPhase("compute")
      if settings.sizeMin > 1 {
        let sizes = result.rows.reduce(into: [[UInt8]: Int]()) { $0[$1[1].key, default: 0] += 1 }
        result.rows.removeAll { sizes[$0[1].key, default: 0] < settings.sizeMin }
      }
      switch mode {
      case .stream:
        for row in result.rows { guard try emit(row) else { break } }
        return
      case .stats: break
      case .mutate: try mutate(arguments[0], with: result, settings, frame.context.projections)
      case .write: try write(result, settings, frame.context)
      }
      endPhase("\(mode)")
      var values = result.statistics()
      endPhase("postProcessing")
      values.set(written, .count(result.rows.count))
      values.set("configuration", arguments[1])
      _ = try emit(summaryColumns.map { values[$0.name] ?? durations[$0.name] ?? .null })
    }
  }

  /// The estimate is Loupe's own: the memory that the graph occupies while an algorithm reads it.
  private func estimate(_ mode: Mode) -> GraphProcedure {
    GraphProcedure(
      name: "gds.\(name).\(mode).estimate", summary: "estimates the memory required",
      parameters: [.text("graphName"), .map("configuration")],
      columns: [
        ("requiredMemory", .text), ("nodeCount", .integer), ("relationshipCount", .integer),
        ("bytesMin", .integer), ("bytesMax", .integer),
      ]
    ) { (arguments, frame, emit) throws(EngineError) in
      let (graph, _, _) = try prepare(mode, arguments, frame.context)
      let sizeBytes = graph.count * 48 + graph.neighbors.count * 12
      _ = try emit([
        .text("\(max(1, sizeBytes >> 10)) KiB"), .count(graph.count), .count(graph.neighbors.count),
        .count(sizeBytes), .count(sizeBytes),
      ])
    }
  }

  private func mutate(
    _ name: GraphValue, with result: Result, _ settings: Settings, _ catalog: Projections
  ) throws(EngineError) {
    var graph = try catalog.graph(named: name)
    func index(_ id: GraphValue) -> Int { graph.nodes.index(of: id) ?? 0 }
    if output == .pairs {
      guard !graph.relationships.contains(where: { $0.type == settings.type }) else {
        throw .procedure(
          "Relationship type `\(settings.type)` already exists in the in-memory graph.")
      }
      let set = GraphProjection.RelationshipSet(
        type: settings.type, links: result.rows.map { (Int32(index($0[0])), Int32(index($0[1]))) },
        properties: [(settings.property, result.rows.map { Arithmetic.number($0[2]) ?? .nan })])
      graph.relationships.append(set)
    } else {
      guard !graph.properties.contains(where: { $0.name.isSameName(as: settings.property) }) else {
        throw .procedure(
          "Node property `\(settings.property)` already exists in the in-memory graph.")
      }
      var values = graph.nodes.map { _ in GraphValue.null }
      for row in result.rows { values[index(row[0])] = row[result.storedColumn ?? 1] }
      graph.properties.append((settings.property, values))
    }
    graph.origin = nil
    catalog[ValueText.plain(name)] = graph
  }

  private func write(_ result: Result, _ settings: Settings, _ context: QueryContext)
    throws(EngineError)
  {
    let key = context.store.keys.intern(settings.property)
    for row in result.rows {
      try context.step()
      let nodes = try GraphProcedure.nodes(
        namedBy: .list(Array(row.prefix(output == .pairs ? 2 : 1))))
      if output == .pairs {
        _ = try context.transaction.createRelationship(
          context.store.types.intern(settings.type), from: nodes[0], to: nodes[1],
          properties: [Property(key: key, value: row[2])])
      } else {
        try context.transaction.set(key, of: .node(nodes[0]), to: row[result.storedColumn ?? 1])
      }
    }
  }

  /// The minimum, maximum, mean and percentiles of some values.
  static func distribution(of numbers: [Double], as value: (Double) -> GraphValue = { .float($0) })
    -> GraphValue
  {
    let sorted = numbers.filter { !$0.isNaN }.sorted()
    guard let first = sorted.first, let last = sorted.last else { return .map([:]) }
    var map: GraphMap = [
      "min": value(first), "max": value(last),
      "mean": .float(sorted.reduce(0, +) / Double(sorted.count)),
    ]
    for permille in [10, 50, 100, 250, 500, 750, 900, 950, 990, 999] {
      let name = "p\(permille % 10 == 0 ? permille / 10 : permille)"
      map.set(name, value(sorted[(sorted.count * permille + 999) / 1000 - 1]))
    }
    return .map(map)
  }
}

extension GraphProcedure {
  static let algorithmProcedures =
    (AlgorithmProcedure.centralities + AlgorithmProcedure.communities + AlgorithmProcedure.paths)
    .flatMap(\.procedures)
}

extension ProjectedGraph {
  func id(of node: Int) -> GraphValue { .integer(Int64(nodes[node].number)) }

  /// Each node's ID with its value.
  func rows(_ values: [GraphValue]) -> [[GraphValue]] {
    values.enumerated().map { [id(of: $0), $1] }
  }
}
