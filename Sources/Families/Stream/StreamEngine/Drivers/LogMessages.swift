import EngineAPI

/// The requests about the logs that one broker stores: their directory, sizes and producers.
enum LogMessages {
  /// A broker has one log directory.
  static let directory = "stream"

  static let all = [
    DriverMessage(
      number: 34, name: "AlterReplicaLogDirs", versions: 0...2, flexibleVersion: 2,
      isUsuallyReadOnly: true,
      request: WireSchema("folders:[folder:s topics:[name:s partitions:[i4]]]"),
      response: WireSchema("throttle:i4 topics:[name:s partitions:[partition:i4 error:i2]]"),
      run: move),
    DriverMessage(
      number: 35, name: "DescribeLogDirs", versions: 0...4, flexibleVersion: 2,
      isUsuallyReadOnly: true,
      request: WireSchema("topics:[name:s partitions:[i4]]?"),
      response: WireSchema(
        """
        throttle:i4 error:i2@3 folders:[error:i2 folder:s
          topics:[name:s partitions:[partition:i4 size:i8 lag:i8 is_future:b]]
          total_bytes:i8@4=-1 usable_bytes:i8@4=-1]
        """), run: describeDirectory),
    DriverMessage(
      number: 61, name: "DescribeProducers", versions: 0...0, flexibleVersion: 0,
      isUsuallyReadOnly: true,
      request: WireSchema("topics:[name:s partitions:[i4]]"),
      response: WireSchema(
        """
        throttle:i4 topics:[name:s partitions:[partition:i4 error:i2 message:s?
          producers:[producer:i8 epoch:i4 sequence:i4 time:i8 coordinator_epoch:i4 start:i8]]]
        """), run: describeProducers),
  ]

  /// A replica is already in the only directory that it can move to.
  private static func move(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let topics = call.request.list("folders").flatMap { folder -> [Value] in
      let response = call.part(folder).forEachPartition { (name, _) throws(EngineError) in
        guard call.broker.existingPartition(name).map(call.broker.stores) == true else {
          throw .kafka("ReplicaNotAvailableException", .reference, "No replica of \(name) is here")
        }
        guard folder.text("folder") == directory else {
          throw .kafka("LogDirNotFoundException", .reference, "The log directory is not found")
        }
        return [:]
      }
      return if case .array(let topics) = response { topics } else { [] }
    }
    return ["topics": .array(topics)]
  }

  private static func describeDirectory(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let wanted = call.request.optionalList("topics").map { topics in
      Set(
        topics.flatMap { topic in
          topic.list("partitions").map { TopicPartition(topic.text("name"), $0.partition) }
        })
    }
    let topics = call.broker.sortedTopics.compactMap { topic -> Value? in
      let logs = topic.partitions.filter {
        call.broker.stores($0) && wanted?.contains($0.name) != false
      }
      let partitions = logs.map { log -> Value in
        ["partition": .number(log.id.partition), "size": .number(log.sizeBytes)]
      }
      return logs.isEmpty ? nil : ["name": .text(topic.name), "partitions": .array(partitions)]
    }
    return ["folders": [["folder": .text(directory), "topics": .array(topics)]]]
  }

  private static func describeProducers(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    [
      "topics": call.forEachPartition { (name, _) throws(EngineError) in
        let log = try call.broker.partition(name)
        if !call.broker.stores(log) { try log.checkLeader() }
        let producers = log.producers.entries.keys.sorted().compactMap { id -> Value? in
          guard let entry = log.producers.entry(of: id, now: call.now) else { return nil }
          return [
            "producer": .int64(id), "epoch": .number(entry.epoch),
            "sequence": .number(entry.batches.last?.lastSequence ?? -1),
            "time": .int64(entry.lastTimestamp), "start": .int64(entry.transactionStart ?? -1),
            "coordinator_epoch": .number(entry.coordinatorEpoch),
          ]
        }
        return ["producers": .array(producers)]
      }
    ]
  }
}

extension Broker {
  /// Whether this broker has a replica of a partition.
  func stores(_ log: PartitionLog) -> Bool {
    member.map { log.replica?.state.replicas.contains($0.node) == true } ?? true
  }
}
