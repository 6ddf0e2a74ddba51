/// An in-memory history of operations on integer registers. For histories in text form, use
/// ``HistoryChecker/check(_:)``.
public struct RegisterHistory: Sendable {
  /// A register operation and its result.
  public enum Action: Equatable, Sendable {
    /// A read. `found` is nil if the register has never been written.
    case read(found: Int?)
    case write(Int)
    /// A compare-and-set. `hasSwapped` is nil if the outcome is unknown.
    case compareAndSet(from: Int, to: Int, hasSwapped: Bool?)
  }

  private var operations: [Operation] = []
  private var keyCount = 0

  /// Creates an empty history.
  public init() {}

  /// Adds an operation.
  /// - Parameters:
  ///   - client: numbered from 0. A client that gets no response must issue no further operations.
  ///   - call: the invocation time, no earlier than that of the previously added operation.
  ///   - end: the completion time; nil if there was no response. Omit reads that had no response.
  public mutating func append(
    _ action: Action, by client: Int, on key: Int, call: Int, end: Int?
  ) {
    let (request, result): (Operation.Action, HistoryValue?) =
      switch action {
      case .read(let found): (.read, found.map { .number($0) } ?? .nothing)
      case .write(let value): (.write(.number(value)), end == nil ? nil : .nothing)
      case .compareAndSet(let from, let to, let hasSwapped):
        (.compareAndSet(from: .number(from), to: .number(to)), hasSwapped.map { .flag($0) })
      }
    operations.append(
      Operation(client: client, key: key, action: request, result: result, call: call, end: end))
    keyCount = max(keyCount, key + 1)
  }

  private var history: ObjectHistory { ObjectHistory(.register, operations, keyCount: keyCount) }

  /// Whether each operation can have taken effect atomically; nil if the search exceeded its limit.
  public var isLinearizable: Bool? { Linearizability.check(history) }

  /// The session guarantees that hold; nil if the values read do not identify their writes.
  public var sessions: SessionGuarantees? {
    RegisterVersions(history).map { SessionGuarantees($0) }
  }

  /// The first read that missed a write completed before it began, and that write, as indexes in
  /// insertion order.
  public var staleRead: (read: Int, missed: Int)? { Regularity.firstViolation(in: operations) }

  /// The first read that returned an older value than a read that ended before it began, and that
  /// earlier read. Each value must be written only once.
  public var backwardRead: (read: Int, earlier: Int)? { ReadOrder.firstBackward(in: operations) }

  /// The first read of a value that no operation had begun to write when the read ended.
  public var unwrittenRead: Int? { ReadOrder.firstUnwritten(in: operations) }
}
