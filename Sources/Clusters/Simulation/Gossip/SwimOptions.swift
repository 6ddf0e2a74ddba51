import EngineAPI

/// The parameters of SWIM failure detection. The defaults are memberlist's for a LAN.
///
/// **Source:** the defaults and the scaling of HashiCorp's memberlist.
struct SwimOptions: Equatable, Sendable {
  /// The protocol period. Each node probes one peer per period.
  var period = Ticks.second
  /// How long to wait for a direct ack before probing indirectly.
  var probeTimeout = 500 * Ticks.millisecond
  /// The number of peers that are asked to probe indirectly.
  var helperCount = 3
  /// The interval of dedicated gossip messages. Each is sent to `gossipCount` peers.
  var gossipInterval = 200 * Ticks.millisecond
  var gossipCount = 3
  /// Whether an unresponsive node is first suspected, and may refute that, instead of being
  /// declared dead immediately.
  var suspectsFirst = true
  var suspicionMultiplier = 4
  var transmissionMultiplier = 4
  var updateCountPerMessageMax = 8

  /// How long a node has to refute a suspicion. It grows with the cluster size, as dissemination
  /// time does.
  func suspicionTime(nodeCount: Int) -> Tick {
    let scale = max(1, Math.log(Double(max(1, nodeCount))) / Math.log(10))
    return Int(scale * 1000) * suspicionMultiplier * period / 1000
  }

  /// The maximum number of times that a node retransmits an update.
  func transmissionCountMax(nodeCount: Int) -> Int {
    var (digitCount, power) = (0, 1)
    while power < nodeCount + 1 { (digitCount, power) = (digitCount + 1, power * 10) }
    return transmissionMultiplier * digitCount
  }
}
