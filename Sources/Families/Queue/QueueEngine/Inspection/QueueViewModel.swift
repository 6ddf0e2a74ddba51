import EngineAPI

/// `\view queue.queue [NAME]`: the ready messages of a queue, and the unacknowledged ones of each
/// consumer.
struct QueueViewModel: ViewModel {
  /// A consumer, or a channel that holds messages without one.
  struct Holder: Equatable, Sendable {
    var session: String
    /// Empty for messages from `basic.get` or from a canceled consumer.
    var consumer: String
    /// The prefetch limit, or 0 for none.
    var prefetchCount: Int
    var heldCount: Int
    var isActive: Bool
    /// Whether the consumer uses `no_ack`.
    var isAutomatic = false
    /// Whether its channel has reached the shared prefetch limit.
    var isChannelFull = false
    /// Whether it is a client of `loupe serve` or of another node, rather than a session of this
    /// broker.
    var isRemote: Bool
    /// Its oldest unacknowledged messages.
    var held: [Entry] = []
  }

  /// One message in the view.
  struct Entry: Equatable, Sendable {
    var sequence: UInt64
    var text: String
    var isPersistent: Bool
    var deliveryCount: Int
    /// Whether the message is stored in the journal.
    var isStored: Bool
    /// Whether an fsync has made that record durable.
    var isDurable: Bool
    /// The delivery tag, or nil while the message is ready.
    var deliveryTag: UInt64?
  }

  /// The predicted effect of closing one session's channel.
  struct Failure: Equatable, Sendable {
    var session: String
    var heldCount: Int
    /// Whether the queue would be deleted, because it is exclusive or this is its last consumer.
    var deletesQueue: Bool
    /// How many of the messages other consumers would get at once. Nil if that depends on a TTL or
    /// a limit.
    var redeliveredCount: Int?
  }

  var name: String
  var host: String
  var isDurable: Bool
  var kind: String
  var readyCount: Int
  var unackedCount: Int
  var consumerCount: Int
  var redeliveredCount: Int
  var deadLetteredCount: Int
  var expiredCount: Int
  var pagedCount: Int
  var holders: [Holder] = []
  var front: [Entry] = []
  /// The only session that holds messages, if closing it would just make them ready again.
  var soleHolder: String?
  /// The session that would immediately receive a newly published message.
  var nextReader: String?
  /// The predicted failure of the session with the most unacknowledged messages.
  var failure: Failure?
  var settings: QueueSettings
  /// Messages published in each five-second interval of the last minute, oldest first.
  var published: [Int]
  var acknowledged: [Int]
}

extension QueueViewModel {
  var claim: Claim? {
    if let failure { return claim(about: failure) }
    if let nextReader, host == VirtualHost.defaultName {
      return Claim(
        "a message published now would go straight to \(nextReader)",
        shownBy: [
          .run(
            "basic.publish x routing_key=\(QuotedWord.text(of: name))",
            due: "to \(name); \(nextReader) gets a message")
        ])
    }
    guard readyCount > 0 else { return nil }
    let waiting = counted(readyCount, "message is waiting", "messages are waiting")
    let expiry = settings.messageLifetime.map { "; messages expire within \($0) ms" } ?? ""
    let reason = consumerCount > 0 ? "no consumers can accept more" : "the queue has no consumers"
    return Claim(
      "\(waiting) because \(reason)\(expiry)",
      shownBy: [
        inspectionStep("consumerCount", due: consumerCount),
        inspectionStep("readyCount", due: readyCount),
      ])
  }

  private func claim(about failure: Failure) -> Claim {
    let condition = "if \(failure.session) crashed now"
    if failure.deletesQueue {
      return Claim(
        "\(condition), the queue would be deleted along with all its messages",
        .rule(source: "RabbitMQ, Queues: temporary queues"))
    }
    let messages =
      (failure.heldCount == 1 ? "" : "\(failure.heldCount) ")
      + agreeing(failure.heldCount, "unacked message", "unacked messages")
    let words = "\(condition), its \(messages) would be requeued with redelivered=true"
    guard let moved = failure.redeliveredCount else {
      return Claim(
        "\(words), unless a TTL or a limit removed \(agreeing(failure.heldCount, "it", "them"))",
        .rule(source: "RabbitMQ, Consumer Acknowledgements: automatic requeueing"))
    }
    return Claim(
      moved == 0
        ? words : "\(words), and \(moved) would go straight to another consumer",
      shownBy: [
        Experiment.Step(.close(session: failure.session)),
        inspectionStep("readyCount", due: readyCount + failure.heldCount - moved),
        inspectionStep("redeliveredCount", due: redeliveredCount + moved),
      ])
  }

  private func inspectionStep(_ value: String, due: Int) -> Experiment.Step {
    .inspect(
      value, of: "queue.queue", host == VirtualHost.defaultName ? [name] : [name, host], due: due)
  }
}
