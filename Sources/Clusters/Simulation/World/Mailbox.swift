/// A node whose logic runs outside the ``World``, because its state is not a value. It only records
/// its next input. The labs pass that input to a JavaScript handler.
package struct Mailbox: NodeLogic {
  package struct Message: Sendable {
    /// Identifies the contents, which the caller keeps.
    var index: Int
    var label: String
  }

  package enum Input: Sendable {
    case start
    case request(Int)
    case message(Int, from: Int)
    case timer(Int)
  }

  package typealias Changes = Effects<Message, Never>

  fileprivate var input: Input?
  /// The text in the node's box.
  package var shown = ""

  package init() {}

  package mutating func start(from _: [Never], _: inout Changes) { input = .start }

  package mutating func receive(_ message: Message, from sender: Int, _: inout Changes) {
    input = .message(message.index, from: sender)
  }

  package mutating func wake(_ timer: Int, _: inout Changes) { input = .timer(timer) }

  package mutating func handle(_ request: ClientRequest, _: inout Changes) {
    input = .request(request.number)
  }

  package static func summary(for message: Message) -> String { message.label }
}

/// These are not generic, so other modules call specialized code.
extension World<Mailbox> {
  package mutating func nextEvent(until end: Tick) -> StepResult? { next(until: end) }

  package mutating func takeInput(of node: Int) -> Mailbox.Input? {
    members[node].node.input.take()
  }

  package func clockReading(of node: Int) -> Tick { members[node].clock.reading(at: now) }

  /// - Parameter delay: nil to cancel the timer.
  package mutating func setTimer(_ timer: Int, of node: Int, after delay: Tick?) {
    set(.init(timer: timer, delay: delay), of: node)
  }

  /// - Parameter duration: nil to lose the message.
  package mutating func send(
    _ index: Int, label: String, from: Int, to: Int, taking duration: Tick?
  ) {
    transmit(.init(index: index, label: label), from: from, to: to, taking: duration)
  }
}
