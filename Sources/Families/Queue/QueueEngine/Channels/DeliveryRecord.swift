import EngineAPI

/// Formats a message as the record that a client receives.
enum DeliveryRecord {
  /// The fields of a delivery as sent to the client.
  /// - Parameter isForWire: the body is passed on as bytes, without checking whether it is text.
  static func fields(
    of message: Message, tag: UInt64, isRedelivered: Bool, isForWire: Bool = false
  ) -> [Value.Field] {
    let body = isForWire ? .bytes(message.body) : Value(textOrBytes: message.body)
    var fields: [Value.Field] = []
    // Reserve room for one more field, which callers insert.
    fields.reserveCapacity(7)
    fields.append(Value.Field("delivery_tag", .int64(Int64(tag))))
    fields.append(Value.Field("body", body))
    fields.append(Value.Field("exchange", .text(message.exchange)))
    fields.append(Value.Field("routing_key", .text(message.routingKey)))
    fields.append(Value.Field("redelivered", .boolean(isRedelivered)))
    fields.append(Value.Field("properties", message.properties.recordValue))
    return fields
  }

  /// The fields of `basic.get-ok`.
  static func fields(ofFetched entry: QueuedMessage, tag: UInt64, readyCount: Int) -> [Value.Field]
  {
    var fields = Self.fields(of: entry.message, tag: tag, isRedelivered: entry.isRedelivered)
    fields.insert(Value.Field("message_count", .int64(Int64(readyCount))), at: 5)
    return fields
  }

  /// Omits default-valued fields, so that a message fits on one terminal line.
  static func brief(_ fields: [Value.Field]) -> [Value.Field] {
    var brief: [Value.Field] = []
    for field in fields {
      switch field.name {
      case "exchange": if field.value != .text("") { brief.append(field) }
      case "redelivered": if field.value != .boolean(false) { brief.append(field) }
      case "properties":
        var properties = MessageProperties(recordValue: field.value).fields
        if properties[field: "delivery_mode"]?.integer == 2 {
          brief.append(Value.Field("persistent", .boolean(true)))
        }
        properties.remove("delivery_mode")
        if !properties.isEmpty {
          brief.append(Value.Field("properties", FieldValue.table(properties).displayValue))
        }
      default: brief.append(field)
      }
    }
    return brief
  }
}
