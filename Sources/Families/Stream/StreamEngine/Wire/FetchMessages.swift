import EngineAPI

/// What consumers read, and where they begin.
enum FetchMessages {
  /// Whatever a client asks for: a broker has such a bound, too (`fetch.max.bytes`).
  private static let sizeBytesMax: Int64 = 55 << 20

  /// Times that stand for places.
  private enum Place {
    static let latest: Int64 = -1
    static let earliest: Int64 = -2
    static let maxTimestamp: Int64 = -3
  }

  static let all = [
    DriverMessage(
      number: 1, name: "Fetch", versions: 4...11, isReading: true,
      request: WireSchema(
        """
        replica:i4 max_wait:i4 min_bytes:i4 max_bytes:i4 isolation:i1 session:i4@7 epoch:i4@7
        topics:[name:s partitions:[partition:i4 leader_epoch:i4@9 offset:i8 start:i8@5
          max_bytes:i4]]
        forgotten:[name:s partitions:[i4]]@7 rack:s@11
        """),
      response: WireSchema(
        """
        throttle:i4 error:i2@7 session:i4@7
        topics:[name:s partitions:[partition:i4 error:i2 end:i8=-1 stable:i8=-1 start:i8@5=-1
          aborted:[producer:i8 first:i8]? replica:i4@11=-1 records:d]]
        """), run: fetch),
    DriverMessage(
      number: 2, name: "ListOffsets", versions: 1...7, flexibleVersion: 6, isReading: true,
      request: WireSchema(
        """
        replica:i4 isolation:i1@2
        topics:[name:s partitions:[partition:i4 leader_epoch:i4@4 timestamp:i8]]
        """),
      response: WireSchema(
        """
        throttle:i4@2 topics:[name:s partitions:[partition:i4 error:i2 timestamp:i8=-1 offset:i8=-1
          leader_epoch:i4@4=-1]]
        """), run: listOffsets),
    DriverMessage(
      number: 23, name: "OffsetForLeaderEpoch", versions: 2...3, isReading: true,
      request: WireSchema(
        """
        replica:i4@3 topics:[name:s partitions:[partition:i4 current_epoch:i4 leader_epoch:i4]]
        """),
      response: WireSchema(
        """
        throttle:i4 topics:[name:s partitions:[error:i2 partition:i4 leader_epoch:i4=-1 end:i8=-1]]
        """), run: endOfEpoch),
  ]

  private static func fetch(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    let request = call.request
    let isCommittedOnly = request.integer("isolation") == 1
    let limit = min(request.integer("max_bytes"), sizeBytesMax)
    var sizeBytes: Int64 = 0
    var hasNews = false
    let topics = call.forEachPartition { (name, fields) throws(EngineError) in
      do throws(EngineError) {
        let log = try call.broker.partition(name)
        try log.checkLeader(epoch: call.form.version < 9 ? -1 : fields.integer("leader_epoch"))
        let offset = fields.integer("offset")
        // A batch that is too large comes all the same, or the consumer would never get past it.
        let batches = try log.batches(
          from: offset, isCommittedOnly: isCommittedOnly,
          sizeBytesMax: Int(min(limit - sizeBytes, fields.integer("max_bytes"))),
          isFirstWhole: sizeBytes == 0)
        try call.checkCompression(of: batches.bytes, zstdVersion: 10)
        sizeBytes += Int64(batches.bytes.count)
        let aborted: Value? = isCommittedOnly ? log.aborted(from: offset, to: batches.end) : nil
        return [
          "end": .int64(log.highWatermark), "stable": .int64(log.lastStableOffset),
          "start": .int64(log.startOffset), "aborted": aborted ?? .null,
          "records": .bytes(batches.bytes),
        ]
      } catch {
        hasNews = true
        throw error
      }
    }
    let wait = request.integer("max_wait")
    guard !hasNews, sizeBytes < request.integer("min_bytes"), wait > 0 else {
      return ["topics": topics]
    }
    return .provisional(["topics": topics], milliseconds: wait)
  }

  private static func listOffsets(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    let isCommittedOnly = call.request.integer("isolation") == 1
    return [
      "topics": call.forEachPartition { (name, fields) throws(EngineError) in
        let log = try call.broker.partition(name)
        try log.checkLeader(epoch: call.form.version < 4 ? -1 : fields.integer("leader_epoch"))
        func answer(_ offset: Int64, timestamp: Int64 = -1) throws(EngineError) -> Value {
          let found = log.replica == nil ? 0 : try log.leaderEpoch(at: offset)
          return [
            "offset": .int64(offset), "timestamp": .int64(timestamp),
            "leader_epoch": .number(found ?? log.replica?.state.leaderEpoch ?? 0),
          ]
        }
        var time = fields.integer("timestamp")
        if time == Place.earliest { return try answer(log.startOffset) }
        let end = try log.readableEnd(isCommittedOnly: isCommittedOnly)
        switch time {
        case Place.latest: return try answer(end)
        case Place.maxTimestamp: time = log.segments.map(\.summary.maxTimestamp).max() ?? -1
        default: break
        }
        guard time >= 0, let found = try log.find(timestamp: time), found.offset < end else {
          return [:]
        }
        return try answer(found.offset, timestamp: found.timestamp)
      }
    ]
  }

  /// A single broker has only epoch 0.
  private static func endOfEpoch(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    [
      "topics": call.forEachPartition { (name, fields) throws(EngineError) in
        let log = try call.broker.partition(name)
        try log.checkLeader(epoch: fields.integer("current_epoch"))
        let (epoch, current) = (fields.integer("leader_epoch"), log.replica?.state.leaderEpoch ?? 0)
        guard (0...Int64(current)).contains(epoch) else { return [:] }
        if epoch == Int64(current) {
          return ["leader_epoch": .int64(epoch), "end": .int64(log.endOffset)]
        }
        let end = try log.end(ofEpoch: Int32(epoch))
        return ["leader_epoch": .number(end.epoch), "end": .int64(end.offset)]
      }
    ]
  }
}

extension PartitionLog {
  /// Whole batches from an offset on, as they lie in the log.
  /// - Parameter isFirstWhole: the first one is given whatever its size.
  /// - Returns: the bytes, and the offset behind them.
  /// - Throws: `OffsetOutOfRangeException` if the offset is not in the log, nor at its end.
  fileprivate func batches(
    from offset: Int64, isCommittedOnly: Bool, sizeBytesMax: Int, isFirstWhole: Bool
  ) throws(EngineError) -> (bytes: [UInt8], end: Int64) {
    guard offset >= startOffset, offset <= endOffset else {
      throw .offsetOutOfRange(offset, in: self)
    }
    let stop = isCommittedOnly ? lastStableOffset : highWatermark
    var (bytes, end) = ([UInt8](), offset)
    guard offset < stop else { return (bytes, end) }
    try visitBatches(from: offset) { batch, header in
      let isTooMuch = bytes.count + batch.count > sizeBytesMax && !(bytes.isEmpty && isFirstWhole)
      guard header.baseOffset < stop, !isTooMuch else { return false }
      bytes.append(contentsOf: batch)
      end = header.nextOffset
      return true
    }
    return (bytes, end)
  }

  /// The aborted transactions that have records between two offsets.
  fileprivate func aborted(from start: Int64, to end: Int64) -> Value {
    .array(
      abortedTransactions.filter { $0.lastOffset >= start && $0.firstOffset < end }.map {
        ["producer": .int64($0.producerID), "first": .int64($0.firstOffset)]
      })
  }
}
