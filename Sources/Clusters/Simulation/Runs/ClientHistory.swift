import ConsistencyCheckers
import EngineAPI

/// The history of client requests and responses, which is the only input of the consistency
/// checkers.
///
/// A client that times out never learns whether its command took effect. As in Jepsen, it continues
/// as a new process.
struct ClientHistory: Equatable, Sendable {
  struct Operation: Equatable, Sendable {
    var process: Int
    /// The node that received the request.
    var node: Int
    var command: Command
    /// The response; nil if none arrived.
    var response: CommandResult?
    /// The positions of the call and its completion in the order of all such events.
    var call: Int
    var end: Int?
    var callTime: Tick
    var endTime: Tick?

    /// Whether the client received a successful response.
    var hasSucceeded: Bool {
      switch response {
      case nil, .refused, .unreachable: false
      default: true
      }
    }
  }

  private(set) var operations: [Operation] = []
  private var eventCount = 0

  /// - Returns: the index of the new operation.
  mutating func begin(_ command: Command, by process: Int, at node: Int, _ now: Tick) -> Int {
    eventCount += 1
    operations.append(
      Operation(
        process: process, node: node, command: command, call: eventCount, callTime: now))
    return operations.count - 1
  }

  mutating func end(_ operation: Int, with response: CommandResult, _ now: Tick) {
    eventCount += 1
    operations[operation].response = response
    operations[operation].end = eventCount
    operations[operation].endTime = now
  }

  // Consistency checks.

  /// The history of register operations, and the client operation that corresponds to each entry.
  private var registers: (history: RegisterHistory, operations: [Operation]) {
    var (history, kept) = (RegisterHistory(), [Operation]())
    for operation in operations {
      guard let action = operation.registerAction else { continue }
      history.append(
        action, by: operation.process, on: operation.command.key ?? 0, call: operation.call,
        end: operation.hasSucceeded ? operation.end : nil)
      kept.append(operation)
    }
    return (history, kept)
  }

  /// A description of the linearizability violation, or of an undecided check; nil if the history
  /// is linearizable.
  var linearizabilityViolation: String? {
    switch registers.history.isLinearizable {
    case true?: nil
    case false?:
      staleRead ?? "linearizability: no order of the operations explains the clients' results"
    case nil: "linearizability: undecided, because the checker reached its search limit"
    }
  }

  /// A description of a read that missed a write acknowledged before it began; nil if there is
  /// none.
  var staleRead: String? {
    let (history, operations) = registers
    return history.staleRead.map { stale in
      let (read, missed) = (operations[stale.read], operations[stale.missed])
      return "staleness: a read at \(Ticks.text(read.callTime)) missed a write that was "
        + "acknowledged at \(Ticks.text(missed.endTime ?? 0))"
    }
  }

  /// The session guarantees that the history satisfies.
  var sessions: SessionGuarantees? { registers.history.sessions }

  // Statistics.

  /// Counts the successful and total operations that were sent to `nodes` during `time`.
  func share(at nodes: [Int], calledIn time: Range<Tick>) -> (succeeded: Int, all: Int) {
    let some = operations.filter { nodes.contains($0.node) && time.contains($0.callTime) }
    return (some.count { $0.hasSucceeded }, some.count)
  }
}

extension ClientHistory.Operation {
  /// The operation in the register checker's terms; nil if it was rejected or carries no
  /// information.
  fileprivate var registerAction: RegisterHistory.Action? {
    switch (command, response) {
    case (_, .refused?): nil
    case (.read, .value(let value)?): .read(found: value)
    case (.write(_, let value), _): .write(value)
    case (.compareAndSet(_, let from, let to), .swapped(let hasSwapped)?):
      .compareAndSet(from: from, to: to, hasSwapped: hasSwapped)
    case (.compareAndSet(_, let from, let to), _):
      .compareAndSet(from: from, to: to, hasSwapped: nil)
    default: nil
    }
  }
}
