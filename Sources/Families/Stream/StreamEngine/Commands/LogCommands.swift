import DateTime
import EngineAPI

/// Low-level log commands for segments, batches, transaction markers and maintenance.
enum LogCommands {
  private static let producer = ["producer_id", "producer_epoch"]

  static let all: [Command] = [
    Command(
      name: "log.segments", syntax: "TOPIC/PARTITION",
      summary: "Lists a partition's segment files.",
      group: "logs", wordCount: 1...1, run: segments),
    Command(
      name: "log.index", syntax: "TOPIC/PARTITION [segment=OFFSET]",
      summary: "Lists the entries of a segment's index: offset, position and time.", group: "logs",
      options: ["segment"], wordCount: 1...1, run: index),
    Command(
      name: "log.dump", syntax: "TOPIC/PARTITION [from=OFFSET] [max=N]",
      summary: "Lists a partition's record batches as they are stored.", group: "logs",
      options: ["from", "max"], wordCount: 1...1, run: dump),
    Command(
      name: "log.append", facts: .addsData,
      syntax:
        "TOPIC/PARTITION producer_id=N producer_epoch=N base_sequence=N count=N [transactional]",
      summary: "Appends a batch with the given producer ID, epoch and sequence number.",
      group: "logs",
      options: producer + ["base_sequence", "count", "keys"], flags: ["transactional"],
      wordCount: 1...1, run: append),
    Command(
      name: "log.marker",
      syntax: "TOPIC/PARTITION producer_id=N producer_epoch=N type=COMMIT|ABORT",
      summary: "Appends a commit or abort marker to one partition.", group: "logs",
      options: producer + ["type", "coordinator_epoch"], wordCount: 1...1, run: marker),
    Command(
      name: "log.producer-state",
      syntax: "TOPIC/PARTITION producer_id=N producer_epoch=N last_sequence=N",
      summary: "Sets a producer's epoch and last sequence number in a partition.", group: "logs",
      options: producer + ["last_sequence"], wordCount: 1...1, run: setProducer),
    Command(
      name: "log.producers", syntax: "TOPIC/PARTITION",
      summary: "Shows the producer state of a partition.", group: "logs", wordCount: 1...1,
      run: producers),
    Command(
      name: "log.roll", syntax: "TOPIC/PARTITION",
      summary: "Closes the active segment and starts a new one.", group: "logs", wordCount: 1...1,
      run: { (call) throws(EngineError) in
        try call.broker.roll(try call.partition())
        return call.done("")
      }),
    Command(
      name: "log.compact", syntax: "TOPIC/PARTITION",
      summary: "Compacts the closed segments, keeping the newest record for each key.",
      group: "logs",
      wordCount: 1...1, run: compact),
    Command(
      name: "log.delete-records", facts: .destroysData, syntax: "TOPIC/PARTITION before=OFFSET",
      summary: "Deletes the records before an offset by advancing the log start offset.",
      group: "logs", options: ["before"], wordCount: 1...1, run: deleteRecords),
    Command(
      name: "log.clean-by-retention", facts: .destroysData, syntax: "TOPIC/PARTITION",
      summary: "Deletes the segments that exceed the retention time or size.", group: "logs",
      wordCount: 1...1,
      run: { (call) throws(EngineError) in
        try call.broker.applyRetention(to: try call.partition())
        return call.done("")
      }),
    Command(
      name: "log.last-stable-offset", syntax: "TOPIC/PARTITION",
      summary: "Shows the last stable offset, where read_committed consumers stop.", group: "logs",
      wordCount: 1...1,
      run: { (call) throws(EngineError) in
        .records([["offset": .number(try call.partition().lastStableOffset)]])
      }),
    Command(
      name: "log.watermarks", syntax: "TOPIC/PARTITION",
      summary: "Shows a partition's start and end offsets.",
      group: "logs", wordCount: 1...1,
      run: { (call) throws(EngineError) in
        let log = try call.partition()
        return .records([["low": .number(log.startOffset), "high": .number(log.highWatermark)]])
      }),
    Command(
      name: "log.offsets", syntax: "TOPIC/PARTITION",
      summary: "Lists the offsets that remain in a partition, including transaction markers.",
      group: "logs",
      wordCount: 1...1, run: offsets),
  ]

  private static func segments(_ call: Call) throws(EngineError) -> Outcome {
    .records(
      try call.partition().segments.map { segment in
        let summary = segment.summary
        return [
          "file": .text(segment.fileName), "base": .number(summary.baseOffset),
          "end": .number(summary.endOffset), "records": .number(summary.recordCount),
          "bytes": .number(summary.sizeBytes),
        ]
      })
  }

  private static func index(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    let offset = try call.arguments.number("segment", as: Int64.self) ?? log.startOffset
    let segment = log.segments[log.segmentNumber(of: offset)]
    return .records(
      try log.index(of: segment).entries.map { entry in
        [
          "offset": .number(segment.summary.baseOffset + Int64(entry.relativeOffset)),
          "position": .number(entry.position),
          "time_before": entry.timestampBefore < 0
            ? .null : .text(InstantText.text(ofMilliseconds: entry.timestampBefore)),
        ]
      })
  }

  private static func dump(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    let start = try call.arguments.number("from", as: Int64.self) ?? log.startOffset
    let countMax = try call.arguments.number("max", as: Int.self, atLeast: 1) ?? 100
    return .records(
      try batches(of: log, from: max(start, log.startOffset), countMax: countMax, call.engine))
  }

  static func batches(
    of log: PartitionLog, from start: Int64, to end: Int64 = .max, countMax: Int = .max,
    _ engine: StreamEngine
  ) throws(EngineError) -> [Record] {
    var records: [Record] = []
    try log.visitBatches(from: start) { (batch, header) throws(EngineError) in
      guard header.baseOffset < end else { return false }
      try engine.environment.budget.charge(1024)
      records.append([
        "base": .number(header.baseOffset), "last": .number(header.lastOffset),
        "count": .number(header.recordCount), "bytes": .number(header.sizeBytes),
        "producer": .number(header.producerID), "epoch": .number(header.producerEpoch),
        "sequence": .number(header.baseSequence), "type": .text(header.typeName(of: batch)),
        "compression": .text(header.attributes.compression?.name ?? "unknown"),
        "crc32c": .text(Hexadecimal.text(of: header.checksum)),
      ])
      return records.count < countMax
    }
    return records
  }

  private static func append(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    var keys: [[UInt8]] = []
    if case .array(let values)? = try call.arguments.json("keys") {
      keys = values.map { Array(($0.stringValue ?? $0.serialized()).utf8) }
    }
    let count = try call.arguments.number("count", as: Int.self, atLeast: 1) ?? max(1, keys.count)
    guard count <= 100_000 else { throw .usage("Loupe allows at most 100000 records per batch") }
    let identity = try TransactionCommands.identity(call)
    let hasProducer = identity.map { $0.id >= 0 } ?? false
    let isTransactional = try call.arguments.flag("transactional")
    let outgoing = OutgoingBatch(
      messages: (0..<count).map {
        Message(
          timestamp: call.now, key: $0 < keys.count ? keys[$0] : nil, value: Array("\($0)".utf8))
      }, producer: hasProducer ? identity : nil,
      baseSequence: hasProducer
        ? try call.arguments.number("base_sequence", atLeast: -1) ?? 0 : -1,
      isTransactional: isTransactional)
    var set = ChangeSet()
    if isTransactional, let identity {
      try call.broker.addPartitions([log.name], of: identity, in: &set)
    }
    let placement = try call.broker.stage(outgoing, for: log, in: &set)
    if placement.isDuplicate { return .records([["duplicate_of": .number(placement.baseOffset)]]) }
    try call.broker.commit(set)
    return .records([["base_offset": .number(placement.baseOffset)]])
  }

  private static func marker(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    guard let producer = try TransactionCommands.identity(call) else {
      throw .usage("producer_id=N is required", syntax: call.command.usage)
    }
    let marker = TransactionMarker(
      isCommit: try TransactionCommands.isCommit(call),
      coordinatorEpoch: try call.arguments.number("coordinator_epoch") ?? 0)
    var set = ChangeSet()
    let offset = try call.broker.stage(marker, of: producer, for: log, in: &set)
    try call.broker.commit(set)
    return .records([["offset": .number(offset)]])
  }

  private static func setProducer(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    guard let producer = try TransactionCommands.identity(call),
      let last = try call.arguments.number("last_sequence", as: Int32.self)
    else {
      throw .usage("producer_id=N and last_sequence=N are required", syntax: call.command.usage)
    }
    var entry = ProducerTable.Entry(epoch: producer.epoch, lastTimestamp: call.now)
    let offset = max(0, log.endOffset - 1)
    entry.batches = [
      .init(firstSequence: last, lastSequence: last, baseOffset: offset, lastOffset: offset)
    ]
    var set = ChangeSet()
    set.add(.producerSet(log.id, producerID: producer.id, entry))
    try call.broker.commit(set)
    return call.done("")
  }

  private static func producers(_ call: Call) throws(EngineError) -> Outcome {
    .records(
      try call.partition().producers.entries.sorted { $0.key < $1.key }.map { id, entry in
        [
          "producer_id": .number(id), "epoch": .number(entry.epoch),
          "last_sequence": .number(entry.batches.last?.lastSequence ?? -1),
          "transaction_start": entry.transactionStart.map { .number($0) } ?? .null,
        ]
      })
  }

  private static func compact(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    let report = try call.broker.compact(log)
    call.session.path = .compacted(log.name, report)
    return call.done(
      "Kept \(report.recordCountAfter) of \(counted(report.recordCountBefore, "record")).")
  }

  private static func deleteRecords(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    guard let offset = try call.arguments.number("before", as: Int64.self, atLeast: -1) else {
      throw .usage("before=OFFSET is required", syntax: call.command.usage)
    }
    try log.checkLeader()
    try call.broker.deleteRecords(before: offset, in: log)
    return .records([["low_watermark": .number(log.startOffset)]])
  }

  private static func offsets(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    var offsets: [Value] = []
    try log.visitBatches(from: log.startOffset) { (batch, header) throws(EngineError) in
      try call.engine.environment.budget.charge(Int(header.recordCount) * 128)
      try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
        while let record = try cursor.next() {
          if record.offset >= log.startOffset { offsets.append(.number(record.offset)) }
        }
      }
      return true
    }
    return .records([
      [
        "offsets": .array(offsets), "segments": .number(log.segments.count),
        "log_start": .number(log.startOffset),
      ]
    ])
  }
}
