/// A client command for a replicated store. Keys and values are plain integers, because replication
/// does not depend on the data type.
package enum Command: Hashable, Sendable {
  /// The no-op entry that a new leader appends.
  case nothing
  case read(key: Int)
  case write(key: Int, value: Int)
  case add(key: Int, value: Int)
  case compareAndSet(key: Int, from: Int, to: Int)
  /// The ID of a change set: the writes that one statement made to the leader's disk.
  case step(Int)
  /// Statement text, interpreted by the state machine that applies it.
  case statement(String)
  /// An entry for the state machine of a ``RaftGroup``.
  case payload([UInt8])
  /// A change of the cluster's membership.
  case change(MembershipChange)
  /// Ends the joint consensus phase of a membership change.
  case endChange

  package var isRead: Bool { if case .read = self { true } else { false } }

  var key: Int? {
    switch self {
    case .read(let key), .write(let key, _), .add(let key, _), .compareAndSet(let key, _, _): key
    default: nil
    }
  }
}

/// The result that a client receives for a ``Command``.
package enum CommandResult: Equatable, Sendable {
  case done
  /// The value that was read; nil if the key has never been written.
  case value(Int?)
  /// Concurrent values with no causal order between them.
  case siblings([Int])
  /// Whether a compare-and-set succeeded.
  case swapped(Bool)
  /// The command was rejected and will never take effect.
  case refused(String)
  /// Too few replicas responded, so the outcome of a write is unknown.
  case unreachable(answered: Int, needed: Int)
}

/// A command with the request number that identifies its reply.
package struct ClientRequest: Equatable, Sendable {
  package var number: Int
  var command: Command

  package init(number: Int, command: Command) { (self.number, self.command) = (number, command) }
}

/// A replicated state machine of integer registers: replicas apply the same commands in the same
/// order.
///
/// A forwarded request may be delivered twice. The most recent request numbers are kept so that it
/// is applied only once.
struct Registers: Equatable, Sendable {
  private static let recentRequestCountMax = 128

  private var values: [Int?] = []
  private var recentRequests: [Int] = []

  subscript(key: Int) -> Int? { key < values.count ? values[key] : nil }

  /// - Returns: nil for a duplicate of a request that was already applied.
  mutating func apply(_ command: Command, forwardedAs request: Int) -> CommandResult? {
    guard !recentRequests.contains(request) else { return nil }
    if recentRequests.count == Self.recentRequestCountMax {
      recentRequests.removeFirst(recentRequests.count / 2)
    }
    recentRequests.append(request)
    return apply(command)
  }

  mutating func apply(_ command: Command) -> CommandResult {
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
