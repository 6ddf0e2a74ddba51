import DocumentFamily
import EngineAPI
import ServerKit
import TestKit
import Testing

/// Tests the doc family on several nodes.
struct ClusterTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Cluster"))
  func `cluster responses match the golden scripts`(script: GoldenScript) throws {
    try ClusterBench.check(script, among: [documentFamily])
  }

  private static let replication = ReplicationModel(
    family: documentFamily,
    queries: ["db.t.find().sort({_id: 1})", "db.t.countDocuments()"],
    statements: { random in
      let (key, value) = (random.below(8), random.below(100))
      return [
        "db.t.insertOne({_id: \(key), v: \(value)})", "db.t.deleteOne({_id: \(key)})",
        "db.t.updateOne({_id: \(key)}, {$inc: {v: 1}}, {upsert: true})",
        "db.t.updateMany({v: {$gt: \(value)}}, {$push: {l: \(key)}})",
        "db.t.findOne({_id: \(key)})",
      ]
    })

  @Test(arguments: ["raft", "replicas"])
  func `a cluster gives the results of one engine`(topology: String) {
    Self.replication.check(on: topology)
  }

  private static let sharding = ShardingModel(
    family: documentFamily,
    queries: ["db.t.find().sort({_id: 1})", "db.t.countDocuments()"],
    statements: { random in
      let (key, value) = (random.below(8), random.below(100))
      return [
        "db.t.insertOne({_id: \(key), v: \(value)})", "db.t.deleteOne({_id: \(key)})",
        "db.t.updateOne({_id: \(key)}, {$inc: {v: 1}})", "db.t.findOne({_id: \(key)})",
        "db.t.aggregate([{$group: {_id: null, sum: {$sum: '$v'}}}])",
      ]
    })

  @Test(arguments: ["sharded"])
  func `shards give the results of one engine`(topology: String) {
    Self.sharding.check(on: topology)
  }
}
