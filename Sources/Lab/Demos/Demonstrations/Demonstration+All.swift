import Simulation

extension Demonstration {
  /// Those of several databases that work together.
  static let ofPatterns = [
    cacheDemonstration, captureDemonstration, outboxDemonstration, deliveryDemonstration,
    shadowDemonstration,
    poolDemonstration,
  ]

  /// Every demonstration that there is.
  public static let all = ofClusters + [shardKeyDemonstration, indexDemonstration] + ofPatterns
}
