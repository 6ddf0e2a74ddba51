import EngineAPI
import Experiments
import Simulation
import Topologies

extension ShakeSupport {
  static var redis: ShakeSupport {
    var support = ShakeSupport(profile: ShakeProfile.init(redis:))
    support.settingNames = ["wait"]
    support.lists = ListWorkload.redis
    support.shardLossReason = "the append-only file is synced only once per second"
    // One key for each number, so that they spread over the nodes.
    support.spreadSet = .set(schema: [], add: "SET :n v", read: ["KEYS *"])
    support.spreadSet?.keyCount = 1
    support.ring = { ring, _ in
      var profile = RingProfile()
      if ring.merging != .crdt {
        profile.conflictReason =
          "a command reads and then replaces its key, and only merge=crdt combines concurrent ones"
      }
      return profile
    }
    return support
  }
}

extension ShakeProfile {
  /// With `wait=`, WAIT follows each write, which counts as acknowledged only if WAIT returns at
  /// least that number.
  fileprivate init(redis settings: ClusterSettings) throws(EngineError) {
    let options = try RedisOptions(settings)
    let replicaCount = options.nodeCount / (options.shardCount ?? 1) - 1
    let count = try settings.number("wait", in: 0...replicaCount) ?? 0
    let timeout = options.shardCount == nil ? options.downAfter : options.nodeTimeout * 3 / 2
    self.init(
      summary: "\(counted(options.nodeCount, "node")), \(options.summary)"
        + (count == 0 ? "" : ", WAIT \(count)"),
      failoverTime: timeout + 3 * Ticks.second)
    isolation = .serializable
    if count > 0 {
      adapt = { $0.editWrites { $0.append("WAIT \(count) 1000") } }
      isAcknowledged = { $0.scalars.first.flatMap { Int($0) } ?? 0 >= count }
    }
    lossReason =
      count == 0 && options.mode == .asynchronous
      ? "Redis acknowledges a write before any replica has it"
      : "WAIT neither syncs the append-only file nor decides which node is the next primary"
    staleReason = "replicas and replaced primaries serve reads from their own data"
  }
}

extension ListWorkload {
  /// MULTI and EXEC. A hash tag puts all keys into one slot, as Redis Cluster requires.
  fileprivate static func redis(_ settings: ClusterSettings) throws(EngineError) -> ListWorkload {
    guard settings["wait"] == nil else { throw .cluster("wait= does not apply to workload=append") }
    return ListWorkload(schema: []) { operations, _ in
      ["MULTI"] + operations.map(command) + ["EXEC"]
    } reads: { outcome in
      guard case .reply(.array(let replies)) = outcome else { return [] }
      return replies.compactMap { reply in
        guard case .array(let values) = reply else { return nil }
        return values.compactMap { $0.stringValue.flatMap { Int($0) } }
      }
    }
  }

  private static func command(_ operation: Operation) -> String {
    switch operation {
    case .append(let key, let element): "RPUSH {list}:\(key) \(element)"
    case .read(let key): "LRANGE {list}:\(key) 0 -1"
    }
  }
}
