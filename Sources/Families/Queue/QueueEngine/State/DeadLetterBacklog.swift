/// The dead letters that have left their queues and wait to be published. They are published after
/// the change that caused them is complete, so a chain of dead-letter queues does not recurse.
///
/// Invariants:
/// 1. Dead letters leave in the order in which they were added.
/// 2. A dead letter that is added while another is being published is ``DeadLetter/isChained``.
/// 3. A ``QuorumReplica`` has no exchanges to publish to, so it only collects dead letters for its
///    leader's node.
struct DeadLetterBacklog {
  /// Cuts off a runaway chain. Queues that dead-letter into each other can multiply one message
  /// without practical limit.
  struct ChainLimit {
    private static let chainedCountMax = 1000

    private var chainedCount = 0
    private var directCount = 0

    /// Counts a dead letter, and returns whether to publish it.
    mutating func admits(_ letter: DeadLetter) -> Bool {
      if letter.isChained { chainedCount += 1 } else { directCount += 1 }
      return !letter.isChained || chainedCount <= directCount + Self.chainedCountMax
    }
  }

  private let isForReplica: Bool
  private var pending = Deque<DeadLetter>()
  private var forLeader: [(message: Message, reason: DeadLetter.Reason)] = []
  /// Whether a dead letter is being published.
  private(set) var isPublishing = false

  init(isForReplica: Bool = false) { self.isForReplica = isForReplica }

  var isEmpty: Bool { pending.isEmpty }

  /// - Returns: false if the message is dropped, because its queue has no dead-letter exchange.
  mutating func add(
    _ message: Message, _ reason: DeadLetter.Reason, from queue: Queue, trace: inout Trace
  ) -> Bool {
    guard let name = queue.settings.deadLetterExchange else { return false }
    if isForReplica {
      forLeader.append((message, reason))
      return true
    }
    guard let exchange = queue.host.exchanges[name] else { return false }
    trace.note(queue, .deadLettered(exchange: name, reason: reason.rawValue))
    pending.append(
      DeadLetter(
        message: message, reason: reason, queue: queue.name, host: queue.host, exchange: exchange,
        routingKey: queue.settings.deadLetterKey, isChained: isPublishing))
    return true
  }

  mutating func popFirst() -> DeadLetter? { pending.popFirst() }

  mutating func beginPublishing() { isPublishing = true }

  mutating func endPublishing() { isPublishing = false }

  /// Removes and returns the dead letters that a replica has collected.
  mutating func takeForLeader() -> [(message: Message, reason: DeadLetter.Reason)] {
    defer { forLeader = [] }
    return forLeader
  }
}
