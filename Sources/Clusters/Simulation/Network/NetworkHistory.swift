import EngineAPI

/// The recent messages, actions and faults of a ``ClusterNetwork``, for pictures and time controls.
///
/// An *event* is a fault, a node's action, or the departure or arrival of a message that is not
/// routine. Heartbeats, gossip and retries of an undeliverable message are routine.
package struct NetworkHistory {
  package struct Message {
    package let from: Int
    package let to: Int
    package let verb: String
    package let sent: Tick
    package let arrival: Tick
    package var isLost: Bool
  }

  /// A node's action, or a fault.
  package struct Action {
    package let time: Tick
    /// The node that acted; nil for a fault.
    package var node: Int?
    package let words: String
    package var fault: Fault?
    /// Whether the node discarded writes.
    package var isLoss = false

    /// A sentence without its period: `n2 votes for n3 in term 2`.
    package var text: String { (node.map { "n\($0 + 1) " } ?? "") + words }
  }

  private static let countMax = 128

  /// Oldest first. A fault removes the messages that have arrived.
  package private(set) var messages: [Message] = []
  package private(set) var actions: [Action] = []
  /// The numbers of events and of actions so far.
  package private(set) var eventCount = 0
  package private(set) var actionCount = 0
  /// The distinct times of the latest events.
  package private(set) var eventTimes: [Tick] = []
  /// The time from which pictures count.
  package private(set) var origin: Tick = 0
  /// How the names of routine messages begin.
  package var routinePrefixes = ["heartbeat"]
  /// The time of the last statement or action. A message is no retry of one from before it.
  private var lastCause: Tick = 0

  package init() {}

  package mutating func noteStatement(at time: Tick) {
    lastCause = time
    noteEvent(at: time)
  }

  /// Forgets the messages and actions, such as those of a cluster's setup.
  package mutating func removeAll() { (messages, actions) = ([], []) }

  /// Keeps only the messages in flight, and counts time from now.
  package mutating func restart(at now: Tick) {
    (messages, actions, origin) = (messages.filter { $0.arrival > now }, [], now)
  }

  package func isHeartbeat(_ verb: String) -> Bool {
    routinePrefixes.contains(where: verb.hasPrefix)
  }

  /// - Returns: false for a routine message. A retry replaces the earlier attempt.
  mutating func add(_ message: Message, isUndeliverable: Bool) -> Bool {
    guard message.from != message.to, !isHeartbeat(message.verb) else { return false }
    func isRepeated(_ old: Message) -> Bool {
      old.isLost && old.sent >= lastCause && old.from == message.from && old.to == message.to
        && old.verb == message.verb
    }
    if isUndeliverable, let index = messages.lastIndex(where: isRepeated) {
      messages.remove(at: index)
      messages.append(message)
      messages[messages.count - 1].isLost = true
      return false
    }
    Self.append(message, to: &messages)
    noteEvent(at: message.sent)
    return true
  }

  mutating func noteArrival(from: Int, to: Int, at time: Tick, isLost: Bool) {
    noteEvent(at: time)
    guard isLost else { return }
    for (index, message) in messages.enumerated()
    where message.from == from && message.to == to && message.arrival == time {
      messages[index].isLost = true
    }
  }

  mutating func add(_ action: Action) {
    if action.fault != nil { messages.removeAll { $0.arrival <= action.time } }
    if case .start(let node)? = action.fault, let last = actions.last, last.fault == .stop(node),
      last.time == action.time
    {
      return actions[actions.count - 1] = Action(time: action.time, node: node, words: "restarts")
    }
    Self.append(action, to: &actions)
    (actionCount, lastCause) = (actionCount + 1, action.time)
    noteEvent(at: action.time)
  }

  private mutating func noteEvent(at time: Tick) {
    eventCount += 1
    if eventTimes.last != time { Self.append(time, to: &eventTimes) }
  }

  private static func append<Element>(_ element: Element, to list: inout [Element]) {
    if list.count == countMax { list.removeFirst(countMax / 2) }
    list.append(element)
  }

  /// A sentence about the latest event, without its period.
  package var lastEventText: String? {
    guard let time = eventTimes.last else { return nil }
    let texts = actions.filter { $0.time == time }.suffix(2).map(\.text)
    guard texts.isEmpty else { return texts.joined(separator: "; ") }
    let sent = messages.last { $0.sent == time }
    guard let arrived = messages.last(where: { $0.arrival == time && $0.sent < time }) else {
      return sent.map { "n\($0.from + 1) sends \"\($0.verb)\"" }
    }
    let (sender, receiver) = ("n\(arrived.from + 1)", "n\(arrived.to + 1)")
    return arrived.isLost
      ? "\"\(arrived.verb)\" from \(sender) does not reach \(receiver)"
      : "\(receiver) receives \"\(arrived.verb)\" from \(sender)"
  }
}

extension Fault {
  /// The fault as a sentence, without its period.
  package var sentence: String {
    switch self {
    case .stop(let node): "n\(node + 1) goes down"
    case .start(let node): "n\(node + 1) starts"
    case .pause(let node): "n\(node + 1) is paused"
    case .heal: "the network heals"
    case .partition(let groups) where !groups.isEmpty:
      "a partition cuts off "
        + (groups.min { $0.count < $1.count } ?? []).map { "n\($0 + 1)" }.joined(separator: " ")
    case .cut(let from, let to): "n\(from + 1) can no longer send to n\(to + 1)"
    default: "fault: \(self)"
    }
  }

  /// Whether it ends a failure instead of causing one.
  package var isRepair: Bool {
    if case .start = self { true } else { self == .heal }
  }
}
