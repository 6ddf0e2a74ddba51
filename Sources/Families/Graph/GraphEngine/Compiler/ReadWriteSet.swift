/// Names of labels, types or properties: some of them, or all that there may be.
enum NameSet: Equatable {
  case some(Set<String>)
  case all

  static let none = NameSet.some([])

  mutating func formUnion(_ other: NameSet) {
    guard case .some(let own) = self, case .some(let others) = other else {
      self = .all
      return
    }
    self = .some(own.union(others))
  }

  func meets(_ other: NameSet) -> Bool {
    switch (self, other) {
    case (.all, .all): true
    case (.all, .some(let names)), (.some(let names), .all): !names.isEmpty
    case (.some(let own), .some(let others)): !own.isDisjoint(with: others)
    }
  }
}

/// A part of a graph that is looked at, or changed.
struct ReadWriteSet: Equatable {
  /// Which nodes there are, by their labels. One without labels has the empty name.
  var nodes = NameSet.none
  /// Which relationships there are, by their types.
  var links = NameSet.none
  /// What they have, by the names of properties.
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

  func meets(_ other: ReadWriteSet) -> Bool {
    nodes.meets(other.nodes) || links.meets(other.links) || keys.meets(other.keys)
  }
}

/// What a clause looks at, and what it changes.
struct Footprint: Equatable {
  var reads = ReadWriteSet.none
  var writes = ReadWriteSet.none

  static let all = Footprint(reads: .all, writes: .all)

  mutating func formUnion(_ other: Footprint) {
    reads.formUnion(other.reads)
    writes.formUnion(other.writes)
  }

  /// Whether it matters which of two comes first.
  func meets(_ other: Footprint) -> Bool {
    reads.meets(other.writes) || writes.meets(other.reads)
  }
}
