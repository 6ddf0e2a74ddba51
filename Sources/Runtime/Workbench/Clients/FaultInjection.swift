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

/// The faults that external clients meet, whether `\fault` or a search has chosen them.
package final class FaultInjection {
  private unowned let hub: ClientHub
  package var faults: [ClientFault] = []
  /// The clients whose nodes a fault is about to crash.
  var failovers: [(client: Client, waitsForResult: Bool)] = []
  private var lags: [ReplicaLag] = []
  /// The search for a failing schedule that `\trial` has started.
  package var trial: ApplicationTrial?
  /// Records the clients' requests during a run of an ``ApplicationShake``.
  var requestLog: RequestLog?

  init(_ hub: ClientHub) { self.hub = hub }

  private var engines: Engines { hub.engines }

  /// Drops all faults, because the data that they affected has been replaced.
  func reset() {
    faults = []
    failovers = []
    lags = []
    requestLog = nil
  }

  /// Counts an event toward every pending fault that matches it, and returns the action of the
  /// first one triggered.
  func fault(for client: Client, where isConcerned: (ClientFault) -> Bool) -> ClientFault.Action? {
    var found: ClientFault.Action?
    for index in faults.indices {
      let fault = faults[index]
      guard fault.affects(client), !fault.hasFired, isConcerned(fault) else { continue }
      faults[index].seenCount += 1
      guard faults[index].hasFired, found == nil else { continue }
      found = fault.action
      if case .outage(let milliseconds) = fault.action {
        faults[index].outageEndMilliseconds = engines.clock.nowMilliseconds + Int64(milliseconds)
        for other in hub.clients where fault.affects(other) { other.disconnect() }
      }
    }
    return found
  }

  /// Crashes the nodes that `\fault … failover` has chosen, and ends the lags that are over. Call
  /// it once responses have been taken.
  /// - Returns: whether a node has crashed.
  package func runDueFailovers() throws(EngineError) -> Bool {
    if !lags.isEmpty, !engines.hasPausedStatements {
      try endLags(dueBy: engines.clock.nowMilliseconds)
    }
    guard let index = failovers.firstIndex(where: { !$0.waitsForResult || !$0.client.isWaiting })
    else { return false }
    let client = failovers.remove(at: index).client
    guard let node = client.node, engines.isReplicated(client.familyIndex) else { return true }
    _ = try ClusterControl(engines: engines).run(
      .failOver(from: Fault.name(of: node)), in: try engines.localHost(client.familyIndex))
    return true
  }

  /// - Parameter chosen: nil for all nodes but the client's.
  func beginLag(of chosen: Int?, milliseconds: Int, for client: Client) throws(EngineError) {
    guard let (host, served) = hub.servedCluster(of: client.familyIndex),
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
          endMilliseconds: engines.clock.nowMilliseconds + Int64(milliseconds)))
      let fault = Fault.slow(node, by: milliseconds * Ticks.millisecond)
      _ = try host.runClusterCommand(.fault(fault), continuesStep: false)
    }
  }

  func endLags(dueBy milliseconds: Int64) throws(EngineError) {
    while let index = lags.firstIndex(where: { $0.endMilliseconds <= milliseconds }) {
      let lag = lags.remove(at: index)
      guard let host = engines.openHosts.first(where: { $0 === lag.host }) else { continue }
      _ = try host.runClusterCommand(
        .fault(.slow(lag.node, by: lag.earlierDelay)), continuesStep: true)
    }
  }

  /// Whether an outage keeps a client from its server.
  func isInOutage(_ client: Client) -> Bool {
    faults.contains {
      $0.affects(client) && $0.outageEndMilliseconds > engines.clock.nowMilliseconds
    }
  }

  /// - Returns: whether an outage has begun since the last call.
  func endOutages() -> Bool {
    defer { for index in faults.indices { faults[index].outageEndMilliseconds = .min } }
    return faults.contains { $0.outageEndMilliseconds != .min }
  }
}

extension Client {
  /// Closes the connection, and discards its held request and further pushed messages.
  func disconnect() {
    isLost = true
    heldRequest = nil
    takePush = { _, _ in }
    resume()
  }
}
