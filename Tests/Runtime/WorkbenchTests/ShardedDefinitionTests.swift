import Foundation
import Testing

/// Shard keys and DDL in doc, with open transactions and stopped nodes.
struct ShardedDefinitionTests {
  private let run = TimelineTests.Prompt()

  private func start(_ topology: String) {
    run("doc", "db.t.insertMany([...Array(12).keys()].map(i => ({_id: i, a: i, b: {c: i}})))")
    run("db.t.createIndex({z: 1})", #"\topology \#(topology)"#)
    if topology.hasPrefix("cluster") { run("sh.shardCollection('test.t', {a: 1})") }
  }

  @Test(
    arguments: ["sharded by=a range=6", "cluster shards=2"],
    ["db.t.drop()", "db.dropDatabase()", "db.t.renameCollection('u')", "db.t.dropIndex('z_1')"])
  func `a transaction blocks DDL on all shards`(topology: String, statement: String) {
    start(topology)
    run("s = db.getMongo().startSession()", "s.startTransaction()")
    #expect(run("s.getDatabase('test').t.insertOne({a: 11})", statement).contains("LockTimeout"))
    #expect(run("s.commitTransaction()", "db.t.countDocuments()") == "13")
    #expect(run("db.t.getIndexes().some(index => index.name == 'z_1')") == "true")
    #expect(!run(statement).contains("ERROR"))
  }

  @Test func `a drop that cannot reach a shard drops nothing`() {
    start("cluster shards=2")
    #expect(run(#"\stop n4"#, #"\stop n5"#, "db.t.drop()").contains("Could not find host"))
    #expect(run(#"\start n4"#, #"\advance 30s"#, "db.t.countDocuments()") == "12")
  }

  @Test func `resharding does not wait for a stopped secondary`() {
    start("cluster shards=2")
    run(#"\stop n5"#, "sh.reshardCollection('test.t', {'b.c': 'hashed'})")
    #expect(run("db.t.countDocuments()") == "12")
  }

  @Test(arguments: ["a,b", "t.a,t.b", "t.a,t.b.c"])
  func `a second field is refused`(keys: String) {
    let refusal = run("doc", "db.t.insertOne({a: 3})", #"\topology doc sharded by=\#(keys)"#)
    #expect(refusal.contains("ERROR usage: by= uses one field per collection"))
    #expect(refusal.contains("\(keys.split(separator: ",")[1]) cannot"))
    #expect(run("db.t.deleteOne({a: 3}).deletedCount") == "1")
  }
}
