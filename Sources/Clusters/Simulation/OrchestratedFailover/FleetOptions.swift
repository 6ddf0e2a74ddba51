/// The size, timing and safeguards of a simulated fleet, and the numbers of its nodes.
struct FleetOptions: Sendable {
  /// A snapshot is copied in chunks of 10 MB, at 100 MB/s.
  static let (chunkMegabytes, chunkTime) = (10, 100 * Ticks.millisecond)

  var replicationFactor: Int
  var spareCount: Int
  var heartbeatInterval: Tick
  /// A node that is silent for this long is presumed dead.
  var timeout: Tick
  var lossPercent: Double
  var dataMegabytes: Int
  /// With asynchronous replication, how long the primary holds a write before it ships it.
  var replicationLag: Tick?
  /// Replicas reject writes from a primary of an older epoch.
  var usesFencing = true
  var hasStandby = true

  var chunkCount: Int { (dataMegabytes + Self.chunkMegabytes - 1) / Self.chunkMegabytes }

  var machines: Range<Int> { 0..<replicationFactor + spareCount }
  var store: Int { machines.upperBound }
  var orchestrator: Int { store + 1 }
  var standby: Int { store + 2 }
  var clients: [Int] { [store + 3, store + 4] }

  var firstConfiguration: FleetConfiguration {
    FleetConfiguration(replicas: Array(1..<replicationFactor))
  }
}
