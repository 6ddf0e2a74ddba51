import DocumentEngine
import EngineAPI
import Topologies

extension DocumentRouter {
  /// The keys that no document has; empty while there are no documents.
  func unmatchedKeys(of cluster: ShardedCluster) throws(EngineError) -> [Sharding.Column] {
    var (unmatched, hasDocuments) = (cluster.configuredKeys, false)
    for node in cluster.serving {
      let shard = try cluster.documentShard(node)
      for namespace in shard.namespaces {
        func has(_ path: Substring) throws(EngineError) -> Bool {
          let filter = BSONDocument().setting(String(path), ["$exists": true])
          let find: BSONDocument = [
            "find": .string(namespace.collection), "filter": .document(filter), "limit": 1,
          ]
          return try !shard.fetch(find, in: namespace.database).isEmpty
        }
        guard !unmatched.isEmpty, try has("_id") else { continue }
        hasDocuments = true
        let prefix = namespace.collection + "."
        for key in unmatched where key.table == nil || key.text.hasPrefix(prefix) {
          let path = key.text.trimmingPrefix(prefix)
          if try has(path) { unmatched.removeAll { $0 == key } }
        }
      }
    }
    return hasDocuments ? unmatched : []
  }
}

extension DocumentRouter: KeyIgnoringRouter {
  /// A collection is sharded by one field, even if `by=` lists several for it.
  func ignoredKeysNotice(of cluster: ShardedCluster) -> String? {
    let keys = cluster.configuredKeys
    let namespaces = SingleNodeShards(router: self, cluster: cluster, client: nil).shardedNamespaces
    let used = namespaces.map { "\($0.collection).\(key(of: $0)?.fields[0] ?? "")" }
    let ignored = keys.filter { key in
      let namesCollection = namespaces.contains { key.text.hasPrefix($0.collection + ".") }
      return keys.first { $0.table == key.table } != key
        || normalizesKeys && namesCollection && !used.contains(key.text)
    }
    guard !ignored.isEmpty else { return nil }
    let names = ignored.map(\.text).joined(separator: ",")
    return "by= uses one field per collection, so \(names) cannot be part of the key; for a"
      + " compound key, run `\\topology doc cluster shards=3` and then sh.shardCollection()"
  }
}
