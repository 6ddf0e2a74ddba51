import EngineAPI

/// The parameter `preference`, which chooses among the copies of a shard.
package struct ReadPreference {
  /// The shards of `_shards:0,1`; nil for all.
  private(set) var shards: [Int]?
  private var name = ""
  private var named: [String] = []

  init(_ request: RESTRequest) throws(SearchError) {
    try self.init(request.parameters["preference"] ?? "")
  }

  init(_ preference: String) throws(SearchError) {
    var text = preference[...]
    if text.hasPrefix("_shards:") {
      let list = text.dropFirst("_shards:".count).prefix { $0 != "|" }
      shards = try list.split(separator: ",").typedCompactMap {
        (word) throws(SearchError) -> Int? in
        guard let number = Int(word) else {
          throw .illegalArgument("For input string: \"\(word)\"")
        }
        return number
      }
      text = text.drop { $0 != "|" }.dropFirst()
    }
    name = String(text)
    guard text.hasPrefix("_") else { return }
    name = String(text.prefix { $0 != ":" })
    named = JSON.string(String(text.dropFirst(name.count + 1))).names
    guard ["_local", "_only_local", "_prefer_nodes", "_only_nodes"].contains(name) else {
      throw .illegalArgument("no Preference for [\(name)]")
    }
  }

  /// The nodes to try, in order. The default is the coordinator's own copy, then the primary.
  package func nodes(for shard: ShardRouting, coordinator: Int) -> [Int] {
    let started = shard.copies.filter(\.isStarted)
    func isNamed(_ node: Int) -> Bool {
      named.contains(ClusterNames.name(of: node)) || named.contains(ClusterNames.id(of: node))
    }
    func rank(_ copy: ShardRouting.Copy) -> (Int, UInt64, Int) {
      guard name.isEmpty || name.hasPrefix("_") else {
        return (0, StableHash.hash("\(name) \(shard.id) \(copy.node)"), copy.node)
      }
      let order: UInt64 = copy.node == coordinator ? 0 : copy.isPrimary ? 1 : 2
      return (isNamed(copy.node) ? 0 : 1, order, copy.node)
    }
    let ordered = started.sorted { rank($0) < rank($1) }.map(\.node)
    switch name {
    case "_only_local": return ordered.filter { $0 == coordinator }
    case "_only_nodes": return ordered.filter(isNamed)
    default: return ordered
    }
  }
}
