import EngineAPI
import Simulation
import Topologies

/// The SENTINEL command. A real sentinel is a process with its own port. In Loupe, it shares the
/// port of its node's server.
extension Sentinel {
  private static let namedSubcommands = [
    "master", "replicas", "slaves", "sentinels", "ckquorum", "failover", "get-master-addr-by-name",
  ]

  func reply(to command: RedisCommand, protocolVersion: Int) throws(EngineError) -> Reply {
    func reply(_ fields: [(String, String)]) -> Reply {
      .fields(fields.map { ($0.0, Reply.text($0.1)) }, protocolVersion: protocolVersion)
    }
    guard command.count > 1 else { throw .redisArity("sentinel") }
    guard Self.namedSubcommands.contains(command[1]) else {
      guard command[1] == "masters" || command[1] == "myid" else {
        throw .redisUnsupported(
          "SENTINEL \(command[1].uppercased())",
          hint: "Loupe supports MASTERS, MYID, "
            + Self.namedSubcommands.joined(separator: ", ").uppercased() + ".")
      }
      try command.expectCount(2...2)
      return command[1] == "myid"
        ? .text(RedisDeployment.nodeID(server.id)) : .array([reply(primaryFields)])
    }
    try command.expectCount(3...3)
    guard command.text(2) == Self.primaryName else {
      if command[1] == "get-master-addr-by-name" { return .nullArray }
      throw .redis(
        "ERR No such master with that name", .reference, hint: "The name is \(Self.primaryName).")
    }
    switch command[1] {
    case "master": return reply(primaryFields)
    case "replicas", "slaves":
      return .array(members.filter { $0 != primary }.map { reply(replicaFields($0)) })
    case "sentinels":
      return .array(members.filter { $0 != server.id }.map { reply(sentinelFields($0)) })
    case "ckquorum": return try checkQuorum()
    case "failover":
      try forceFailover()
      server.cluster.changes += 1
      return .ok
    default:
      let address = server.cluster.address(of: primary)
      return .array([.text(address.host), .text("\(address.port)")])
    }
  }

  private func checkQuorum() throws(EngineError) -> Reply {
    let count = members.count { !isDown($0) }
    var problems: [String] = []
    if count < quorum {
      problems.append(
        "Not enough available Sentinels to reach the specified quorum for this master")
    }
    if count < majority {
      problems.append(
        "Not enough available Sentinels to reach the majority and authorize a failover")
    }
    guard problems.isEmpty else {
      throw .redis("NOQUORUM \(count) usable Sentinels. \(problems.joined(separator: ". "))")
    }
    return .status("OK \(count) usable Sentinels. Quorum and failover authorization can be reached")
  }

  private func fields(of node: Int, name: String, runID: String?, flags: [String])
    -> [(String, String)]
  {
    let address = server.cluster.address(of: node)
    return [
      ("name", name), ("ip", address.host), ("port", "\(address.port)"), ("runid", runID ?? ""),
      ("flags", ((isDown(node) ? ["s_down"] : []) + flags).joined(separator: ",")),
      ("down-after-milliseconds", "\(options.downAfter / Ticks.millisecond)"),
    ]
  }

  private var primaryFields: [(String, String)] {
    var flags = isPrimaryObjectivelyDown ? ["o_down", "master"] : ["master"]
    if isFailingOver { flags.append("failover_in_progress") }
    let others = "\(members.count - 1)"
    let own: [(String, String)] = [
      ("role-reported", reports[primary]?.primary == nil ? "master" : "slave"),
      ("config-epoch", "\(configEpoch)"), ("num-slaves", others), ("num-other-sentinels", others),
      ("quorum", "\(quorum)"),
      ("failover-timeout", "\(options.failoverTimeout / Ticks.millisecond)"),
    ]
    return fields(of: primary, name: Self.primaryName, runID: reports[primary]?.runID, flags: flags)
      + own
  }

  private func replicaFields(_ node: Int) -> [(String, String)] {
    let report = reports[node]
    let followed = report?.primary.map { server.cluster.address(of: $0) }
    let own: [(String, String)] = [
      ("role-reported", report != nil && followed == nil ? "master" : "slave"),
      ("master-link-down-time", "\((report?.linkDownTime ?? 0) / Ticks.millisecond)"),
      ("master-link-status", report?.isLinkUp == true ? "ok" : "err"),
      ("master-host", followed?.host ?? "?"), ("master-port", "\(followed?.port ?? 0)"),
      ("slave-priority", "\(report?.priority ?? 100)"),
      ("slave-repl-offset", "\(report?.offset ?? 0)"),
    ]
    let name = server.cluster.address(of: node).description
    return fields(of: node, name: name, runID: report?.runID, flags: ["slave"]) + own
  }

  private func sentinelFields(_ node: Int) -> [(String, String)] {
    let id = RedisDeployment.nodeID(node)
    return fields(of: node, name: id, runID: id, flags: ["sentinel"])
  }
}
