import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// The CLUSTER command. Each node replies from its own view, which can be stale.
extension ClusterBus {
  private static let subcommands =
    "COUNT-FAILURE-REPORTS, COUNTKEYSINSLOT, FAILOVER, GETKEYSINSLOT, INFO, KEYSLOT, MOVESLOTS, "
    + "MYID, NODES, REPLICAS, REPLICATE, SAVECONFIG, SETSLOT, SHARDS and SLOTS"

  func reply(to command: RedisCommand, protocolVersion: Int) throws(EngineError) -> Reply {
    func text(_ lines: [String], ending: String) -> Reply {
      let bytes = Array(lines.map { $0 + ending }.joined().utf8)
      return protocolVersion == 3 ? .verbatim(format: "txt", bytes) : .bulk(bytes)
    }
    guard command.count > 1 else { throw .redisArity("cluster") }
    if ["info", "myid", "nodes", "slots", "shards", "help"].contains(command[1]) {
      try command.expectCount(2...2)
    }
    switch command[1] {
    case "info": return text(infoLines, ending: "\r\n")
    case "myid": return .text(RedisDeployment.nodeID(id))
    case "nodes": return text(members.map(line), ending: "\n")
    case "slots": return .array(slots.runs.map { slotsEntry($0, protocolVersion) })
    case "shards":
      return .array(members.filter { roles[$0].primary == nil }.map { shard($0, protocolVersion) })
    case "help": return .array([.status("CLUSTER supports \(Self.subcommands).")])
    case "keyslot":
      try command.expectCount(3...3)
      return .number(SlotMap.slot(of: command.words[2]))
    case "countkeysinslot", "getkeysinslot": return try keysInSlot(command)
    case "count-failure-reports": return .number(failureReportCount(of: try namedNode(command)))
    case "replicas", "slaves":
      let node = try namedNode(command)
      guard roles[node].primary == nil else {
        throw .redis("ERR The specified node is not a master")
      }
      return .array(replicas(of: node).map { .text(line(of: $0)) })
    case "setslot": try setSlot(command)
    case "failover": try failOver(command)
    case "replicate": try replicate(try namedNode(command))
    case "saveconfig": try server.saveConfiguration()
    case "moveslots": throw .redisUnsupported("CLUSTER MOVESLOTS inside a transaction")
    default:
      throw .redisUnsupported(
        "CLUSTER \(command[1].uppercased())",
        hint: "Loupe supports \(Self.subcommands). \\join and \\leave add and remove nodes.")
    }
    server.cluster.changes += 1
    return .ok
  }

  private func namedNode(_ command: RedisCommand) throws(EngineError) -> Int {
    try command.expectCount(3...3)
    guard let node = member(named: command.text(2)) else {
      throw .redis("ERR Unknown node \(command.text(2))", .reference)
    }
    return node
  }

  private func keysInSlot(_ command: RedisCommand) throws(EngineError) -> Reply {
    let isCount = command[1] == "countkeysinslot"
    try command.expectCount(isCount ? 3...3 : 4...4)
    let slot = try command.integer(2)
    let limit = isCount ? 0 : try command.integer(3)
    guard (0..<SlotMap.slotCount).contains(slot), limit >= 0 else {
      throw .redis(isCount ? "ERR Invalid slot" : "ERR Invalid slot or number of keys")
    }
    let found = keys { $0 == slot }
    return isCount ? .number(found.count) : .array(found.prefix(limit).map(Reply.bulk))
  }

  private func replicate(_ node: Int) throws(EngineError) {
    guard node != id else { throw .redis("ERR Can't replicate myself") }
    guard roles[node].primary == nil else {
      throw .redis("ERR I can only replicate a master, not a replica.")
    }
    guard server.primary != nil || !slots.hasSlots(id) && server.node.keyCount == 0 else {
      throw .redis("ERR To set a master the node must be empty and without assigned slots.")
    }
    follow(node)
  }

  private func configEpoch(of node: Int) -> Int { roles[roles[node].primary ?? node].configEpoch }

  private var infoLines: [String] {
    func count(_ health: Health) -> Int {
      slots.runs.filter { peers[$0.owner].health == health }.reduce(0) { $0 + $1.slots.count }
    }
    return [
      "cluster_state:\(isOK ? "ok" : "fail")", "cluster_slots_assigned:\(SlotMap.slotCount)",
      "cluster_slots_ok:\(count(.ok))", "cluster_slots_pfail:\(count(.possiblyFailed))",
      "cluster_slots_fail:\(count(.failed))", "cluster_known_nodes:\(members.count)",
      "cluster_size:\(slots.owners.count)",
      "cluster_current_epoch:\(server.configuration.currentEpoch)",
      "cluster_my_epoch:\(configEpoch(of: id))",
    ]
  }

  /// A line of CLUSTER NODES. The bus is simulated, so nothing listens on its port.
  private func line(of node: Int) -> String {
    func milliseconds(_ time: Tick?) -> String {
      let clock = Int(server.cluster.nodes[id].nowMilliseconds)
      return String(time.map { clock - (now - $0) / Ticks.millisecond } ?? 0)
    }
    let (address, peer) = (server.cluster.address(of: node), peers[node])
    var flags = (node == id ? ["myself"] : []) + [roles[node].primary == nil ? "master" : "slave"]
    if peer.health != .ok { flags.append(peer.health == .failed ? "fail" : "fail?") }
    let isConnected = peer.pingSent.map { now - $0 <= nodeTimeout / 2 } ?? true
    var words: [String] = [
      RedisDeployment.nodeID(node), "\(address.host):\(address.port)@\(address.port + 10_000)",
      flags.joined(separator: ","), roles[node].primary.map(RedisDeployment.nodeID) ?? "-",
      milliseconds(peer.pingSent), milliseconds(peer.pongReceived), "\(configEpoch(of: node))",
      isConnected ? "connected" : "disconnected",
    ]
    words += slots.slots(of: node).map(SlotMap.text)
    if node == id {
      let open = [("->-", server.configuration.migrating), ("-<-", server.configuration.importing)]
      for (arrow, nodes) in open {
        for (slot, other) in nodes.sorted(by: { $0.key < $1.key }) {
          words.append("[\(slot)\(arrow)\(RedisDeployment.nodeID(other))]")
        }
      }
    }
    return words.joined(separator: " ")
  }

  private func slotsEntry(_ run: SlotMap.Run, _ protocolVersion: Int) -> Reply {
    let nodes = [run.owner] + replicas(of: run.owner).filter { peers[$0].health != .failed }
    let entries = nodes.map { node -> Reply in
      let address = server.cluster.address(of: node)
      return .array([
        .text(address.host), .number(address.port), .text(RedisDeployment.nodeID(node)),
        .fields([], protocolVersion: protocolVersion),
      ])
    }
    return .array([.number(run.slots.lowerBound), .number(run.slots.upperBound)] + entries)
  }

  private func shard(_ primary: Int, _ protocolVersion: Int) -> Reply {
    let bounds = slots.slots(of: primary).flatMap { [$0.lowerBound, $0.upperBound] }
    let nodes = ([primary] + replicas(of: primary)).map { node -> Reply in
      let address = server.cluster.address(of: node)
      let fields: [(String, Reply)] = [
        ("id", .text(RedisDeployment.nodeID(node))), ("port", .number(address.port)),
        ("ip", .text(address.host)), ("endpoint", .text(address.host)),
        ("role", .text(node == primary ? "master" : "replica")),
        ("replication-offset", .number(node == id ? server.history.offset : peers[node].offset)),
        ("health", .text(peers[node].health == .failed ? "fail" : "online")),
      ]
      return .fields(fields, protocolVersion: protocolVersion)
    }
    return .fields(
      [("slots", .array(bounds.map(Reply.number))), ("nodes", .array(nodes))],
      protocolVersion: protocolVersion)
  }
}
