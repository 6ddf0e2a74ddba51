import EngineAPI

/// `/api/queues`.
extension ManagementAPI {
  static let queueRoutes: [Route] = [
    .get("queues", .member, listQueues), .get("queues/:vhost", .member, listQueues),
    .get("queues/:vhost/:queue", .member, showQueue),
    .on("PUT", "queues/:vhost/:queue", .member, declareQueue),
    .on("DELETE", "queues/:vhost/:queue", .member, deleteQueue),
    .on("DELETE", "queues/:vhost/:queue/contents", .member, purgeQueue),
    .on("POST", "queues/:vhost/:queue/get", .member, getMessages),
  ]

  private static func listQueues(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(try call.listedHosts().flatMap(\.sortedQueues).map { json(of: $0, call) })
  }

  private static func showQueue(_ call: ManagementCall) throws(EngineError) -> JSON {
    let queue = try call.queue()
    return json(of: queue, call)
      .merging(["consumer_details": .array(consumers(of: queue, call.broker))])
  }

  private static func declareQueue(_ call: ManagementCall) throws(EngineError)
    -> ManagementResponse
  {
    let isNew = try call.targetHost().queues[call["queue"]] == nil
    try call.refuse("exclusive", unless: false, "false")
    try call.refuse("node", unless: .string(ClusterLookup(call.broker).nodeName))
    var request = QueueRequest(
      .queueDeclare, [.queue: call["queue"]], flags: try call.flags(.durable, .autoDelete, .passive)
    )
    request.arguments = try call.table("arguments")
    // In a cluster, the request runs again when the new queue has responded.
    let run = call.broker.cluster?.run
    if isNew { run?.hasCreatedQueue = true }
    try call.perform(request)
    return ManagementResponse(isNew: run?.hasCreatedQueue ?? isNew)
  }

  private static func deleteQueue(_ call: ManagementCall) throws(EngineError) -> ManagementResponse
  {
    var request = QueueRequest(.queueDelete, [.queue: try call.queue().name])
    if call.query["if-empty"] == "true" { request.flags.append(.ifEmpty) }
    if call.query["if-unused"] == "true" { request.flags.append(.ifUnused) }
    try call.perform(request)
    return .noContent
  }

  private static func purgeQueue(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    try call.perform(QueueRequest(.queuePurge, [.queue: try call.queue().name]))
    return .noContent
  }

  private static func getMessages(_ call: ManagementCall) throws(EngineError) -> ManagementResponse
  {
    try call.require("ackmode", "count", "encoding")
    guard let verdict = AdminTool.dispositions[try call.text("ackmode") ?? ""] else {
      throw .usage(
        "ackmode must be one of \(AdminTool.dispositions.keys.sorted().joined(separator: ", "))")
    }
    let encoding = try call.text("encoding")
    guard encoding == "auto" || encoding == "base64" else {
      throw .usage("Unsupported encoding. Please use auto or base64.")
    }
    let (count, limit) = (try call.integer("count") ?? 0, try call.integer("truncate") ?? .max)
    do throws(EngineError) {
      let records = try call.connected { (session) throws(EngineError) in
        try session.fetch(count, from: call["queue"], settlingAs: verdict)
      }
      let messages = records.map { json(ofMessage: $0, limit: limit, isBase64: encoding != "auto") }
      return ManagementResponse(200, .array(messages))
    } catch {
      guard error.code == "404" else { throw error }
      throw EngineError("not_found", .reference, error.message)
    }
  }

  private static func json(ofMessage record: Record, limit: Int, isBase64: Bool) -> JSON {
    var body = Array(record.text("body").utf8)
    if case .bytes(let bytes, _)? = record[field: "body"] { body = bytes }
    let payload = Array(body.prefix(limit))
    let text = isBase64 ? nil : String(validating: payload, as: UTF8.self)
    let properties = MessageProperties(recordValue: record[field: "properties"]).fields
    let remaining: Int64 =
      if case .int64(let count)? = record[field: "message_count"] { count } else { 0 }
    return [
      "payload_bytes": .int(body.count), "redelivered": .bool(record[field: "redelivered"] == true),
      "exchange": .string(record.text("exchange")),
      "routing_key": .string(record.text("routing_key")), "message_count": .int(remaining),
      // RabbitMQ 3.10 writes an empty list instead of an empty object.
      "properties": properties.isEmpty ? [] : properties.json,
      "payload": .string(text ?? Base64.text(of: payload)),
      "payload_encoding": text == nil ? "base64" : "string",
    ]
  }

  private static func json(of queue: Queue, _ call: ManagementCall) -> JSON {
    let policy = queue.host.policies.first { $0.isNamed(queue.policy) }
    let bounds = queue.host.operatorPolicies.first { $0.isNamed(queue.operatorPolicy) }
    let definition: JSON = [
      "name": .string(queue.name), "vhost": .string(queue.host.name),
      "type": .string(queue.kind.rawValue), "durable": .bool(queue.isDurable),
      "auto_delete": .bool(queue.isAutoDelete), "exclusive": .bool(queue.isExclusive),
      "arguments": queue.arguments.json, "policy": .optional(queue.policy),
      "operator_policy": .optional(queue.operatorPolicy),
      "effective_policy_definition": PolicyValues(policy, bounds).fields.json,
    ]
    let json = definition.merging(placement(of: queue, call.broker))
    guard let held = ClusterLookup(call.broker).holder(of: queue)?.queue else { return json }
    guard call.query["disable_stats"] != "true" else {
      return call.query["enable_queue_totals"] == "true" ? json.merging(totals(of: [held])) : json
    }
    return json.merging(totals(of: [held])).merging([
      "consumers": .int(held.consumerCount),
      "exclusive_consumer_tag": .optional(held.exclusiveConsumer?.tag),
      "single_active_consumer_tag": .optional(held.activeConsumer?.tag),
      "message_bytes": .int(held.readySizeBytes + held.unackedSizeBytes),
      "message_bytes_ready": .int(held.readySizeBytes),
      "message_bytes_unacknowledged": .int(held.unackedSizeBytes),
      "message_stats": statistics(
        of: [held], [("publish", .published)] + deliveryEvents, at: call.broker.clock.now),
    ])
  }

  private static func placement(of queue: Queue, _ broker: Broker) -> JSON {
    guard let placement = queue.placement else {
      return ["node": .string(ClusterLookup(broker).nodeName), "state": "running"]
    }
    let (node, state, online) = ClusterLookup(broker).status(of: queue, placement)
    let json: JSON = ["node": .optional(node.map(rabbitName)), "state": .string(state)]
    guard placement.isQuorum else { return json }
    func names(_ nodes: [Int]) -> JSON {
      .array(nodes.sorted().map { .string(rabbitName(of: $0)) })
    }
    return json.merging([
      "leader": .optional(node.map(rabbitName)), "members": names(placement.nodes),
      "online": names(online),
    ])
  }

  static func totals(of queues: [Queue]) -> JSON {
    let ready = queues.reduce(0) { $0 + $1.readyCount }
    let unacked = queues.reduce(0) { $0 + $1.unackedCount }
    return [
      "messages": .int(ready + unacked), "messages_ready": .int(ready),
      "messages_unacknowledged": .int(unacked),
    ]
  }

  static let deliveryEvents: [(name: String, event: Traffic.Event)] = [
    ("deliver_get", .delivered), ("ack", .acknowledged), ("redeliver", .redelivered),
  ]

  /// Totals, and rates per second over the last complete time slot.
  static func statistics(
    of queues: [Queue], _ events: [(name: String, event: Traffic.Event)], at now: Int64
  ) -> JSON {
    .object(
      events.flatMap { name, event -> [JSON.Member] in
        let recent = queues.reduce(0) {
          $0 + $1.traffic.recent(event, at: now)[Traffic.slotCount - 2]
        }
        let rate = Double(recent) * 1000 / Double(Traffic.slotMilliseconds)
        return [
          JSON.Member(name, .int(queues.reduce(0) { $0 + $1.traffic.total(event) })),
          JSON.Member(name + "_details", ["rate": .number(String(rate))]),
        ]
      })
  }

  static func consumers(of queue: Queue, _ broker: Broker) -> [JSON] {
    guard let held = ClusterLookup(broker).holder(of: queue)?.queue else { return [] }
    return held.subscribers.map { consumer in
      [
        "consumer_tag": .string(consumer.tag), "ack_required": .bool(!consumer.isAutoAck),
        "active": .bool(!held.hasSingleActiveConsumer || held.activeConsumer === consumer),
        "exclusive": .bool(consumer.isExclusive), "prefetch_count": .int(consumer.prefetchCount),
        "arguments": consumer.arguments.json,
        "queue": ["name": .string(queue.name), "vhost": .string(queue.host.name)],
        "channel_details": [
          "name": .string(consumer.channel.clientSession),
          "connection_name": .string(
            Connection.address(ofSession: consumer.channel.clientSession).connection),
        ],
      ]
    }
  }
}
