import EngineAPI

/// Writes records to a real Kafka.
///
/// Each statement is an idempotent producer with `acks=all`: it numbers its batches, so the broker
/// discards one that a retry sends again. If the broker grants no producer ID, or may already have
/// expired it, a batch is retried only when it was certainly not written.
extension RelayedCluster {
  private static let countPerBatch = 1000
  /// Half of the brokers' default `message.max.bytes`.
  private static let batchSizeBytes = 1 << 19
  /// A broker expires a producer ID by the timestamps of its records, after a day by default.
  private static let recordAgeMillisecondsMax: Int64 = 3_600_000

  func produce(_ call: Call) throws(EngineError) -> Outcome {
    let topic = try topic(try call.word(0, "a topic").text, creates: true)
    let message = try ProduceCommands.message(call)
    let partition =
      try call.arguments.number("partition", as: Int.self)
      ?? message.key.map { Murmur2.partition(of: $0, among: topic.leaders.count) }
      ?? call.engine.random.below(topic.leaders.count)
    let given = try call.arguments.number("count", as: Int.self, atLeast: 1)
    let count = given ?? 1
    var frame = try producerFrame()
    let isRecent = message.timestamp >= call.now &- Self.recordAgeMillisecondsMax
    let repetition: RetrySafety = frame.producerID >= 0 && isRecent ? .idempotent : .unsafe
    var (sentCount, countMax) = (0, Self.countPerBatch)
    var offsets: (first: Int64?, last: Int64) = (nil, 0)
    while sentCount < count {
      var builder = BatchBuilder()
      while builder.recordCount < min(countMax, count - sentCount),
        builder.sizeBytes < Self.batchSizeBytes
      {
        var copy = message
        if given != nil, copy.value == nil {
          copy.value = Array(String(sentCount + Int(builder.recordCount)).utf8)
        }
        builder.append(copy)
      }
      let recordCount = Int(builder.recordCount)
      // Sequence numbers wrap around to 0.
      if frame.producerID >= 0 { frame.baseSequence = Int32(sentCount & Int(Int32.max)) }
      builder.finish(frame)
      do throws(EngineError) {
        let offset = try send(Array(builder.bytes), repetition, to: topic, partition)
        offsets = (offsets.first ?? offset, offset &+ Int64(recordCount - 1))
        sentCount += recordCount
      } catch {
        guard recordCount > 1, error.detail == nil, error.code.hasSuffix("TooLargeException") else {
          var error = error
          if sentCount > 0 { error.notices.append("\(sentCount) of \(count) records were written") }
          throw error
        }
        countMax = recordCount / 2
      }
    }
    var fields: [Value.Field] = [
      .init("partition", .number(partition)), .init("offset", .number(offsets.first ?? 0)),
    ]
    if given != nil {
      fields += [.init("last_offset", .number(offsets.last)), .init("count", .number(count))]
    }
    return .records([Record(fields)])
  }

  /// Returns the batch header fields with a new producer ID, or with none if the broker denies one.
  private func producerFrame() throws(EngineError) -> BatchBuilder.Frame {
    do throws(EngineError) {
      return try retrying { (_) throws(EngineError) in
        let response = try sendRequest(
          "InitProducerId", ["transactional_id": .null, "timeout": Self.timeout])
        try check(response, about: "a producer ID")
        return BatchBuilder.Frame(
          baseOffset: 0, producerID: response.integer("producer"),
          producerEpoch: Int16(truncatingIfNeeded: response.integer("epoch")))
      }
    } catch {
      guard ["UnsupportedVersionException", "ClusterAuthorizationException"].contains(error.code)
      else { throw error }
      return BatchBuilder.Frame(baseOffset: 0)
    }
  }

  /// - Returns: the offset of the batch's first record.
  private func send(
    _ batch: [UInt8], _ repetition: RetrySafety, to topic: Topic, _ partition: Int
  ) throws(EngineError) -> Int64 {
    var isUncertain = false
    do throws(EngineError) {
      return try sendRequest(
        "Produce", [.init("acks", -1), .init("timeout", Self.timeout)], of: topic, partition,
        [.init("records", .bytes(batch))], repetition,
        noteFailure: { isUncertain = isUncertain || Self.isUncertain($0) }
      ).integer("offset")
    } catch {
      var error = error
      if isUncertain { error.detail = "The last batch of records may have been written." }
      throw error
    }
  }
}
