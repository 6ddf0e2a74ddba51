import EngineAPI

/// A replica's versioned value for one key (Dynamo §4.4).
///
/// Merging is commutative, associative and idempotent, so replicas that received the same writes
/// converge.
package enum Cell: Equatable, Sendable {
  /// A last-write-wins register, ordered by the coordinators' clocks. On a tie, the higher node ID
  /// wins, and then the higher value.
  case newest(value: Int, time: Tick, writer: Int)
  /// The concurrent versions: every write that no other write descends from.
  case siblings([Sibling])
  /// A PN-counter: each node's increments and decrements, whose net sum is the value.
  case counter(added: [Int], taken: [Int])
  /// A G-set (grow-only set), sorted.
  case set([Int])

  package struct Sibling: Equatable, Sendable {
    var value: Int
    var version: VersionVector
  }

  /// The conflict resolution strategy for concurrent writes.
  package enum Merging: String, CaseIterable, Sendable {
    case lastWriteWins = "lww"
    case siblings = "vv"
    case counter = "crdt"
    case set
  }

  /// Merges two versions. Commutative: the result equals `other.merged(with: self)`.
  func merged(with other: Cell) -> Cell {
    switch (self, other) {
    case (
      .newest(let value, let time, let writer), .newest(let rival, let otherTime, let otherWriter)
    ):
      return (time, writer, value) >= (otherTime, otherWriter, rival) ? self : other
    case (.siblings(let mine), .siblings(let theirs)):
      return .siblings(Self.merged(mine, theirs))
    case (.counter(let added, let taken), .counter(let otherAdded, let otherTaken)):
      return .counter(
        added: Self.highest(added, otherAdded), taken: Self.highest(taken, otherTaken))
    case (.set(let mine), .set(let theirs)): return .set(Self.union(mine, theirs))
    default: return self
    }
  }

  private static func merged(_ mine: [Sibling], _ theirs: [Sibling]) -> [Sibling] {
    let all = mine + theirs.filter { !mine.contains($0) }
    let left = all.filter { one in
      !all.contains { $0.version != one.version && $0.version.descends(from: one.version) }
    }
    return left.sorted { one, other in
      one.value != other.value
        ? one.value < other.value
        : one.version.counters.lexicographicallyPrecedes(other.version.counters)
    }
  }

  private static func highest(_ one: [Int], _ other: [Int]) -> [Int] {
    (0..<max(one.count, other.count)).map { node in
      max(node < one.count ? one[node] : 0, node < other.count ? other[node] : 0)
    }
  }

  private static func union(_ one: [Int], _ other: [Int]) -> [Int] {
    if one == other { return one }
    var (result, mine, theirs) = ([Int](), 0, 0)
    result.reserveCapacity(max(one.count, other.count))
    while mine < one.count || theirs < other.count {
      if theirs == other.count || (mine < one.count && one[mine] < other[theirs]) {
        result.append(one[mine])
        mine += 1
      } else {
        if mine < one.count, one[mine] == other[theirs] { mine += 1 }
        result.append(other[theirs])
        theirs += 1
      }
    }
    return result
  }

  var isSet: Bool { if case .set = self { true } else { false } }

  /// The result that a client's read returns.
  package var readResult: CommandResult {
    switch self {
    case .newest(let value, _, _): .value(value)
    case .siblings(let siblings):
      siblings.count == 1 ? .value(siblings[0].value) : .siblings(siblings.map(\.value))
    case .counter(let added, let taken): .value(added.reduce(0, +) - taken.reduce(0, +))
    case .set(let elements): .siblings(elements)
    }
  }

  /// A hash of the key and the cell's contents that is stable across processes.
  func digest(ofKey key: Int) -> UInt64 {
    var hash = StableHash.hash(UInt64(bitPattern: Int64(key)), seed: 0x63_65_6C_6C)
    func mix(_ number: Int) {
      hash = StableHash.hash(UInt64(bitPattern: Int64(number)), seed: hash)
    }
    switch self {
    case .newest(let value, let time, let writer): [value, time, writer].forEach(mix)
    case .siblings(let siblings):
      for sibling in siblings { (sibling.version.counters + [sibling.value]).forEach(mix) }
    case .counter(let added, let taken): (added + [-1] + taken).forEach(mix)
    case .set(let elements): elements.forEach(mix)
    }
    return hash
  }
}

extension Cell {
  /// The new version that a coordinator creates for a write. It descends from the version that the
  /// coordinator holds.
  /// - Returns: nil if this kind of cell does not support the command.
  static func written(
    _ command: Command, over old: Cell?, by node: Int, at time: Tick, _ merging: Merging
  ) -> Cell? {
    switch (merging, command) {
    case (.lastWriteWins, .write(_, let value)):
      return .newest(value: value, time: time, writer: node)
    case (.siblings, .write(_, let value)):
      var version = VersionVector()
      if case .siblings(let known)? = old {
        for sibling in known { version.formUnion(sibling.version) }
      }
      _ = version.advance(node)
      return .siblings([Sibling(value: value, version: version)])
    case (.counter, .add(_, let value)):
      var (added, taken): ([Int], [Int]) = ([], [])
      if case .counter(let a, let t)? = old { (added, taken) = (a, t) }
      while added.count <= node { added.append(0) }
      while taken.count <= node { taken.append(0) }
      if value < 0 { taken[node] -= value } else { added[node] += value }
      return .counter(added: added, taken: taken)
    case (.set, .step(let number)), (.set, .add(_, let number)):
      if case .set(let elements)? = old { return Cell.set(elements).merged(with: .set([number])) }
      return .set([number])
    default: return nil
    }
  }
}
