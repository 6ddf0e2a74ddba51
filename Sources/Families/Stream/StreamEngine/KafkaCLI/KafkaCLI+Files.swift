import EngineAPI

/// The tools that show a broker's files.
extension KafkaCLI {
  // MARK: - kafka-dump-log

  /// Runs `kafka-dump-log --files /var/kafka/orders-0/00000000000000000000.log`. A path that ends
  /// at the partition's directory selects all of its segments.
  func dumpLog() throws(EngineError) -> Outcome {
    let path = try options.required("--files")
    guard !path.contains(",") else { throw Self.unsupported("Option --files takes one file here") }
    let parts = path.split(separator: "/").map(String.init)
    if let whole = parts.last.flatMap({ TopicPartition($0) }) {
      let log = try broker.partition(whole)
      return try dump(log, from: log.segments[0].summary.baseOffset, to: log.endOffset)
    }
    guard let file = parts.last,
      let partition = parts.dropLast().last.flatMap({ TopicPartition($0) })
    else { throw .usage("the path must include the partition's directory: orders-0/…") }
    let log = try broker.partition(partition)
    let (stem, ending) = (file.prefix { $0 != "." }, file.drop { $0 != "." })
    guard [".log", ".index", ".timeindex"].contains(ending) else {
      throw Self.unsupported(
        "Loupe can dump only .log, .index and .timeindex files, not '\(file.prefix(60))'",
        hint: "`log producers TOPIC/PARTITION` shows the producer state of a .snapshot file.")
    }
    if stem == "*", ending == ".log" {
      return try dump(log, from: log.segments[0].summary.baseOffset, to: log.endOffset)
    }
    guard let number = log.segments.firstIndex(where: { $0.summary.baseOffset == Int64(stem) })
    else {
      throw .kafka(
        "NoSuchFileException", .reference, "\(partition) has no segment '\(file.prefix(60))'",
        hint: "The oldest is \(zeroPadded(log.segments[0].summary.baseOffset, width: 20))\(ending)."
          + " `log segments \(partition.topic)/\(partition.partition)` lists the base offsets.")
    }
    guard ending == ".log" else {
      return lines(["Dumping \(path)"] + (try index(number, of: log, isByTime: ending != ".index")))
    }
    let summary = log.segments[number].summary
    return try dump(log, from: summary.baseOffset, to: summary.endOffset)
  }

  private func dump(_ log: PartitionLog, from start: Int64, to end: Int64) throws(EngineError)
    -> Outcome
  {
    guard options.has("--print-data-log") || options.has("--deep-iteration") else {
      return .records(try LogCommands.batches(of: log, from: start, to: end, session.engine))
    }
    return .rows(try StoredRecordRows(log, from: start, to: end, broker.environment.budget))
  }

  /// The entries of Kafka's two index files, for the batches that the ``SegmentIndex`` lists.
  ///
  /// Kafka indexes a batch by its last offset. It adds a time entry with an offset entry, and when
  /// it closes the segment, if the largest timestamp has grown since the last one.
  ///
  /// **Source:** Kafka 3.7, `LogSegment.append` and `DumpLogSegments`.
  private func index(_ number: Int, of log: PartitionLog, isByTime: Bool) throws(EngineError)
    -> [String]
  {
    var entries = try log.index(of: log.segments[number]).entries[...]
    var (offsets, times) = ([String](), [String]())
    var (position, indexedTimestamp) = (0, Int64(-1))
    var largest = (timestamp: Int64(-1), offset: Int64(0))
    func addTime() {
      guard largest.timestamp > indexedTimestamp else { return }
      times.append("timestamp: \(largest.timestamp) offset: \(largest.offset)")
      indexedTimestamp = largest.timestamp
    }
    _ = try log.visitBatches(of: number, from: 0) { (_, header) throws(EngineError) in
      if session.engine.environment.interrupt.isSet { throw .interrupted() }
      if header.maxTimestamp > largest.timestamp {
        largest = (header.maxTimestamp, header.lastOffset)
      }
      if entries.first.map({ Int($0.position) }) == position {
        entries.removeFirst()
        offsets.append("offset: \(header.lastOffset) position: \(position)")
        addTime()
      }
      position += header.sizeBytes
      return true
    }
    if number < log.segments.count - 1 { addTime() }
    return isByTime ? times : offsets
  }

  // MARK: - kafka-log-dirs

  func describeDirectories() throws(EngineError) -> Outcome {
    var nodes = session.liveNodes
    if let list = options["--broker-list"] {
      let wanted = list.split(separator: ",").map { Int(Int32($0) ?? 0) - 1 }
      guard wanted.allSatisfy(nodes.contains) else {
        throw .usage(
          "The given brokers do not exist from --broker-list: \(list.prefix(60)). Current existent "
            + "brokers: \(nodes.brokerList)")
      }
      nodes = nodes.filter(wanted.contains)
    }
    // A stopped broker does not respond.
    if let gateway = broker.gateway { nodes = nodes.filter { gateway.member($0) != nil } }
    let names = options["--topic-list"]?.split(separator: ",").map(String.init)
    let logs = broker.sortedTopics.filter { names?.contains($0.name) != false }.flatMap(
      \.partitions)
    let brokers = nodes.map { node -> JSON in
      let owner = broker.gateway?.member(node)?.broker ?? broker
      let stored = logs.compactMap { owner.partition(at: $0.id) }.filter(owner.stores)
      let partitions = stored.map { log -> JSON in
        // The lag is the distance from a replica's log end up to its high watermark.
        [
          "partition": .string("\(log.name)"), "size": .int(log.sizeBytes),
          "offsetLag": .int(max(0, log.highWatermark - log.endOffset)), "isFuture": false,
        ]
      }
      let directory: JSON = [
        "partitions": .array(partitions), "error": .null, "logDir": .string(LogMessages.directory),
      ]
      return ["broker": .int(node + 1), "logDirs": .array([directory])]
    }
    let report: JSON = ["brokers": .array(brokers), "version": .int(1)]
    return lines([
      "Querying brokers for log directories information",
      "Received log directory information from brokers \(nodes.brokerList)", report.serialized(),
    ])
  }
}
