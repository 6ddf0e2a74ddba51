import EngineAPI
import Storage

/// The steps of a command, shown by `\why`.
struct Trace: ViewModel {
  /// An event in a queue.
  enum Event: Equatable, Sendable {
    case queued(position: Int)
    case handed(consumer: String, session: String, isAutomatic: Bool)
    case fetched, fetchedWithoutAck, refused, expired, expiredAtHead, droppedHead, overDeliveryLimit
    case acknowledged(count: Int)
    case discarded(count: Int)
    /// `basic.get` found no ready message.
    case empty(unackedCount: Int, consumerCount: Int, expiredCount: Int)
    /// A new consumer, with the messages that were left after its first deliveries.
    case subscribed(readyCount: Int, unackedCount: Int, obstacle: String?)
    case back(count: Int)
    case deadLettered(exchange: String, reason: String)
    /// Sent to a classic queue's home node, or to a quorum queue's leader if `home` is nil.
    case forwarded(home: Int?)
    /// The events of a stream.
    case appended(offset: UInt64)
    case attached(offset: UInt64)
    case credited(count: Int)
    case truncated(count: Int)

    var summary: String {
      switch self {
      case .queued(let position):
        position == 1
          ? "enqueued at the head" : "enqueued at position \(position)"
      case .handed(let consumer, let session, let isAutomatic):
        "delivered to consumer \(consumer) of session \(session)"
          + (isAutomatic ? " and deleted, because of no_ack" : "")
      case .appended(let offset): "appended at offset \(offset)"
      case .attached(let offset): "has a new consumer, which starts at offset \(offset)"
      case .credited(let count):
        "keeps \(counted(count, "acknowledged message")); the consumer can receive more"
      case .truncated(let count): "retention deleted its \(counted(count, "oldest message"))"
      case .forwarded(let home):
        home.map { "forwarded to its home node n\($0 + 1)" } ?? "forwarded to its Raft leader"
      case .fetched: "fetched from the head"
      case .fetchedWithoutAck: "fetched from the head and deleted, because of no_ack"
      case .acknowledged(let count): "deleted \(counted(count, "acknowledged message"))"
      case .discarded(let count): "removed \(counted(count, "rejected message"))"
      case .empty(let unacked, let consumers, let expired):
        "no message is ready: " + Self.emptyQueueExplanation(unacked, consumers, expired)
      case .subscribed(let ready, let unacked, let obstacle):
        "has a new consumer; \(ready) ready, \(unacked) unacked"
          + (obstacle.map { "; \($0)" } ?? "")
      case .refused: "rejected: the queue is full"
      case .expired: "dropped: its time to live is 0, and no consumer was free"
      case .expiredAtHead: "removed an expired message from its head"
      case .overDeliveryLimit: "removed a requeued message that had exceeded the delivery limit"
      case .droppedHead: "dropped its oldest message, to stay within its length limit"
      case .back(let count): "requeued \(counted(count, "message"))"
      case .deadLettered(let exchange, let reason):
        "sent a dead letter to exchange '\(exchange)': \(reason)"
      }
    }

    private static func emptyQueueExplanation(_ unacked: Int, _ consumers: Int, _ expired: Int)
      -> String
    {
      if unacked > 0 {
        return counted(unacked, "message is", "messages are") + " delivered but not acknowledged"
      }
      if consumers > 0 {
        return "new messages go straight to its \(counted(consumers, "consumer"))"
      }
      guard expired > 0 else { return "the queue is empty" }
      return "the queue is empty (\(counted(expired, "message")) expired earlier)"
    }
  }

  /// One row of the explanation.
  struct Step: Equatable, Sendable {
    var component: String
    var words: String
  }

  private static let stepCountMax = 12

  private(set) var command = ""
  private(set) var steps: [Step] = []
  private(set) var stepCount = 0
  private(set) var queueCount = 0
  private(set) var isPublication = false
  private var hasHandedOut = false
  private var hasAppended = false
  private var isRefused = false
  private var isOnlyQueued = true
  /// Whether a TTL, or a length limit that drops messages, can remove the message before its
  /// delivery.
  private var canExpire = false
  private var canOverflow = false
  private var events: [(queue: String, event: Event)] = []
  private var matches: [(exchange: String, kind: String, key: String, destination: String)] = []
  private var alternates: [(name: String, exchange: String)] = []
  private var origin: (exchange: String, kind: String, key: String)?
  var isConfirmed: Bool?
  private(set) var isUnroutable = false
  private var isMandatory = false
  private var isReply = false
  /// The delayed exchanges that hold the message.
  private var delays: [String] = []
  /// Whether publishes and acknowledgments are deferred until `tx.commit`.
  var isDeferred = false
  /// Why the first queue that kept a published message did not deliver it.
  var obstacle: String?
  /// The journal's end LSN after the command, or 0 if it wrote nothing.
  private(set) var journalEnd: UInt64 = 0

  mutating func begin(_ message: Message, _ exchange: Exchange) {
    isPublication = true
    canExpire = message.properties.expiration != nil
    origin = (exchange.name, exchange.typeName, message.routingKey)
  }

  mutating func note(_ queue: Queue, _ event: Event) {
    stepCount += 1
    if events.count < Self.stepCountMax { events.append((queue.name, event)) }
    switch event {
    case .queued: noteQueued(in: queue)
    case .handed where queue.kind != .stream: hasHandedOut = true
    case .appended: hasAppended = true
    case .refused: isRefused = true
    default: isOnlyQueued = false
    }
  }

  private mutating func noteQueued(in queue: Queue) {
    queueCount += 1
    let settings = queue.settings
    if settings.hasLengthLimit && settings.overflow == .dropHead { canOverflow = true }
    if settings.messageLifetime != nil || settings.idleLifetime != nil { canExpire = true }
  }

  mutating func note(_ route: Route, isMandatory: Bool) {
    (isReply, delays) = (!route.replies.isEmpty, route.delays.map(\.name))
    isUnroutable = route.isEmpty && !isReply
    self.isMandatory = isMandatory
  }

  mutating func note(_ binding: Binding) {
    stepCount += 1
    guard matches.count < Self.stepCountMax else { return }
    matches.append(
      (
        binding.source.name, binding.source.kind.rawValue, binding.routingKey,
        binding.destination.description
      ))
  }

  mutating func note(alternate name: String, of exchange: String) {
    alternates.append((name, exchange))
  }

  /// Records the command. Its steps are formatted only when `\why` runs.
  mutating func finish(_ words: [[UInt8]], _ wal: BrokerWAL) {
    typed = words
    journalEnd = wal.log?.endLSN ?? 0
  }

  var typed: [[UInt8]] = []

  /// The words without the password with which `rabbitmqadmin` logs in.
  private var shownWords: [[UInt8]] {
    guard let tool = ToolLine.find(typed), tool.tool == AdminTool.name else { return typed }
    let words = tool.arguments.map { String(decoding: $0, as: UTF8.self) }
    let shown = zip([""] + words, words).filter { before, word in
      let logins = ["-p", "--password", "-u", "--username"]
      return !logins.contains(before) && !logins.contains(String(word.prefix { $0 != "=" }))
    }
    return ([tool.tool] + shown.map(\.1)).map { Array($0.utf8) }
  }

  /// What a command has done that moves no message.
  private var definitionText: String {
    let parts = typed.prefix(10).flatMap {
      String(decoding: $0, as: UTF8.self).split { !$0.isLetter }
    }
    let effect =
      if parts.contains("list") {
        "it read the broker's current state"
      } else if parts.contains("purge") {
        "a purge deletes the ready messages, and keeps those that wait for an ack"
      } else if parts.contains("bind") || parts.contains("declare") && parts.contains("binding") {
        "a binding routes only the messages that are published after it"
      } else if parts.contains("declare") {
        "declaring creates what is missing; an existing queue or exchange must be equivalent"
      } else { "" }
    return "no message was routed, delivered or acknowledged"
      + (effect.isEmpty ? "" : "; " + effect)
  }

  /// The trace with its command and steps formatted for display.
  var formatted: Trace {
    var trace = self
    trace.command = shownWords.prefix(6).map { QuotedWord.text(of: Array($0.prefix(60))) }
      .joined(separator: " ")
    if let origin {
      trace.steps.append(
        Step(
          component: origin.exchange.isEmpty ? "default exchange" : "exchange \(origin.exchange)",
          words: origin.exchange.isEmpty
            ? "looks for a queue named '\(origin.key)'"
            : "\(origin.kind), with routing key '\(origin.key)'"))
    }
    trace.steps += matches.map { match in
      Step(component: "  binding", words: "'\(match.key)' matches, to \(match.destination)")
    }
    trace.steps += alternates.map {
      Step(component: "  alternate", words: "of \($0.exchange): \($0.name)")
    }
    if isUnroutable {
      let isDefault = origin?.exchange.isEmpty == true
      trace.steps.append(
        Step(
          component: "  unroutable",
          words: isDefault ? "no queue has this name" : "no binding leads to a queue"))
    }
    if isUnroutable, isMandatory, !isDeferred {
      trace.steps.append(Step(component: "channel", words: "gets the message back: 312 NO_ROUTE"))
    }
    if isReply {
      trace.steps.append(
        Step(
          component: "  direct reply-to", words: "sent to the requester's channel, without a queue")
      )
    }
    trace.steps += delays.map {
      Step(component: "  delayed", words: "held by \($0) until its x-delay has passed")
    }
    if isDeferred { trace.steps.append(Step(component: "channel", words: "held until tx.commit")) }
    trace.steps += events.map { Step(component: "queue \($0.queue)", words: $0.event.summary) }
    if let obstacle { trace.steps.append(Step(component: "  not delivered", words: obstacle)) }
    return trace
  }

  static func == (a: Trace, b: Trace) -> Bool {
    a.typed == b.typed && a.stepCount == b.stepCount && a.queueCount == b.queueCount
      && a.journalEnd == b.journalEnd
  }

  func figure() -> Figure {
    let formatted = formatted
    let rows = formatted.steps.map { FigureTable.Row([$0.component, $0.words]) }
    let body: Figure =
      rows.isEmpty
      ? .notes([FigureNote("", FigureText(definitionText))])
      : .table(
        FigureTable(
          [.init("where"), .init("what")], rows: rows,
          omittedCount: max(0, stepCount - matches.count - events.count), omittedWhat: "steps"))
    return .panel(
      Figure.Panel(
        title: "why", subject: "queue", facts: [formatted.command], body: body, claim: claim))
  }

  var claim: Claim? {
    if isDeferred {
      return Claim(
        "in a transaction, publishes and acks take effect only at tx.commit",
        .rule(source: "AMQP 0-9-1, class tx"))
    }
    if isPublication { return publicationClaim }
    guard events.contains(where: { $0.event == .fetched }) else { return nil }
    return Claim(
      "a message fetched without no_ack is requeued if the channel closes before the ack",
      .rule(source: "RabbitMQ, Consumer Acknowledgements"))
  }

  private var publicationClaim: Claim? {
    if isRefused {
      return Claim(
        "a full queue rejects the message; the publisher gets a nack only if it uses "
          + "publisher confirms",
        .rule(source: "RabbitMQ, Queue Length Limit: overflow"))
    }
    if hasAppended, queueCount == 0, !hasHandedOut {
      return Claim(
        "a stream keeps the message for all of its consumers, until retention deletes its segment",
        .rule(source: "RabbitMQ, Streams"))
    }
    if hasHandedOut {
      return Claim(
        "unless the consumer uses no_ack, the broker keeps the message until it is acknowledged",
        .rule(source: "RabbitMQ, Consumer Acknowledgements"))
    }
    // The steps already say what happened to a message that expired or displaced another.
    guard isOnlyQueued, !hasAppended else { return nil }
    if queueCount > 0 {
      let ends =
        ["a consumer receives it"] + (canExpire ? ["it expires"] : [])
        + (canOverflow ? ["newer messages displace it"] : [])
      return Claim(
        queueCount == 1
          ? "the message will stay in one queue until \(ends.joined(separator: " or "))"
          : "\(queueCount) queues each hold an independent copy of the message",
        .rule(source: "AMQP 0-9-1, 3.1: queues and exchanges"))
    }
    guard isUnroutable else { return nil }
    return Claim(
      "an unroutable message is dropped, or returned to the publisher if the mandatory flag is set",
      .rule(source: "AMQP 0-9-1, basic.publish"))
  }
}

/// The channel or connection closed by a broker error, shown by a subsequent `\why`.
struct RefusalViewModel: ViewModel {
  var message: String
  var scope: String?
  var unackedCount: Int
  var consumerCount: Int
  var session: String

  init(_ error: EngineError, _ channel: Channel) {
    message = error.message
    scope = error.scope?.rawValue
    let channels =
      error.scope == .connection ? channel.connection.sortedChannels : [channel]
    unackedCount = channels.reduce(0) { $0 + $1.unacked.count }
    consumerCount = channels.reduce(0) { $0 + $1.consumers.count }
    session = channel.session
  }

  func figure() -> Figure {
    let rows = [
      FigureTable.Row(["closed", scope.map { "the \($0) of session \(session)" } ?? "nothing"]),
      FigureTable.Row(["messages requeued", "\(scope == nil ? 0 : unackedCount)"]),
      FigureTable.Row(["consumers canceled", "\(scope == nil ? 0 : consumerCount)"]),
    ]
    return .panel(
      Figure.Panel(
        title: "why", subject: "queue",
        body: .stack([
          .text(message), .table(FigureTable([.init("effect"), .init("")], rows: rows)),
        ]),
        claim: claim))
  }

  var claim: Claim? {
    guard let scope else {
      return Claim(
        "the command never reached the broker", .rule(source: "this prompt checks a command first"))
    }
    return Claim(
      "the next command will open a new \(scope)", .rule(source: "AMQP 0-9-1, 4.10: error handling")
    )
  }
}
