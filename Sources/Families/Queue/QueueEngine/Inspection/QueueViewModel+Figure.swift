import EngineAPI

/// Draws a queue: the prefetch slots of its consumers, then its messages in delivery order.
///
///     consumer  unacked           prefetch  state
///     c1        ▕#15 #16↺2 #17▏        3/3  full
///     c2        ▕#18 ·▏                1/2  1 free
extension QueueViewModel {
  private static let holdersShownMax = 8
  private static let unackedShownMax = 8
  private static let slotsShownMax = 4
  private static let consumersListedMax = 3

  func figure() -> Figure {
    var parts: [Figure] = [.notes([FigureNote("ready", readyLine)])]
    if !holders.isEmpty { parts.append(.table(consumerTable)) }
    if let messageTable { parts.append(.table(messageTable)) }
    parts.append(.notes(notes))
    return .panel(panel(.stack(parts)))
  }

  private func panel(_ body: Figure) -> Figure.Panel {
    let type = kind == Queue.Kind.quorum.rawValue ? kind : isDurable ? "durable" : "transient"
    return Figure.Panel(
      title: "queue", subject: host == VirtualHost.defaultName ? name : "\(name) in \(host)",
      facts: [type, "ready \(readyCount)", "unacked \(unackedCount)"], body: body, claim: claim,
      keys: keys,
      // Skip one-letter names such as `a`, which also occur as ordinary words in the text.
      participants: holders.prefix(Self.holdersShownMax).map(\.session).filter { $0.count > 1 })
  }

  /// The panel above the list of messages, with the consumers on one line.
  ///
  ///     consumers  c1 3/3 (full)  c2 1/2 (1 free)
  var listPanel: Figure.Panel {
    let consumers = holders.filter { !$0.consumer.isEmpty }
    var texts: [FigureText] = consumers.prefix(Self.consumersListedMax).map { holder in
      let isLimited = holder.prefetchCount > 0 && !holder.isAutomatic
      let held = isLimited ? " \(holder.heldCount)/\(holder.prefetchCount)" : ""
      return "\(holder.session, .participant(holder.session))\(held) (\(Self.state(of: holder)))"
    }
    if consumers.count > texts.count {
      texts.append(FigureText("+\(consumers.count - texts.count) more", .dim))
    }
    var notes =
      texts.isEmpty ? [] : [FigureNote("consumers", .init(joining: texts, separator: "  "))]
    if let warning = deliveryLimitWarning { notes.append(FigureNote("next nack", warning)) }
    var panel = panel(notes.isEmpty ? .stack([]) : .notes(notes))
    // These keys settle the oldest delivery of the selected message's session.
    for index in panel.keys.indices where ["ack", "nack"].contains(panel.keys[index].label) {
      panel.keys[index].label += " oldest"
    }
    return panel
  }

  private static func label(of entry: Entry, _ role: Figure.Role) -> FigureText {
    var text = FigureText("#\(entry.sequence)", role)
    if entry.deliveryCount > 0 { text.append("↺\(entry.deliveryCount)", .warning) }
    return text
  }

  private var readyLine: FigureText {
    guard readyCount > 0 else { return FigureText("no messages", .dim) }
    var texts = front.map { Self.label(of: $0, .accent) }
    if readyCount > front.count {
      let remainder = front.isEmpty ? "paged out" : "more"
      texts.append(FigureText("… \(readyCount - front.count) \(remainder)", .dim))
    }
    return "\("head ▶", .dim) \(FigureText(joining: texts)) \("◀ tail", .dim)"
  }

  // MARK: - Consumers

  private var consumerTable: FigureTable {
    let rows = holders.prefix(Self.holdersShownMax).map { holder in
      let isUnlimited = holder.prefetchCount == 0 || holder.isAutomatic
      var name = FigureText(holder.session, .participant(holder.session))
      if !holder.consumer.hasPrefix("amq.ctag"), !["", holder.session].contains(holder.consumer) {
        name.append(" \(holder.consumer)", .dim)
      }
      return FigureTable.Row(
        styled: [
          name, Self.slots(of: holder),
          FigureText("\(holder.heldCount)" + (isUnlimited ? "" : "/\(holder.prefetchCount)")),
          Self.state(of: holder),
        ], item: holder.isRemote ? nil : holder.session, explanation: Self.explanation(of: holder))
    }
    return FigureTable(
      [
        .init("consumer", meaning: "the session, and its consumer tag"),
        .init("prefetch slots", meaning: "unacked messages; ↺ counts requeues, and · is free"),
        .init(
          "unacked", alignsRight: true, isOptional: true,
          meaning: "unacknowledged messages, out of the prefetch limit"),
        .init("state"),
      ], rows: rows, omittedCount: holders.count - rows.count, omittedWhat: "consumers")
  }

  private static func slots(of holder: Holder) -> FigureText {
    if holder.isAutomatic { return FigureText("–", .dim) }
    var texts = holder.held.map { label(of: $0, .participant(holder.session)) }
    if holder.heldCount > texts.count {
      texts.append(FigureText("+\(holder.heldCount - texts.count)", .participant(holder.session)))
    }
    let free = max(0, holder.prefetchCount - holder.heldCount)
    texts += repeatElement(FigureText("·", .dim), count: min(free, slotsShownMax))
    if free > slotsShownMax || holder.prefetchCount == 0 && !holder.consumer.isEmpty {
      texts.append(FigureText("…", .dim))
    }
    return "\("▕", .dim)\(FigureText(joining: texts))\("▏", .dim)"
  }

  private static func state(of holder: Holder) -> FigureText {
    if holder.consumer.isEmpty { return FigureText("not consuming", .dim) }
    if !holder.isActive { return FigureText("standby", .dim) }
    if holder.isChannelFull { return FigureText("channel full", .warning) }
    if holder.isAutomatic { return FigureText("no_ack", .good) }
    if holder.prefetchCount == 0 { return FigureText("no limit", .good) }
    let free = holder.prefetchCount - holder.heldCount
    return free > 0 ? FigureText("\(free) free", .good) : FigureText("full", .warning)
  }

  private static func explanation(of holder: Holder) -> String {
    let held = "\(holder.session) holds \(counted(holder.heldCount, "unacknowledged message"))"
    if holder.consumer.isEmpty { return "\(held) from basic.get or from a canceled consumer." }
    if !holder.isActive { return "\(held). Only the single active consumer gets deliveries." }
    if holder.isAutomatic {
      return "\(holder.session) uses no_ack: the broker deletes a message when it sends it, so the "
        + "message is lost if the consumer dies."
    }
    if holder.prefetchCount == 0 { return "\(held) and has no prefetch limit of its own." }
    return "\(held). At its prefetch limit of \(holder.prefetchCount), the broker sends it no more "
      + "until it acknowledges or rejects one."
  }

  // MARK: - Messages

  private var messageTable: FigureTable? {
    let held = holders.prefix(Self.holdersShownMax)
      .flatMap { holder in holder.held.map { (session: holder.session, entry: $0) } }
      .sorted { $0.entry.sequence < $1.entry.sequence }.prefix(Self.unackedShownMax)
    let rows =
      held.map { Self.row(of: $0.entry, heldBy: $0.session) } + front.map { Self.row(of: $0) }
    guard !rows.isEmpty else { return nil }
    return FigureTable(
      [
        .init("message", meaning: "its position in the queue; Loupe numbers messages from 1"),
        .init("state"), .init("body"),
        .init("stored", isOptional: true, meaning: "only a message on disk survives a crash"),
      ], rows: rows, omittedCount: readyCount + unackedCount - rows.count, omittedWhat: "messages")
  }

  static func row(of entry: Entry, heldBy session: String? = nil) -> FigureTable.Row {
    var sentences = [
      session.map { "It was delivered to \($0) with delivery tag \(entry.deliveryTag ?? 0)." }
        ?? "It waits for a consumer."
    ]
    if entry.deliveryCount > 0 {
      sentences.append("It was requeued \(counted(entry.deliveryCount, "time")).")
    }
    var state: FigureText =
      session.map { "unacked \($0, .participant($0))" } ?? "\("ready", .accent)"
    if entry.deliveryCount > 0 { state.append(" ↺\(entry.deliveryCount)", .warning) }
    return FigureTable.Row(
      styled: [
        FigureText("#\(entry.sequence)"), state, FigureText(entry.text),
        entry.isDurable
          ? FigureText("on disk", .good)
          : entry.isStored ? FigureText("not fsynced", .warning) : FigureText("in memory", .dim),
      ], explanation: sentences.joined(separator: " "))
  }

  // MARK: - Notes and keys

  private var notes: [FigureNote] {
    var notes: [FigureNote] = []
    if let warning = deliveryLimitWarning { notes.append(FigureNote("next nack", warning)) }
    let limits: [String?] = [
      settings.messageLifetime.map { "TTL \($0) ms" },
      settings.countMax.map { "max length \($0)" }, settings.sizeBytesMax.map { "max \($0) B" },
      settings.hasLengthLimit ? settings.overflow.rawValue : nil,
      settings.deliveryLimit.map { "delivery limit \($0)" },
      settings.deadLetterExchange.map {
        "dead letters → \($0.isEmpty ? "default exchange" : $0)"
          + (settings.deadLetterKey.map { " with key \($0)" } ?? "")
      },
    ]
    let counts = [
      ("redelivered", redeliveredCount), ("dead-lettered", deadLetteredCount),
      ("expired", expiredCount), ("paged out", pagedCount),
    ].filter { $0.1 > 0 }.map { "\($0.1) \($0.0)" }
    for (label, parts) in [("config", limits.compactMap { $0 }), ("totals", counts)]
    where !parts.isEmpty {
      notes.append(FigureNote(label, FigureText(parts.joined(separator: " · "))))
    }
    let traffic = [("published", published), ("acked", acknowledged)].compactMap {
      word, counts -> FigureText? in
      let total = counts.reduce(0, +)
      return total == 0 ? nil : "\(total) \(word) \(RatesViewModel.sparkline(counts), .dim)"
    }
    if !traffic.isEmpty {
      notes.append(FigureNote("last 60 s", FigureText(joining: traffic, separator: "  ")))
    }
    return notes
  }

  private var deliveryLimitWarning: FigureText? {
    guard let limit = settings.deliveryLimit,
      let entry = holders.lazy.flatMap(\.held).first(where: { $0.deliveryCount >= limit })
    else { return nil }
    let verb = settings.deadLetterExchange == nil ? "drops" : "dead-letters"
    return FigureText("\(verb) #\(entry.sequence), which is at the delivery limit", .bad)
  }

  /// Sessions at the prompt connect to the default virtual host.
  private var keys: [Figure.Key] {
    guard host == VirtualHost.defaultName else { return [] }
    let queue = QuotedWord.text(of: name)
    let selected = "queue/\(Figure.Key.selection)"
    let taken = Set(holders.map(\.session))
    let free = (1...taken.count + 1).map { "c\($0)" }.first { !taken.contains($0) } ?? "c"
    let consume = "queue/\(free) consume \(queue) consumer_tag=\(free) prefetch=1"
    let publish = name.contains("/") ? "basic.publish routing_key=\(queue) " : "publish \(queue) "
    return [
      Figure.Key("p", "publish", publish, isDraft: true),
      Figure.Key("c", "add consumer", consume, isDraft: true),
      Figure.Key("a", "ack", "\(selected) ack"), Figure.Key("n", "nack", "\(selected) nack"),
      Figure.Key("x", "kill consumer", "\(selected) connection.close", isDraft: true),
      Figure.Key("b", "bind", "queue.bind \(queue) ", isDraft: true),
    ]
  }
}
