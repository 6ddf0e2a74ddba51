/// Identifies one shard of one index.
package struct ShardID: Hashable, Sendable, CustomStringConvertible {
  package let index: String
  package let uuid: String
  package let number: Int

  package var description: String { "[\(index)][\(number)]" }
}

/// The entry of one shard in the routing table.
///
/// Invariants:
/// 1. A node has at most one copy, and at most one copy is the primary.
/// 2. Every node in ``inSync`` has every acknowledged write on its disk.
/// 3. Only a node in ``inSync`` becomes the primary, unless the shard has never started.
/// 4. ``term`` increases whenever a primary is chosen.
package struct ShardRouting: Equatable, Sendable {
  /// A copy that is assigned to a node.
  package struct Copy: Equatable, Sendable {
    package var node: Int
    /// The allocation ID, which is unique to each assignment.
    package var id: Int
    package var isPrimary = false
    /// False while the copy is initializing.
    package var isStarted = false
    /// The node that this copy is relocating from.
    package var source: Int?
  }

  package let id: ShardID
  package internal(set) var term = 0
  /// The nodes with in-sync copies, the last primary first. A node that has left stays in this list
  /// until it misses a write.
  package internal(set) var inSync: [Int] = []
  package internal(set) var copies: [Copy] = []
  /// The nodes that left with a copy, until their copies are replaced or the delay ends.
  package internal(set) var departed: [Int] = []

  package var primary: Copy? { copies.first(where: \.isPrimary) }
  package var activeCount: Int { copies.count(where: \.isStarted) }
  /// The number of assigned copies, excluding relocation targets.
  var assignedCount: Int { copies.count(where: { $0.source == nil }) }

  /// Whether a copy is known to be unassigned because its node left.
  var hasLostNode: Bool { !departed.isEmpty || inSync.contains { copy(on: $0) == nil } }

  package func copy(on node: Int) -> Copy? { copies.first { $0.node == node } }

  /// The copy's state as shown by `_cat/shards`.
  package func state(of copy: Copy) -> String {
    guard copy.isStarted else { return "INITIALIZING" }
    return copies.contains { $0.source == copy.node } ? "RELOCATING" : "STARTED"
  }

  /// Marks a copy as recovered, which completes a relocation.
  package mutating func start(copy id: Int) {
    guard let position = copies.firstIndex(where: { $0.id == id }) else { return }
    let copy = copies[position]
    (copies[position].isStarted, copies[position].source) = (true, nil)
    if !inSync.contains(copy.node) { inSync.append(copy.node) }
    guard let source = copy.source else { return }
    let wasPrimary = primary?.node == source
    fail(node: source)
    if wasPrimary { promote(copy.node) }
  }

  /// Unassigns a node's copy and marks it as stale.
  package mutating func fail(node: Int) {
    unassign(node)
    inSync.removeAll { $0 == node }
  }

  mutating func unassign(_ node: Int) {
    copies.removeAll { $0.node == node }
    for position in copies.indices where copies[position].source == node {
      copies[position].source = nil
    }
  }

  mutating func promote(_ node: Int) {
    for position in copies.indices { copies[position].isPrimary = copies[position].node == node }
    if inSync.contains(node) { inSync = [node] + inSync.filter { $0 != node } }
    term += 1
  }
}

/// The routing table of one index.
package struct IndexRouting: Equatable, Sendable {
  package internal(set) var replicaCount: Int
  /// `index.unassigned.node_left.delayed_timeout`.
  var delayMilliseconds: Int
  /// The index's shards; never empty.
  package internal(set) var shards: [ShardRouting]

  package var name: String { shards[0].id.index }
  var uuid: String { shards[0].id.uuid }

  package func unassignedCount(of shard: ShardRouting) -> Int {
    max(0, replicaCount + 1 - shard.assignedCount)
  }
}
