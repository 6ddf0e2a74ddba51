/// How a cluster without a leader is set up.
struct RingOptions: Equatable, Sendable {
  /// How many replicas a key has, how many must have answered a read, and how many a write.
  var replicaCount = 3
  var readCount = 2
  var writeCount = 2
  var tokenCountPerNode = 16
  var merging = Cell.Merging.lastWriteWins
  /// Other nodes stand in for replicas that don't answer, and count.
  var isSloppy = false
  /// What a replica missed is kept for it.
  var keepsHints = true
  /// Who reads an old version gets the new one behind the answer.
  var repairsReads = true
  /// How often a node compares all it has with another one; nil for never.
  var comparisonInterval: Tick?
  /// 2 to its power are the ranges that are compared.
  var treeDepth = 10
  /// Asks no more replicas than have to answer, drawn at random: then some hear of a write never.
  var asksOnlyNeeded = false
  /// When others are asked to stand in.
  var standInDelay = 30 * Ticks.millisecond
  /// When a client is told that it can't be done.
  var patience = 500 * Ticks.millisecond
  var handoffInterval = 100 * Ticks.millisecond
  /// What storing takes a replica, and what every other message takes, besides the network.
  var storingTime = Latency.zero
  var answeringTime = Latency.zero
}
