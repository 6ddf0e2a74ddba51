import EngineAPI

/// The rows of a listing, projected onto the requested columns.
///
/// As in `rabbitmqctl`, columns are selected by name, and an unknown name is an error.
struct ListRows {
  /// All cells of a row, as column name and text.
  typealias Cells = [(name: String, text: String)]

  private var rows: [Cells] = []

  mutating func add(_ cells: Cells) { rows.append(cells) }

  func list(_ wanted: [String], tag: String? = nil) -> RowList {
    let columns = wanted.map { name in
      let texts = rows.map { row in row.first { $0.name == name }?.text ?? "" }
      let areNumbers = !texts.isEmpty && texts.allSatisfy { Int64($0) != nil }
      return Column(name, type: areNumbers ? "integer" : "text", kind: areNumbers ? .number : .text)
    }
    var batch = RowBatch(columnCount: wanted.count)
    for row in rows {
      for name in wanted { batch.append(row.first { $0.name == name }?.text ?? "") }
    }
    return RowList(columns: columns, batch: batch, tag: tag)
  }
}

/// The listings of `rabbitmqctl`, with its column names.
extension ControlTool {
  static let queueColumns = [
    "name", "durable", "auto_delete", "arguments", "policy", "operator_policy",
    "effective_policy_definition", "pid", "owner_pid", "exclusive", "exclusive_consumer_pid",
    "exclusive_consumer_tag", "single_active_consumer_tag", "messages_ready",
    "messages_unacknowledged", "messages", "messages_ram", "messages_persistent", "message_bytes",
    "message_bytes_ready", "message_bytes_unacknowledged", "consumers", "memory", "state", "type",
  ]

  static func queues(
    _ host: VirtualHost, _ columns: [String], _ broker: Broker,
    where isListed: (ListRows.Cells) -> Bool = { _ in true }
  ) -> RowList {
    var rows = ListRows()
    for queue in host.sortedQueues {
      let row =
        queue.placement.map { clusterCells(of: queue, broker, $0) } ?? cells(of: queue, broker)
      if isListed(row) { rows.add(row) }
    }
    return rows.list(columns)
  }

  static func cells(of queue: Queue, _ broker: Broker) -> ListRows.Cells {
    let (ready, resident) = (queue.readyCount, inMemory(queue))
    let policy = queue.host.policies.first { $0.isNamed(queue.policy) }
    let bounds = queue.host.operatorPolicies.first { $0.isNamed(queue.operatorPolicy) }
    let definition = PolicyValues(policy, bounds).fields.json.serialized()
    return [
      ("name", queue.name), ("durable", "\(queue.isDurable)"),
      ("auto_delete", "\(queue.isAutoDelete)"), ("arguments", ErlangText.list(queue.arguments)),
      ("policy", queue.policy ?? ""), ("operator_policy", queue.operatorPolicy ?? ""),
      ("effective_policy_definition", policy == nil && bounds == nil ? "[]" : definition),
      ("pid", "\(queue.number)"), ("owner_pid", queue.owner?.name ?? ""),
      ("exclusive", "\(queue.isExclusive)"),
      ("exclusive_consumer_pid", queue.exclusiveConsumer?.channel.clientSession ?? ""),
      ("exclusive_consumer_tag", queue.exclusiveConsumer?.tag ?? ""),
      ("single_active_consumer_tag", queue.activeConsumer?.tag ?? ""),
      ("messages_ready", "\(ready)"), ("messages_unacknowledged", "\(queue.unackedCount)"),
      ("messages", "\(ready + queue.unackedCount)"),
      ("messages_ram", "\(resident.count)"),
      ("messages_persistent", "\(persistentCount(of: queue, broker))"),
      ("message_bytes", "\(queue.readySizeBytes + queue.unackedSizeBytes)"),
      ("message_bytes_ready", "\(queue.readySizeBytes)"),
      ("message_bytes_unacknowledged", "\(queue.unackedSizeBytes)"),
      ("consumers", "\(queue.consumerCount)"),
      ("memory", "\(resident.sizeBytes + resident.count * MemoryUsage.entrySizeBytes)"),
      ("state", "running"), ("type", queue.kind.rawValue),
    ]
  }

  /// The messages that are not paged out, and the size of their bodies.
  private static func inMemory(_ queue: Queue) -> (count: Int, sizeBytes: Int) {
    if let tail = queue.stream?.tail.elements {
      return (tail.count, tail.reduce(0) { $0 + $1.sizeBytes })
    }
    return (
      queue.levels.reduce(queue.unackedCount + queue.returned.count) { $0 + $1.countInMemory },
      queue.levels.reduce(queue.unackedSizeBytes + queue.returned.sizeBytes) {
        $0 + $1.sizeBytesInMemory
      }
    )
  }

  private static func persistentCount(of queue: Queue, _ broker: Broker) -> Int {
    QueueContents(queue, broker).durableCount
  }

  static let exchangeColumns = [
    "name", "type", "durable", "auto_delete", "internal", "arguments", "policy",
  ]

  static func exchanges(_ host: VirtualHost, _ columns: [String]) -> RowList {
    var rows = ListRows()
    for exchange in host.sortedExchanges {
      rows.add([
        ("name", exchange.name), ("type", exchange.typeName), ("durable", "\(exchange.isDurable)"),
        ("auto_delete", "\(exchange.isAutoDelete)"), ("internal", "\(exchange.isInternal)"),
        ("arguments", ErlangText.list(exchange.arguments)), ("policy", exchange.policy ?? ""),
      ])
    }
    return rows.list(columns)
  }

  static let bindingColumns = [
    "source_name", "source_kind", "destination_name", "destination_kind", "routing_key",
    "arguments",
  ]

  static func bindings(_ host: VirtualHost, _ columns: [String]) -> RowList {
    var rows = ListRows()
    // Every queue is bound to the default exchange by its name.
    for queue in host.sortedQueues {
      rows.add([
        ("source_name", ""), ("source_kind", "exchange"), ("destination_name", queue.name),
        ("destination_kind", "queue"), ("routing_key", queue.name), ("arguments", "[]"),
      ])
    }
    for exchange in host.sortedExchanges {
      for binding in exchange.sortedBindings {
        rows.add([
          ("source_name", exchange.name), ("source_kind", "exchange"),
          ("destination_name", binding.destination.name),
          ("destination_kind", binding.destination.kind), ("routing_key", binding.routingKey),
          ("arguments", ErlangText.list(binding.arguments)),
        ])
      }
    }
    return rows.list(columns)
  }

  static let consumerColumns = [
    "queue_name", "channel_pid", "consumer_tag", "ack_required", "prefetch_count", "active",
    "arguments",
  ]

  static func consumers(_ host: VirtualHost, _ columns: [String], _ broker: Broker) -> RowList {
    var rows = ListRows()
    for queue in host.sortedQueues.compactMap({ ClusterLookup(broker).holder(of: $0)?.queue }) {
      for consumer in queue.subscribers {
        let isActive = !queue.hasSingleActiveConsumer || queue.activeConsumer === consumer
        rows.add([
          ("queue_name", queue.name), ("channel_pid", consumer.channel.clientSession),
          ("consumer_tag", consumer.tag), ("ack_required", "\(!consumer.isAutoAck)"),
          ("prefetch_count", "\(consumer.prefetchCount)"), ("active", "\(isActive)"),
          ("arguments", ErlangText.list(consumer.arguments)),
        ])
      }
    }
    return rows.list(columns)
  }

  static let connectionColumns = ["name", "user", "vhost", "channels", "state"]

  static func connections(_ broker: Broker, _ columns: [String]) -> RowList {
    var rows = ListRows()
    for connection in ClusterLookup(broker).listedBrokers.flatMap(\.connections.clients) {
      rows.add([
        ("name", connection.name), ("user", connection.user.name), ("vhost", connection.host.name),
        ("channels", "\(connection.channels.count)"), ("state", "running"),
      ])
    }
    return rows.list(columns)
  }

  static let channelColumns = [
    "name", "number", "connection", "user", "vhost", "transactional", "confirm", "consumer_count",
    "messages_unacknowledged", "prefetch_count", "global_prefetch_count",
  ]

  static func channels(_ broker: Broker, _ columns: [String]) -> RowList {
    var rows = ListRows()
    for connection in ClusterLookup(broker).listedBrokers.flatMap(\.connections.clients) {
      for channel in connection.sortedChannels {
        rows.add([
          ("name", channel.session), ("number", "\(channel.number)"),
          ("connection", connection.name), ("user", connection.user.name),
          ("vhost", connection.host.name), ("transactional", "\(channel.transaction != nil)"),
          ("confirm", "\(channel.isConfirming)"), ("consumer_count", "\(channel.consumers.count)"),
          ("messages_unacknowledged", "\(channel.unacked.count)"),
          ("prefetch_count", "\(channel.prefetchCount)"),
          ("global_prefetch_count", "\(channel.sharedPrefetchCount)"),
        ])
      }
    }
    return rows.list(columns)
  }
}
