import Core

/// Something that a client asked of one object.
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
  /// Nil where nobody knows what was answered.
  var answer: HistoryValue?
  var call: Int
  /// Nil for what never returned: it had its effect at any time later, or never has any.
  var end: Int?
  /// Its index in the file that it was read from.
  var position = 0

  /// Where it changes nothing now, it never does with this answer.
  var changesNothing: Bool {
    if case .write = action { false } else { answer != nil }
  }

  /// Any order explains a read that nobody saw.
  var saysNothing: Bool {
    if case .read = action { answer == nil } else { false }
  }
}

extension Operation.Action {
  /// - Parameters:
  ///   - name: as histories have it.
  ///   - argument: what it is given.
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
