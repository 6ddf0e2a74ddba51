import EngineAPI

/// A message removed from its queue without an acknowledgment, to be published to a dead-letter
/// exchange.
struct DeadLetter {
  /// The reason, as recorded in the `x-death` header.
  enum Reason: String {
    case rejected, expired
    case maxLength = "maxlen"
    case deliveryLimit = "delivery_limit"
  }

  var message: Message
  var reason: Reason
  var queue: String
  var host: VirtualHost
  var exchange: Exchange
  /// The dead-letter routing key, which replaces the message's own if set.
  var routingKey: String?
  /// Whether it was dropped or rejected while another dead letter was being published.
  var isChained = false

  /// The message to republish, with its `x-death` header updated.
  /// - Parameter seconds: the Unix time at which it was dead-lettered.
  func republished(at seconds: Int64) -> Message {
    var properties = message.properties
    var headers = properties.headers
    let ccKeys = message.properties.keys(inHeader: "CC") ?? []
    var death: FieldTable = [
      TableField("reason", .text(reason.rawValue)), TableField("queue", .text(queue)),
      TableField("time", .timestamp(UInt64(clamping: seconds))),
      TableField("exchange", .text(message.exchange)),
      TableField(
        "routing-keys", .array(([message.routingKey] + ccKeys).map { .text($0) })),
    ]
    if let expiration = properties.expiration {
      death.append(TableField("original-expiration", .text(expiration)))
      properties.fields.remove("expiration")
    }
    Self.recordDeath(death, in: &headers)
    if routingKey != nil { headers.remove("CC") }
    properties.headers = headers
    return Message(
      exchange: exchange.name, routingKey: routingKey ?? message.routingKey,
      additionalKeys: routingKey == nil ? message.additionalKeys : [], properties: properties,
      body: message.body)
  }

  /// Adds an entry to `x-death`. An existing entry with the same queue and reason has its count
  /// incremented and moves to the front.
  private static func recordDeath(_ death: FieldTable, in headers: inout FieldTable) {
    var deaths: [FieldValue] = []
    if case .array(let earlier)? = headers[field: "x-death"] {
      deaths = earlier
    } else {
      for name in ["reason", "queue", "exchange"] {
        headers.set("x-first-death-" + name, death[field: name] ?? .text(""))
      }
    }
    var newest: FieldTable = [TableField("count", .integer(1, .int64))] + death
    let same = deaths.firstIndex { earlier in
      ["queue", "reason"].allSatisfy { earlier.table?[field: $0] == death[field: $0] }
    }
    if let same, var earlier = deaths.remove(at: same).table {
      let count = earlier[field: "count"]?.integer ?? 0
      earlier.set("count", .integer(count == .max ? count : count + 1, .int64))
      newest = earlier
    }
    // RabbitMQ sorts the fields of every `x-death` entry except the message's first.
    if headers[field: "x-death"] != nil { newest.sortByName() }
    headers.setAndSort("x-death", .array([.table(newest)] + deaths))
  }

  /// Whether a message is returning to a queue with no rejection in between, which would be an
  /// endless dead-letter cycle.
  static func isCycle(_ message: Message, to queue: Queue) -> Bool {
    guard case .array(let deaths)? = message.properties.headers[field: "x-death"],
      let last = deaths.firstIndex(where: { $0.table?[field: "queue"] == .text(queue.name) })
    else { return false }
    return deaths[...last].allSatisfy {
      $0.table?[field: "reason"] != .text(Reason.rejected.rawValue)
    }
  }
}
