import EngineAPI
import Simulation
import Topologies
import WideColumnEngine

/// The ring as the coordinator of one statement sees it, and the `nodetool` commands that need it.
///
/// **Source:** Cassandra 4.0, `org.apache.cassandra.tools.nodetool`. **Differs:** a node's name
/// replaces its host ID, and commands that are silent in Cassandra report what they did.
struct Nodetool: ClusterAccess {
  let cluster: RingCluster
  let database: CassandraRing
  let statement: StatementRun

  var coordinator: RingMember { cluster.members[statement.coordinator] }

  var localNode: ClusterNode { describe(coordinator) }

  var peers: [ClusterNode] {
    cluster.present.filter { $0 !== coordinator && $0.status != .joining }.map(describe)
  }

  private func describe(_ member: RingMember) -> ClusterNode {
    let addresses = cluster.network.addresses
    var node = ClusterNode(
      name: member.name, address: member.address,
      port: member.id < addresses.count ? addresses[member.id].port : nil,
      listensAtAddress: cluster.hasAddressPerNode,
      dataCenter: member.location.dataCenterName, rack: member.location.rackName,
      tokens: tokens(of: member))
    if !database.agreeing.contains(member.id) || !database.agreeing.contains(coordinator.id) {
      node.schemaVersion =
        (member.replica as? CassandraReplica)?.node.schemaVersion
        ?? database.earlierVersions[member.id]
    }
    return node
  }

  var hasPorts: Bool { !cluster.network.addresses.isEmpty }

  func announce(schemaChange text: String) {
    for member in cluster.present
    where member !== coordinator && database.agreeing.contains(member.id) {
      (member.replica as? CassandraReplica)?.node.announce(schemaChange: text)
    }
  }

  func tokens(of member: RingMember) -> [Int64] {
    let placement = member.status == .joining ? cluster.movement?.future : cluster.placement
    return placement?.ring.tokens(of: member.id) ?? []
  }

  /// SimpleSnitch puts every node in one rack of one data center.
  var snitch: String {
    cluster.settings.dataCenterCount > 1 || cluster.settings.rackCount > 1
      ? "GossipingPropertyFileSnitch" : "SimpleSnitch"
  }

  var defaultLevels: String? {
    let (reads, writes) = (cluster.settings.readCount, cluster.settings.writeCount)
    guard reads != nil || writes != nil else { return nil }
    return "\(reads.map { "r=\($0)" } ?? "QUORUM") for reads and "
      + "\(writes.map { "w=\($0)" } ?? "QUORUM") for writes"
  }

  func noteChange() { cluster.changes += 1 }

  var members: [NodeStatus] {
    cluster.present.map { member in
      let isUp = cluster.gossip.liveNodes[coordinator.id].contains(member.id)
      return NodeStatus(
        describe(member),
        member.status == .joining ? .joining : member.status == .leaving ? .leaving : .normal,
        isUp: isUp, load: isUp ? (member.replica as? CassandraReplica)?.node.load : nil,
        responds: member === coordinator
          || member.replica != nil && cluster.network.areLinked(coordinator.id, member.id))
    }
  }

  func shares(of keyspaces: [StorageNode.Keyspace]) -> [String: Double]? {
    let strategies = keyspaces.map { database.strategy(named: $0.strategy, factors: $0.factors) }
    guard strategies.allSatisfy({ $0 == strategies[0] }) else { return nil }
    let shares = cluster.placement.ring.ownership(strategies.first ?? .simple(1))
    return Dictionary(zip(cluster.members.map(\.name), shares)) { first, _ in first }
  }

  func replicas(of token: Int64, in id: UInt32) -> [ClusterNode] {
    guard let table = database.table(id) else { return [] }
    return cluster.placement.replicas(of: token, table.strategy).map {
      describe(cluster.members[$0])
    }
  }

  func cleanUp(_ ids: [UInt32]) throws(EngineError) -> [String] {
    let tables = ids.compactMap(database.table)
    var count = 0
    for table in tables { count += try cluster.cleanUp(table, on: coordinator) }
    return [
      "\(coordinator.name): removed \(counted(count, "partition")) that it no longer replicates"
    ]
  }

  func repair(_ ids: [UInt32], isPrimaryOnly: Bool) throws(EngineError) -> [String] {
    let tables = ids.compactMap(database.table)
    let ranges = isPrimaryOnly ? "its primary ranges" : "all ranges that it replicates"
    var lines = ["Starting a full repair on \(coordinator.name) of \(ranges)"]
    for table in tables {
      let report: RepairReport = try statement.waiter.wait {
        cluster.repair(table, isPrimaryOnly: isPrimaryOnly, statement, done: $0)
      }
      lines += self.lines(of: report, table)
    }
    return lines + ["Repair completed successfully"]
  }

  private func lines(of report: RepairReport, _ table: RingTable) -> [String] {
    guard report.treeCount > 0 else {
      let reason =
        table.strategy.factor == 1
        ? "the replication factor is 1" : "\(coordinator.name) shares none of these ranges"
      return ["\(table.qualifiedName): no repair is needed, because \(reason)"]
    }
    let head =
      "\(table.qualifiedName): compared \(counted(report.treeCount, "Merkle tree")) of "
      + counted(report.rangeCount, "range")
    guard !report.differences.isEmpty else { return [head, "  all replicas are consistent"] }
    let differences = report.differences.sorted { $0.nodes.lexicographicallyPrecedes($1.nodes) }
    return [head]
      + differences.map { difference in
        let names = difference.nodes.map { cluster.members[$0].name }.joined(separator: " and ")
        return "  \(names): \(counted(difference.leafCount, "leaf differs", "leaves differ")), "
          + "\(counted(difference.streamedCount, "partition")) streamed"
      }
  }
}
