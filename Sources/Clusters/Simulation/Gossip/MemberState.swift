/// A member's state and incarnation number, as one node sees them.
///
/// States are totally ordered and the greater one wins, so nodes that receive the same updates
/// agree regardless of delivery order.
///
///     alive 0 < suspected 0 < dead 0 < alive 1 < …
///
/// Only a node itself increments its incarnation number, which it does to refute a suspicion.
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

/// A gossiped update of one node's state.
struct MemberUpdate: Equatable, Sendable {
  var node: Int
  var status: MemberState
}

/// The queue of updates to piggyback on outgoing messages. The least-sent updates go first, and
/// each is sent a limited number of times.
struct Broadcasts: Sendable {
  private var entries: [(update: MemberUpdate, sentCount: Int)] = []

  var isEmpty: Bool { entries.isEmpty }

  /// Queues an update, replacing any older one about the same node.
  mutating func add(_ update: MemberUpdate) {
    entries.removeAll { $0.update.node == update.node }
    entries.append((update, 0))
  }

  /// Selects the updates to piggyback on the next message.
  /// - Parameter sentCountMax: an update is dropped after this many transmissions.
  mutating func take(countMax: Int, sentCountMax: Int) -> [MemberUpdate] {
    guard !entries.isEmpty else { return [] }
    let order = entries.indices.sorted {
      (entries[$0].sentCount, $0) < (entries[$1].sentCount, $1)
    }
    let taken = order.prefix(countMax)
    for index in taken { entries[index].sentCount += 1 }
    defer { entries.removeAll { $0.sentCount >= sentCountMax } }
    return taken.map { entries[$0].update }
  }
}
