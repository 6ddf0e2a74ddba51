import KeyValueFamily
import QueueFamily
import SearchFamily
import StreamFamily
import TestKit

/// The families without plans, parameters or locks.
extension FamilyModes {
  static var keyValue: FamilyModes {
    let limits = [
      "hash-max-listpack-entries", "zset-max-listpack-entries", "set-max-intset-entries",
    ]
    return FamilyModes(
      family: keyValueFamily, folder: "KeyValue", suites: ["kv"], sampleCount: 10,
      ordering: #"^(?!keys|smembers|sinter|sunion|sdiff|hkeys|hvals|hgetall|spop|pubsub)"#,
      internals:
        #"^(info|object|memory|debug|slowlog|latency|lastsave|dump|client (list|info|id))"#,
      topologies: ["cluster", "sentinel", "raft", "quorum", "sharded"],
      deployment: #"^(cluster|role|wait|hello|config|replicaof|readonly|scan|publish|client kill)"#,
      refusal: "not supported|CROSSSLOT|MOVED|not allowed in cluster mode|non local key",
      ownModes: [
        Mode("general").setting(limits.map { "CONFIG SET \($0) 0" }).with {
          $0.rules = [.init("it depends on the encoding", "^(config|.scan)")]
        }
      ])
  }

  static var search: FamilyModes {
    FamilyModes(
      family: searchFamily, folder: "Search", suites: ["search"], sampleCount: 10,
      ordering: "sort", internals: #"^[^\n{]*(_stats|_recovery|_segments|_cat/|_nodes)|"profile""#,
      topologies: ["cluster", "raft"],
      deployment:
        #"^[^\n{]*_cluster|wait_for_active|_async_search|scroll|_pit|wait_for_completion|_tasks|^GET /\s*$"#,
      clusterFields: ["_shards", "took", "_node", "_seq_no"])
  }

  static var stream: FamilyModes {
    FamilyModes(
      family: streamFamily, folder: "Stream", suites: ["stream"], sampleCount: 10, ordering: ".",
      internals: "segments|dump-log|log-dirs|show queries",
      topologies: ["cluster", "raft", "sharded"],
      deployment: "broker|replica|cluster|kcat -L", clusterFields: ["leader", "replicas", "isr"])
  }

  static var queue: FamilyModes {
    FamilyModes(
      family: queueFamily, folder: "Queue", suites: ["amqp"], sampleCount: 10, ordering: ".",
      internals: "status", topologies: ["cluster", "raft", "replicas"],
      deployment: "cluster|diagnostics")
  }
}
