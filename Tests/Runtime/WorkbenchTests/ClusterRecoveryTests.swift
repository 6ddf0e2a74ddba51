import Testing

/// After a fault or a restart, the shared topologies hold what one node would.
struct ClusterRecoveryTests {
  private let run = TimelineTests.Prompt()

  @Test(arguments: ["raft", "sharded"], [#"\restart"#, #"\save data"#])
  func `a cluster's clocks do not go back`(topology: String, command: String) {
    run("kv", #"\topology \#(topology)"#, "SET old v EX 1", #"\advance 2s"#, "SET new v EX 10")
    #expect(run(command, "EXISTS old") == "0")
    #expect(run("TTL new") == "10")
  }

  @Test(arguments: ["kv", "doc"])
  func `a day passes with a cluster as it does without`(clustered: String) {
    run("kv", "SET old v EX 7200", "SET new v EX 90000", #"\topology \#(clustered) replicas"#, "kv")
    run(#"\advance 1d"#)
    #expect(run("TTL old") == "-2")
    #expect(run("TTL new") == "3600")
    #expect(run(#"\back 3"#).contains(#"\advance 1d"#))
    #expect(run("TTL old") == "7200")
  }

  @Test(arguments: ["n1", "n4"])
  func `a full disk during a split duplicates no rows`(node: String) {
    run(
      "sql", "CREATE TABLE t (id int PRIMARY KEY);", #"\topology sharded by=id"#,
      "INSERT INTO t SELECT generate_series(1, 30);", #"\split n1"#, #"\disk \#(node) full"#,
      #"\advance 5s"#, #"\disk \#(node) ok"#, #"\start \#(node)"#)
    #expect(run("SELECT 'rows=' || count(*) FROM t;").contains("rows=30"))
  }

  @Test(arguments: [#"\start n1"#, #"\restart"#])
  func `a full disk during a merge duplicates no rows`(command: String) {
    run("kv", #"\topology sharded"#, "SET a 1", "SET b 1", "SET c 1", #"\merge n1 n2"#)
    #expect(run(#"\disk n1 full"#, #"\advance 2s"#, #"\disk n1 ok"#, command, "DBSIZE") == "3")
  }

  @Test func `a follower refuses a write that changes only memory`() {
    run("queue", #"\topology replicas"#, "queue declare q durable", #"\advance 1s"#)
    #expect(run("queue@n2 publish q hello").contains("NOT_LEADER"))
  }

  @Test func `too many ranges are refused with the limit`() {
    #expect(run(#"\topology kv sharded range=1,2,3,4,5,6,7,8,9"#).contains("the limit is 9"))
  }
}
