import EngineAPI
import EngineHost
import Server
import Simulation
import Sockets
import Topologies
import Workbench

/// Keeps ports and connections in sync with the nodes of each family's cluster.
extension Gateway {
  /// Opens the clusters that the data folder has saved, so that their nodes get ports.
  func openSavedClusters() {
    for family in familyPorts {
      do throws(EngineError) { try workbench.engines.openSavedCluster(family.familyIndex) } catch {
        warn(error.message)
      }
    }
    syncWithClusters()
  }

  /// Makes cluster time follow the wall clock from now on, unless the clock is virtual.
  func startClusterTime() {
    runsClusterTime = true
    syncWithClusters()
  }

  /// - Returns: whether a cluster or the state of a node has changed since the last call.
  @discardableResult
  func syncWithClusters() -> Bool {
    guard workbench.engines.hasForks || hasClusters else { return false }
    defer { hasClusters = familyPorts.contains { $0.served != nil } }
    var hasChanged = false
    for family in familyPorts {
      let (old, new) = (family.served, workbench.hub.servedCluster(of: family.familyIndex))
      if case (nil, nil) = (old, new) { continue }
      if let new { announcePorts(of: family, to: new.cluster, at: new.host) }
      guard
        old?.cluster.engine !== new?.cluster.engine || old?.cluster.nodes != new?.cluster.nodes
          || old?.cluster.primary != new?.cluster.primary
      else { continue }
      let oldPrimary = family.primary
      family.served = new
      // Ports close before connections do, so that a client that reconnects at once is refused.
      for (node, port) in family.ports.enumerated() { set(port, of: family, toFollow: node) }
      if let port = family.primaryPort { set(port, of: family, toFollow: family.primary) }
      connectionManager.followNodes(of: family.familyIndex, dropsAll: old?.host !== new?.host)
      if family.primary != oldPrimary {
        for id in family.primaryConnections.sorted() { connectionManager.drop(id) }
      }
      hasChanged = true
    }
    return hasChanged
  }

  private func set(_ port: Int, of family: FamilyPorts, toFollow node: Int?) {
    do throws(SocketError) { try server.set(family.mode(of: node), forPort: port) } catch {
      warn("port \(port) of \(family.service.family): \(error.reason)")
    }
  }

  private func announcePorts(
    of family: FamilyPorts, to cluster: ServedCluster, at owner: EngineHost
  ) {
    do throws(SocketError) { try family.grow(for: cluster, on: server) } catch {
      warn("no further port for \(family.service.family)'s cluster: \(error.reason)")
    }
    let addresses = family.discoveryAddresses(count: cluster.nodes.count, at: advertisedHost)
    let mode: ServedCluster.TimeMode =
      workbench.clock.isVirtual ? .virtual : runsClusterTime ? .real : .frozen
    guard cluster.addresses != addresses || cluster.timeMode != mode else { return }
    do throws(EngineError) {
      try workbench.hub.announce(addresses, timeMode: mode, to: owner)
    } catch { warn(error.message) }
  }
}
