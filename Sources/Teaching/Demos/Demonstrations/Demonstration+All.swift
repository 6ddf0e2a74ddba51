import Simulation

extension Demonstration {
  /// The demos of patterns that combine several databases.
  static let ofPatterns = [
    cacheDemonstration, captureDemonstration, outboxDemonstration, deliveryDemonstration,
    shadowDemonstration,
    poolDemonstration,
  ]

  /// All demos.
  public static let all =
    ofClusters.map { $0.withStory(Stories.byDemonstration[$0.name]) } + [
      inSyncReplicasDemonstration, shardKeyDemonstration, indexDemonstration,
    ] + ofPatterns
}
