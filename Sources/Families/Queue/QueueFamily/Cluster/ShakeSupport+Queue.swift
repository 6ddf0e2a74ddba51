import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  static var rabbitMQ: ShakeSupport {
    var support = ShakeSupport(profile: ShakeProfile.init(rabbitMQ:))
    support.settingNames = ["type"]
    return support
  }
}

extension ShakeProfile {
  /// Clients publish persistent messages to a durable queue, and wait for publisher confirms.
  fileprivate init(rabbitMQ settings: ClusterSettings) throws(EngineError) {
    let type = try settings.choice("type", of: ["classic", "quorum"]) ?? "classic"
    let nodeCount = try settings.nodeCount()
    let handling = try RabbitCluster.pausesMinority(settings) ? ", pause_minority" : ""
    self.init(
      summary:
        "\(counted(nodeCount, "node")), a durable \(type) queue, publisher confirms\(handling)",
      failoverTime: (try settings.failoverDelay() ?? 5 * Ticks.second) * 6 / 5)
    adapt = { $0.schema = $0.schema.map { $0.replacing("type=quorum", with: "type=\(type)") } }
    if type == "classic", nodeCount > 1 {
      lossReason =
        "while a classic queue's node is down, other nodes treat its messages as unroutable: "
        + "they confirm and drop them"
    }
  }
}
