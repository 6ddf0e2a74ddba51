/// The last published message and the queues that it reached, for `\view queue.route`. It is not
/// saved, and nothing but that view reads it.
///
/// Messages are recognized by identity, so a message that was paged out is not followed to a
/// dead-letter exchange.
struct LastPublication {
  /// A queue's response to a message.
  enum Outcome {
    case stored(sequence: UInt64)
    /// Sent directly to an idle consumer.
    case delivered(sequence: UInt64, session: String)
    case refused, expired, forwarded
  }

  struct Arrival {
    var message: ObjectIdentifier
    var queueNumber: UInt64
    var queueName: String
    var outcome: Outcome
  }

  /// A message that the broker published again, as a dead letter or after its delay.
  struct Republication {
    var original: Message
    var message: Message
    /// Nil for a delayed message.
    var death: (queue: String, reason: DeadLetter.Reason)?
  }

  private static let republicationCountMax = 16

  private(set) var message: Message?
  private(set) var hostName = ""
  private(set) var arrivals: [Arrival] = []
  private(set) var republications: [Republication] = []

  mutating func begin(_ message: Message, in host: VirtualHost) {
    (self.message, hostName) = (message, host.name)
    arrivals.removeAll(keepingCapacity: true)
    if !republications.isEmpty { republications = [] }
  }

  private func follows(_ other: Message) -> Bool {
    other === message || republications.contains { $0.message === other }
  }

  mutating func note(_ outcome: Outcome, of message: Message, in queue: Queue) {
    guard follows(message) else { return }
    arrivals.append(
      Arrival(
        message: ObjectIdentifier(message), queueNumber: queue.number, queueName: queue.name,
        outcome: outcome))
  }

  /// Records that a quorum queue has requeued a message at its tail, under a new sequence number.
  mutating func noteMove(of entry: QueuedMessage, in queue: Queue) {
    let id = ObjectIdentifier(entry.message)
    guard follows(entry.message),
      let index = arrivals.firstIndex(where: { $0.message == id && $0.queueNumber == queue.number })
    else { return }
    arrivals[index].outcome = .stored(sequence: entry.sequence)
  }

  mutating func note(_ republication: Republication) {
    guard follows(republication.original), republications.count < Self.republicationCountMax
    else { return }
    republications.append(republication)
  }
}
