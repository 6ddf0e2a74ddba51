/// What a client asks of a replicated store. Keys are numbers, values too: what is replicated
/// decides nothing about how.
package enum Command: Hashable, Sendable {
  /// What a new leader begins with.
  case nothing
  case read(key: Int)
  case write(key: Int, value: Int)
  case add(key: Int, value: Int)
  case compareAndSet(key: Int, from: Int, to: Int)
  /// What a statement did to the leader's disk, by its number.
  case step(Int)
  /// In words that whoever applies it understands.
  case statement(String)
  /// An entry for the state machine of a ``RaftGroup``.
  case payload([UInt8])
  /// Other nodes take part.
  case change(MembershipChange)
  /// The end of a change that needed two majorities.
  case endChange

  package var isRead: Bool { if case .read = self { true } else { false } }

  var key: Int? {
    switch self {
    case .read(let key), .write(let key, _), .add(let key, _), .compareAndSet(let key, _, _): key
    default: nil
    }
  }
}

/// What a client is told.
package enum Answer: Equatable, Sendable {
  case done
  /// Nil where nothing has been written.
  case value(Int?)
  /// Values that nothing says the order of.
  case siblings([Int])
  /// Whether a comparison held, and so the value was set.
  case swapped(Bool)
  /// It has not happened, and won't.
  case refused(String)
  /// Not enough replicas have answered. Whether a write has happened is not known.
  case unreachable(answered: Int, needed: Int)
}

/// A command on its way, with the number under which it is answered.
package struct ClientRequest: Equatable, Sendable {
  package var number: Int
  var command: Command

  package init(number: Int, command: Command) { (self.number, self.command) = (number, command) }
}

/// A store that is replicated by doing the same commands in the same order.
///
/// A request that was handed on from node to node may come twice, and happens once: the last of
/// them are remembered.
struct Registers: Equatable, Sendable {
  private static let rememberedCountMax = 128

  private var values: [Int?] = []
  private var remembered: [Int] = []

  subscript(key: Int) -> Int? { key < values.count ? values[key] : nil }

  /// - Returns: nil for a request that has happened already.
  mutating func apply(_ command: Command, handedOnAs request: Int) -> Answer? {
    guard !remembered.contains(request) else { return nil }
    if remembered.count == Self.rememberedCountMax { remembered.removeFirst(remembered.count / 2) }
    remembered.append(request)
    return apply(command)
  }

  mutating func apply(_ command: Command) -> Answer {
    switch command {
    case .nothing, .step, .statement, .payload, .change, .endChange: return .done
    case .read(let key): return .value(self[key])
    case .write(let key, let value):
      set(key, value)
      return .done
    case .add(let key, let value):
      set(key, (self[key] ?? 0) &+ value)
      return .done
    case .compareAndSet(let key, let from, let to):
      guard self[key] == from else { return .swapped(false) }
      set(key, to)
      return .swapped(true)
    }
  }

  private mutating func set(_ key: Int, _ value: Int) {
    while values.count <= key { values.append(nil) }
    values[key] = value
  }
}
