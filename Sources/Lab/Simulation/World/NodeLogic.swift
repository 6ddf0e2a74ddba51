import EngineAPI

/// One node of a protocol: a value that is told what happens and says what it wants done.
///
/// It reads no clock, draws no randomness and sends nothing by itself: all of that is in
/// ``Effects``. So the same node runs in the simulator, under a test's hand, and behind the prompt.
package protocol NodeLogic: Sendable {
  associatedtype Message: Sendable
  /// What it writes to its log.
  associatedtype Record: Sendable

  /// Begins, or begins again with what the disk has kept: memory is empty.
  mutating func start(from records: [Record], _ effects: inout Effects<Message, Record>)
  mutating func receive(
    _ message: Message, from sender: Int, _ effects: inout Effects<Message, Record>)
  /// A timer that it set has run out.
  mutating func wake(_ timer: Int, _ effects: inout Effects<Message, Record>)
  /// A client asks for something.
  mutating func take(_ request: ClientRequest, _ effects: inout Effects<Message, Record>)

  /// A message in a few words.
  static func words(for message: Message) -> String
}

/// What a node may use in one step, and what it wants done behind it.
package struct Effects<Message: Sendable, Record: Sendable>: Sendable {
  struct Outgoing: Sendable {
    var receiver: Int
    var message: Message
    /// What it takes besides the way.
    var delay: Tick
  }

  struct TimerChange: Sendable {
    var timer: Int
    /// By the node's own clock; nil cancels it.
    var delay: Tick?
  }

  package struct Reply: Equatable, Sendable {
    package var request: Int
    package var answer: Answer
  }

  /// What the node's own clock says.
  var now: Tick = 0
  var random = SeededRandom(seed: 0)
  /// Whether anybody reads what is told.
  var isTold = false
  private(set) var messages: [Outgoing] = []
  private(set) var timers: [TimerChange] = []
  private(set) var records: [Record] = []
  /// The log is written anew with `records`.
  private(set) var replacesLog = false
  private(set) var replies: [Reply] = []
  private(set) var remarks: [String] = []

  /// Sends a message, once everything that was written before is durable.
  mutating func send(_ message: Message, to receiver: Int, after delay: Tick = 0) {
    messages.append(Outgoing(receiver: receiver, message: message, delay: delay))
  }

  /// Sets a timer, which replaces what it was set to before.
  mutating func setTimer(_ timer: Int, after delay: Tick) {
    timers.append(TimerChange(timer: timer, delay: delay))
  }

  mutating func cancelTimer(_ timer: Int) {
    timers.append(TimerChange(timer: timer, delay: nil))
  }

  mutating func write(_ record: Record) { records.append(record) }

  /// Gives the whole log another content.
  mutating func rewriteLog(_ all: [Record]) {
    records = all
    replacesLog = true
  }

  /// Answers a client, once everything that was written before is durable.
  mutating func reply(_ answer: Answer, to request: Int) {
    replies.append(Reply(request: request, answer: answer))
  }

  /// Says what happened, for people.
  mutating func tell(_ remark: @autoclosure () -> String) {
    if isTold { remarks.append(remark()) }
  }

  mutating func clear() {
    if !messages.isEmpty { messages.removeAll(keepingCapacity: true) }
    if !timers.isEmpty { timers.removeAll(keepingCapacity: true) }
    if !records.isEmpty { records.removeAll(keepingCapacity: true) }
    if !replies.isEmpty { replies.removeAll(keepingCapacity: true) }
    if !remarks.isEmpty { remarks.removeAll(keepingCapacity: true) }
    replacesLog = false
  }
}
