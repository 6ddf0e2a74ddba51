import EngineAPI

/// The overview, health checks, and the lists of nodes and clients.
extension ManagementAPI {
  static let statusRoutes: [Route] =
    [
      .get("overview", .member, overview), .get("whoami", .member, currentUser),
      .get("cluster-name", .member, clusterName),
      .get("nodes", .monitor, listNodes), .get("aliveness-test/:vhost", .member, testAliveness),
      .get("connections", .member, listConnections), .get("channels", .member, listChannels),
      .on("DELETE", "connections/:name", .member, closeConnection),
      .get("consumers", .member, listConsumers), .get("consumers/:vhost", .member, listConsumers),
    ]
    + [
      "health/checks/alarms", "health/checks/local-alarms", "health/checks/virtual-hosts",
      "healthchecks/node",
    ].map { .get($0, .member, reportHealthy) }

  private static func overview(_ call: ManagementCall) throws(EngineError) -> JSON {
    let (broker, hosts) = (call.broker, try call.listedHosts())
    let queues = hosts.flatMap(\.queues.values)
    let held = queues.compactMap { ClusterLookup(broker).holder(of: $0)?.queue }
    let connections = visibleConnections(call).map(\.connection)
    let version = JSON.string(rabbitMQVersion)
    let types = Exchange.Kind.allCases.map(\.rawValue) + [Exchange.delayedType]
    return [
      "management_version": version, "rabbitmq_version": version, "product_version": version,
      "product_name": "RabbitMQ", "cluster_name": .string(ClusterLookup.clusterName),
      "node": .string(ClusterLookup(broker).nodeName), "rates_mode": "basic",
      "exchange_types": .array(types.sorted().map { ["name": .string($0), "enabled": true] }),
      "message_stats": statistics(of: held, deliveryEvents, at: broker.clock.now),
      "queue_totals": totals(of: held),
      "object_totals": [
        "channels": .int(connections.reduce(0) { $0 + $1.channels.count }),
        "connections": .int(connections.count),
        "consumers": .int(held.reduce(0) { $0 + $1.consumerCount }),
        "exchanges": .int(hosts.reduce(0) { $0 + $1.exchanges.count }),
        "queues": .int(queues.count),
      ],
    ]
  }

  private static func currentUser(_ call: ManagementCall) throws(EngineError) -> JSON {
    ["name": .string(call.user.name), "tags": .array(call.user.tags.map { .string($0) })]
  }

  private static func clusterName(_ call: ManagementCall) throws(EngineError) -> JSON {
    ["name": .string(ClusterLookup.clusterName)]
  }

  /// The broker has no resource alarms, and a virtual host runs whenever its node does.
  private static func reportHealthy(_ call: ManagementCall) throws(EngineError) -> JSON {
    ["status": "ok"]
  }

  private static func listNodes(_ call: ManagementCall) throws(EngineError) -> JSON {
    let nodes = ClusterLookup(call.broker).nodeNames
    return .array(
      nodes.all.map {
        ["name": .string($0), "type": "disc", "running": .bool(nodes.running.contains($0))]
      })
  }

  /// Publishes a message to the queue `aliveness-test` and fetches it.
  private static func testAliveness(_ call: ManagementCall) throws(EngineError) -> JSON {
    _ = try call.host()
    let name = "aliveness-test"
    var message = QueueRequest(.publish, [.routingKey: name])
    message.body = Array("test_message".utf8)
    let records = try call.connected { (session) throws(EngineError) in
      try session.perform(QueueRequest(.queueDeclare, [.queue: name]))
      // If the queue is on another node, this runs again after each of its two results.
      if (call.broker.cluster?.run?.results.count ?? 0) < 2 { try session.perform(message) }
      return try session.fetch(1, from: name, settlingAs: .acknowledge)
    }
    guard !records.isEmpty else {
      throw .internalFailure("aliveness-test queue is empty", hint: "Check the queue's policy.")
    }
    return ["status": "ok"]
  }

  /// Monitors see all connections, and other users see their own.
  private static func visibleConnections(_ call: ManagementCall)
    -> [(connection: Connection, node: String)]
  {
    ClusterLookup(call.broker).listedBrokers.flatMap { broker in
      broker.connections.clients.filter { call.user.isMonitor || $0.user.name == call.user.name }
        .map { ($0, ClusterLookup(broker).nodeName) }
    }
  }

  private static func listConnections(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(
      visibleConnections(call).map { connection, node in
        [
          "name": .string(connection.name), "user": .string(connection.user.name),
          "vhost": .string(connection.host.name), "channels": .int(connection.channels.count),
          "node": .string(node), "protocol": "AMQP 0-9-1", "state": "running",
        ]
      })
  }

  private static func closeConnection(_ call: ManagementCall) throws(EngineError)
    -> ManagementResponse
  {
    let (connection, node) = try call.found(
      visibleConnections(call).first { $0.connection.name == call["name"] })
    guard call.user.isAdministrator || connection.user.name == call.user.name else {
      throw .notAuthorized("User not authorised to access object")
    }
    guard node == ClusterLookup(call.broker).nodeName else {
      throw .usage("Loupe cannot close a connection on another node (\(node))")
    }
    try call.broker.forceClose(connection, reason: "Closed via management plugin")
    return .noContent
  }

  private static func listChannels(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(
      visibleConnections(call).flatMap { connection, node in
        connection.sortedChannels.map { json(of: $0, on: node) }
      })
  }

  private static func json(of channel: Channel, on node: String) -> JSON {
    [
      "name": .string(channel.session), "number": .int(channel.number), "node": .string(node),
      "connection_details": ["name": .string(channel.connection.name)],
      "user": .string(channel.connection.user.name), "vhost": .string(channel.connection.host.name),
      "transactional": .bool(channel.transaction != nil), "confirm": .bool(channel.isConfirming),
      "consumer_count": .int(channel.consumers.count),
      "messages_unacknowledged": .int(channel.unacked.count),
      "prefetch_count": .int(channel.prefetchCount),
      "global_prefetch_count": .int(channel.sharedPrefetchCount), "state": "running",
    ]
  }

  private static func listConsumers(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(
      try call.listedHosts().flatMap(\.sortedQueues).flatMap { consumers(of: $0, call.broker) })
  }
}
