import Core

/// One client operation on one object.
struct Operation: Sendable {
  enum Action: Sendable {
    case read
    case write(HistoryValue)
    case compareAndSet(from: HistoryValue, to: HistoryValue)
    case append(String)
    case add(Int)
    case enqueue(Int)
    case dequeue
    case acquire
    case release
  }

  var client: Int
  var key: Int
  var action: Action
  /// The result that the client received; nil if it is unknown.
  var result: HistoryValue?
  var call: Int
  /// The completion time; nil if the operation never returned, so that it may take effect at any
  /// later time or never.
  var end: Int?
  /// The operation's index in the file that it was read from.
  var position = 0

  /// Whether the operation is read-only whenever it leaves the current state unchanged. True for
  /// any non-write with a known result.
  var mayBeReadOnly: Bool {
    if case .write = action { false } else { result != nil }
  }

  /// Whether this is a read with an unknown result, which is consistent with any order.
  var isUnobservedRead: Bool {
    if case .read = action { result == nil } else { false }
  }
}

extension Operation.Action {
  /// - Parameters:
  ///   - name: the operation's name in the history file.
  ///   - argument: the operation's argument.
  init(_ name: String, _ argument: JSON) throws(EngineError) {
    switch (name, argument) {
    case ("read", _), ("get", _): self = .read
    case ("write", _), ("put", _): self = .write(try HistoryValue(argument))
    case ("cas", .array(let pair)) where pair.count == 2:
      self = .compareAndSet(from: try HistoryValue(pair[0]), to: try HistoryValue(pair[1]))
    case ("append", .string(let text)): self = .append(text)
    case ("add", _): self = .add(try HistoryValue(argument).asNumber())
    case ("enqueue", _): self = .enqueue(try HistoryValue(argument).asNumber())
    case ("dequeue", _): self = .dequeue
    case ("acquire", _): self = .acquire
    case ("release", _): self = .release
    default: throw .history("there is no operation '\(name)' with \(argument.serialized())")
    }
  }
}
