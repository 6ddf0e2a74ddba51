import EngineAPI

/// One node of a protocol, as a state machine that receives events and emits effects.
///
/// Its clock, randomness and I/O all go through ``Effects``, so the same node runs in the
/// simulator, in unit tests and in the interactive shell.
package protocol NodeLogic: Sendable {
  associatedtype Message: Sendable
  /// The type of the node's log records.
  associatedtype Record: Sendable

  /// Starts or restarts the node with empty memory and the records that survived on disk.
  mutating func start(from records: [Record], _ effects: inout Effects<Message, Record>)
  mutating func receive(
    _ message: Message, from sender: Int, _ effects: inout Effects<Message, Record>)
  /// Handles the expiry of a timer.
  mutating func wake(_ timer: Int, _ effects: inout Effects<Message, Record>)
  /// Handles a client request.
  mutating func handle(_ request: ClientRequest, _ effects: inout Effects<Message, Record>)

  /// A short description of a message, for the trace.
  static func summary(for message: Message) -> String
}

/// The inputs available to a node during one step, and the actions to perform after that step.
package struct Effects<Message: Sendable, Record: Sendable>: Sendable {
  struct Outgoing: Sendable {
    var receiver: Int
    var message: Message
    /// An extra delay on top of the network latency.
    var delay: Tick
  }

  struct TimerChange: Sendable {
    var timer: Int
    /// The delay on the node's own clock; nil cancels the timer.
    var delay: Tick?
  }

  package struct Reply: Equatable, Sendable {
    package var request: Int
    package var result: CommandResult
  }

  /// The reading of the node's local clock.
  var now: Tick = 0
  var random = SeededRandom(seed: 0)
  /// Whether remarks are recorded for the trace.
  var isTracing = false
  private(set) var messages: [Outgoing] = []
  private(set) var timers: [TimerChange] = []
  private(set) var records: [Record] = []
  /// Whether `records` replaces the log instead of being appended to it.
  private(set) var replacesLog = false
  private(set) var replies: [Reply] = []
  private(set) var remarks: [String] = []

  /// Sends a message once all earlier writes are durable.
  mutating func send(_ message: Message, to receiver: Int, after delay: Tick = 0) {
    messages.append(Outgoing(receiver: receiver, message: message, delay: delay))
  }

  /// Sets a timer, replacing its previous deadline.
  mutating func setTimer(_ timer: Int, after delay: Tick) {
    timers.append(TimerChange(timer: timer, delay: delay))
  }

  mutating func cancelTimer(_ timer: Int) {
    timers.append(TimerChange(timer: timer, delay: nil))
  }

  mutating func write(_ record: Record) { records.append(record) }

  /// Replaces the contents of the whole log.
  mutating func rewriteLog(_ all: [Record]) {
    records = all
    replacesLog = true
  }

  /// Replies to a client once all earlier writes are durable.
  mutating func reply(_ result: CommandResult, to request: Int) {
    replies.append(Reply(request: request, result: result))
  }

  /// Adds a human-readable remark to the trace.
  mutating func trace(_ remark: @autoclosure () -> String) {
    if isTracing { remarks.append(remark()) }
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
