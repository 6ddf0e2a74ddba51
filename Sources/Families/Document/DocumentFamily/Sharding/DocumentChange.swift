import Cluster
import Core

/// A change of documents that are there: of one, or of all that a filter finds.
struct DocumentChange {
  let collection: String
  let isSingle: Bool
  let filter: JSON
  /// What documents become; nil if they are deleted.
  private let update: JSON?
  private let isUpsert: Bool
  /// Strings that differ may be equal for it.
  private let hasCollation: Bool
  /// The sharding key.
  let key: String

  init(_ call: DocumentCall, _ arguments: [JSON], by key: String, isSingle: Bool) {
    (collection, self.key) = (call.collection, key)
    filter = arguments.first ?? .object([])
    let isDeletion = call.method.lowercased().contains("delete") || call.method == "remove"
    update = isDeletion ? nil : arguments.dropFirst().first
    let options = arguments.dropFirst(isDeletion ? 1 : 2).first ?? .null
    isUpsert = options["upsert"].map(Self.isTrue) ?? false
    hasCollation = options["collation"] != nil
    let isJustOne =
      if case .object(let members) = options, members.first?.name.first != "$" {
        options["justOne"].map(Self.isTrue) ?? false
      } else {
        Self.isTrue(options)
      }
    self.isSingle = isSingle || call.method == "remove" && isJustOne
  }

  /// Options may be given as numbers, too.
  private static func isTrue(_ value: JSON) -> Bool {
    ![.null, .bool(false), ["$numberInt": "0"]].contains(value)
  }

  /// The one key that it is for.
  var exactKey: ShardKey? { DocumentFilter.exactKey(in: filter, at: key) }

  func check(nodeCount: Int) throws(EngineError) {
    if update != nil, isUpsert, exactKey == nil {
      throw EngineError(
        "ShardKeyNotFound", .unsupported,
        "Failed to target upsert by query :: could not extract exact shard key",
        hint: "Where nothing is found, '\(key)' says which shard gets the new document.")
    }
    let namesID = DocumentFilter.exactKey(in: filter, at: "_id") != nil && !hasCollation
    guard isSingle, nodeCount > 1, !namesID else { return }
    throw EngineError(
      "ShardKeyNotFound", .unsupported,
      "a single change on a sharded collection must name _id or the sharding key '\(key)'",
      hint: "It needs one exact value of either. updateMany and deleteMany ask all shards.")
  }

  /// A document may have another sharding key afterwards.
  var mayMove: Bool {
    guard let update, key != "_id" else { return false }
    guard case .object(let members) = update else { return true }
    guard members.contains(where: { $0.name.hasPrefix("$") }) else {
      return DocumentFilter.key(of: update, at: key) != exactKey
    }
    return members.contains { member in
      guard case .object(let fields) = member.value else { return true }
      return fields.contains { field in
        concerns(field.name) || member.name == "$rename" && concerns(field.value.stringValue ?? "")
      }
    }
  }

  /// A path that leads to the key, or into it.
  private func concerns(_ path: String) -> Bool {
    path == key || path.hasPrefix(key + ".") || key.hasPrefix(path + ".")
  }
}

/// Documents that belong to another shard when a change is done.
///
/// **Source:** MongoDB 7.0's documentation, "Change a Document's Shard Key Value".
extension DocumentRouter {
  func run(
    _ change: DocumentChange, _ statement: ClientStatement, at nodes: [Int],
    _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    let nodes = withOneMatch(of: change, among: nodes, client, cluster)
    guard change.mayMove else {
      return try summed(try runEverywhere(statement, client, cluster, at: nodes))
    }
    var before: [Int: [JSON]] = [:]
    for node in nodes { before[node] = try documents(change, at: node, client, cluster) }
    do throws(EngineError) {
      let outcome = try summed(try runEverywhere(statement, client, cluster, at: nodes))
      for node in nodes {
        let after = try documents(change, at: node, client, cluster)
        try move(change, after, before[node] ?? [], at: node, client, cluster)
      }
      return outcome
    } catch {
      for node in nodes {
        let session = try cluster.session(of: client, at: node)
        _ = try session.execute("\(DocumentCall.place(of: change.collection)).deleteMany({})")
        try session.insert(before[node] ?? [], into: change.collection)
        try cluster.settle(node)
      }
      throw error
    }
  }

  /// An `_id` is unique only within a shard: of several shards that have it, one gets the change.
  private func withOneMatch(
    of change: DocumentChange, among nodes: [Int], _ client: ShardClient, _ cluster: ShardedEngine
  ) -> [Int] {
    guard change.isSingle, nodes.count > 1 else { return nodes }
    let others = nodes.filter { node in
      // A shard that is down reports that when it gets the change.
      let session = try? cluster.session(of: client, at: node)
      return (try? session?.documents(of: change.collection, change.filter))?.elements.isEmpty
        == false
    }.dropFirst()
    return nodes.filter { !others.contains($0) }
  }

  private func documents(
    _ change: DocumentChange, at node: Int, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> [JSON] {
    try cluster.session(of: client, at: node).documents(of: change.collection, .object([])).elements
  }

  /// Sends on those documents of a shard whose key has changed.
  private func move(
    _ change: DocumentChange, _ after: [JSON], _ before: [JSON], at node: Int,
    _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) {
    let known = Set(before.map { $0.serialized() })
    for document in after where !known.contains(document.serialized()) {
      let value = try DocumentFilter.ownKey(of: document, at: change.key)
      // A new document has the key that the filter names.
      let old = before.first { $0["_id"] == document["_id"] }
      let oldValue = old.map { DocumentFilter.key(of: $0, at: change.key) } ?? change.exactKey
      if oldValue == value { continue }
      guard change.isSingle else {
        throw EngineError(
          "InvalidOptions", .unsupported,
          "Multi-update operations are not allowed when updating the shard key field.",
          hint: "updateOne can do it, document by document.")
      }
      guard change.exactKey != nil else {
        throw EngineError(
          "Location31025", .unsupported,
          "Shard key update is not allowed without specifying the full shard key in the query",
          hint: "The filter has to say which '\(change.key)' the document has.")
      }
      let owner = cluster.map.shard(of: value)
      guard owner != node, let identifier = document["_id"] else { continue }
      client.route.reason = "\(change.key): \(value.words) belongs to n\(owner + 1)"
      let answers = cluster.ask([owner], "insert into \(change.collection)", for: client) {
        (node) throws(EngineError) in
        try cluster.session(of: client, at: node).insert([document], into: change.collection)
        try cluster.settle(node)
      }
      _ = try cluster.results(answers)
      let own = JSON.object([JSON.Member("_id", identifier)]).script
      _ = try cluster.session(of: client, at: node)
        .execute("\(DocumentCall.place(of: change.collection)).deleteOne(\(own))")
      try cluster.settle(node)
    }
  }
}
