import EngineAPI
import EngineHost
import SQLFamily
import ServerKit
import Testing
import Topologies

/// A baseline stores only a cluster's files if the cluster reports that it survives a restart.
struct ClusterRestartTests {
  private static func bench(_ topology: String, _ disk: MemoryDisk, after lines: [String]) throws
    -> ClusterBench
  {
    let bench = try ClusterBench(sqlFamily, topology, disk: disk)
    for line in ["CREATE TABLE t (a serial);", "INSERT INTO t DEFAULT VALUES;"] + lines {
      #expect(!bench.run(line).hasPrefix("error"), "\(line)")
    }
    return bench
  }

  @Test(arguments: [
    ("cluster", []), ("cluster sync", ["\\join", "\\leave n1", "\\settle"]),
    ("cluster failover=auto", ["\\stop n1", "\\settle", "\\start n1", "\\settle"]),
    ("cluster", ["\\slow n2 5ms", "\\heal", "B: BEGIN;", "B: DELETE FROM t;", "\\settle"]),
    ("cluster", ["ALTER SYSTEM SET synchronous_commit = local;", "SELECT pg_reload_conf();"]),
  ])
  func `a healthy cluster continues from its files`(topology: String, lines: [String]) throws {
    let disk = MemoryDisk()
    let original = try Self.bench(topology, disk, after: lines)
    #expect(original.capabilities?.storage?.survivesRestart == true)
    let copy = try ClusterBench(sqlFamily, topology, disk: MemoryDisk(try disk.image()))
    #expect(copy.capabilities?.storage?.survivesRestart == true)
    #expect(copy.capabilities?.primary?.primaryNode == original.capabilities?.primary?.primaryNode)
    for line in ["INSERT INTO t DEFAULT VALUES;", "n3: TABLE t;", "SHOW synchronous_commit;"] {
      #expect(copy.run(line) == original.run(line))
    }
  }

  @Test(arguments: [
    ["\\stop n3"], ["\\pause n3"], ["\\partition n1 n2 | n3"], ["\\slow n2 5ms"],
    ["\\skew n2 +1s"], ["\\disk n2 full"], ["n2: SELECT pg_wal_replay_pause();"],
    ["n2: SELECT pg_promote();"], ["ALTER SYSTEM SET synchronous_commit = local;"],
    ["SET synchronous_commit = off;", "DELETE FROM t;"], ["BEGIN;", "SELECT nextval('t_a_seq');"],
  ])
  func `state that is not in the files does not survive a restart`(lines: [String]) throws {
    let bench = try Self.bench("cluster", MemoryDisk(), after: lines)
    #expect(bench.capabilities?.storage?.survivesRestart == false)
  }
}
