import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// Role-dependent behavior that clients observe: admission, ROLE, REPLICAOF and INFO.
extension RedisServer: ServerDelegate {
  func admit(_ command: CommandAdmission) throws(EngineError) {
    try bus?.route(command)
    if command.isWrite { try admitWrite() }
    guard primary != nil, link?.isUp != true, !command.isAllowedWhenStale,
      node.setting(.servesStaleData) == 0
    else { return }
    throw .redis(
      "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.", .conflict)
  }

  func admitWrite() throws(EngineError) {
    if let primary {
      throw .redis(
        "READONLY You can't write against a read only replica.", .conflict,
        hint: "n\(id + 1) is a replica of n\(primary + 1).")
    }
    guard let count = goodReplicaCount, count < node.setting(.minReplicasToWrite) else { return }
    throw .redis(
      "NOREPLICAS Not enough good replicas to write.", .conflict,
      hint: "min-replicas-to-write is \(node.setting(.minReplicasToWrite)), but only \(count) "
        + "responded within min-replicas-max-lag. The write did not run.")
  }

  /// The number of replicas whose lag is at most `min-replicas-max-lag`; nil if that check is off.
  private var goodReplicaCount: Int? {
    guard node.setting(.minReplicasToWrite) > 0 else { return nil }
    let lagMax = node.setting(.minReplicasMaxLag)
    return lagMax == 0 ? nil : replicas.count { secondsSince($0.lastHeard) <= lagMax }
  }

  private func secondsSince(_ time: Tick) -> Int { (network.now - time) / Ticks.second }

  func propagate(_ record: ReplicationRecord) {
    if let bus, record.kind == .publication || record.kind == .shardPublication {
      return bus.publish(record)
    }
    guard primary == nil else { return }
    if record.kind == .write {
      writeCount += 1
      cluster.changes += 1
    }
    feed(.record(record))
  }

  func reply(to words: [[UInt8]], protocolVersion: Int) throws(EngineError) -> Reply? {
    let command = RedisCommand(words)
    switch command[0] {
    case "role": return role
    case "wait":
      // A client's connection runs WAIT itself, except in a transaction, where it never blocks.
      _ = try waitArguments(command)
      return .number(acknowledgedCount(of: history.offset))
    case "replicaof", "slaveof": return try replicaOf(command)
    case "sentinel": return try sentinel?.reply(to: command, protocolVersion: protocolVersion)
    case "cluster":
      guard let bus else { throw .redis("ERR This instance has cluster support disabled") }
      return try bus.reply(to: command, protocolVersion: protocolVersion)
    case "migrate" where bus != nil: throw .redisUnsupported("MIGRATE inside a transaction")
    case "migrate": throw .redisUnsupported("MIGRATE outside of `\\topology kv cluster`")
    case "shutdown":
      let options = (1..<command.count).map { command[$0] }
      if options == ["abort"] { throw .redis("ERR No shutdown in progress.") }
      // The append-only file is always on, so a snapshot would not change what a restart loads.
      guard options.allSatisfy(["nosave", "save", "now", "force"].contains),
        !options.contains("save") || !options.contains("nosave")
      else { throw .redis("ERR syntax error") }
      cluster.requestedStop = (id, options.contains("now") ? .kill : .clean)
      return .ok
    case "failover":
      throw .redisUnsupported(
        "FAILOVER", hint: "Use SENTINEL FAILOVER mymaster, or CLUSTER FAILOVER on a replica.")
    default: return nil
    }
  }

  /// - Returns: the replica count and the timeout, which is nil for 0 and for a value too large to
  ///   elapse.
  func waitArguments(_ command: RedisCommand) throws(EngineError) -> (count: Int, timeout: Tick?) {
    guard primary == nil else { throw .waitOnReplica }
    let count = try command.integer(1)
    guard let milliseconds = Int(command[2]) else {
      throw .redis("ERR timeout is not an integer or out of range")
    }
    guard milliseconds >= 0 else { throw .redis("ERR timeout is negative") }
    return (count, (1...1 << 36).contains(milliseconds) ? milliseconds * Ticks.millisecond : nil)
  }

  private var role: Reply {
    guard let primary else {
      let listed = replicas.map { replica -> Reply in
        let address = cluster.address(of: replica.node)
        return .array([address.host, "\(address.port)", "\(replica.acknowledged)"].map(Reply.text))
      }
      return .array([.text("master"), .number(history.offset), .array(listed)])
    }
    let (address, isUp) = (cluster.address(of: primary), link?.isUp == true)
    return .array([
      .text("slave"), .text(address.host), .number(address.port),
      .text(isUp ? "connected" : "connect"), .number(isUp ? history.offset : -1),
    ])
  }

  private func replicaOf(_ command: RedisCommand) throws(EngineError) -> Reply {
    guard command.count == 3 else { throw .redisArity(command[0]) }
    guard bus == nil else { throw .redis("ERR REPLICAOF not allowed in cluster mode.") }
    cluster.changes += 1
    guard command[1] != "no" || command[2] != "one" else {
      replicate(nil)
      return .ok
    }
    guard let port = UInt16(command[2]) else { throw .redis("ERR Invalid master port") }
    let target = try deployment.node(host: command[1], port: Int(port))
    guard target != primary else { return .status("OK Already connected to specified master") }
    replicate(target)
    return .ok
  }

  func fixedSetting(_ name: String) -> String? {
    switch name {
    case "port": "\(cluster.address(of: id).port)"
    case "cluster-enabled": bus == nil ? "no" : "yes"
    case "repl-diskless-sync-delay": "0"
    case "cluster-allow-replica-migration": "no"
    case "replicaof", "slaveof":
      primary.map { cluster.address(of: $0) }.map { "\($0.host) \($0.port)" }
    default: nil
    }
  }

  func mergedShards() throws(EngineError) -> KeyValueNode? {
    guard bus != nil else { return nil }
    var dataset = node.dataset
    dataset.values = try deployment.shardPrimaries().flatMap { $0.node.dataset.values }
    let merged = try KeyValueNode(deployment.scratchEnvironment)
    try merged.load(dataset)
    return merged
  }

  // MARK: - INFO

  func infoLines(of section: String) -> [String] {
    switch section {
    case "server":
      [
        "redis_mode:\(bus == nil ? "standalone" : "cluster")", "run_id:\(runID)",
        "tcp_port:\(cluster.address(of: id).port)",
      ]
    case "stats":
      [
        "sync_full:\(resyncCounts.full)", "sync_partial_ok:\(resyncCounts.partial)",
        "sync_partial_err:\(resyncCounts.refused)",
      ]
    case "replication": roleLines + replicaLines + historyLines
    case "cluster": ["cluster_enabled:\(bus == nil ? 0 : 1)"]
    default: []
    }
  }

  private var roleLines: [String] {
    guard let primary else { return ["role:master"] }
    let address = cluster.address(of: primary)
    let idleSeconds = link.flatMap { $0.isUp ? secondsSince($0.lastHeard) : nil }
    var lines = [
      "role:slave", "master_host:\(address.host)", "master_port:\(address.port)",
      "master_link_status:\(idleSeconds == nil ? "down" : "up")",
      "master_last_io_seconds_ago:\(idleSeconds ?? -1)", "master_sync_in_progress:0",
      "slave_read_repl_offset:\(history.offset)", "slave_repl_offset:\(history.offset)",
    ]
    if idleSeconds == nil {
      lines.append("master_link_down_since_seconds:\(linkDownSince.map(secondsSince) ?? -1)")
    }
    return lines + [
      "slave_priority:\(node.setting(.priority))", "slave_read_only:1", "replica_announced:1",
    ]
  }

  private var replicaLines: [String] {
    var lines = ["connected_slaves:\(replicas.count)"]
    if let count = goodReplicaCount { lines.append("min_slaves_good_slaves:\(count)") }
    for (index, replica) in replicas.enumerated() {
      let address = cluster.address(of: replica.node)
      lines.append(
        "slave\(index):ip=\(address.host),port=\(address.port),state=online,"
          + "offset=\(replica.acknowledged),lag=\(secondsSince(replica.lastHeard))")
    }
    return lines
  }

  private var historyLines: [String] {
    let previousID = history.previous?.id ?? String(repeating: "0", count: 40)
    return [
      "master_failover_state:no-failover", "master_replid:\(history.id)",
      "master_replid2:\(previousID)", "master_repl_offset:\(history.offset)",
      "second_repl_offset:\(history.previous.map { $0.offset + 1 } ?? -1)",
      "repl_backlog_active:1", "repl_backlog_size:\(node.setting(.backlogSize))",
      "repl_backlog_first_byte_offset:\(history.backlogStart + 1)",
      "repl_backlog_histlen:\(history.offset - history.backlogStart)",
    ]
  }
}
