import DateTime
import EngineAPI

/// A message in the list of `queue.queue`. Its key is its sequence number, or a stream's offset.
struct ListedMessage {
  var entry: QueuedMessage
  /// The channel and delivery tag of an unacknowledged message.
  var holder: (channel: Channel, tag: UInt64)?
  /// Whether the holder is an external client, for which a pane's keys cannot type commands.
  var isRemote = false
  var isPagedOut = false

  static func headings(of queue: Queue) -> [FigureTable.Heading] {
    if queue.kind == .stream { return [.init("offset", alignsRight: true), .init("body")] }
    let priority: [FigureTable.Heading] =
      queue.levels.count > 1 ? [.init("priority", alignsRight: true, isOptional: true)] : []
    return [
      .init("message", meaning: "its position in the queue; Loupe numbers messages from 1"),
      .init("state"), .init("body"),
    ] + priority + [
      .init("stored", isOptional: true, meaning: "only a message on disk survives a crash")
    ]
  }

  func row(in queue: Queue) -> ItemList.Row {
    let key = "\(entry.sequence)"
    let whole = WholeValue(column: queue.kind == .stream ? 1 : 2, bytes: entry.message.body)
    if queue.kind == .stream {
      return .init(key, FigureTable.Row([key, entry.message.excerpt]), whole: whole)
    }
    var row = QueueViewModel.row(
      of: .init(entry, of: queue, tag: holder?.tag), heldBy: holder?.channel.clientSession)
    if let channel = holder?.channel, !isRemote { row.item = channel.clientSession }
    if queue.levels.count > 1 {
      row.texts.insert(FigureText("\(queue.level(of: entry.message))"), at: 3)
    }
    return ItemList.Row(key, row, whole: whole)
  }

  /// Lists the message's body, state and properties. A long field continues in further rows.
  func contents(in queue: Queue) -> ItemList {
    let message = entry.message
    var fields = Self.lines("body", message.body)
    if queue.kind == .stream {
      fields.append(["appended", InstantText.text(ofMilliseconds: entry.expiry)])
    } else {
      fields += [["state", state], ["redelivered", "\(entry.isRedelivered)"]]
      if entry.expiry != QueuedMessage.never {
        fields.append(["expires", InstantText.text(ofMilliseconds: entry.expiry)])
      }
    }
    fields.append(["exchange", message.exchange.isEmpty ? "(default)" : message.exchange])
    fields.append(["routing_key", message.routingKey])
    for field in message.properties.fields {
      let named =
        field.value.table?.map { ("header.\($0.name)", $0.value) } ?? [(field.name, field.value)]
      for (name, value) in named {
        fields += Self.lines(name, Array((value.string ?? value.json.serialized()).utf8))
      }
    }
    let number = queue.kind == .stream ? "offset \(entry.sequence)" : "#\(entry.sequence)"
    let panel = Figure.Panel(
      title: "message", subject: "\(queue.name) \(number)", facts: ["\(message.body.count) B"],
      body: .stack([]), claim: nil)
    return ItemList(
      panel, headings: [.init("field"), .init("value")],
      rows: fields.enumerated().map { ItemList.Row("\($0)", FigureTable.Row($1)) })
  }

  var state: String {
    holder.map { "unacked by \($0.channel.clientSession), delivery tag \($0.tag)" }
      ?? (isPagedOut ? "ready, paged out to disk" : "ready")
  }

  private static let cellLengthMax = 200
  private static let fieldSizeBytesMax = 64 << 10

  /// Splits text into rows. Bytes that are not text are shown in hexadecimal.
  private static func lines(_ name: String, _ bytes: [UInt8]) -> [[String]] {
    var end = min(bytes.count, fieldSizeBytesMax)
    for _ in 0..<3 where end < bytes.count && UTF8.isContinuation(bytes[end]) { end -= 1 }
    let text =
      String(validating: bytes[..<end], as: UTF8.self)
      ?? "\\x" + Hexadecimal.text(of: bytes[..<end])
    var lines: [[String]] = []
    for var rest in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
      repeat {
        lines.append([lines.isEmpty ? name : "", String(rest.prefix(cellLengthMax))])
        rest = rest.dropFirst(cellLengthMax)
      } while !rest.isEmpty
    }
    if end < bytes.count { lines.append(["", "… \(counted(bytes.count - end, "more byte"))"]) }
    return lines
  }
}
