import EngineAPI

/// `\view kv.pubsub`: subscriptions, watched keys and blocked clients.
struct PublicationViewModel: ViewModel {
  /// The maximum number of items drawn.
  static let itemsShownMax = 5
  static let sessionsShownMax = 8

  struct SubscriptionTarget: Equatable, Sendable {
    /// `channel`, `pattern` or `shard channel`.
    var kind: String
    var name: String
    var sessions: [String]
    /// An example channel that matches the subscription. `receivers` lists the sessions that a
    /// message to it reaches, once per matching subscription.
    var channel: String
    var receivers: [String]
  }

  struct BlockedKey: Equatable, Sendable {
    var databaseIndex: Int
    var key: String
    /// The key's current type; nil if it does not exist.
    var type: String?
    /// The blocked clients, in FIFO order.
    var waiters: [Waiter]
  }

  struct Waiter: Equatable, Sendable {
    var session: String
    var command: String
    /// The data type that the command is waiting for.
    var type: String
    /// Whether the next element or entry will unblock this client.
    var isNext: Bool
  }

  struct WatchedKey: Equatable, Sendable {
    var key: String
    /// The watching sessions. A change to the key aborts their next EXEC.
    var sessions: [String]
  }

  var listening: [SubscriptionTarget]
  var watching: [WatchedKey]
  var waiting: [BlockedKey]
  var notifications: String
  var bound: MemoryLimit

  func figure() -> Figure {
    let keys = waiting.map { item in
      let sessions = item.waiters.map {
        "◌ \($0.session) \($0.command)\($0.isNext ? " ◀ next" : "")"
      }
      return FigureTree("key \(item.key)", children: Self.children(sessions))
    }
    let channels = listening.map { item in
      FigureTree(
        "\(item.kind) \(item.name)", children: Self.children(item.sessions.map { "▶ \($0)" }))
    }
    let watched = watching.map { item in
      FigureTree(
        "key \(item.key)", children: Self.children(item.sessions.map { "◉ \($0) watches" }))
    }
    let all = keys + watched + channels
    var trees = Array(all.prefix(Self.itemsShownMax))
    let more = all.count - trees.count
    if more > 0 {
      trees.append(
        FigureTree("… \(counted(more, "more key or channel", "more keys and channels"))"))
    }
    return .panel(
      Figure.Panel(
        title: "pubsub", subject: "kv",
        facts: [
          counted(listening.count, "channel"), counted(waiting.count, "key") + " waited on",
          "notify \(notifications.isEmpty ? "off" : notifications)",
        ],
        body: .stack(trees.map { .tree($0) }), claim: claim))
  }

  /// Lists all sessions on one line, because a view has few lines.
  private static func children(_ names: [String]) -> [FigureTree] {
    let shown = names.prefix(sessionsShownMax).joined(separator: "  ")
    let more = names.count - sessionsShownMax
    return [FigureTree(more > 0 ? "\(shown)  … \(more) more" : shown)]
  }

  /// The view's prediction. Blocked clients take priority over subscribers.
  var claim: Claim? {
    if bound.isEvictionDue || !waiting.isEmpty, let claim = bound.claim { return claim }
    if let claim = waiting.first?.claim(after: bound.stepsRemovingLimit) { return claim }
    if let claim = listening.first?.claim { return claim }
    return Claim(
      "there are no subscribers, so a message published now would be dropped",
      shownBy: [.run("PUBLISH news hello", due: "0")])
  }
}

extension PublicationViewModel.SubscriptionTarget {
  /// A prediction of which sessions the next message reaches.
  var claim: Claim {
    let command = kind.hasPrefix("shard") ? "SPUBLISH" : "PUBLISH"
    guard !receivers.isEmpty else {
      return Claim(
        "messages are not stored, so a client that subscribes later misses them",
        .rule(source: "redis.io/topics/pubsub, delivery semantics: at most once"))
    }
    let due = ["\(receivers.count)"] + receivers.map { "\($0) gets a message" }
    return Claim(
      "a message to \(QuotedBytes.short(channel)) would reach "
        + "\(SessionNames.text(receivers)), but would not be stored for later subscribers",
      shownBy: [.run("\(command) \(channel) hello", due: due.joined(separator: "; "))])
  }
}

extension PublicationViewModel.BlockedKey {
  /// A prediction of which clients the next element unblocks.
  func claim(after start: [Experiment.Step]) -> Claim? {
    guard let first = waiters.first else { return nil }
    let next = waiters.filter(\.isNext)
    let type = next.first?.type ?? first.type
    let push =
      switch type {
      case "list": "RPUSH \(key) hello"
      case "zset": "ZADD \(key) 1 hello"
      default: "XADD \(key) * hello 1"
      }
    let steps = start + Experiment.Step.selecting(databaseIndex)
    let look = { (waiter: PublicationViewModel.Waiter, isWaiting: Bool) in
      Experiment.Step(.why(session: waiter.session, value: "isWaiting"), due: "\(isWaiting)")
    }
    let name = QuotedBytes.short(key)
    guard !next.isEmpty else {
      let words =
        if let held = self.type, held != type {
          "\(name) holds a \(held), but \(first.session) is waiting for a \(type)"
        } else {
          "the next entry added to \(name) will not unblock \(first.session)"
        }
      return Claim(words, shownBy: steps + [.run(push), look(first, true)])
    }
    let names = SessionNames.text(next.map(\.session))
    if type == "stream" {
      return Claim(
        "the next entry added to \(name) will go to \(names), because reading a stream "
          + "does not remove entries",
        shownBy: steps + [.run(push)] + next.map { look($0, false) })
    }
    let rest = waiters.count > 1 ? ", which has been waiting the longest" : ""
    return Claim(
      "the next element added to \(name) will go to \(names)\(rest)",
      shownBy: steps + [.run(push)] + next.map { look($0, false) })
  }
}

/// Formats session names for use in a sentence.
enum SessionNames {
  static let countMax = 3

  /// Joins the distinct names: `A, B and C`.
  static func text(_ all: [String]) -> String {
    var names: [String] = []
    for name in all where !names.contains(name) { names.append(name) }
    if names.count > countMax {
      names = names.prefix(countMax - 1) + ["\(names.count - countMax + 1) more"]
    }
    guard let last = names.last, names.count > 1 else { return names.first ?? "no client" }
    return names.dropLast().joined(separator: ", ") + " and \(last)"
  }
}
