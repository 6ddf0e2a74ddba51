import Foundation
import TestKit
import Testing

/// Clusters are persisted in the data folder.
@Suite struct SavedClusterTests {
  /// A sequence of program runs on one folder. Each has its lines, separated by `; `, and the
  /// expected end of its output.
  struct SavedClusterCase: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var runs: [(lines: String, ending: String)]

    init(_ name: String, _ runs: (lines: String, ending: String)...) {
      (testDescription, self.runs) = (name, runs)
    }
  }

  static let stories = [
    SavedClusterCase(
      "the same command resumes the cluster, without faults",
      (#"\topology raft; INCR a"#, "1"), (#"\topology kv raft nodes=3; INCR a"#, "2"),
      (#"\stop n1; \stop n2; \topology raft; INCR a"#, "3"), ("kv@n3 GET a", "3")),
    SavedClusterCase(
      "a resumed cluster keeps the session's settings",
      (#"\topology raft; SELECT 2; SET a 1; \topology raft; GET a"#, "1"),
      (#"SELECT 2; \topology replicas; \topology raft; GET a"#, "1")),
    SavedClusterCase(
      "each topology keeps its own data",
      (#"SET a 10; \topology raft; INCR a; \topology sharded; INCRBY a 5"#, "15"),
      ("GET a", "15"), (#"\topology raft; GET a"#, "11"), ("GET a", "11"),
      (#"\fork drop @raft"#, "Deleted the kv raft cluster saved in data.\ndropped @raft"),
      (#"\topology raft; GET a"#, "10"), (#"\topology sharded; GET a"#, "15"),
      (#"\topology off; \fork drop @sharded; \topology sharded; GET a"#, "10")),
    SavedClusterCase(
      "leaving a cluster keeps its files",
      (
        #"SET a 1; \topology raft; SET a 2; \topology off"#,
        "The cluster keeps its data in data/kv.cluster; `\\topology kv raft` resumes it.\n"
          + "kv runs on a single node again, with its original data"
      ), (#"\save copy; GET a"#, "1"), (#"\salvage kept; \open kept; GET a"#, "1"),
      (#"\open copy; \topology raft; GET a"#, "2"), (#"\reset; EXISTS a"#, "0"),
      (#"\topology raft; \topology standalone; \topology raft; INCR a"#, "3"), ("GET a", "3")),
    SavedClusterCase(
      "a topology that is refused changes nothing",
      (#"\topology raft; SET a 1"#, "OK"), (#"\topology raft nodes=0; GET a"#, "1")),
    SavedClusterCase(
      "reset empties the cluster and not the standalone data",
      (#"SET a 1; \topology sharded; \reset; SET b 2"#, "OK"), ("EXISTS a", "0"),
      ("GET b", "2"), (#"\topology standalone; GET a"#, "1")),
    SavedClusterCase(
      "crash and restart keep the nodes",
      (#"\topology raft; SET a 1; \join; \crash; \leave n1; \restart; INCR a"#, "2"),
      ("kv@n4 GET a", "2")),
    SavedClusterCase(
      "a stopped shard loses only unsynced writes",
      (#"\topology sharded nodes=1; SET a 1; \flush; SET b 2; \stop n1"#, ""),
      ("GET a", "1"), ("EXISTS b", "0")),
    SavedClusterCase(
      "an exit finishes a split",
      (#"MSET a 1 b 2 c 3 d 4; \topology sharded nodes=1; \split n1"#, ""),
      (#"\view keyspace @n2; DBSIZE"#, "4")),
    SavedClusterCase(
      "the standalone data can be visited",
      (#"\topology raft; SET a 1; \fork main; SET a 2"#, "OK"), ("GET a", "1"),
      (#"\fork drop @raft"#, "dropped @raft"), ("GET a", "2")),
    SavedClusterCase(
      "save copies all clusters",
      (#"\topology sharded; SET a 1; \topology raft; SET a 2; \save copy; INCR a"#, "3"),
      ("GET a", "2"), (#"\open copy; kv@n2 GET a"#, "3"),
      (#"\open copy; \topology sharded; GET a"#, "1")),
    SavedClusterCase(
      "commands find the only cluster before its family is used",
      (#"\topology doc raft nodes=5"#, ""), (#"\nodes"#, "without losing the quorum")),
  ]

  @Test(arguments: stories)
  func `commands act on a saved cluster`(story: SavedClusterCase) throws {
    let home = try ScratchHome()
    for run in story.runs {
      let output = try home.run(lines: run.lines.components(separatedBy: "; "), ["data"])
      #expect(output.hasSuffix(run.ending + "\n"), "\(run.lines): \(output)")
      #expect(output.contains("ERROR") == run.lines.contains("nodes=0"), "\(run.lines): \(output)")
    }
  }

  @Test(arguments: ["raft", "replicas async", "sharded"])
  func `save stores a cluster that was in memory`(topology: String) throws {
    let home = try ScratchHome()
    try home.run(lines: ["\\topology \(topology)", "SET a 1", "\\save data", "INCR a"])
    #expect(try home.run(lines: ["GET a"], ["data"]) == "2\n")
    try home.run(lines: ["\\fork drop @\(topology.prefix { $0 != " " })"], ["data"])
    let output = try home.run(shell: "ls data; loupe data -c 'EXISTS a'").output
    #expect(output == "kv\nloupe-inventory\n0\n")
  }

  @Test(arguments: [
    ("echo '{' > topology.json", "topology.json is damaged"),
    ("rm topology.json", "topology.json is missing"),
    ("rm 1/*", "lists the folder '1', which is empty"),
    ("rm -r 1", "lists the folder '1', which is missing"),
    ("cd .. && rm -r kv.cluster", "is missing, with its folder"),
    ("sed -i.old s/sharded/mesh/ topology.json", "names the topology 'mesh'"),
    ("rm 1/cluster", "the file 'data/kv.cluster/1/cluster' is missing"),
  ])
  func `a corrupt cluster is rejected until it is left`(damage: String, message: String) throws {
    let home = try ScratchHome()
    try home.run(lines: ["SET a 1", "\\topology sharded", "SET a 2"], ["data"])
    #expect(try home.run(shell: "cd data/kv.cluster && \(damage)").status == 0)
    for line in ["SET a 3", "\\topology raft"] {
      let result = try home.run(["data", "-c", line])
      #expect(result.status != 0 && result.output.contains(message), "\(result.output)")
    }
    #expect(try home.run(lines: ["\\topology standalone", "GET a"], ["data"]).hasSuffix("\n1\n"))
  }

  @Test(arguments: [
    ("rm -r kv", "the folder 'data/kv' is missing"), ("rm kv/*", "files in 'data/kv' are missing"),
    (#"mkdir kv.cluster; echo '{"version": 2}' > kv.cluster/topology.json"#, "format version 2"),
  ])
  func `a family without its folder does not open empty`(damage: String, message: String) throws {
    let home = try ScratchHome()
    try home.run(lines: ["SET a 1", "sql CREATE TABLE t ();"], ["data"])
    // As in a folder of an earlier release.
    _ = try home.run(shell: "rm -r data/loupe-inventory")
    #expect(try home.run(lines: ["GET a"], ["data"]) == "1\n")
    _ = try home.run(shell: "cd data; \(damage)")
    for line in ["GET a", "\\topology raft", "GET a"] {
      let (status, output) = try home.run(["data", "-c", line])
      #expect(status != 0 && output.contains(message) && output.contains("\\reset kv"), "\(output)")
    }
    #expect(try home.run(["data", "-c", "sql TABLE t;"]).status == 0)
    #expect(try home.run(lines: ["\\reset kv", "EXISTS a"], ["data"]).hasSuffix("\n0\n"))
  }

  @Test(arguments: ["raft", "sharded"])
  func `the prompt undoes, forks and locks a saved cluster`(kind: String) throws {
    let home = try ScratchHome()
    try home.run(lines: ["\\topology \(kind)", "SET a 40"], ["data"])
    let terminal = try home.start("exec $LOUPE data --no-history")
    try terminal.type("", until: "kv@\(kind)>")
    try terminal.type("INCR a\r", until: "41")
    try terminal.type("INCRBY a 10\r", until: "51")
    try terminal.type("\\undo\r", until: "undone")
    try terminal.type("INCRBY a 100\r", until: "141")
    try terminal.type("\\fork try\r", until: "not saved in data")
    try terminal.type("INCRBY a 1000\r", until: "1141")
    let second = try home.run(["data", "-c", "\\topology standalone"])
    #expect(second.status != 0 && second.output.contains("another loupe"), "\(second.output)")
    _ = try home.run(shell: "cp -r data copy")
    #expect(try home.run(lines: ["GET a"], ["copy"]) == "141\n")
  }
}
