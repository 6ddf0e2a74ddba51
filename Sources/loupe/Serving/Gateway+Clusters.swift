import EngineAPI
import EngineHost
import Server
import Sockets
import Topologies
import Workbench

/// Keeps ports and connections in step with the nodes of each family's cluster.
extension Gateway {
  /// The address that discovery reports. Clients cannot connect to a wildcard address.
  var advertisedHost: String { ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host }

  /// Opens the clusters that the data folder has saved, so that their nodes get ports.
  func openSavedClusters() {
    for family in familyPorts {
      do throws(EngineError) { try workbench.openSavedCluster(family.familyIndex) } catch {
        warn(error.message)
      }
    }
    followClusters()
  }

  /// From here on, cluster time follows the wall clock, unless the clock is virtual.
  func startClusterTime() {
    runsClusterTime = !workbench.clock.isVirtual
    followClusters()
  }

  /// - Returns: whether a cluster or the state of a node has changed since the last call.
  @discardableResult
  func followClusters() -> Bool {
    var hasChanged = false
    for family in familyPorts {
      let (old, new) = (family.served, workbench.servedCluster(of: family.familyIndex))
      if case (nil, nil) = (old, new) { continue }
      if let new { announcePorts(of: family, to: new.cluster, at: new.host) }
      guard old?.cluster.engine !== new?.cluster.engine || old?.cluster.nodes != new?.cluster.nodes
      else { continue }
      family.served = new
      // Ports close before connections do, so that a client that reconnects at once is refused.
      for (node, port) in family.ports.enumerated() {
        do throws(SocketRefusal) { try server.set(family.mode(of: node), forPort: port) } catch {
          warn("port \(port) of \(family.service.family) n\(node + 1): \(error.reason)")
        }
      }
      reception.followNodes(of: family.familyIndex, dropsAll: old?.host !== new?.host)
      hasChanged = true
    }
    return hasChanged
  }

  private func announcePorts(
    of family: FamilyPorts, to cluster: ServedCluster, at owner: EngineHost
  ) {
    do throws(SocketRefusal) {
      try family.grow(to: cluster.nodes.count, on: server, host: host)
    } catch {
      warn("no port for \(family.service.family) n\(family.ports.count + 1): \(error.reason)")
    }
    let ports = Array(family.ports.prefix(cluster.nodes.count))
    guard cluster.ports != ports || cluster.followsClock != runsClusterTime else { return }
    do throws(EngineError) {
      try workbench.announce(
        address: advertisedHost, ports: ports, followsClock: runsClusterTime, to: owner)
    } catch { warn(error.message) }
  }
}
