import EngineAPI

/// How nodes watch over each other; as memberlist does in a local network.
///
/// **Source:** the defaults and the scaling of HashiCorp's memberlist.
struct SwimOptions: Equatable, Sendable {
  /// In each one a node asks another one whether it is there.
  var period = Ticks.second
  /// When others are asked to try.
  var patience = 500 * Ticks.millisecond
  /// How many of them.
  var helperCount = 3
  /// How often news go to some others besides, and to how many.
  var gossipInterval = 200 * Ticks.millisecond
  var gossipCount = 3
  /// A node that does not answer is suspected first, and may object. Otherwise it is dead at once.
  var suspectsFirst = true
  var suspicionMultiplier = 4
  var transmissionMultiplier = 4
  var updateCountPerMessageMax = 8

  /// How long a node may object: longer in large clusters, which news take longer to cross.
  func suspicionTime(nodeCount: Int) -> Tick {
    let scale = max(1, Math.log(Double(max(1, nodeCount))) / Math.log(10))
    return Int(scale * 1000) * suspicionMultiplier * period / 1000
  }

  /// How often a node passes something on.
  func transmissionCountMax(nodeCount: Int) -> Int {
    var (digitCount, power) = (0, 1)
    while power < nodeCount + 1 { (digitCount, power) = (digitCount + 1, power * 10) }
    return transmissionMultiplier * digitCount
  }
}
