import EngineAPI

/// `/api/exchanges`.
extension ManagementAPI {
  static let exchangeRoutes: [Route] = [
    .get("exchanges", .member, listExchanges), .get("exchanges/:vhost", .member, listExchanges),
    .get("exchanges/:vhost/:exchange", .member, showExchange),
    .on("PUT", "exchanges/:vhost/:exchange", .member, declareExchange),
    .on("DELETE", "exchanges/:vhost/:exchange", .member, deleteExchange),
    .on("POST", "exchanges/:vhost/:exchange/publish", .member, publish),
  ]

  private static func listExchanges(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(
      try call.listedHosts().flatMap { host in host.sortedExchanges.map { json(of: $0, host) } })
  }

  private static func showExchange(_ call: ManagementCall) throws(EngineError) -> JSON {
    json(of: try call.exchange(), try call.host())
  }

  private static func json(of exchange: Exchange, _ host: VirtualHost) -> JSON {
    let json: JSON = [
      "name": .string(exchange.name), "vhost": .string(host.name),
      "type": .string(exchange.typeName), "durable": .bool(exchange.isDurable),
      "auto_delete": .bool(exchange.isAutoDelete), "internal": .bool(exchange.isInternal),
      "arguments": exchange.arguments.json,
    ]
    return exchange.policy.map { json.merging(["policy": .string($0)]) } ?? json
  }

  private static func declareExchange(_ call: ManagementCall) throws(EngineError)
    -> ManagementResponse
  {
    let isNew = try call.targetHost().exchanges[call.exchangeName()] == nil
    var request = QueueRequest(
      .exchangeDeclare, [.exchange: call.exchangeName(), .type: try call.text("type") ?? "direct"],
      flags: try call.flags(.durable, .autoDelete, .internal, .passive))
    request.arguments = try call.table("arguments")
    try call.perform(request)
    return ManagementResponse(isNew: isNew)
  }

  private static func deleteExchange(_ call: ManagementCall) throws(EngineError)
    -> ManagementResponse
  {
    let flags: [AMQPMethod.Flag] = call.query["if-unused"] == "true" ? [.ifUnused] : []
    try call.perform(
      QueueRequest(.exchangeDelete, [.exchange: try call.exchange().name], flags: flags))
    return .noContent
  }

  private static func publish(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    try call.require("routing_key", "properties", "payload", "payload_encoding")
    var request = QueueRequest(
      .publish, [.exchange: call.exchangeName(), .routingKey: try call.routingKey()])
    request.body = try payload(call)
    // RabbitMQ ignores unknown properties, and accepts `[]` for no headers.
    for field in try call.table("properties") where MessageProperties.kind(of: field.name) != nil {
      try request.properties.set(field.name, field.value == .array([]) ? .table([]) : field.value)
    }
    do throws(EngineError) {
      let isRouted = try call.connected { (session) throws(EngineError) in
        try session.publishConfirmed(request)
      }
      return isRouted.map { ManagementResponse(200, ["routed": .bool($0)]) } ?? .rejectedMessage
    } catch {
      guard error.scope == .channel else { throw error }
      throw .usage("\(error.code) \(error.message)")
    }
  }

  private static func payload(_ call: ManagementCall) throws(EngineError) -> [UInt8] {
    guard let text = try call.text("payload") else { throw .usage("payload_not_string") }
    switch try call.text("payload_encoding") {
    case "string": return Array(text.utf8)
    case "base64":
      guard let bytes = Base64.bytes(of: text.filter { !$0.isWhitespace }) else {
        throw .usage("payload is not valid base64")
      }
      return bytes
    default: throw .usage("payload_encoding must be string or base64")
    }
  }
}
