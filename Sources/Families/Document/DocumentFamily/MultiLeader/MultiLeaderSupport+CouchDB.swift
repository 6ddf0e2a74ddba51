import DocumentEngine
import EngineAPI
import Topologies

extension MultiLeaderSupport {
  static var couchDB: MultiLeaderSupport {
    var cluster = ClusterSupport(
      port: 27017, nodeCount: { (settings) throws(EngineError) in try settings.nodeCount() },
      makeModel: { MultiLeaderCluster($0) })
    cluster.nodeFiles = .nodeLog("revisions")
    let workload = VersionWorkload(
      write: { key, value in
        value.map { "db.numbers.replaceOne({_id: \(key)}, {n: \($0)}, {upsert: true})" }
          ?? "db.numbers.deleteOne({_id: \(key)})"
      }, read: { "db.numbers.find({_id: \($0)})" }, format: .field("n"))
    return MultiLeaderSupport(cluster: cluster, workload: workload)
  }
}

extension MultiLeaderCluster {
  func versions(of key: Int, on node: Int) -> [Int] {
    let item = CollectionItem(
      .document, .integer(key), in: Namespace(database: "test", collection: "numbers"))
    return leaders[node]?.trees.leaves(of: item).compactMap { $0.body?["n"]?.integer } ?? []
  }
}
