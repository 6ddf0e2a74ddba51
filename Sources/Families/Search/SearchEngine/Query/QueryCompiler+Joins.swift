import EngineAPI

/// Queries for documents by those that belong to them, and by those that they belong to.
///
///     has_child: {answer, "fox"} ─► answers ─► ids of questions ─► questions
extension QueryCompiler {
  private func relations(_ kind: String) throws(SearchFault) -> JoinRelations {
    guard let field = mapping.fields.values.first(where: { $0.type == .join }) else {
      throw queryFault(.illegalArgument("[\(kind)] no join field has been configured"))
    }
    return JoinRelations(field)
  }

  private func check(_ json: JSON, _ kind: String, _ names: String...) throws(SearchFault) {
    try checkExpensive("[joining] queries")
    if json["inner_hits"] != nil { throw .unsupported("[inner_hits] of [\(kind)]") }
    for name in names where json[name] == nil {
      throw .parsing("[\(kind)] requires '\(name)' field")
    }
  }

  private func ignores(_ json: JSON) -> Bool {
    json["ignore_unmapped"]?.bool == true && !mapping.fields.values.contains { $0.type == .join }
  }

  private func typed(_ types: [String], _ relations: JoinRelations) throws(SearchFault) -> Plan {
    try compile(
      ["terms": .object([.init(relations.field.name, .array(types.map { .string($0) }))])],
      boost: 0)
  }

  func hasChild(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try check(json, "has_child", "type", "query")
    if ignores(json) { return .nothing }
    let relations = try relations("has_child")
    let type = json["type"]?.text ?? ""
    guard let parent = relations.parent(of: type) else {
      throw queryFault(
        .illegalArgument(
          "[has_child] join field [\(relations.field.name)] doesn't hold [\(type)] as a child"))
    }
    let mode = json["score_mode"]?.text ?? "none"
    guard let mode = Plan.NestedScore(rawValue: mode) else {
      throw .illegalArgument("No score mode for child query [\(mode)] found")
    }
    let least = try json.count("min_children", 1, from: 0)
    let most = try json.count("max_children", .max, from: 0)
    let query = try compile(json["query"] ?? .null, boost: mode == .none ? 0 : 1)
    let found = try keys(relations.keyField(of: parent), of: query, typed([type], relations))
    var scores: [[UInt8]: Float] = [:]
    for (id, own) in found where own.count >= max(1, least) && own.count <= most {
      let score =
        switch mode {
        case .none: Float(1)
        case .sum: own.reduce(0, +)
        case .average: own.reduce(0, +) / Float(own.count)
        case .min: own.min() ?? 0
        case .max: own.max() ?? 0
        }
      scores[id] = score * boost
    }
    return try documents(scores, relations.keyField(of: parent), typed([parent], relations))
  }

  func hasParent(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try check(json, "has_parent", "parent_type", "query")
    if ignores(json) { return .nothing }
    let relations = try relations("has_parent")
    let type = json["parent_type"]?.text ?? ""
    guard relations.isParent(type) else {
      throw queryFault(
        .illegalArgument(
          "[has_parent] join field [\(relations.field.name)] doesn't hold [\(type)] as a parent"))
    }
    let isScored = json["score"]?.bool ?? false
    let query = try compile(json["query"] ?? .null, boost: isScored ? 1 : 0)
    let found = try keys(relations.keyField(of: type), of: query, typed([type], relations))
    return try documents(
      found.mapValues { (isScored ? $0.first ?? 0 : 1) * boost }, relations.keyField(of: type),
      typed(relations.children(of: type), relations))
  }

  func parentID(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try check(json, "parent_id", "type", "id")
    if ignores(json) { return .nothing }
    let relations = try relations("parent_id")
    let type = json["type"]?.text ?? ""
    guard let parent = relations.parent(of: type) else {
      throw queryFault(
        .illegalArgument(
          "[parent_id] no relation found for child [\(type)]"))
    }
    let key = try term(json["id"] ?? .null, in: relations.keyField(of: parent), boost: boost)
    return .bool(.init(must: [key], filter: [try typed([type], relations)]))
  }

  /// The scores of what a query finds, by the ids that join it to others.
  private func keys(_ name: String, of query: Plan, _ type: Plan) throws(SearchFault)
    -> [[UInt8]: [Float]]
  {
    var found: [[UInt8]: [Float]] = [:]
    for reader in readers {
      guard let column = reader.segment.fields[name], let ordinals = column.ordinals else {
        continue
      }
      let matches = try PlanRunner(reader: reader, budget: context.budget).roots(
        .bool(.init(must: [query], filter: [type])))
      for place in 0..<matches.count {
        for ordinal in ordinals[matches.documents[place]] {
          found[Array(column.terms[Int(ordinal)]), default: []].append(matches.score(at: place))
        }
      }
    }
    return found
  }

  /// The documents of some kind that some ids join.
  private func documents(_ scores: [[UInt8]: Float], _ name: String, _ type: Plan)
    throws(SearchFault) -> Plan
  {
    var matches: [Int: Matches] = [:]
    for reader in readers {
      guard let column = reader.segment.fields[name], let ordinals = column.ordinals else {
        continue
      }
      let meant = try PlanRunner(reader: reader, budget: context.budget).roots(type)
      let own = meant.documents.compactMap { document in
        ordinals[document].lazy.compactMap { scores[Array(column.terms[Int($0)])] }.first.map {
          (document, $0)
        }
      }
      matches[reader.segment.number] = Matches(own.map(\.0), scores: own.map(\.1))
    }
    return .known(matches)
  }
}
