import Cluster
import Core

/// Documents as the router sees them.
extension DocumentRouter {
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedEngine)
    throws(EngineError)
  {
    let text = statement.text ?? []
    if let call = DocumentCall(text) {
      switch Self.kinds[call.method] {
      case .reading?, .counting?: return
      default: break
      }
    } else if ScriptScanner.words(of: text).isDisjoint(with: ["db", "sh", "rs", "Mongo", "connect"])
    {
      return
    }
    throw EngineError(
      "unsupported", .unsupported, "n\(node + 1) takes changes from the router only",
      hint: "`doc` without a node asks that: it knows which shard a document belongs to.")
  }

  /// All documents of a shard, with their databases and collections.
  private func documents(at node: Int, _ cluster: ShardedEngine) throws(EngineError)
    -> [(database: String, collection: String, document: JSON)]
  {
    let script = """
      (() => {
        const all = [];
        for (const name of db.getMongo().getDBNames()) {
          if (["admin", "config", "local"].includes(name)) continue;
          const one = db.getSiblingDB(name);
          for (const info of one.getCollectionInfos({type: "collection"})) {
            const found = one.getCollection(info.name).find().toArray();
            for (const document of found) all.push([name, info.name, document]);
          }
        }
        return EJSON.stringify(all, {relaxed: false});
      })()
      """
    return try cluster.keeper(at: node).json(script).elements.compactMap { entry in
      let parts = entry.elements
      guard parts.count == 3, let database = parts[0].stringValue, let name = parts[1].stringValue
      else { return nil }
      return (database, name, parts[2])
    }
  }

  func keys(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> [ShardKey] {
    try documents(at: node, cluster).map {
      DocumentFilter.key(of: $0.document, at: key(of: $0.collection))
    }
  }

  func removeForeignRows(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Bool {
    var foreign: [String: [JSON]] = [:]
    for (database, name, document) in try documents(at: node, cluster) {
      let key = DocumentFilter.key(of: document, at: key(of: name))
      guard cluster.map.shard(of: key) != node, let identifier = document["_id"] else { continue }
      foreign[Self.place(database, name), default: []].append(identifier)
    }
    let keeper = try cluster.keeper(at: node)
    for (place, identifiers) in foreign.sorted(by: { $0.key < $1.key }) {
      _ = try keeper.execute(
        "\(place).deleteMany({_id: {$in: \(JSON.array(identifiers).script)}})")
    }
    return !foreign.isEmpty
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedEngine) throws(EngineError) {
    var added: [String: [JSON]] = [:]
    for (database, name, document) in try documents(at: source, cluster) {
      added[Self.place(database, name), default: []].append(document)
    }
    let keeper = try cluster.keeper(at: target)
    for (place, documents) in added.sorted(by: { $0.key < $1.key }) {
      _ = try keeper.execute("\(place).insertMany(\(JSON.array(documents).script))")
    }
  }

  private static func place(_ database: String, _ collection: String) -> String {
    "db.getSiblingDB(\(JSON.string(database).serialized()))"
      + ".getCollection(\(JSON.string(collection).serialized()))"
  }
}
