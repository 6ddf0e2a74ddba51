/// The settings of a leaderless cluster. Section numbers refer to the Dynamo paper.
package struct RingOptions: Equatable, Sendable {
  /// N, R and W: the replicas per key, and the responses that a read and a write need (§4.5).
  package var replicaCount = 3
  package var readCount = 2
  package var writeCount = 2
  var tokenCountPerNode = 16
  package var merging = Cell.Merging.lastWriteWins
  /// Fallback nodes replace unresponsive replicas and count toward the quorum (§4.6).
  var usesSloppyQuorum = false
  /// Writes that a replica missed are stored and delivered later (§4.6).
  var usesHintedHandoff = true
  /// A read updates the replicas that returned a stale version (§5).
  var usesReadRepair = true
  /// How often a node compares Merkle trees with a peer (§4.7), or nil for never.
  var antiEntropyInterval: Tick?
  /// The Merkle tree level at which replicas exchange cells, at most `MerkleTree.depth`.
  var treeDepth = 10
  /// Contacts only R or W random replicas, so the others miss the write.
  var contactsOnlyQuorum = false
  /// How long the coordinator waits before it contacts fallback nodes.
  var fallbackDelay = 30 * Ticks.millisecond
  /// How long the coordinator waits before it fails a request.
  var requestTimeout = 500 * Ticks.millisecond
  var handoffInterval = 100 * Ticks.millisecond
  /// The processing delays for storing a write and for every other message, in addition to network
  /// latency.
  var storingTime = Latency.zero
  var responseTime = Latency.zero

  package init() {}
}
