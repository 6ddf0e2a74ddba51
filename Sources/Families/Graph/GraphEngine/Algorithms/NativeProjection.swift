import EngineAPI

/// The arguments of `gds.graph.project`, which specify the data to copy from the database.
///
/// **Source:** Neo4j Graph Data Science manual, "Native projection".
struct NativeProjection {
  private enum Aggregation: String, CaseIterable {
    case inherited = "DEFAULT"
    case none = "NONE"
    case single = "SINGLE"
    case count = "COUNT"
    case min = "MIN"
    case max = "MAX"
    case sum = "SUM"
  }

  private struct PropertyMapping {
    var name: String
    var source: String
    var defaultValue: GraphValue?
    var aggregation = Aggregation.inherited
  }

  /// A label or a relationship type.
  private struct Mapping {
    var name: String
    /// The label or type in the database; `*` for all.
    var source: String
    var properties: [PropertyMapping]
    var orientation = ProjectedGraph.Orientation.natural
    var aggregation = Aggregation.inherited
  }

  private static let owner = "gds.graph.project"

  private let labels: [Mapping]
  private let types: [Mapping]
  private let validatesRelationships: Bool

  init(nodes: GraphValue, relationships: GraphValue, _ configuration: GraphValue)
    throws(EngineError)
  {
    (labels, types, validatesRelationships) = try Options.readGDS(configuration, of: Self.owner) {
      (options) throws(EngineError) in
      try options.acceptWithoutEffect("readConcurrency", as: .integer)
      let own = try Self.properties(options.value("nodeProperties"), aggregates: false)
      let shared = try Self.properties(options.value("relationshipProperties"), aggregates: true)
      return (
        try Self.mappings(nodes, key: "label", own),
        try Self.mappings(relationships, key: "type", shared),
        try options.boolean("validateRelationships") ?? false
      )
    }
  }

  /// Reads `'A'`, `['A', 'B']` or `{A: {…}, B: 'Source'}`.
  /// - Parameter key: the option that a string sets when it is given instead of an inner map.
  private static func entries<Entry>(
    _ value: GraphValue?, key: String, _ read: (String, Options) throws(EngineError) -> Entry
  ) throws(EngineError) -> [Entry] {
    var entries: [GraphMap.Entry] = []
    let items = if case .list(let items)? = value { items } else { value.map { [$0] } ?? [] }
    for item in items {
      switch item {
      case .text: entries.append(.init(name: ValueText.plain(item), value: .null))
      case .map(let map): entries += map.entries
      default:
        throw .type("Cannot construct a \(key) projection out of \(item.typeNameWithArticle)")
      }
    }
    return try entries.map { (entry) throws(EngineError) in
      let value = Options.text(entry.value) == nil ? entry.value : .map([key: entry.value])
      return try Options.read(value, of: owner, ignoringCase: true) {
        (options) throws(EngineError) in try read(entry.name, options)
      }
    }
  }

  private static func properties(_ value: GraphValue?, aggregates: Bool) throws(EngineError)
    -> [PropertyMapping]
  {
    try entries(value, key: "property") { (name, options) throws(EngineError) in
      PropertyMapping(
        name: name, source: try options.text("property") ?? name,
        defaultValue: options.value("defaultValue"),
        aggregation: (aggregates ? try options.choice("aggregation", of: Aggregation.self) : nil)
          ?? .inherited)
    }
  }

  private static func mappings(_ value: GraphValue, key: String, _ shared: [PropertyMapping])
    throws(EngineError) -> [Mapping]
  {
    let mappings = try entries(value, key: key) { (name, options) throws(EngineError) in
      var mapping = Mapping(
        name: name == "*" ? "__ALL__" : name, source: try options.text(key) ?? name,
        properties: try properties(options.value("properties"), aggregates: key == "type") + shared)
      guard key == "type" else { return mapping }
      mapping.orientation =
        try options.choice("orientation", of: ProjectedGraph.Orientation.self) ?? .natural
      mapping.aggregation = try options.choice("aggregation", of: Aggregation.self) ?? .inherited
      try options.acceptWithoutEffect("indexInverse", as: .boolean)
      return mapping
    }
    guard !mappings.isEmpty, Set(mappings.map(\.name)).count == mappings.count else {
      throw .argument("A projection needs at least one \(key), and each \(key) only once")
    }
    return mappings
  }

  /// The node and relationship projections in their expanded form.
  var description: [GraphValue] {
    [(labels, "label"), (types, "type")].map { mappings, key in
      var all = GraphMap()
      for mapping in mappings {
        var properties = GraphMap()
        for property in mapping.properties {
          properties.set(
            property.name,
            .map([
              "property": .text(property.source), "defaultValue": property.defaultValue ?? .null,
            ]))
        }
        var map: GraphMap = [key: .text(mapping.source), "properties": .map(properties)]
        if key == "type" {
          map.set("orientation", .text(mapping.orientation.rawValue))
          map.set("aggregation", .text(mapping.aggregation.rawValue))
        }
        all.set(mapping.name, .map(map))
      }
      return .map(all)
    }
  }

  // MARK: - Loading

  func load(_ context: QueryContext) throws(EngineError) -> GraphProjection {
    let store = context.store
    let numbers = try labels.map { (label) throws(EngineError) in
      try Self.number(of: label.source, in: store.labels, "node projection, one or more labels")
    }
    var graph = GraphProjection()
    try context.charge(store.nextNode * 4 + store.nodeCount * 28)
    var indexes = [Int32](repeating: -1, count: store.nextNode)
    for number in store.nodeNumbers.lazy.map({ UInt32($0) }) {
      guard numbers.contains(where: { $0.map { store.hasLabel($0, number) } ?? true }) else {
        continue
      }
      indexes[Int(number)] = Int32(graph.nodes.count)
      graph.nodes.append(NodeID(number: number))
    }
    for (label, number) in zip(labels, numbers) {
      let members = graph.nodes.map { node in number.map { store.hasLabel($0, node.number) } ?? true
      }
      graph.labels.append(.init(name: label.name, members: members))
      for property in label.properties { try load(property, of: members, into: &graph, context) }
    }
    for type in types { graph.relationships.append(try load(type, indexes, context)) }
    return graph
  }

  /// - Returns: nil for `*`.
  private static func number(of name: String, in names: NameTable, _ what: String)
    throws(EngineError) -> UInt32?
  {
    guard name != "*" else { return nil }
    guard names.isKnown(name) else {
      throw .procedure(
        "Invalid \(what) not found: '\(name)'", hint: NearestName.hint(name, among: names.names))
    }
    return names.number(of: name)
  }

  private func load(
    _ property: PropertyMapping, of members: [Bool], into graph: inout GraphProjection,
    _ context: QueryContext
  ) throws(EngineError) {
    let store = context.store
    let key = try Self.number(of: property.source, in: store.keys, "node projection, properties")
    try context.charge(members.count * GraphValue.strideBytes)
    let offset =
      graph.properties.firstIndex { $0.name.isSameName(as: property.name) }
      ?? graph.properties.count
    if offset == graph.properties.count {
      graph.properties.append((property.name, members.map { _ in .null }))
    }
    for (index, node) in graph.nodes.enumerated() where members[index] {
      let stored = store.value(of: key ?? .max, node)
      let value = stored.isNull ? property.defaultValue ?? .null : stored
      let parts = if case .list(let parts) = value { parts } else { [value] }
      guard value.isNull || parts.allSatisfy({ Arithmetic.number($0) != nil }) else {
        throw .procedure("Loading of values of type \(value.typeName) is currently not supported")
      }
      graph.properties[offset].values[index] = value
    }
  }

  private func load(_ type: Mapping, _ indexes: [Int32], _ context: QueryContext)
    throws(EngineError) -> GraphProjection.RelationshipSet
  {
    let store = context.store
    let wanted = try Self.number(
      of: type.source, in: store.types, "relationship projection, one or more relationship types")
    var set = GraphProjection.RelationshipSet(
      type: type.name, isUndirected: type.orientation == .undirected)
    var ids: [RelationshipID] = []
    try context.charge(store.relationshipCount * (48 + 16 * type.properties.count))
    for number in store.relationshipNumbers {
      let link = store.relationships[number]
      guard wanted == nil || link.type == wanted else { continue }
      let (start, end) = (indexes[Int(link.start)], indexes[Int(link.end)])
      guard start >= 0, end >= 0 else {
        guard validatesRelationships else { continue }
        throw .procedure(
          "Failed to load a relationship because its \(start < 0 ? "source" : "target")-node with "
            + "id \(start < 0 ? link.start : link.end) is not part of the node projection.")
      }
      if type.orientation != .reverse { set.links.append((start, end)) }
      if type.orientation != .natural { set.links.append((end, start)) }
      while ids.count < set.links.count { ids.append(RelationshipID(number: UInt32(number))) }
    }
    for property in type.properties {
      set.properties.append((property.name, try values(of: property, ids, store)))
    }
    return try Self.aggregated(set, type)
  }

  private func values(of property: PropertyMapping, _ ids: [RelationshipID], _ store: GraphStore)
    throws(EngineError) -> [Double]
  {
    let key = try Self.number(
      of: property.source, in: store.keys, "relationship projection, properties")
    return try ids.map { (id) throws(EngineError) in
      guard let key else { return 1 }
      let stored = store.value(of: key, id)
      let value = stored.isNull ? property.defaultValue ?? .float(.nan) : stored
      guard let number = Arithmetic.number(value) else {
        throw .procedure(
          "Unsupported type [\(value.typeName)] of the property `\(property.source)`")
      }
      return number
    }
  }

  /// Merges parallel relationships if the mapping specifies an aggregation.
  private static func aggregated(_ set: GraphProjection.RelationshipSet, _ type: Mapping)
    throws(EngineError) -> GraphProjection.RelationshipSet
  {
    let rules = type.properties.map {
      $0.aggregation == .inherited ? type.aggregation : $0.aggregation
    }
    let merges = (rules.isEmpty ? [type.aggregation] : rules).map {
      $0 != .inherited && $0 != .none
    }
    guard merges.contains(true) else { return set }
    guard !merges.contains(false) else {
      throw .argument(
        "Conflicting relationship property aggregations, it is not possible to combine `NONE` "
          + "with aggregations.")
    }
    var result = set
    result.links = []
    var groups: [Int64: Int] = [:]
    let targets = set.links.map { link in
      let group = groups[Int64(link.start) << 32 | Int64(link.end), default: result.links.count]
      if group == result.links.count {
        groups[Int64(link.start) << 32 | Int64(link.end)] = group
        result.links.append(link)
      }
      return group
    }
    for (offset, rule) in rules.enumerated() {
      var merged: [Double] = []
      for (group, given) in zip(targets, set.properties[offset].values) {
        let value = rule != .count ? given : given.isNaN ? 0 : 1
        guard group < merged.count else {
          merged.append(value)
          continue
        }
        switch rule {
        case .min: merged[group] = Double.minimum(merged[group], value)
        case .max: merged[group] = Double.maximum(merged[group], value)
        case .sum, .count: merged[group] += value
        case .single, .none, .inherited: break
        }
      }
      result.properties[offset].values = merged
    }
    return result
  }
}

extension Options {
  /// Reads a GDS configuration, whose keys are case-insensitive.
  static func readGDS<Result>(
    _ value: GraphValue, of owner: String, _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    try read(value, of: owner, ignoringCase: true) { (options) throws(EngineError) in
      try options.acceptWithoutEffect("concurrency", as: .integer)
      try options.acceptWithoutEffect("jobId", as: .text)
      try options.acceptWithoutEffect("logProgress", "sudo", as: .boolean)
      return try body(options)
    }
  }
}
