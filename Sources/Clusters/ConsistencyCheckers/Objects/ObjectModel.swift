/// The sequential specification of an object.
enum ObjectModel: String, CaseIterable {
  case register = "cas-register"
  case texts = "kv"
  case queue = "fifo-queue"
  case counter
  case mutex
  case set = "g-set"

  var initial: HistoryValue {
    switch self {
    case .register: .nothing
    case .texts: .text("")
    case .queue, .set: .list([])
    case .counter: .number(0)
    case .mutex: .flag(false)
    }
  }

  /// - Returns: the object's new state and the operation's result; nil if the model does not
  ///   support the operation.
  func step(
    _ state: HistoryValue, _ action: Operation.Action
  ) -> (state: HistoryValue, response: HistoryValue)? {
    switch (self, state, action) {
    case (.queue, _, .read), (.mutex, _, .read): nil
    case (_, _, .read): (state, state)
    case (.register, _, .write(let value)), (.texts, _, .write(let value)): (value, .nothing)
    case (.register, _, .compareAndSet(let from, let to)):
      state == from ? (to, .flag(true)) : (state, .flag(false))
    case (.texts, .text(let text), .append(let more)): (.text(text + more), .nothing)
    case (.queue, .list(let list), .enqueue(let element)): (.list(list + [element]), .nothing)
    case (.queue, .list(let list), .dequeue):
      (.list(Array(list.dropFirst())), list.first.map { .number($0) } ?? .nothing)
    case (.counter, .number(let sum), .add(let more)): (.number(sum &+ more), .nothing)
    case (.set, .list(let list), .add(let element)):
      (.list(list.contains(element) ? list : (list + [element]).sorted()), .nothing)
    case (.mutex, .flag(let isHeld), .acquire): (.flag(true), .flag(!isHeld))
    case (.mutex, .flag(let isHeld), .release): (.flag(false), .flag(isHeld))
    default: nil
    }
  }
}
