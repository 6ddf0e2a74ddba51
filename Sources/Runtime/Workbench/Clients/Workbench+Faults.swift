import EngineAPI
import EngineHost
import Simulation
import Topologies

/// A node whose messages `\fault … lag` is delaying.
struct ReplicaLag {
  weak var host: EngineHost?
  var node: Int
  var earlierDelay: Tick
  var endMilliseconds: Int64
}

/// The faults that affect more than one request.
extension Workbench {
  /// Crashes the nodes that `\fault … failover` has chosen, and ends the lags that are over. Call
  /// it once responses have been taken.
  /// - Returns: whether a node has crashed.
  package func runDueFailovers() throws(EngineError) -> Bool {
    if !lags.isEmpty, !hasPausedStatements { try endLags(dueBy: clock.nowMilliseconds) }
    guard let index = failovers.firstIndex(where: { !$0.waitsForResult || !$0.client.isWaiting })
    else { return false }
    let client = failovers.remove(at: index).client
    guard let node = client.node, isReplicated(client.familyIndex) else { return true }
    _ = try runClusterCommand("failover n\(node + 1)", in: try localHost(client.familyIndex))
    return true
  }

  /// - Parameter chosen: nil for all nodes but the client's.
  func beginLag(of chosen: Int?, milliseconds: Int, for client: Client) throws(EngineError) {
    guard let (host, served) = servedCluster(of: client.familyIndex),
      let network = (served.engine as? ClusterEngine)?.cluster.network
    else { return }
    for node in served.nodes.indices where !served.nodes[node].hasLeft {
      guard chosen == nil ? node != client.node : node == chosen else { continue }
      let earlier = lags.firstIndex { $0.host === host && $0.node == node }.map {
        lags.remove(at: $0).earlierDelay
      }
      lags.append(
        ReplicaLag(
          host: host, node: node, earlierDelay: earlier ?? network.links.delays[node],
          endMilliseconds: clock.nowMilliseconds + Int64(milliseconds)))
      _ = try host.runClusterCommand("slow n\(node + 1) \(milliseconds)ms", continuesStep: false)
    }
  }

  func endLags(dueBy milliseconds: Int64) throws(EngineError) {
    while let index = lags.firstIndex(where: { $0.endMilliseconds <= milliseconds }) {
      let lag = lags.remove(at: index)
      guard let host = lag.host, openHosts.contains(where: { $0 === host }) else { continue }
      _ = try host.runClusterCommand(
        "slow n\(lag.node + 1) \(Ticks.exactText(lag.earlierDelay))", continuesStep: true)
    }
  }

  /// Whether an outage keeps a client from its server.
  func isInOutage(_ client: Client) -> Bool {
    clientFaults.contains { $0.affects(client) && $0.outageEndMilliseconds > clock.nowMilliseconds }
  }

  /// - Returns: whether an outage has begun since the last call.
  func endOutages() -> Bool {
    defer { for index in clientFaults.indices { clientFaults[index].outageEndMilliseconds = .min } }
    return clientFaults.contains { $0.outageEndMilliseconds != .min }
  }
}

extension Client {
  /// Closes the connection, and discards its held request.
  func disconnect() {
    (isLost, heldRequest) = (true, nil)
    resume()
  }
}
