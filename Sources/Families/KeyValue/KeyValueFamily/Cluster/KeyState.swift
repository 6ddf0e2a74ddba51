import EngineAPI
import KeyValueEngine
import Simulation

/// A counter that each node changes only in its own slot, so that merging loses no update.
///
/// **Source:** Shapiro et al., "A comprehensive study of Convergent and Commutative Replicated Data
/// Types", 2011. **Differs:** the sums wrap around, so a count of updates orders a slot's versions.
struct PNCounter: Equatable {
  struct Slot: Equatable {
    var updateCount = 0
    var added: Int64 = 0
    var subtracted: Int64 = 0
  }

  /// One slot per node.
  var slots: [Slot] = []

  var value: Int64 { slots.reduce(0) { $0 &+ $1.added &- $1.subtracted } }

  mutating func add(_ delta: Int64, at node: Int) {
    while slots.count <= node { slots.append(Slot()) }
    slots[node].updateCount += 1
    if delta < 0 { slots[node].subtracted &-= delta } else { slots[node].added &+= delta }
  }

  mutating func formUnion(_ other: PNCounter) {
    while slots.count < other.slots.count { slots.append(Slot()) }
    for (node, slot) in other.slots.enumerated() where slot.updateCount > slots[node].updateCount {
      slots[node] = slot
    }
  }
}

/// Everything that a replica stores about one key.
///
/// With `merge=lww` it is one version with a timestamp. Otherwise it is a dotted version vector
/// set: a version that `clock` contains and `versions` lacks has been overwritten or removed.
///
/// **Source:** Almeida et al., "Scalable and Accurate Causality Tracking for Eventually Consistent
/// Stores", 2014; Bieniusa et al., "An optimized conflict-free replicated set", 2012.
struct KeyState: Equatable {
  enum Content: Hashable {
    case value(EncodedValue)
    /// A deletion marker, used only with `merge=lww`.
    case tombstone
    // The remaining cases are the parts of a value with `merge=crdt`.
    case member([UInt8])
    case field([UInt8], value: [UInt8])
    /// The key has been incremented or decremented.
    case counter
    case expiry(Int64?)
  }

  struct Version: Equatable {
    var content: Content
    var timestamp: Int64
    var dot: Dot
    /// With `merge=siblings`: this write and the writes that it descends from.
    var history = VersionVector()

    /// Orders versions by timestamp. The dot breaks ties, so that all replicas agree on the order.
    func precedes(_ other: Version) -> Bool {
      (timestamp, dot.node, dot.counter) < (other.timestamp, other.dot.node, other.dot.counter)
    }
  }

  var clock = VersionVector()
  /// The live versions, oldest first.
  var versions: [Version] = []
  var increments = PNCounter()
  /// The increments that a later SET or DEL has observed, and that therefore no longer count.
  var canceledIncrements = PNCounter()

  /// Last write wins.
  func newer(_ other: KeyState) -> KeyState {
    guard let leaderState = versions.last else { return other }
    return other.versions.last.map(leaderState.precedes) == true ? other : self
  }

  /// Keeps each version unless the other side has seen it and dropped it.
  func joined(with other: KeyState) -> KeyState {
    var result = self
    let theirs = Set(other.versions.map(\.dot))
    result.versions.removeAll { other.clock.contains($0.dot) && !theirs.contains($0.dot) }
    result.versions += other.versions.filter { !clock.contains($0.dot) }
    result.versions.sort { $0.precedes($1) }
    result.clock.formUnion(other.clock)
    result.increments.formUnion(other.increments)
    result.canceledIncrements.formUnion(other.canceledIncrements)
    return result
  }

  mutating func removeAll() { (versions, canceledIncrements) = ([], increments) }

  /// The distinct whole values that have not expired, oldest first.
  func siblings(at now: Int64) -> [(value: EncodedValue, clock: VersionVector)] {
    var found: [(value: EncodedValue, clock: VersionVector)] = []
    for version in versions {
      guard case .value(let value) = version.content, value.isLive(at: now) else { continue }
      var clock = version.history
      if let index = found.firstIndex(where: { $0.value == value }) {
        clock.formUnion(found.remove(at: index).clock)
      }
      found.append((value, clock))
    }
    return found
  }
}

/// A write that has not been assigned dots yet. Its leader replica assigns them.
struct KeyUpdate {
  /// The state that the coordinator read, without the versions that the write replaces.
  var base: KeyState
  var additions: [KeyState.Content] = []
  var increment: Int64?
  /// With `merge=siblings`: the writes that it descends from.
  var history: VersionVector?

  /// The leader's state includes all of its earlier writes, so its next dot is unused.
  func applied(to leaderState: KeyState, at node: Int, timestamp: Int64) -> KeyState {
    var state = leaderState.joined(with: base)
    for content in additions {
      let dot = state.clock.advance(node)
      var version = KeyState.Version(content: content, timestamp: timestamp, dot: dot)
      if let history {
        version.history = history
        version.history.insert(dot)
      }
      state.versions.append(version)
    }
    state.versions.sort { $0.precedes($1) }
    if let increment { state.increments.add(increment, at: node) }
    return state
  }
}
