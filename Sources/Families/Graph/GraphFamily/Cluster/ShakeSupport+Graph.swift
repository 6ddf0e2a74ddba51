import EngineAPI
import Topologies

extension ShakeSupport {
  /// Neo4j guarantees read committed, and locks a node before an update that depends on it.
  static var neo4j: ShakeSupport {
    var support = ShakeSupport { (words) throws(EngineError) in
      let settings = try GraphClusterSettings(words)
      var profile = ShakeProfile(
        summary: GraphClusterSettings.summary(settings.primaryCount, settings.secondaryCount),
        failoverTime: settings.electionTimeout.upperBound)
      profile.staleReason = "any server answers reads, and a bookmark covers only its own session"
      profile.isReadableOnEveryNode = true
      profile.isolation = .readCommitted
      return profile
    }
    support.lists = { _ in
      let schema = ["UNWIND \(ListWorkload.keys) AS n CREATE (:Account {n: n, list: []});"]
      return ListWorkload(schema: schema) { operations, _ in
        [":begin"] + operations.map(statement) + [":commit"]
      }
    }
    return support
  }

  private static func statement(_ operation: ListWorkload.Operation) -> String {
    switch operation {
    case .append(let key, let element):
      "MATCH (a:Account {n: \(key)}) SET a.list = a.list + \(element);"
    case .read(let key): "MATCH (a:Account {n: \(key)}) RETURN a.list;"
    }
  }
}
