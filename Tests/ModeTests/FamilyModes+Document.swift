import DocumentFamily
import EngineAPI
import TestKit

extension FamilyModes {
  static var document: FamilyModes {
    func forEachCollection(_ statement: String) -> String {
      "db.getCollectionNames().forEach(name => { try { \(statement) } catch {} })"
    }
    return FamilyModes(
      family: documentFamily, folder: "Document", suites: ["doc"], sampleCount: 10,
      ordering: "sort",
      internals:
        #"explain|stats\W*[(:]|serverStatus|profiling|profile\b|currentOp|validate\b|Size\("#,
      topologies: ["cluster", "cluster shards=2", "multileader", "raft", "sharded"],
      deployment:
        #"\b(rs|sh)\.|hello|isMaster|replSet|oplog|RWConcern|\bw\W*: *[2-9]|shutdown|show dbs|listDatabases"#,
      refusal: "not support|ShardKeyNotFound|shard key|sharded collection|can't shard",
      clusterFields: ["$clusterTime", "operationTime", "opTime", "electionId"],
      ownModes: [
        .forcing(.general, as: "general"), .forcing(.noIndexes, as: "scans"),
        .indexed(
          queries: #"^db\S*\.(find|aggregate|count\w*|distinct)\("#,
          create: forEachCollection(
            """
            for (const key of [...Object.keys(db[name].findOne()).slice(1, 4), '$**'])
            db[name].createIndex({[key]: 1}, {name: 'mode_' + key})
            """),
          drop: forEachCollection(
            """
            for (const index of db[name].getIndexes())
            if (index.name.startsWith('mode_')) db[name].dropIndex(index.name)
            """)),
        .waiting(
          writes: #"^db\S*\.(update|delete|replace|findOneAnd|findAndModify|bulkWrite)"#,
          lock: [
            "s = db.getMongo().startSession()", "s.startTransaction()",
            forEachCollection("s.getDatabase(db.getName())[name].deleteMany({})"),
          ], releases: ["s.abortTransaction()"]),
      ]
    ) { testCase in
      guard testCase.name.contains("/Commands/") else { return }
      for case (let index, .statement(var statement)) in testCase.steps.enumerated() {
        let command = JSON.string(statement.text).serialized()
        statement.text = "db.runCommand(EJSON.parse(\(command), {relaxed: false}))"
        testCase.steps[index] = .statement(statement)
      }
    }
  }
}
