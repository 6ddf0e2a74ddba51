/// A set of label, type or property names, or the set of all names.
enum NameSet: Equatable {
  case some(Set<String>)
  case all

  static let none = NameSet.some([])

  /// Inlined into `EagerAnalyzer.reads`, this crashes the optimizer of Swift 6.3.1 for aarch64.
  @inline(never)
  mutating func formUnion(_ other: NameSet) {
    guard case .some(let own) = self, case .some(let others) = other else {
      self = .all
      return
    }
    self = .some(own.union(others))
  }

  func intersects(_ other: NameSet) -> Bool {
    switch (self, other) {
    case (.all, .all): true
    case (.all, .some(let names)), (.some(let names), .all): !names.isEmpty
    case (.some(let own), .some(let others)): !own.isDisjoint(with: others)
    }
  }
}

/// The parts of a graph that a clause reads, or that it writes.
struct ReadWriteSet: Equatable {
  /// The labels of the affected nodes. The empty name represents nodes without labels.
  var nodes = NameSet.none
  /// The types of the affected relationships.
  var links = NameSet.none
  /// The keys of the affected properties.
  var keys = NameSet.none

  static let none = ReadWriteSet()
  static let all = ReadWriteSet(nodes: .all, links: .all, keys: .all)

  mutating func formUnion(_ other: ReadWriteSet) {
    nodes.formUnion(other.nodes)
    links.formUnion(other.links)
    keys.formUnion(other.keys)
  }

  func union(_ other: ReadWriteSet) -> ReadWriteSet {
    var touch = self
    touch.formUnion(other)
    return touch
  }

  func intersects(_ other: ReadWriteSet) -> Bool {
    nodes.intersects(other.nodes) || links.intersects(other.links) || keys.intersects(other.keys)
  }
}

/// The read set and the write set of a clause.
struct Footprint: Equatable {
  var reads = ReadWriteSet.none
  var writes = ReadWriteSet.none

  static let all = Footprint(reads: .all, writes: .all)

  mutating func formUnion(_ other: Footprint) {
    reads.formUnion(other.reads)
    writes.formUnion(other.writes)
  }

  /// Whether the order of two clauses matters, because one writes data that the other reads.
  func conflicts(_ other: Footprint) -> Bool {
    reads.intersects(other.writes) || writes.intersects(other.reads)
  }
}
