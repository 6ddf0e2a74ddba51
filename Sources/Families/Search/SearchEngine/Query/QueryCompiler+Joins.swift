import EngineAPI

/// Parent-child queries: `has_child`, `has_parent` and `parent_id`.
///
///     has_child: {answer, "fox"} ─► answers ─► ids of questions ─► questions
extension QueryCompiler {
  /// - Returns: nil if the index has no join field and `ignore_unmapped` is set.
  private func relations(_ kind: String, _ options: Options) throws(SearchError) -> JoinRelations? {
    try checkExpensive("[joining] queries")
    let ignoresUnmapped = try options.flag("ignore_unmapped") ?? false
    guard let field = mapping.fields.values.first(where: { $0.type == .join }) else {
      if ignoresUnmapped { return nil }
      throw shardError("[\(kind)] no join field has been configured")
    }
    return JoinRelations(field)
  }

  /// The plan for a relation name that the join field does not define.
  private func unmapped(_ options: Options, _ reason: String) throws(SearchError) -> Plan {
    guard try options.flag("ignore_unmapped") == true else { throw shardError(reason) }
    return .nothing
  }

  private func typed(_ types: [String], _ relations: JoinRelations) throws(SearchError) -> Plan {
    try withoutHighlights { () throws(SearchError) in
      try compile(
        ["terms": .object([.init(relations.field.name, .array(types.map { .string($0) }))])])
    }
  }

  /// The documents of one type that match the inner query.
  private func joined(
    _ query: JSON, type: String, keyField: String, _ request: InnerHitsRequest?,
    _ relations: JoinRelations
  ) throws(SearchError) -> Plan {
    try withoutHighlights { () throws(SearchError) in
      try withInnerHits(request, named: type, .joined(keyField: keyField)) {
        () throws(SearchError) in
        .bool(.init(must: [try compile(query)], filter: [try typed([type], relations)]))
      }
    }
  }

  func hasChild(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let (type, query) = (try options.requiredText("type"), try options.required("query"))
    let mode = try options.choice("score_mode", Plan.NestedScore.self) ?? Plan.NestedScore.none
    let least = try options.int("min_children", from: 0) ?? 1
    let most = try options.int("max_children", from: 0) ?? .max
    let request = try InnerHitsRequest(options.object("inner_hits"), context)
    guard let relations = try relations("has_child", options) else { return .nothing }
    guard let parent = relations.parent(of: type) else {
      return try unmapped(
        options,
        "[has_child] join field [\(relations.field.name)] doesn't hold [\(type)] as a child")
    }
    let key = relations.keyField(of: parent)
    let found = try keys(key, of: try joined(query, type: type, keyField: key, request, relations))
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
    return try documents(scores, key, typed([parent], relations))
  }

  func hasParent(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let (type, query) = (try options.requiredText("parent_type"), try options.required("query"))
    let isScored = try options.flag("score") ?? false
    let request = try InnerHitsRequest(options.object("inner_hits"), context)
    guard let relations = try relations("has_parent", options) else { return .nothing }
    guard relations.isParent(type) else {
      return try unmapped(
        options,
        "[has_parent] join field [\(relations.field.name)] doesn't hold [\(type)] as a parent")
    }
    let key = relations.keyField(of: type)
    let found = try keys(key, of: try joined(query, type: type, keyField: key, request, relations))
    return try documents(
      found.mapValues { (isScored ? $0.first ?? 0 : 1) * boost }, key,
      typed(relations.children(of: type), relations))
  }

  func parentID(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let (type, id) = (try options.requiredText("type"), try options.requiredText("id"))
    guard let relations = try relations("parent_id", options) else { return .nothing }
    guard let parent = relations.parent(of: type) else {
      return try unmapped(options, "[parent_id] no relation found for child [\(type)]")
    }
    let key = try term(.string(id), in: relations.keyField(of: parent), boost: boost)
    return .bool(.init(must: [key], filter: [try typed([type], relations)]))
  }

  /// The scores of a query's matches, grouped by join key.
  private func keys(_ name: String, of query: Plan) throws(SearchError)
    -> [[UInt8]: [Float]]
  {
    var found: [[UInt8]: [Float]] = [:]
    for reader in readers {
      guard let column = reader.segment.fields[name], let ordinals = column.ordinals else {
        continue
      }
      let matches = try PlanRunner(reader: reader, budget: context.budget).roots(query)
      for position in 0..<matches.count {
        for ordinal in ordinals[matches.documents[position]] {
          found[Array(column.terms[Int(ordinal)]), default: []].append(matches.score(at: position))
        }
      }
    }
    return found
  }

  /// The documents of a type whose join keys are in `scores`, with those scores.
  private func documents(_ scores: [[UInt8]: Float], _ name: String, _ type: Plan)
    throws(SearchError) -> Plan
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
    return .precomputed(matches)
  }
}
