import Simulation
import Topologies
import WideColumnEngine

/// The events that notify drivers about other nodes. Each node reports its own view from gossip.
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 4.2.6.
extension CassandraRing {
  /// The nodes that own tokens.
  static func owners(in cluster: RingCluster) -> [Int] {
    cluster.present.filter { $0.status != .joining }.map(\.id)
  }

  func didGossip(on member: RingMember, in cluster: RingCluster) {
    let addresses = cluster.network.addresses
    guard !addresses.isEmpty, let replica = member.replica as? CassandraReplica else { return }
    let owners = Self.owners(in: cluster).filter { $0 < addresses.count }
    let down = owners.filter { !cluster.gossip.liveNodes[member.id].contains($0) }
    func announce(_ event: NodeEvent, of nodes: [Int], unlessIn known: [Int]) {
      for node in nodes where node != member.id && node < addresses.count && !known.contains(node) {
        let host = cluster.hasAddressPerNode ? addresses[node].host : nil
        replica.node.announce(event, host: host, port: addresses[node].port)
      }
    }
    announce(.added, of: owners, unlessIn: replica.announcedOwners)
    announce(.removed, of: replica.announcedOwners, unlessIn: owners)
    announce(.down, of: down, unlessIn: replica.announcedDown)
    announce(.up, of: replica.announcedDown.filter(owners.contains), unlessIn: down)
    (replica.announcedOwners, replica.announcedDown) = (owners, down)
  }
}

extension RingCluster {
  /// Whether each node accepts clients at its own IP address, instead of only at its own port.
  var hasAddressPerNode: Bool {
    network.addresses.contains { $0.host != network.addresses[0].host }
  }
}
