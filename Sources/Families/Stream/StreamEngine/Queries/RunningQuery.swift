import EngineAPI
import UnicodeText

/// A persistent query, which continuously reads its source topics and writes its results.
///
///     source topics ─► pipeline ─┬─► sink topic
///          ▲                     ├─► changelogs of its groups and joins
///          └── offsets ◄─────────┘   all three commit atomically: exactly-once processing
///
/// In a cluster the three have different leaders, so the writes go through a ``QueryOutbox``.
final class RunningQuery {
  /// A step ends after this many input records, or after `sizeBytesPerStep` bytes of output.
  private static let recordsPerStep = 500
  private static let sizeBytesPerStep = 256 << 10
  static let groupPrefix = "_confluent-ksql-default_query_"

  /// The query ID, such as `CTAS_COUNTS_3` or `INSERTQUERY_4`.
  let id: String
  private let topicPrefix: String
  let statement: String
  var sink: QuerySource
  /// For `INSERT INTO`, the index of the output that fills each column of the target stream;
  /// otherwise nil.
  let insertedOutputs: [Int]?
  let pipeline: QueryPipeline
  /// Whether the in-memory join state differs from the committed offsets and must be rebuilt.
  private var isJoinStateStale = false
  /// Whether the pipeline still has to be restored from the changelogs.
  private var needsRestore = true
  private var outbox = QueryOutbox()
  /// Lowered while a backlog yields batches that exceed the sink's `max.message.bytes`.
  private var recordCountMax = RunningQuery.recordsPerStep
  var isPaused = false
  private(set) var processedCount = 0
  /// The topics whose oldest records were gone when the join state was rebuilt from them.
  private var truncatedTopics: Set<String> = []
  /// The records for the join changelog that the next step commits.
  private var joinRecords: [Message] = []

  init(
    id: String, statement: String, sink: QuerySource, plan: QueryPlan,
    budget: StatementBudget, insertedOutputs: [Int]? = nil
  ) {
    self.id = id
    // A quoted name can be illegal or too long for a topic. The ID's number keeps this unique.
    let name = id.suffix(199).map { (character: Character) -> Character in
      let isLegal = character.isLetter || character.isNumber || ".-".contains(character)
      return character.isASCII && isLegal ? character : "_"
    }
    topicPrefix = Self.groupPrefix + String(name)
    self.statement = statement
    self.sink = sink
    self.insertedOutputs = insertedOutputs
    pipeline = QueryPipeline(plan, budget: budget)
  }

  /// The consumer group that stores the query's offsets.
  var group: String { Self.groupPrefix + id }
  var changelog: String { "\(topicPrefix)-Aggregate-changelog" }
  var joinChangelog: String { "\(topicPrefix)-Join-changelog" }
  /// The topics that store the query's state.
  var changelogs: [String] {
    (plan.grouping == nil ? [] : [changelog]) + (plan.joins.isEmpty ? [] : [joinChangelog])
  }
  var plan: QueryPlan { pipeline.plan }
  var sourceTopics: [String] { plan.sources.map(\.topic) }

  static func isJoinChangelog(_ topic: String) -> Bool {
    topic.hasPrefix(groupPrefix) && topic.hasSuffix("-Join-changelog")
  }

  var warnings: [String] {
    truncatedTopics.sorted().map { topic in
      """
      \(id) may miss matches: its join state was rebuilt without the expired or deleted \
      records of topic \(topic). Recreate the query to give it a changelog, and write them again.
      """
    }
  }

  /// Checks a new query.
  func check() throws(EngineError) {
    try plan.check()
    guard !plan.source.isTable || !plan.source.isWindowed else {
      throw .query("KSQL does not support persistent queries on windowed tables.")
    }
    for (column, index) in zip(sink.columns, insertedOutputs ?? []) {
      let output = plan.outputs[index]
      let isWider = output.type == .integer && [.bigint, .double].contains(column.type)
      guard output.type != column.type, !isWider, output.expression != .literal(.null) else {
        continue
      }
      throw .query(
        "Incompatible schema between results and sink. `\(column.name)` is \(output.type.name) "
          + "in the result, and \(column.type.name) in the sink.", hint: "Convert it with CAST.")
    }
  }

  /// Takes over from the instance that this one replaces after a change of coordinator.
  func takeOver(_ old: RunningQuery) {
    (outbox, isPaused, processedCount) = (old.outbox, old.isPaused, old.processedCount)
  }

  /// Returns the query's consumed offsets in its source topics.
  private func offsets(_ broker: Broker) -> [TopicPartition: CommittedOffset] {
    (broker.groups[group]?.offsets ?? [:]).merging(outbox.offsets) { $1 }
  }

  // MARK: - Steps

  /// Processes the next batch of input records.
  /// - Returns: false if there are none.
  func step(_ broker: Broker) throws(EngineError) -> Bool {
    if let gateway = broker.gateway { try outbox.send(gateway) }
    if needsRestore {
      guard outbox.isEmpty else { return false }
      try restore(broker)
    }
    guard !isPaused, let reader = reader(broker) else {
      recordCountMax = Self.recordsPerStep
      return false
    }
    let taskCount = broker.topics[plan.source.topic]?.partitions.count ?? 1
    if taskCount != pipeline.streamTimes.count { isJoinStateStale = true }
    pipeline.setTaskCount(taskCount)
    if isJoinStateStale {
      // The changelog is complete only when the outbox is empty.
      guard plan.joins.isEmpty || outbox.isEmpty else { return false }
      try restoreJoins(from: try readJoinState(broker), broker)
    }
    var source = reader
    pipeline.beginStep()
    var rows: [QueryPipeline.Row] = []
    var (count, size) = (0, 0)
    do throws(EngineError) {
      while count < recordCountMax, size < Self.sizeBytesPerStep, let item = try source.next() {
        count += 1
        let made = try pipeline.process(item.message, partition: item.partition, input: item.input)
        logJoinChanges(causedBy: item, broker)
        size += (made.count + (pipeline.joinChanges.isEmpty ? 0 : 1)) * item.message.sizeBytes
        rows += made
      }
      guard count > 0 else { return false }
      try commit(rows, source, broker)
    } catch {
      pipeline.rollBackStep()
      isJoinStateStale = !plan.joins.isEmpty
      guard error.code == "RecordTooLargeException", count > 1 else { throw error }
      recordCountMax = count / 2
      return true
    }
    joinRecords = []
    processedCount += count
    return true
  }

  private func logJoinChanges(
    causedBy item: SourceReader.Item, _ broker: Broker, onlyRemovals: Bool = false
  ) {
    for change in pipeline.joinChanges where change.isRemoval || !onlyRemovals {
      joinRecords.append(JoinChangelog.message(for: change, causedBy: item, now: broker.now))
    }
  }

  private func reader(_ broker: Broker) -> SourceReader? {
    let offsets = offsets(broker)
    var reader = SourceReader()
    var hasMore = false
    for (index, source) in plan.sources.enumerated() {
      for log in broker.topics[source.topic]?.partitions ?? [] {
        let position = offsets[log.name]?.offset ?? log.startOffset
        hasMore = hasMore || position < log.lastStableOffset
        reader.add(log, input: index, isFirst: index > 0 && source.isTable, from: position)
      }
    }
    return hasMore ? reader : nil
  }

  /// Commits a step: the output rows, the changelog records and the source offsets.
  private func commit(
    _ rows: [QueryPipeline.Row], _ source: SourceReader, _ broker: Broker
  ) throws(EngineError) {
    var writes = results(of: rows, broker)
    if let log = broker.topics[changelog]?.partitions.first {
      let messages = pipeline.changedGroups.keys.sorted().map { key in
        GroupRecord(key: key, group: pipeline.groups[key]).message(now: broker.now)
      }
      if !messages.isEmpty { writes.append((log, messages)) }
    }
    var joinState = joinLog(broker).map {
      (log: $0, messages: JoinChangelog.compacted(joinRecords))
    }
    let before = offsets(broker)
    let offsets = source.positions.map { partition, offset in
      var progress = QueryProgress(before[partition])
      if partition.topic == plan.source.topic {
        progress.streamTime = pipeline.streamTimes[partition.partition]
      }
      return (
        partition,
        CommittedOffset(offset: offset, metadata: progress.metadata, commitMilliseconds: broker.now)
      )
    }
    let records = offsets.map { OffsetRecord.offset(group: group, $0, $1).message(now: broker.now) }
    if broker.gateway != nil, let offsetsLog = broker.offsetsLog {
      // Validate each batch first, so that one that its topic rejects never enters the outbox.
      for (log, messages) in writes where !log.isChangelog {
        _ = try broker.batch(OutgoingBatch(messages: messages), for: log)
      }
      joinState?.messages += offsets.map { JoinChangelog.message(for: $0, at: $1) }
      return outbox.add(writes, joinState: joinState, offsets: offsets, as: records, in: offsetsLog)
    }
    if let joinState { writes.append(joinState) }
    var set = ChangeSet()
    for (log, messages) in writes {
      try broker.stage(queryOutput: messages, for: log, in: &set)
    }
    try broker.stage(records, for: broker.offsetsLog, in: &set)
    try broker.commit(set)
  }

  private func results(of rows: [QueryPipeline.Row], _ broker: Broker)
    -> [(log: PartitionLog, messages: [Message])]
  {
    guard let partitions = broker.topics[sink.topic]?.partitions, !partitions.isEmpty else {
      return []
    }
    var messages = partitions.map { _ in [Message]() }
    for row in rows {
      var (keys, cells) = (row.keys, row.values)
      if let insertedOutputs, let values = row.values {
        cells = insertedOutputs.map { values[$0] }
        keys = zip(sink.columns, cells ?? []).filter(\.0.isKey).map(\.1)
      }
      if row.hasNullValue { cells = nil }
      let key = sink.encodedKey(keys, row.window)
      // As in ksqlDB, a record without a key is not a row of a table.
      guard key != nil || !sink.isTable else { continue }
      let values = cells.map { zip(sink.columns, $0).filter { !$0.0.isKey }.map(\.1) }
      let number =
        key.map { Murmur2.partition(of: $0, among: partitions.count) }
        ?? row.partition % partitions.count
      messages[number].append(
        Message(timestamp: row.timestamp, key: key, value: values.flatMap(sink.encoded)))
    }
    return zip(partitions, messages).filter { !$1.isEmpty }
  }

  // MARK: - Restoring state

  /// Restores the pipeline's groups and joins.
  private func restore(_ broker: Broker) throws(EngineError) {
    let joinState = try readJoinState(broker)
    if let joinState { try resume(from: joinState, broker) }
    let offsets = offsets(broker)
    let partitions = offsets.keys.filter { $0.topic == plan.source.topic }.sorted()
    pipeline.setStreamTimes(partitions.map { QueryProgress(offsets[$0]).streamTime })
    if let log = broker.topics[changelog]?.partitions.first {
      try log.checkLeader()
      // Earlier releases did not quote ambiguous keys.
      var renamed: [QueryPipeline.GroupKey: ExactText] = [:]
      try log.visitRecords { record in
        guard var record = GroupRecord(record) else { return }
        if let keys = record.group?.keys {
          renamed[record.key] = QueryPipeline.GroupKey.quotedText(of: keys)
        }
        record.key.text = renamed[record.key] ?? record.key.text
        pipeline.restore(record.key, record.group)
      }
    }
    try restoreJoins(from: joinState, broker)
    pipeline.beginStep()
    needsRestore = false
  }

  private func joinLog(_ broker: Broker) -> PartitionLog? {
    plan.joins.isEmpty ? nil : broker.topics[joinChangelog]?.partitions.first
  }

  private func readJoinState(_ broker: Broker) throws(EngineError) -> JoinChangelog? {
    guard let log = joinLog(broker) else { return nil }
    return try JoinChangelog(reading: log)
  }

  /// Commits the offsets that a crash of the cluster left only in the join changelog.
  private func resume(from state: JoinChangelog, _ broker: Broker) throws(EngineError) {
    guard let gateway = broker.gateway, let log = broker.offsetsLog else { return }
    let committed = offsets(broker)
    let ahead = state.offsets.filter { $1.offset > committed[$0]?.offset ?? -1 }
      .sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    guard !ahead.isEmpty else { return }
    let records = ahead.map { OffsetRecord.offset(group: group, $0, $1).message(now: broker.now) }
    outbox.add([], offsets: ahead, as: records, in: log)
    try outbox.send(gateway)
  }

  private func restoreJoins(from state: JoinChangelog?, _ broker: Broker) throws(EngineError) {
    pipeline.resetJoins()
    joinRecords = []
    if state == nil { try restoreJoinsFromSources(broker) }
    isJoinStateStale = false
    for (item, number) in state?.entries ?? [] where (0...plan.joins.count).contains(item.input) {
      pipeline.addToJoinState(
        item.message, partition: item.partition, input: item.input, number: number)
      // A key that moved to a task with a later stream time can lose records here.
      logJoinChanges(causedBy: item, broker, onlyRemovals: true)
    }
  }

  /// A query that an earlier release created has no join changelog.
  private func restoreJoinsFromSources(_ broker: Broker) throws(EngineError) {
    let offsets = offsets(broker)
    for (index, source) in plan.sources.enumerated() where !plan.joins.isEmpty {
      // The stream side of a stream-table join has no state.
      guard index > 0 || source.isTable || plan.joins[0].kind != .table else { continue }
      for log in broker.topics[source.topic]?.partitions ?? [] {
        try log.checkLeader()
        let start = QueryProgress(offsets[log.name]).joinStartOffset
        let end = offsets[log.name]?.offset ?? 0
        if start < min(end, log.startOffset) { truncatedTopics.insert(source.topic) }
        try log.visitRecords { record in
          guard start <= record.offset, record.offset < end else { return }
          pipeline.addToJoinState(record.message, partition: log.id.partition, input: index)
        }
      }
    }
  }
}

extension Broker {
  /// Stages a query's records. Its own state has no size limit, because COUNT_DISTINCT is exact.
  func stage(queryOutput messages: [Message], for log: PartitionLog, in set: inout ChangeSet)
    throws(EngineError)
  {
    if log === offsetsLog || log.isChangelog { return try stage(messages, for: log, in: &set) }
    _ = try stage(OutgoingBatch(messages: messages), for: log, in: &set)
  }
}

extension PartitionLog {
  fileprivate var isChangelog: Bool { name.topic.hasPrefix(RunningQuery.groupPrefix) }

  /// Calls `body` with every record from the log start offset, except markers and aborted records.
  func visitRecords(_ body: (RecordCursor.View) -> Void) throws(EngineError) {
    var aborted = AbortedFilter(self, from: startOffset)
    try visitBatches(from: startOffset) { (batch, header) throws(EngineError) in
      if header.isControl || aborted.isAborted(header) { return true }
      try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
        while let record = try cursor.next() { body(record) }
      }
      return true
    }
  }
}
