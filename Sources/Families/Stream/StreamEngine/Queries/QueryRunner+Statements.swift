import EngineAPI

extension QueryRunner {
  func execute(_ text: [UInt8], in session: StreamSession) throws(EngineError) -> Outcome {
    try schemas.refresh(broker)
    switch try QueryParser.statement(text) {
    case .createSource(let definition): return try create(definition, text)
    case .createAs(let definition): return try create(definition, text, session)
    case .select(let select): return try self.select(select)
    case .insertAs(let name, let select): return try insert(into: name, select, text, session)
    case .insert(let name, let columns, let values):
      return try insert(into: name, columns, values, session)
    case .drop(let name, let isTable, let isForced, let deletesTopic):
      return try drop(name, isTable: isTable, ifExists: isForced, deletesTopic: deletesTopic)
    case .terminate(let id): return try terminate(id)
    case .show(let what): return try show(what)
    case .describe(let name): return try describe(name)
    case .describeFunction(let name): return try describeFunction(name)
    case .explain(let id): return try explain(id)
    case .records(let topic, let isFromBeginning, let limit):
      return try records(of: topic, isFromBeginning: isFromBeginning, limit: limit)
    case .set(let name, let value): return try set(name, value, session)
    }
  }

  /// Kafka Streams settings that have no effect here, because every step is committed immediately.
  private static let idleSettings: Set<String> = [
    "cache.max.bytes.buffering", "commit.interval.ms", "max.task.idle.ms", "num.standby.replicas",
    "num.stream.threads", "processing.guarantee", "replication.factor",
    "statestore.cache.max.bytes", "topology.optimization",
  ]

  private func set(
    _ name: String, _ value: String?, _ session: StreamSession
  ) throws(EngineError) -> Outcome {
    let setting = name.replacingPrefix("ksql.streams.", with: "")
    if Self.idleSettings.contains(setting) {
      return .tag(
        "Successfully changed local property '\(name)'.",
        notices: ["this property has no effect in Loupe, which writes each result immediately"])
    }
    guard let key = ClientKeys.key(named: setting) else {
      throw .query(
        "Not recognizable as ksql, streams, consumer, or producer property: '\(name)'",
        hint: NearestName.hint(setting, among: ClientKeys.all.map(\.name)))
    }
    if let value { try key.check(value) }
    session.configuration.set(setting, value)
    return .tag(
      "Successfully changed local property '\(name)' to '\(value ?? key.defaultValue)'.",
      notices: [])
  }

  // MARK: - Creating sources and queries

  private func checkNameAvailable(_ name: String, ifNotExists: Bool) throws(EngineError) -> Bool {
    guard let old = sources[name] else { return true }
    if ifNotExists { return false }
    throw .query(
      "Cannot add \(old.kind.lowercased()) '\(name)': A \(old.kind.lowercased()) with the same "
        + "name already exists", hint: "DROP \(old.kind) \(name);")
  }

  private func create(_ definition: QueryStatement.SourceDefinition, _ text: [UInt8])
    throws(EngineError) -> Outcome
  {
    let what = definition.isTable ? "Table" : "Stream"
    guard try checkNameAvailable(definition.name, ifNotExists: definition.ifNotExists) else {
      return .tag("", notices: ["\(definition.name) already exists"])
    }
    let isInferred = definition.columns.isEmpty
    var source = try QuerySource(try withColumns(definition))
    var set = ChangeSet()
    if broker.topics[source.topic] == nil {
      guard let partitions = definition.properties["PARTITIONS"].flatMap({ Int($0) }) else {
        throw .query(
          "Topic '\(source.topic)' does not exist. If you want to create a new topic for the "
            + "\(what.lowercased()) please re-run the statement providing the required "
            + "'PARTITIONS' configuration in the WITH clause.")
      }
      set.placement = try placement(definition.properties)
      _ = try broker.newTopic(
        source.topic, partitionCount: partitions,
        configuration: (definition.isTable ? [.init(name: "cleanup.policy", value: "compact")] : [])
          + retention(definition.properties),
        in: &set)
    }
    source = try registering(source, in: &set)
    let statement = isInferred ? source.statement : String(decoding: text, as: UTF8.self)
    set.add(.defined(name: source.name, statement: Self.stored(statement, of: source)))
    try broker.commit(set)
    add(source)
    try assignNewTopics(of: set)
    return .tag("\(what) created", notices: [])
  }

  /// Rebalances the groups that had subscribed to a topic before it existed.
  private func assignNewTopics(of set: ChangeSet) throws(EngineError) {
    for name in set.newTopics.values.map(\.name).sorted() { try engine.handleTopicChange(of: name) }
  }

  /// Outside a cluster, every node has a replica regardless of `REPLICAS`.
  private func placement(_ properties: [String: String]) throws(EngineError) -> ReplicaPlacement {
    let factor = properties["REPLICAS"].map { Int($0) ?? 0 }
    guard factor ?? 1 > 0 else { throw .query("REPLICAS must be a positive integer.") }
    return ReplicaPlacement(factor: factor, assignments: [])
  }

  private func retention(_ properties: [String: String]) throws(EngineError)
    -> [ConfigurationChange]
  {
    guard let value = properties["RETENTION_MS"] else { return [] }
    try TopicKeys.retentionMs.check(value)
    return [.init(name: TopicKeys.retentionMs.name, value: value)]
  }

  /// Infers the columns of an Avro source from the schema registry if the statement lists none.
  private func withColumns(
    _ definition: QueryStatement.SourceDefinition
  ) throws(EngineError) -> QueryStatement.SourceDefinition {
    let properties = definition.properties
    let format = properties["VALUE_FORMAT"] ?? properties["FORMAT"] ?? ""
    guard definition.columns.isEmpty, format.uppercased() == QueryFormat.avro.rawValue else {
      return definition
    }
    let topic = properties["KAFKA_TOPIC"] ?? definition.name
    guard let members = schemas.columns(of: topic) else {
      throw .query(
        "Schema for message values on topic '\(topic)' does not exist in the Schema Registry.")
    }
    var definition = definition
    definition.columns = members.map { .init(name: $0.name, type: $0.type) }
    return definition
  }

  var nextQueryNumber: Int {
    (running.compactMap { $0.id.split(separator: "_").last.flatMap { Int($0) } }.max() ?? 0) + 1
  }

  private func create(
    _ definition: QueryStatement.QueryDefinition, _ text: [UInt8], _ session: StreamSession
  ) throws(EngineError) -> Outcome {
    guard try checkNameAvailable(definition.name, ifNotExists: definition.ifNotExists) else {
      return .tag("", notices: ["\(definition.name) already exists"])
    }
    let id = "\(definition.isTable ? "CTAS" : "CSAS")_\(definition.name)_\(nextQueryNumber)"
    let statement = String(decoding: text, as: UTF8.self)
    let query = try query(definition, id: id, statement)
    var set = ChangeSet()
    try stageTopics(of: query, definition, in: &set)
    query.sink = try registering(query.sink, in: &set)
    return try start(query, set, session)
  }

  /// Starts a persistent query.
  /// - Parameter set: the changes that the query requires, committed atomically with its
  ///   definition.
  func start(
    _ query: RunningQuery, _ set: ChangeSet, _ session: StreamSession
  ) throws(EngineError) -> Outcome {
    try checkForCycle(query)
    try query.check()
    var set = set
    if !query.plan.joins.isEmpty { try stageChangelog(query.joinChangelog, in: &set) }
    let isFromStart = session.configuration.text(ClientKeys.offsetReset) == "earliest"
    try stageStart(of: query, isFromStart: isFromStart, in: &set)
    set.add(.defined(name: query.id, statement: Self.stored(query.statement, of: query.sink)))
    try broker.commit(set)
    if query.insertedOutputs == nil { add(query.sink) }
    add(query)
    try assignNewTopics(of: set)
    runUntilIdle()
    let hasPast = query.sourceTopics.contains { name in
      broker.topics[name]?.partitions.contains { $0.endOffset > $0.startOffset } == true
    }
    return .tag(
      "Created query with ID \(query.id)",
      notices: isFromStart || !hasPast
        ? []
        : [
          Notice(
            "the query reads only new records; to read all, first run SET "
              + "'auto.offset.reset'='earliest';")
        ]
    )
  }

  private func stageTopics(
    of query: RunningQuery, _ definition: QueryStatement.QueryDefinition, in set: inout ChangeSet
  ) throws(EngineError) {
    if broker.topics[query.sink.topic] == nil {
      let own = definition.properties["PARTITIONS"].flatMap { Int($0) }
      let count = own ?? broker.topics[query.plan.source.topic]?.partitions.count ?? 1
      set.placement = try placement(definition.properties)
      _ = try broker.newTopic(
        query.sink.topic, partitionCount: count,
        configuration: (query.sink.isTable && !query.sink.isWindowed
          ? [.init(name: "cleanup.policy", value: "compact")] : [])
          + retention(definition.properties), in: &set)
    }
    if query.plan.grouping != nil { try stageChangelog(query.changelog, in: &set) }
  }

  private func stageChangelog(_ name: String, in set: inout ChangeSet) throws(EngineError) {
    _ = try broker.newTopic(
      name, partitionCount: 1,
      configuration: [.init(name: "cleanup.policy", value: "compact")],
      number: broker.nextTopicNumber + set.newTopics.count, in: &set)
  }

  /// Stages a query's initial offsets: the start or the end of each stream. Tables are always read
  /// in full.
  private func stageStart(of query: RunningQuery, isFromStart: Bool, in set: inout ChangeSet)
    throws(EngineError)
  {
    guard !isFromStart else { return }
    let now = broker.now
    let streams = query.plan.sources.filter { !$0.isTable }
    let logs = streams.flatMap { broker.topics[$0.topic]?.partitions ?? [] }
    for log in logs { _ = try log.readableEnd() }
    let messages = logs.map { log in
      let progress = QueryProgress(joinStartOffset: streams.count > 1 ? log.highWatermark : 0)
      return OffsetRecord.offset(
        group: query.group, log.name,
        CommittedOffset(
          offset: log.highWatermark, metadata: progress.metadata, commitMilliseconds: now)
      ).message(now: now)
    }
    try broker.stage(messages, for: broker.offsetsLog, in: &set)
  }

  // MARK: - Terminating and dropping

  /// Stages the removal of a query's definition and changelogs.
  /// - Returns: the records that delete its offsets.
  private func stageEnd(of query: RunningQuery, in set: inout ChangeSet) -> [Message] {
    for name in query.changelogs {
      if let topic = broker.topics[name] { set.add(.topicDeleted(number: topic.number)) }
    }
    set.add(.defined(name: query.id, statement: nil))
    let now = broker.now
    var messages = (broker.groups[query.group]?.offsets.keys.sorted() ?? []).map {
      OffsetRecord.offset(group: query.group, $0, nil).message(now: now)
    }
    if !messages.isEmpty {
      messages.append(
        OffsetRecord.group(query.group, generation: nil, assignor: "").message(now: now))
    }
    return messages
  }

  private func terminate(_ id: String) throws(EngineError) -> Outcome {
    guard let query = running.first(where: { $0.id.uppercased() == id.uppercased() }) else {
      throw .query(
        "Unknown queryId: \(id)",
        hint: NearestName.hint(id, among: running.map(\.id)) ?? "SHOW QUERIES;")
    }
    var set = ChangeSet()
    let offsetRecords = stageEnd(of: query, in: &set)
    try broker.stage(offsetRecords, for: broker.offsetsLog, in: &set)
    // The query's sink remains as an ordinary stream or table.
    var source = query.sink
    if query.insertedOutputs == nil {
      source.queryID = nil
      set.add(.defined(name: source.name, statement: Self.stored(source.statement, of: source)))
    }
    try broker.commit(set)
    remove(query)
    if query.insertedOutputs == nil { add(source) }
    return .tag("Query terminated.", notices: [])
  }

  private func drop(_ name: String, isTable: Bool, ifExists: Bool, deletesTopic: Bool)
    throws(EngineError) -> Outcome
  {
    guard sources[name] != nil || !ifExists else {
      return .tag("", notices: ["there is no \(name)"])
    }
    let source = try source(name)
    guard source.isTable == isTable else {
      throw .query(
        "Incompatible data source type is \(source.kind), but statement was DROP "
          + (isTable ? "TABLE" : "STREAM")
      )
    }
    let readers = running.filter { $0.plan.sources.contains { $0.name == name } }
    let writers = running.filter { $0.sink.name == name && $0.insertedOutputs != nil }
    if let first = readers.first ?? writers.first {
      let names = (readers.isEmpty ? writers : readers).map(\.id).joined(separator: ", ")
      throw .query(
        "Cannot drop \(name). The following queries "
          + (readers.isEmpty ? "write into" : "read from")
          + " this source: [\(names)]. You need to terminate them before dropping \(name).",
        hint: "TERMINATE \(first.id);")
    }
    var set = ChangeSet()
    let writer = running.first { $0.sink.name == name }
    let offsetRecords = writer.map { stageEnd(of: $0, in: &set) } ?? []
    set.add(.defined(name: name, statement: nil))
    if deletesTopic, let topic = broker.topics[source.topic] {
      try engine.checkDeletion(of: topic, ending: writer)
      try engine.stageDeletion(of: topic, with: offsetRecords, in: &set)
    } else {
      try broker.stage(offsetRecords, for: broker.offsetsLog, in: &set)
    }
    try broker.commit(set)
    if let writer { remove(writer) }
    remove(name)
    if deletesTopic { try engine.handleTopicChange(of: source.topic) }
    return .tag("Source `\(name)` (topic: \(source.topic)) was dropped.", notices: [])
  }
}
