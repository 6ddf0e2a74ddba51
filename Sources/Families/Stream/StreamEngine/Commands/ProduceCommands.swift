import EngineAPI

/// Commands that produce records.
enum ProduceCommands {
  /// A statement generates its records in chunks of this many.
  private static let recordsPerChunk = 10_000

  static let settings = [
    ClientKeys.acks, ClientKeys.idempotence, ClientKeys.lingerMs, ClientKeys.batchSize,
    ClientKeys.compression,
  ]

  static let all: [Command] = [
    Command(
      name: "produce", facts: .addsData,
      syntax: "TOPIC [key=K] [partition=N] [header.NAME=V] [timestamp=MS] [count=N] [VALUE]",
      summary:
        "Sends a record, or a tombstone if there is no value. The key's hash selects the "
        + "partition.",
      group: "producing", options: ["key", "partition", "timestamp", "count", "header."],
      settings: settings, takesText: true,
      run: produce),
    Command(
      name: "flush", summary: "Sends the records that are buffered because of `linger.ms`.",
      group: "producing", wordCount: 0...0,
      run: { (call) throws(EngineError) in
        try call.session.sendPending()
        return call.done("")
      }),
    Command(
      name: "murmur2", syntax: "KEY", summary: "Shows the hash that selects a key's partition.",
      group: "producing", takesText: true,
      run: { (call) throws(EngineError) in
        let key = try call.word(0, "a key").bytes
        return .records([["hash": .number(Murmur2.hash(key))]])
      }),
    Command(
      name: "partition", syntax: "KEY partitions=N",
      summary: "Shows which partition a key maps to, given the partition count.",
      group: "producing",
      options: ["partitions"], takesText: true, run: partition), produceRows,
  ]

  /// Produces alternating keys and values, where an empty key means none. Used to import files.
  private static let produceRows = Command(
    name: "produce-rows", facts: .addsData, summary: "", group: "producing", hasNoOptions: true,
    isHidden: true,
    run: { (call) throws(EngineError) in
      let topic = try call.topic()
      let words = call.arguments.words.dropFirst()
      guard words.count.isMultiple(of: 2) else { throw .usage("keys and values come in pairs") }
      let messages = stride(from: words.startIndex, to: words.endIndex, by: 2).map { index in
        Message(
          timestamp: call.now, key: words[index].bytes.isEmpty ? nil : words[index].bytes,
          value: words[index + 1].bytes)
      }
      try call.session.send(messages, to: topic.name)
      return call.done("")
    })

  private static func partition(_ call: Call) throws(EngineError) -> Outcome {
    let key = try call.word(0, "a key").bytes
    guard let count = try call.arguments.number("partitions", as: Int.self, atLeast: 1) else {
      throw .usage("'partition' needs partitions=N", syntax: call.command.usage)
    }
    return .records([["partition": .number(Murmur2.partition(of: key, among: count))]])
  }

  private static func produce(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a topic").text
    var set = ChangeSet()
    let topic = try topic(name, call, in: &set)
    let isNew = !set.isEmpty
    var message = try message(call)
    let log = try choosePartition(for: message, topic, call)
    // Validate a lingering record now, rather than when its batch is sent.
    try log.checkRecord(hasKey: message.key != nil, timestamp: message.timestamp, now: call.now)
    let configuration = try call.settings(settings)
    let delivery = call.session.delivery(configuration)
    if let count = try call.arguments.number("count", as: Int.self, atLeast: 1) {
      return try produce(count, like: message, to: log, delivery, set, call)
    }
    let linger = configuration.number(ClientKeys.lingerMs)
    if linger > 0, !isNew {
      call.session.linger(message, for: log, milliseconds: linger)
      let waiting = call.session.producer.pendingBatches.first { $0.partition == log.name }
      if (waiting?.sizeBytes ?? 0) >= delivery.batchSizeBytes { try call.session.sendPending() }
      if call.session.producer.pendingBatches.contains(where: { $0.partition == log.name }) {
        call.session.path = .buffered(log.name)
      }
      return .records([["partition": .number(log.id.partition), "offset": .null]])
    }
    message.offset = log.endOffset
    let placements = try call.session.send(
      [StreamSession.PartitionRecords(log: log, messages: [message])], delivery, with: set)
    if isNew { try call.engine.handleTopicChange(of: name) }
    if call.arguments.option("partition") == nil { call.broker.focus.key = message.key }
    call.session.path = .produced(
      log.name, offset: placements.first?.baseOffset ?? 0, key: message.key,
      isChosen: call.arguments.option("partition") != nil, acks: delivery.acks,
      partitionCount: topic.partitions.count)
    return .records(placements.map { record($0, delivery) })
  }

  /// Builds the record that a statement describes.
  static func message(_ call: Call) throws(EngineError) -> Message {
    Message(
      timestamp: try call.arguments.number("timestamp") ?? call.now,
      key: call.arguments.option("key")?.value, value: try value(call),
      headers: call.arguments.options.filter { $0.name.hasPrefix("header.") }.map {
        Message.Header(name: String($0.name.dropFirst(7)), value: $0.value)
      })
  }

  /// Builds the result row. With `acks=0` the producer receives no offset.
  private static func record(
    _ placement: AppendResult, _ delivery: StreamSession.DeliveryOptions
  ) -> Record {
    [
      "partition": .number(placement.partition),
      "offset": delivery.acks == "0" ? .null : .number(placement.baseOffset),
    ]
  }

  /// Returns the record value: the positional words as typed, or nil for a tombstone.
  private static func value(_ call: Call) throws(EngineError) -> [UInt8]? {
    let words = call.arguments.words.dropFirst()
    guard let first = words.first, let last = words.last else { return nil }
    if words.count == 1 { return first.bytes }
    guard !call.text.isEmpty else {
      throw .usage("a record takes one value, but \(words.count) were given")
    }
    let span = first.span.lowerBound..<last.span.upperBound
    let isBroken = call.arguments.options.contains { span.contains($0.span.lowerBound) }
    guard !isBroken, !words.contains(where: \.isQuoted) else {
      throw .usage(
        "the value has several parts; put quotes around all of it", syntax: call.command.usage)
    }
    return Array(call.text[span])
  }

  /// Looks up a topic, creating it if automatic topic creation is enabled.
  static func topic(_ name: String, _ call: Call, in set: inout ChangeSet) throws(EngineError)
    -> StreamTopic
  {
    if let topic = call.broker.topics[name] {
      guard !topic.isInternal else { throw .readOnlyInternalTopic }
      return topic
    }
    let configuration = call.broker.configuration
    guard configuration.flag(BrokerKeys.autoCreate) else { return try call.broker.topic(name) }
    return try call.broker.newTopic(
      name, partitionCount: Int(configuration.number(BrokerKeys.partitionCount)),
      configuration: [], in: &set)
  }

  /// Chooses the explicit partition, else the key's hash partition, else the sticky partition.
  static func choosePartition(
    for message: Message, _ topic: StreamTopic, _ call: Call
  ) throws(EngineError) -> PartitionLog {
    if let number = try call.arguments.number("partition", as: Int.self) {
      guard topic.partitions.indices.contains(number) else {
        throw .unknownPartition(TopicPartition(topic.name, number), count: topic.partitions.count)
      }
      return topic.partitions[number]
    }
    let limit = Int(call.session.configuration.number(ClientKeys.batchSize))
    return topic.partitions[
      call.session.partitionNumber(for: message, topic, batchSizeBytes: limit)]
  }

  private static func produce(
    _ count: Int, like message: Message, to log: PartitionLog,
    _ delivery: StreamSession.DeliveryOptions, _ set: ChangeSet, _ call: Call
  ) throws(EngineError) -> Outcome {
    try call.session.sendPending { $0.partition == log.name }
    let first = log.endOffset
    var left = set
    var next = 0
    while next < count {
      let end = min(count, next + recordsPerChunk)
      let messages = (next..<end).map { number in
        var copy = message
        if copy.value == nil { copy.value = Array(String(number).utf8) }
        return copy
      }
      try call.session.send(
        [StreamSession.PartitionRecords(log: log, messages: messages)], delivery, with: left)
      left = ChangeSet()
      next = end
    }
    if !set.isEmpty { try call.engine.handleTopicChange(of: log.name.topic) }
    return .records([
      [
        "partition": .number(log.id.partition), "offset": .number(first),
        "last_offset": .number(log.endOffset - 1), "count": .number(count),
      ]
    ])
  }
}

extension StreamSession {
  /// Chooses a record's partition. Records without a key stick to one partition until they fill a
  /// batch, as in Kafka's built-in partitioner.
  func partitionNumber(for message: Message, _ topic: StreamTopic, batchSizeBytes: Int) -> Int {
    let count = topic.partitions.count
    if let key = message.key { return Murmur2.partition(of: key, among: count) }
    var sticky = producer.sticky[topic.name]
    if sticky.map({
      $0.partition >= count || $0.sizeBytes >= batchSizeBytes
        || !engine.owns(topic.partitions[$0.partition])
    }) ?? true {
      let start = engine.random.below(count)
      let owned = (start..<start + count).first { engine.owns(topic.partitions[$0 % count]) }
      sticky = Producer.Sticky(partition: (owned ?? start) % count, sizeBytes: 0)
    }
    sticky?.sizeBytes += message.sizeBytes
    producer.sticky[topic.name] = sticky
    return sticky?.partition ?? 0
  }
}
