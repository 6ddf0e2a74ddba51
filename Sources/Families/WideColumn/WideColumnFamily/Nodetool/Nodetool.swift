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
  /// The coordinator's engine.
  let node: StorageNode

  var coordinator: RingMember { cluster.members[statement.coordinator] }

  var localNode: ClusterNode { describe(coordinator) }

  var peers: [ClusterNode] {
    cluster.present.filter { $0 !== coordinator && $0.status != .joining }.map(describe)
  }

  private func describe(_ member: RingMember) -> ClusterNode {
    let addresses = cluster.network.addresses
    return ClusterNode(
      name: member.name, address: member.address,
      port: member.id < addresses.count ? addresses[member.id].port : nil,
      listensAtAddress: cluster.hasAddressPerNode,
      dataCenter: member.location.dataCenterName, rack: member.location.rackName,
      tokens: tokens(of: member))
  }

  var hasPorts: Bool { !cluster.network.addresses.isEmpty }

  func announce(schemaChange text: String) {
    for member in cluster.present where member !== coordinator {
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

  func run(_ command: NodetoolCommand, tables ids: [UInt32]) throws(EngineError) -> String {
    let tables = ids.compactMap(database.table)
    let lines: [String] =
      switch command.verb {
      case .status: status(of: command.arguments.first)
      case .ring: ring(of: command.arguments.first)
      case .describeCluster: description()
      case .getEndpoints: try endpoints(of: command.arguments[2], in: tables)
      case .repair: try repair(tables, isPrimaryOnly: command.isPrimaryOnly)
      case .cleanup: try cleanUp(tables)
      // The engine runs these.
      case .flush, .compact, .help: []
      }
    return lines.joined(separator: "\n")
  }

  private func endpoints(of key: String, in tables: [RingTable]) throws(EngineError) -> [String] {
    guard let table = tables.first else { return [] }
    let token = try node.partition(ofKeyText: key, in: table.id).token
    let replicas = cluster.placement.replicas(of: token, table.strategy).map { cluster.members[$0] }
    guard !replicas.isEmpty else { return ["Keyspace '\(table.keyspace)' has no replicas."] }
    return Self.aligned(replicas.map { [$0.address, $0.name] })
  }

  private func cleanUp(_ tables: [RingTable]) throws(EngineError) -> [String] {
    var count = 0
    for table in tables { count += try cluster.cleanUp(table, on: coordinator) }
    return [
      "\(coordinator.name): removed \(counted(count, "partition")) that it no longer replicates"
    ]
  }

  private func repair(_ tables: [RingTable], isPrimaryOnly: Bool) throws(EngineError) -> [String] {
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
