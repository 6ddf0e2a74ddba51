/// What is held of a node, and of which of its lives (incarnations).
///
/// Of two standings the greater one is newer: so whoever has heard the same holds the same, in
/// whatever order it came.
///
///     alive 0 < suspected 0 < dead 0 < alive 1 < …
///
/// Only the node itself begins a new incarnation. That is how it says that it is alive after all.
struct MemberState: Comparable, Sendable {
  enum State: Int, Comparable, Sendable {
    case alive, suspected, dead

    static func < (one: State, other: State) -> Bool { one.rawValue < other.rawValue }
  }

  var incarnation = 0
  var state = State.alive

  static func < (one: MemberState, other: MemberState) -> Bool {
    (one.incarnation, one.state) < (other.incarnation, other.state)
  }
}

/// Something that is told of a node.
struct MemberUpdate: Equatable, Sendable {
  var node: Int
  var standing: MemberState
}

/// News that go along with every message: each so often, and first what has gone along least.
struct Broadcasts: Sendable {
  private var entries: [(update: MemberUpdate, sentCount: Int)] = []

  var isEmpty: Bool { entries.isEmpty }

  /// Adds news, which take the place of older ones of the same node.
  mutating func add(_ update: MemberUpdate) {
    entries.removeAll { $0.update.node == update.node }
    entries.append((update, 0))
  }

  /// What goes along with the next message.
  /// - Parameter sentCountMax: after so many times something is old.
  mutating func take(countMax: Int, sentCountMax: Int) -> [MemberUpdate] {
    guard !entries.isEmpty else { return [] }
    let order = entries.indices.sorted {
      (entries[$0].sentCount, $0) < (entries[$1].sentCount, $1)
    }
    let taken = order.prefix(countMax)
    for place in taken { entries[place].sentCount += 1 }
    defer { entries.removeAll { $0.sentCount >= sentCountMax } }
    return taken.map { entries[$0].update }
  }
}
