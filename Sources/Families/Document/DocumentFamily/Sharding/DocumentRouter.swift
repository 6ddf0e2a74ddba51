import Cluster
import Core

/// doc over several shards, as mongos does it: each collection is spread by a field, or by `_id`.
///
/// A statement is one call on a collection. What names the key goes to one shard; a query that does
/// not is run over the documents of all shards, brought together for it. Changes of several shards
/// are not made as one, as with MongoDB without a transaction.
///
/// **Source:** MongoDB 6.0's documentation, "Sharding".
final class DocumentRouter: ShardRouter {
  /// What a method does, as far as shards are concerned.
  enum Kind {
    case insertion, reading, counting
    /// Of as many documents as there are, or of one.
    case change(isSingle: Bool)
    case definition
  }

  static let kinds: [String: Kind] = [
    "insertOne": .insertion, "insertMany": .insertion, "insert": .insertion,
    "find": .reading, "findOne": .reading, "aggregate": .reading, "distinct": .reading,
    "getIndexes": .definition, "stats": .definition,
    "countDocuments": .counting, "count": .counting, "estimatedDocumentCount": .counting,
    "updateMany": .change(isSingle: false), "deleteMany": .change(isSingle: false),
    "remove": .change(isSingle: false), "updateOne": .change(isSingle: true),
    "replaceOne": .change(isSingle: true), "deleteOne": .change(isSingle: true),
    "findOneAndUpdate": .change(isSingle: true), "findOneAndReplace": .change(isSingle: true),
    "findOneAndDelete": .change(isSingle: true),
    "createIndex": .definition, "createIndexes": .definition, "dropIndex": .definition,
    "dropIndexes": .definition, "drop": .definition,
  ]

  private let keys: [Sharding.Column]
  /// Databases in which documents were brought together for the last query of a client: what
  /// follows its first documents is there.
  var gathered: [String: (engine: any Engine, session: any Session)] = [:]

  init(by keys: [Sharding.Column]) { self.keys = keys }

  /// So variables are the same in all shells.
  var hasEqualSeeds: Bool { true }

  func key(of collection: String) -> String {
    (keys.first { $0.table == collection } ?? keys.first { $0.table == nil })?.name ?? "_id"
  }

  // Statements.

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome
  {
    let text = statement.text ?? []
    let first = statement.words.first ?? ""
    if first == "it", let last = gathered[client.name] {
      return try statement.run(in: last.session)
    }
    gathered[client.name] = nil
    if first == "use" {
      let outcome = try runEverywhere(statement, client, cluster)[0]
      client.note(setting: statement, of: first)
      return outcome
    }
    if first == "show" { return try joined(try runEverywhere(statement, client, cluster)) }
    guard let call = DocumentCall(text) else {
      return try runScript(statement, text, client, cluster)
    }
    guard let kind = Self.kinds[call.method] else {
      throw Self.refused("db.\(call.collection).\(call.method)() is not there yet over shards")
    }
    let arguments = try arguments(of: call, client, cluster)
    let key = key(of: call.collection)
    switch kind {
    case .insertion: return try insert(call, arguments, key, client, cluster)
    case .definition:
      try checkIndex(arguments, call, key)
      return try runEverywhere(statement, client, cluster)[0]
    case .reading, .counting, .change: break
    }
    let filter =
      call.method == "aggregate"
      ? arguments.first?.elements.first?["$match"] ?? .object([])
      : call.method == "distinct"
        ? arguments.dropFirst().first ?? .object([])
        : arguments.first ?? .object([])
    if call.method == "aggregate", let stages = arguments.first?.elements,
      stages.contains(where: { $0["$out"] != nil || $0["$merge"] != nil })
    {
      throw Self.refused("an aggregation that writes is not there yet over shards")
    }
    let nodes = nodes(for: filter, key, cluster, client)
    if case .change(let isSingle) = kind {
      let change = DocumentChange(call, arguments, by: key, isSingle: isSingle)
      try change.check(nodeCount: nodes.count)
      return try run(change, statement, at: nodes, client, cluster)
    }
    if nodes.count == 1, !(call.method == "aggregate" && readsOthers(arguments)) {
      return try runEverywhere(statement, client, cluster, at: nodes)[0]
    }
    if case .counting = kind {
      return try summed(try runEverywhere(statement, client, cluster, at: nodes))
    }
    return try gather(call, arguments, filter, statement, client, cluster)
  }

  static func refused(_ message: String) -> EngineError {
    EngineError(
      "unsupported", .unsupported, message,
      hint: "`\\topology doc standalone` has all documents in one database, as they were before.")
  }

  /// A script that asks no collection is run in all shells, which have the same variables.
  private func runScript(
    _ statement: ClientStatement, _ text: [UInt8], _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    let words = ScriptScanner.words(of: text)
    guard words.isDisjoint(with: ["db", "sh", "rs", "Mongo", "connect"]) else {
      throw Self.refused(
        "over shards a statement is one call on a collection, as db.orders.find({customer: 7})")
    }
    let outcome = try runEverywhere(statement, client, cluster)[0]
    // It may have set a variable.
    if text.contains(UInt8(ascii: "=")) || words.contains("function") {
      client.note(setting: statement)
    }
    return outcome
  }

  func runEverywhere(
    _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine,
    at nodes: [Int]? = nil
  ) throws(EngineError) -> [Outcome] {
    if client.route.reason.isEmpty { client.route.reason = "it is for all shards" }
    let home = try cluster.running(at: try cluster.home())
    let moment = (home.clock.nowMilliseconds, cluster.nextSeed())
    let isSame = nodes == nil
    let answers = cluster.ask(nodes ?? cluster.serving, statement.label, for: client) {
      (node) throws(EngineError) -> Outcome in
      // What shards make up for themselves, as an `_id`, no two may have.
      try cluster.running(at: node).engine.reseed(isSame ? moment.1 : cluster.nextSeed())
      return try cluster.run(statement, at: node, for: client, at: isSame ? moment : nil)
    }
    return try cluster.results(answers)
  }

  // Arguments.

  /// What the arguments of a call are, worked out by a shard's shell.
  private func arguments(of call: DocumentCall, _ client: ShardClient, _ cluster: ShardedEngine)
    throws(EngineError) -> [JSON]
  {
    let script = "EJSON.stringify([\(call.arguments)], {relaxed: false})"
    let session = try cluster.session(of: client, at: try cluster.home())
    return try session.json(script).elements
  }

  private func readsOthers(_ arguments: [JSON]) -> Bool {
    !(arguments.first.map { DocumentFilter.otherCollections(in: $0) } ?? []).isEmpty
  }

  /// The shards that may have what a filter finds.
  private func nodes(
    for filter: JSON, _ key: String, _ cluster: ShardedEngine, _ client: ShardClient
  ) -> [Int] {
    guard let keys = DocumentFilter.keys(in: filter, at: key), !keys.isEmpty else {
      client.route.reason = "the filter does not name '\(key)', so all shards are asked"
      return cluster.serving
    }
    var found = NodeSet()
    for value in keys {
      let node = cluster.map.shard(of: value)
      cluster.load.note(value, at: cluster.map.point(of: value), on: node)
      found.insert(node)
      client.route.reason = "\(key): \(value.words) is on n\(node + 1)"
    }
    return found.nodes
  }

  private func checkIndex(_ arguments: [JSON], _ call: DocumentCall, _ key: String)
    throws(EngineError)
  {
    guard call.method == "createIndex", arguments.count > 1, arguments[1]["unique"] == .bool(true),
      arguments[0][key] == nil
    else { return }
    throw EngineError(
      "CannotCreateIndex", .unsupported,
      "cannot create unique index over \(arguments[0].serialized()) with shard key pattern "
        + "{ \(key): 1 }",
      hint: "No shard sees the documents of the others: the sharding key has to be a part of it.")
  }

  // Insertions.

  private func insert(
    _ call: DocumentCall, _ arguments: [JSON], _ key: String, _ client: ShardClient,
    _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    guard let first = arguments.first else { throw Self.refused("there is nothing to insert") }
    let isList = if case .array = first { true } else { false }
    let session = try cluster.session(of: client, at: try cluster.home())
    var (parts, identifiers) = ([Int: [JSON]](), [JSON]())
    for document in isList ? first.elements : [first] {
      guard case .object(var members) = document else {
        throw Self.refused("only documents can be inserted")
      }
      if document["_id"] == nil {
        // The driver makes it, so that it knows where the document belongs.
        let identifier = try session.json("EJSON.stringify(new ObjectId(), {relaxed: false})")
        members.insert(JSON.Member("_id", identifier), at: 0)
      }
      let whole = JSON.object(members)
      let value = try DocumentFilter.ownKey(of: whole, at: key)
      let node = cluster.map.shard(of: value)
      cluster.load.note(value, at: cluster.map.point(of: value), on: node)
      client.route.reason = "\(key): \(value.words) belongs to n\(node + 1)"
      identifiers.append(whole["_id"] ?? .null)
      parts[node, default: []].append(whole)
    }
    // Each shard has each collection, be it empty: so a list of them is the same everywhere.
    for node in cluster.serving where cluster.shards[node].running != nil {
      let (other, name) = (
        try cluster.session(of: client, at: node), JSON.string(call.collection).serialized()
      )
      _ = try other.execute(
        "if (!db.getCollectionNames().includes(\(name))) { db.createCollection(\(name)) }")
    }
    let answers = cluster.ask(parts.keys.sorted(), "insert into \(call.collection)", for: client) {
      (node) throws(EngineError) -> Outcome in
      let list = JSON.array(parts[node] ?? []).script
      let script = "\(DocumentCall.place(of: call.collection)).insertMany(\(list))"
      return try cluster.run(ClientStatement(Array(script.utf8)), at: node, for: client)
    }
    _ = try cluster.results(answers)
    let answer = isList ? "insertedIds: Object.assign({}, ids)" : "insertedId: ids[0]"
    return try session.execute(
      "(ids => ({acknowledged: true, \(answer)}))(\(JSON.array(identifiers).script))")
  }
}

extension JSON {
  var elements: [JSON] { if case .array(let elements) = self { elements } else { [] } }
}
