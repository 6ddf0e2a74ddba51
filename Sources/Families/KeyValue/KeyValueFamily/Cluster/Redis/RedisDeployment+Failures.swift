import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

extension RedisDeployment {
  var isSettled: Bool {
    guard let view = newestView, let first = primaryNode else { return false }
    let peers = cluster.reachable(from: first).compactMap { servers[$0] }
    let owners = hasSinglePrimary ? [first] : view.configuration.slots.owners
    // The sentinels replace a primary that a majority of them cannot reach.
    let isAboutToFail = 2 * (running.count - peers.count) > cluster.present.count
    return !isAboutToFail
      && owners.allSatisfy { owner in
        peers.contains { $0.id == owner && (try? $0.admitWrite()) != nil }
      }
      && peers.allSatisfy { server in
        guard server.bus?.isOK != false, server.sentinel?.primary == view.sentinel?.primary,
          server.configuration.slots == view.configuration.slots
        else { return false }
        return server.primary == nil ? !hasSinglePrimary || server.id == first : isCaughtUp(server)
      }
  }

  private func isCaughtUp(_ replica: RedisServer) -> Bool {
    replica.link?.isUp == true
      && replica.history.offset == replica.primary.flatMap { servers[$0] }?.history.offset
  }

  /// A shutdown waits for lagging replicas, for at most `shutdown-timeout`.
  func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    if mode == .clean {
      cluster.wait(atMost: 10 * Ticks.second) {
        running.allSatisfy { $0.primary != node || $0.link?.isUp != true || isCaughtUp($0) }
      }
    }
    guard mode != .power else { return }
    servers[node]?.node.sync(isPeriodic: false)
    // On a full disk that fails, but the earlier writes are in the page cache.
    try cluster.nodes[node].sync()
  }

  func didSkip(_ duration: Tick) {
    for server in running where duration >= Ticks.second {
      server.node.sync(isPeriodic: true)
    }
  }
}
