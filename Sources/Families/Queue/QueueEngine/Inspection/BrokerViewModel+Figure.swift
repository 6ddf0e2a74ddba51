import EngineAPI

/// Draws the routes from each exchange to its queues.
///
///     route             queue      ready  unacked  consumers
///     orders (topic)
///     ├─ order.*.eu ─▶  eu-orders      5        4          2
///     └─ order.# ────▶  audit        812        0       none
extension BrokerViewModel {
  /// The maximum key width used for aligning arrows. Longer keys do not widen other rows.
  private static let alignedKeyLengthMax = 24

  func figure() -> Figure {
    let width = links.map(Self.label).map(\.count).filter { $0 <= Self.alignedKeyLengthMax }.max()
    let rows = links.indices.flatMap { self.rows(at: $0, keyWidth: width ?? 0) }
    let table = FigureTable(
      [
        .init("route", meaning: "an exchange, and the key or headers of each of its bindings"),
        .init("queue"),
        .init(
          "ready", alignsRight: true,
          meaning: "messages that wait for a consumer; in a stream, all messages"),
        .init(
          "unacked", alignsRight: true, isOptional: true,
          meaning: "messages that are delivered but not acknowledged"),
        .init("consumers", alignsRight: true, isOptional: true),
      ], rows: rows, omittedCount: linkCount - links.count, omittedWhat: "bindings")
    let empty = FigureNote("", FigureText("There are no queues or bindings yet.", .dim))
    return .panel(
      Figure.Panel(
        title: "broker", subject: "vhost \(host)",
        facts: [counted(queueCount, "queue"), counted(messageCount, "message")],
        body: rows.isEmpty ? .notes([empty]) : .table(table), claim: claim, keys: keys))
  }

  private static func label(of link: Link) -> String {
    if link.isAlternate { return "unroutable" }
    if link.destination.isEmpty { return "" }
    return link.arguments ?? (link.kind == Exchange.Kind.fanout.rawValue ? "all" : link.key)
  }

  /// A link's row, preceded by its exchange's row if it is that exchange's first link.
  private func rows(at index: Int, keyWidth: Int) -> [FigureTable.Row] {
    let link = links[index]
    let isLast = index == links.count - 1 || links[index + 1].exchange != link.exchange
    let branch = isLast ? "└─" : "├─"
    let label = Self.label(of: link)
    let shaft = String(repeating: "─", count: 1 + max(0, keyWidth - label.count))
    let arrow: FigureText =
      label.isEmpty
      ? FigureText("\(branch)──\(shaft)\(link.destination.isEmpty ? "╳" : "▶")", .dim)
      : "\(branch, .dim) \(label) \("\(shaft)▶", .dim)"
    let row = FigureTable.Row(
      styled: [arrow] + destination(of: link),
      item: link.queue == nil ? nil : QuotedWord.text(of: link.destination),
      explanation: Self.explanation(of: link))
    guard index == 0 || links[index - 1].exchange != link.exchange else { return [row] }
    let source: FigureText =
      link.exchange.isEmpty ? "default exchange" : "\(link.exchange) \("(\(link.kind))", .dim)"
    let explanation = "An exchange routes each published message by its bindings."
    return [FigureTable.Row(styled: [source], explanation: explanation), row]
  }

  private func destination(of link: Link) -> [FigureText] {
    guard let queue = link.queue else {
      let name: FigureText =
        link.destination.isEmpty
        ? FigureText("no binding", .bad) : "\("exchange", .dim) \(link.destination)"
      return [name, "", "", ""]
    }
    return [
      FigureText(link.destination, link.destination == followedQueue ? .accent : .plain),
      FigureText("\(queue.readyCount)", queue.readyCount > 0 ? .warning : .dim),
      FigureText("\(queue.unackedCount)", queue.unackedCount > 0 ? .plain : .dim),
      queue.consumerCount > 0
        ? FigureText("\(queue.consumerCount)", .good)
        : FigureText("none", queue.isStuck ? .warning : .dim),
    ]
  }

  private static func explanation(of link: Link) -> String {
    let destination = "\(link.queue == nil ? "exchange" : "queue") '\(link.destination)'"
    if link.isAlternate { return "A message that matches no binding goes to \(destination)." }
    if link.destination.isEmpty { return "No queue or exchange is bound to '\(link.exchange)'." }
    let rule =
      switch Exchange.Kind(rawValue: link.kind) {
      case .fanout: "Every message goes"
      case .topic: "A message whose routing key matches '\(link.key)' goes"
      case .headers: "A message whose headers match the binding's arguments goes"
      case .direct: "A message with the routing key '\(link.key)' goes"
      case nil where link.exchange.isEmpty: "A message with the routing key '\(link.key)' goes"
      case nil: "After its delay, a matching message goes"
      }
    let wildcards = link.kind == Exchange.Kind.topic.rawValue
    return "\(rule) to \(destination)."
      + (wildcards ? " In the pattern, * stands for one word and # for zero or more." : "")
  }

  /// Sessions at the prompt connect to the default virtual host.
  private var keys: [Figure.Key] {
    guard host == VirtualHost.defaultName else { return [] }
    let queue = Figure.Key.selection
    return [
      Figure.Key("p", "publish", "publish ", isDraft: true),
      Figure.Key("d", "declare", "queue.declare ", isDraft: true),
      Figure.Key("b", "bind", "queue.bind \(queue) ", isDraft: true),
      Figure.Key("v", "peek", "peek \(queue)"),
    ]
  }
}
