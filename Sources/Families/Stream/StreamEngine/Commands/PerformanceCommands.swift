import EngineAPI

/// Throughput benchmarks modeled on Kafka's producer and consumer performance tools.
enum PerformanceCommands {
  /// The size of the buffer of random letters from which record values are sliced.
  private static let letterCount = 1 << 16

  static let all: [Command] = [
    Command(
      name: "perf.produce", facts: .addsData,
      syntax: "TOPIC records=N [size=BYTES] [acks=1] [batch.size=N]",
      summary: "Produces records as fast as possible and reports the throughput.",
      group: "performance", options: ["records", "size"],
      settings: ProduceCommands.settings, wordCount: 1...1, run: produce),
    Command(
      name: "perf.consume", syntax: "TOPIC [records=N]",
      summary: "Consumes records as fast as possible and reports the throughput.",
      group: "performance", options: ["records"], wordCount: 1...1, run: consume),
  ]

  private static func produce(_ call: Call) throws(EngineError) -> Outcome {
    let topic = try call.topic()
    try topic.partitions.first?.checkRecord(hasKey: false, timestamp: call.now, now: call.now)
    guard !call.session.producer.isInTransaction else {
      throw .invalidTransactionState(
        "a performance test can't run within a transaction", hint: "`commit` or `abort` ends it")
    }
    let count = try call.arguments.number("records", as: Int.self, atLeast: 1) ?? 1_000_000
    let size = try call.arguments.number("size", as: Int.self, atLeast: 1) ?? 100
    guard size <= letterCount else { throw .usage("size must be at most \(letterCount)") }
    let delivery = call.session.delivery(try call.settings(ProduceCommands.settings))
    try call.session.requireReplicas(
      of: topic.partitions.map { .init(log: $0, messages: []) }, delivery)
    let start = call.engine.environment.time.monotonicNanoseconds
    try LoadGenerator(topic: topic, size: size, delivery: delivery, call).run(count)
    return report(count, count * size, since: start, call)
  }

  private static func consume(_ call: Call) throws(EngineError) -> Outcome {
    let topic = try call.topic()
    var left = try call.arguments.number("records", as: Int.self, atLeast: 1) ?? Int.max
    let start = call.engine.environment.time.monotonicNanoseconds
    let interrupt = call.engine.environment.budget.interrupt
    var (count, size) = (0, 0)
    for log in topic.partitions where left > 0 {
      let end = try log.readableEnd()
      try log.visitBatches(from: log.startOffset) { (batch, header) throws(EngineError) in
        if interrupt.isSet { throw .interrupted() }
        if header.baseOffset >= end { return false }
        if header.isControl { return true }
        try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
          while left > 0, let record = try cursor.next() {
            count += 1
            left -= 1
            size += (record.value?.count ?? 0) + (record.key?.count ?? 0)
          }
        }
        return left > 0
      }
    }
    return report(count, size, since: start, call)
  }

  private static func report(
    _ count: Int, _ sizeBytes: Int, since start: UInt64, _ call: Call
  ) -> Outcome {
    let end = call.engine.environment.time.monotonicNanoseconds
    // No time passes on a virtual clock, so there is no rate.
    let seconds = Double(end &- start) / 1e9
    return .records([
      [
        "records": .number(count), "mb": .double(rounded(Double(sizeBytes) / 1_048_576)),
        "seconds": .double(rounded(seconds)),
        "records_per_second": seconds > 0
          ? .number(Int(min(Double(count) / seconds, 1e15))) : .null,
        "mb_per_second": seconds > 0
          ? .double(rounded(Double(sizeBytes) / 1_048_576 / seconds)) : .null,
      ]
    ])
  }

  private static func rounded(_ number: Double) -> Double {
    guard number < 1e12 else { return number }
    return Double(Int(number * 1000 + 0.5)) / 1000
  }

  /// Generates batches of records with random values, round robin over the partitions.
  private struct LoadGenerator {
    private let topic: StreamTopic
    private let size: Int
    private let delivery: StreamSession.DeliveryOptions
    private let letters: [UInt8]
    private let engine: StreamEngine
    private let now: Int64

    init(topic: StreamTopic, size: Int, delivery: StreamSession.DeliveryOptions, _ call: Call) {
      self.topic = topic
      self.size = size
      self.delivery = delivery
      engine = call.engine
      now = call.now
      var random = call.engine.loadRandom
      letters = (0..<2 * letterCount).map { _ in UInt8(ascii: "A") + UInt8(random.below(26)) }
    }

    func run(_ count: Int) throws(EngineError) {
      var builder = BatchBuilder(capacity: delivery.batchSizeBytes + size + 256)
      let compression = topic.settings.compression ?? delivery.compression
      var attributes = BatchAttributes(compression)
      if topic.settings.usesAppendTime { attributes.insert(.logAppendTime) }
      var next = 0
      var turn = 0
      while next < count {
        next = fill(&builder, from: next, to: count)
        try engine.environment.budget.charge(builder.sizeBytes)
        builder.compress(compression)
        let log = topic.partitions[turn % topic.partitions.count]
        turn += 1
        try log.checkBatch(sizeBytes: builder.sizeBytes)
        builder.finish(BatchBuilder.Frame(baseOffset: log.endOffset, attributes: attributes))
        try engine.broker.appendMany(builder.bytes, to: log, isSynced: delivery.isSynced)
      }
    }

    /// - Returns: the number of the first record that did not fit into the batch.
    private func fill(_ builder: inout BatchBuilder, from start: Int, to end: Int) -> Int {
      builder.removeAll()
      let sizeMax = min(delivery.batchSizeBytes, topic.settings.maxMessageSizeBytes)
      var next = start
      letters.withUnsafeBytes { letters in
        BatchBuilder.noHeaders.withUnsafeBytes { headers in
          while next < end,
            next == start || builder.sizeBytes + size + 16 <= sizeMax
          {
            let letterOffset = (next &* 31) & (letterCount - 1)
            builder.append(
              key: nil,
              value: UnsafeRawBufferPointer(rebasing: letters[letterOffset..<letterOffset + size]),
              headers: headers, timestamp: now)
            next += 1
          }
        }
      }
      return next
    }
  }
}
