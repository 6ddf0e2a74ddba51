import EngineAPI

/// The requests with which consumers fetch records and look up offsets.
enum FetchMessages {
  static let all = [
    DriverMessage(
      number: 1, name: "Fetch", versions: 0...16, flexibleVersion: 12, isUsuallyReadOnly: true,
      request: WireSchema(
        """
        replica:i4@0-14 max_wait:i4 min_bytes:i4 max_bytes:i4@3=2147483647 isolation:i1@4
        session:i4@7 epoch:i4@7
        topics:[name:s@0-12 id:u@13 partitions:[partition:i4 leader_epoch:i4@9=-1 offset:i8
          last_epoch:i4@12=-1 start:i8@5 max_bytes:i4]]
        forgotten:[name:s@0-12 id:u@13 partitions:[i4]]@7 rack:s@11
        """),
      response: WireSchema(
        """
        throttle:i4@1 error:i2@7 session:i4@7
        topics:[name:s@0-12 id:u@13 partitions:[partition:i4 error:i2 end:i8=-1 stable:i8@4=-1
          start:i8@5=-1 aborted:[producer:i8 first:i8]?@4 replica:i4@11=-1 records:d]]
        """), run: fetch),
    DriverMessage(
      number: 2, name: "ListOffsets", versions: 0...8, flexibleVersion: 6, isUsuallyReadOnly: true,
      request: WireSchema(
        """
        replica:i4 isolation:i1@2
        topics:[name:s partitions:[partition:i4 leader_epoch:i4@4=-1 timestamp:i8 count:i4@0-0]]
        """),
      response: WireSchema(
        """
        throttle:i4@2 topics:[name:s partitions:[partition:i4 error:i2 offsets:[i8]@0-0
          timestamp:i8@1=-1 offset:i8@1=-1 leader_epoch:i4@4=-1]]
        """), run: listOffsets),
    DriverMessage(
      number: 23, name: "OffsetForLeaderEpoch", versions: 0...4, flexibleVersion: 4,
      isUsuallyReadOnly: true,
      request: WireSchema(
        """
        replica:i4@3
        topics:[name:s partitions:[partition:i4 current_epoch:i4@2=-1 leader_epoch:i4]]
        """),
      response: WireSchema(
        """
        throttle:i4@2
        topics:[name:s partitions:[error:i2 partition:i4 leader_epoch:i4@1=-1 end:i8=-1]]
        """), run: endOfEpoch),
  ]

  private static func fetch(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let request = call.request
    let isCommittedOnly = request.integer("isolation") == 1
    let limit = min(
      request.integer("max_bytes"), call.broker.configuration.number(BrokerKeys.fetchMaxBytes))
    let magic = call.form.version < 2 ? 0 : call.form.version < 4 ? 1 : nil
    var sizeBytes: Int64 = 0
    var hasNews = false
    let topics = call.forEachPartition { (name, fields) throws(EngineError) in
      do throws(EngineError) {
        let log = try call.broker.partition(name)
        try log.checkLeader(epoch: fields.integer("leader_epoch"))
        if magic != nil, !log.settings.effective.flag(TopicKeys.downConversion) {
          throw .unsupportedVersion("Conversion to an older message format is disabled")
        }
        let offset = fields.integer("offset")
        // Return the first batch even if it is too large, or the consumer could never get past it.
        let batches = try log.batches(
          from: offset, isCommittedOnly: isCommittedOnly,
          sizeBytesMax: Int(min(limit - sizeBytes, fields.integer("max_bytes"))),
          allowsOversizedFirst: sizeBytes == 0, magic: magic)
        try call.checkCompression(of: batches.bytes, zstdVersion: 10)
        call.broker.itemRecorder?.noteReads(from: offset, to: batches.end, in: log)
        sizeBytes += Int64(batches.bytes.count)
        let aborted = batches.aborted.map { transaction -> Value in
          ["producer": .int64(transaction.producerID), "first": .int64(transaction.firstOffset)]
        }
        return [
          "end": .int64(log.highWatermark), "stable": .int64(log.lastStableOffset),
          "start": .int64(log.startOffset), "aborted": isCommittedOnly ? .array(aborted) : .null,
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

  private static func listOffsets(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let isCommittedOnly = call.request.integer("isolation") == 1
    return [
      "topics": call.forEachPartition { (name, fields) throws(EngineError) in
        let log = try call.broker.partition(name)
        try log.checkLeader(epoch: fields.integer("leader_epoch"))
        let time = fields.integer("timestamp")
        guard call.form.version > 0 else {
          let offsets = try log.segmentOffsets(before: time, now: call.now)
          return [
            "offsets": .array(
              offsets.prefix(max(0, Int(fields.integer("count")))).map { .int64($0) })
          ]
        }
        guard let found = try log.offset(at: time, isCommittedOnly: isCommittedOnly) else {
          return [:]
        }
        let epoch = log.replica == nil ? 0 : try log.leaderEpoch(at: found.offset)
        return [
          "offset": .int64(found.offset), "timestamp": .int64(found.timestamp),
          "leader_epoch": .number(epoch ?? log.replica?.state.leaderEpoch ?? 0),
        ]
      }
    ]
  }

  /// A single broker has only epoch 0.
  private static func endOfEpoch(_ call: DriverCall) throws(EngineError) -> DriverResponse {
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
  /// Returns complete batches from an offset, exactly as stored in the log.
  /// - Parameter allowsOversizedFirst: returns the first batch even if it exceeds the size limit.
  /// - Parameter magic: converts the batches to a ``MessageSet`` of this format.
  /// - Returns: the bytes, the offset after the last batch, and the aborted transactions among the
  ///   batches. A consumer skips a listed producer until its abort marker, which compaction keeps
  ///   only as long as the transaction has batches.
  /// - Throws: `OffsetOutOfRangeException` if the offset is below the log start or above the log
  ///   end.
  fileprivate func batches(
    from offset: Int64, isCommittedOnly: Bool, sizeBytesMax: Int, allowsOversizedFirst: Bool,
    magic: Int?
  ) throws(EngineError) -> (bytes: [UInt8], end: Int64, aborted: [AbortedTransaction]) {
    guard offset >= startOffset, offset <= endOffset else {
      throw .offsetOutOfRange(offset, in: self)
    }
    let stop = isCommittedOnly ? lastStableOffset : highWatermark
    var (bytes, end) = ([UInt8](), offset)
    guard offset < stop else { return (bytes, end, []) }
    var filter = AbortedFilter(self, from: offset)
    var aborted: [Int64: AbortedTransaction] = [:]
    try visitBatches(from: offset) { (batch, header) throws(EngineError) in
      guard header.baseOffset < stop else { return false }
      let converted = try magic.map { (magic) throws(EngineError) in
        try MessageSet.bytes(of: batch, header, from: offset, magic: magic)
      }
      let size = bytes.count + (converted?.count ?? batch.count)
      guard size <= sizeBytesMax || bytes.isEmpty && allowsOversizedFirst else { return false }
      if let converted { bytes += converted } else { bytes.append(contentsOf: batch) }
      if isCommittedOnly, !header.isControl, let transaction = filter.transaction(of: header) {
        aborted[transaction.firstOffset] = transaction
      }
      end = header.nextOffset
      return true
    }
    return (bytes, end, aborted.values.sorted { $0.firstOffset < $1.firstOffset })
  }
}
