import DocumentEngine
import EngineAPI
import Topologies

/// `find`, `aggregate`, `count`, `distinct` and `explain`.
///
/// A query for one shard runs there. Otherwise the shards apply the filter, and the router runs the
/// unchanged command over the documents that they return. Every option therefore has the same
/// effect as on one node. Where possible, the shards also limit, count or group their documents.
extension CommandRouter {
  /// Operators that may give a different result when the router evaluates the filter again.
  private static let volatileOperators = ["$rand", "$sampleRate", "$where", "$function"]

  func read(_ key: ShardKeyPattern) throws(EngineError) -> BSONDocument {
    let query = command["explain"]?.document ?? command.document
    let others = otherCollections(readBy: query)
    let isView = definition(of: namespace)?.options["viewOn"] != nil
    // A view's filter applies to its output, and a self-join needs the whole collection.
    let isFiltered = !isView && !others.contains(namespace)
    let filter = isFiltered ? Self.filter(of: query) : [:]
    let nodes = nodes(for: filter, collation: collation(query["collation"]), key)
    if let reply = try indexStatistics(on: nodes, joining: others) { return reply }
    if nodes.count == 1, others.isEmpty { return try run(on: nodes[0]) }
    if !isView, let reply = try count(on: nodes) { return reply }
    // A plan over the prefiltered documents would report too few examined documents.
    let isExplained = command["explain"]?.isTrue == true
    if !isView, !isExplained, others.isEmpty {
      if let reply = try distinct(on: nodes) { return reply }
      if let reply = try group(on: nodes) { return reply }
    }
    let selection = isFiltered && !isExplained ? selection(filter) : [:]
    var collections = [try gather(namespace, from: nodes, selection)]
    for other in others where other != namespace {
      let shards = transport.shards(of: other, matching: [:], collation: nil)
      collections.append(try gather(other, from: shards, [:]))
    }
    return try command.runLocally(over: collections.compactMap { $0 })
  }

  /// As in MongoDB, `$indexStats` returns one document for each index on each shard.
  /// - Returns: nil for other commands.
  private func indexStatistics(on nodes: [Int], joining others: [Namespace]) throws(EngineError)
    -> BSONDocument?
  {
    guard command.name == "aggregate", command["explain"] == nil,
      let stages = command["pipeline"]?.array, stages.first?.document?.firstName == "$indexStats"
    else { return nil }
    guard others.isEmpty else { throw ShardingErrors.unsupported("a join after $indexStats") }
    let request = command.document.setting("pipeline", [stages[0]])
    let found = try scatter(nodes) { (shard, node) throws(EngineError) -> [BSONDocument] in
      let name =
        transport is ShardExchange ? ReplicaSetConfiguration.name(ofShard: node) : "n\(node + 1)"
      return try shard.fetch(request, in: namespace.database).map {
        $0.setting("shard", .string(name))
      }
    }
    var merge = command
    merge.document = aggregation(of: found.flatMap { $0 }, Array(stages.dropFirst()))
    let results = try merge.documents { () throws(EngineError) in try merge.runLocally() }
    return try command.reply(withCursorOver: results)
  }

  /// A filter that every document read from the command's collection matches.
  private static func filter(of query: BSONDocument) -> BSONDocument {
    let filter: BSONValue? =
      switch query.firstName {
      case "find": query["filter"]
      case "aggregate": query["pipeline"]?.array?.first?.document?["$match"]
      case "count", "distinct": query["query"]
      default: nil
      }
    return filter?.document ?? [:]
  }

  /// The fields of the `find` command that shards run for the router.
  private func selection(_ filter: BSONDocument) -> BSONDocument {
    guard !Self.isVolatile(.document(filter)) else { return [:] }
    var selection: BSONDocument = ["filter": .document(filter)]
    for name in ["collation", "let", "maxTimeMS", "allowDiskUse"] {
      if let value = command[name] { selection.append(name, value) }
    }
    // The first n documents of the result are among the first n of each shard.
    let page = page
    let skip = page["skip"]?.double ?? 0
    guard command["hint"] == nil, let limit = page["limit"]?.integer, limit > 0, skip >= 0,
      let count = Int(exactly: Double(limit) + skip)
    else { return selection }
    var sort = page["sort"]?.document ?? [:]
    // Pages overlap unless the shards use the order in which the router reads.
    if sort.isEmpty, count > 1 {
      guard isReadInIDOrder(filter) else { return selection }
      sort = ["_id": 1]
    }
    guard sort.allSatisfy({ $0.name != "$natural" && $0.value.double?.magnitude == 1 }) else {
      return selection
    }
    return selection.setting("sort", .document(sort)).setting("limit", .integer(count))
  }

  /// The `sort`, `skip` and `limit` of a `find`, or of the stages that start a pipeline.
  private var page: BSONDocument {
    if command.name == "find" { return command.document }
    var (stages, page) = ((command["pipeline"]?.array ?? [])[...], BSONDocument())
    for name in ["match", "sort", "skip", "limit"] {
      guard let value = stages.first?.document?["$" + name] else { continue }
      page.append(name, value)
      stages.removeFirst()
    }
    return page
  }

  /// Whether the router evaluates a filter without a secondary index.
  private func isReadInIDOrder(_ filter: BSONDocument) -> Bool {
    let indexed = (definition(of: namespace)?.indexes ?? []).filter { $0["name"] != "_id_" }
      .flatMap { $0["key"]?.document?.names ?? [] }
    return collation(command["collation"]).isSimpleCollation
      && !filter.names.contains { name in
        name.hasPrefix("$") || indexed.contains { $0.hasPrefix(name) || $0.hasSuffix("$**") }
      }
  }

  private static func isVolatile(_ value: BSONValue) -> Bool {
    value.array?.contains(where: isVolatile) == true
      || value.document?.contains { volatileOperators.contains($0.name) || isVolatile($0.value) }
        == true
  }

  /// Fetches a collection's documents from shards.
  /// - Returns: nil if the collection does not exist.
  private func gather(_ namespace: Namespace, from nodes: [Int], _ selection: BSONDocument)
    throws(EngineError) -> GatheredCollection?
  {
    var collection = definition(of: namespace)
    if collection?.options["viewOn"] != nil || namespace.collection.isEmpty { return collection }
    var find: BSONDocument = ["find": .string(namespace.collection)]
    for (name, value) in selection { find.append(name, value) }
    let found = try scatter(nodes, "documents of \(namespace.collection)") {
      (shard, node) throws(EngineError) in
      let documents = try shard.fetch(find, in: namespace.database)
      transport.noteMoved(documents.count, from: node)
      return documents
    }
    collection?.documents = found.flatMap { $0 }
    return collection
  }

  /// The collections and views that a query reads through joins, unions and views.
  func otherCollections(readBy query: BSONDocument) -> [Namespace] {
    func sources(of definition: BSONDocument, in database: String) -> [Namespace] {
      let qualified = (definition["pipeline"]?.stages ?? []).compactMap {
        name, value -> Namespace? in
        guard name == "$lookup" || name == "$graphLookup",
          let from = value.document?["from"]?.document
        else { return nil }
        return Namespace(database: from["db"]?.text ?? "", collection: from["coll"]?.text ?? "")
      }
      return definition.sourceNames.map { Namespace(database: database, collection: $0) }
        + qualified
    }
    var found: [Namespace] = []
    var pending = [query, definition(of: namespace)?.options ?? [:]].flatMap {
      sources(of: $0, in: namespace.database)
    }
    while let next = pending.popLast() {
      guard !found.contains(next) else { continue }
      found.append(next)
      pending += sources(of: definition(of: next)?.options ?? [:], in: next.database)
    }
    return found
  }

  // MARK: - Counting

  /// Adds up the shards' counts for `count` and for the pipeline of `countDocuments`, and then
  /// applies the skip and the limit. No documents move.
  /// - Returns: nil for other commands, and for invalid options.
  private func count(on nodes: [Int]) throws(EngineError) -> BSONDocument? {
    if command.name == "count" {
      guard let skip = (command["skip"] ?? 0).integer, skip >= 0,
        let limit = (command["limit"] ?? 0).integer, limit >= 0
      else { return nil }
      let replies = try send(command.document.setting("skip", 0).setting("limit", 0), to: nodes)
      let count = max(0, replies.sum(of: "n") - skip)
      return ["n": .integer(limit == 0 ? count : min(count, limit)), "ok": 1.0]
    }
    let group: BSONValue = ["$group": ["_id": 1, "n": ["$sum": 1]]]
    guard command.name == "aggregate", command["explain"] == nil, command["cursor"] != nil,
      let stages = command["pipeline"]?.array, let match = stages.first,
      match.document?.firstName == "$match", stages.last == group
    else { return nil }
    var steps: [(Int) -> Int] = []
    for stage in stages.dropFirst().dropLast() {
      if let skip = stage.document?["$skip"]?.integer, skip >= 0 {
        steps.append { max(0, $0 - skip) }
      } else if let limit = stage.document?["$limit"]?.integer, limit > 0 {
        steps.append { min($0, limit) }
      } else {
        return nil
      }
    }
    let counts = try scatter(nodes) { (shard, _) throws(EngineError) in
      try shard.fetch(command.document.setting("pipeline", [match, group]), in: namespace.database)
    }
    let count = steps.reduce(counts.flatMap { $0 }.sum(of: "n")) { $1($0) }
    return try command.reply(withCursorOver: count == 0 ? [] : [["_id": 1, "n": .integer(count)]])
  }
}

extension [BSONDocument] {
  func sum(of field: String) -> Int { reduce(0) { $0 + ($1[field]?.integer ?? 0) } }
}
