import Foundation
import Testing

/// `\flow` from and to sharded families.
struct ShardedFlowTests {
  private let run = TimelineTests.Prompt()

  private func start(_ family: String, _ settings: String = "range=10,20") {
    run(#"\topology \#(family) sharded \#(settings)"#)
    if family == "sql" { run("CREATE TABLE t (id int PRIMARY KEY, v text);") }
    run(insert(1...15, family), #"\flow \#(family) t to kv"#, insert(16...30, family))
  }

  private func insert(_ ids: ClosedRange<Int>, _ family: String) -> String {
    let rows = ids.map { family == "sql" ? "(\($0), 'a')" : "{_id: \($0), v: 'a'}" }
      .joined(separator: ", ")
    return family == "sql" ? "sql INSERT INTO t VALUES \(rows);" : "doc db.t.insertMany([\(rows)])"
  }

  private func update(_ id: Int, to value: String, _ family: String) -> String {
    family == "sql"
      ? "sql UPDATE t SET v = '\(value)' WHERE id = \(id);"
      : "doc db.t.updateOne({_id: \(id)}, {$set: {v: '\(value)'}})"
  }

  /// The rows in kv, and the records of the topic that kv has received.
  private var counts: [Int?] {
    [Int(run("kv DBSIZE")).map { $0 - 1 }, Int(run("kv GET flow:t"))]
  }

  @Test(arguments: ["sql", "doc"]) func `moved rows are not changes`(family: String) {
    start(family)
    #expect(counts == [30, 30])
    run(#"\split n2 at 15"#, update(17, to: "b", family), #"\advance 5s"#)
    #expect(counts == [30, 31])
    run(#"\merge n1 n4"#, #"\advance 5s"#, update(17, to: "c", family), update(17, to: "d", family))
    #expect(counts == [30, 33])
    #expect(run(#"\undo"#, "kv HGET t:17 v") == "c")
    run(#"\restart \#(family)"#, update(17, to: "e", family))
    #expect(counts == [30, 33])
    #expect(run(#"\flow"#).contains("received every"))
  }

  @Test(arguments: ["sql", "doc"]) func `a paused flow survives a merge`(family: String) {
    start(family)
    run(#"\flow"#, #"\flow pause"#, update(25, to: "b", family))
    run(family == "sql" ? "DELETE FROM t WHERE id = 26;" : "db.t.deleteOne({_id: 26})")
    #expect(run(#"\merge n2 n3"#, #"\advance 5s"#, #"\flow resume"#, "kv HGET t:25 v") == "b")
    #expect(counts == [29, 32])
  }

  @Test(arguments: ["sql", "doc"]) func `a stopped shard delays only its changes`(family: String) {
    start(family)
    run(#"\flow"#, #"\flow pause"#, update(1, to: "b", family), #"\checkpoint"#, #"\stop n1"#)
    #expect(!run(update(25, to: "b", family), #"\flow resume"#).contains("received every"))
    #expect([run("kv HGET t:1 v"), run("kv HGET t:25 v")] == ["a", "b"])
    #expect(run(#"\start n1"#, "kv HGET t:1 v") == "b")
  }

  @Test(arguments: ["sql", "doc"]) func `a truncation keeps newer rows`(family: String) {
    start(family)
    run(family == "sql" ? "TRUNCATE t;" : "db.t.drop()", insert(9...21, family))
    #expect(counts[0] == 13)
  }

  @Test func `a table that every shard copies is delivered once`() {
    start("sql", "by=other")
    #expect(counts == [30, 30])
  }

  @Test func `a document that changes its shard is kept`() {
    start("doc", "by=v range=b")
    for value in ["z", "a"] {
      run("db.t.deleteOne({_id: 1})", "db.t.insertOne({_id: 1, v: '\(value)'})")
      #expect(run("kv HGET t:1 v") == value)
    }
  }

  @Test func `the stream and the targets can be sharded`() {
    run(#"\topology kv sharded"#, #"\topology stream sharded"#, #"\topology doc sharded by=v"#)
    start("sql")
    run(#"\flow sql t to kv doc"#, update(1, to: "b", "sql"))
    #expect(run("doc db.t.countDocuments({v: 'a'})") == "29")
    run(#"kv \stop n2"#, #"kv \start n2"#, #"\flow"#)
    #expect(counts == [30, 31])
  }
}
