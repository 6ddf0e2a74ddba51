import EngineAPI

/// Runs the ksqlDB query language: streams and tables over topics, persistent queries, and one-time
/// queries.
///
/// Each definition is stored as its statement (``Change/defined(name:statement:)``) and parsed
/// again at startup.
///
/// **Source:** ksqlDB's reference, version 0.29. **Differs:** queries never block: `EMIT CHANGES`
/// returns the existing changes and ends.
final class QueryRunner {
  unowned let engine: StreamEngine
  /// The streams and tables, keyed by name.
  private(set) var sources: [String: QuerySource] = [:]
  /// Persistent queries, in creation order.
  private(set) var running: [RunningQuery] = []
  /// The error that stopped each failed query, keyed by query ID.
  private(set) var failures: [String: EngineError] = [:]
  let schemas = SchemaRegistry()
  /// Key indexes by table name, built for the first pull query by key.
  private var indexes: [String: TableIndex] = [:]

  /// - Parameter old: the queries that these replace.
  init(_ engine: StreamEngine, replacing old: [RunningQuery] = []) {
    self.engine = engine
    // TERMINATE redefines a sink as a source, which then follows the queries that read it.
    func isSource(_ statement: String) -> Bool {
      if case .createSource? = try? QueryParser.statement(Array(statement.utf8)) { return true }
      return false
    }
    let all = engine.broker.definitions
    let ordered = all.filter { isSource($0.statement) } + all.filter { !isSource($0.statement) }
    for (name, statement) in ordered {
      do throws(EngineError) { try load(definition: name, statement) } catch {
        failures[name] = error
      }
    }
    for query in running {
      old.first { $0.id == query.id && $0.statement == query.statement }.map(query.takeOver)
    }
  }

  var broker: Broker { engine.broker }

  /// Whether a disk error stopped a query, which must then be retried even without new records.
  var hasDiskFailure: Bool { running.contains { failures[$0.id]?.category == .device } }

  /// Begins each stored definition, except those with ``QuerySource/storesNumbersAsText``.
  private static let versionComment = "-- stored definition, version 2\n"

  /// The text that is stored for a statement that defines `source` or writes to it.
  static func stored(_ statement: String, of source: QuerySource) -> String {
    source.storesNumbersAsText ? statement : versionComment + statement
  }

  private func load(definition name: String, _ stored: String) throws(EngineError) {
    try schemas.refresh(broker)
    let storesNumbersAsText = !stored.utf8.starts(with: Self.versionComment.utf8)
    let statement = stored.replacingPrefix(Self.versionComment, with: "")
    switch try QueryParser.statement(Array(statement.utf8)) {
    case .createSource(let definition):
      sources[definition.name] = withSchema(try QuerySource(definition))
      sources[definition.name]?.storesNumbersAsText = storesNumbersAsText
    case .createAs(let definition):
      let query = try query(definition, id: name, statement)
      query.sink = withSchema(query.sink)
      query.sink.storesNumbersAsText = storesNumbersAsText
      sources[definition.name] = query.sink
      running.append(query)
    case .insertAs(let target, let select):
      let query = try insertion(into: target, select, id: name, statement)
      running.append(query)
    default: break
    }
  }

  func source(_ name: String) throws(EngineError) -> QuerySource {
    if let source = sources[name] { return source }
    throw .query(
      "\(name) does not exist.",
      hint: NearestName.hint(name, among: sources.keys.sorted())
        ?? "CREATE STREAM \(name) (…) WITH (KAFKA_TOPIC='…', VALUE_FORMAT='JSON');")
  }

  /// The records that a pull query by key needs; nil if it must read the whole topic.
  func indexedRecords(for plan: QueryPlan) throws(EngineError) -> [SourceReader.Item]? {
    guard let keys = TableIndex.keys(selectedBy: plan) else { return nil }
    let source = plan.source
    // A new schema can make records readable that the index has skipped.
    if indexes[source.name]?.source != source || indexes[source.name]?.schemaCount != schemas.count
    {
      indexes[source.name] = TableIndex(source, schemaCount: schemas.count)
    }
    return try indexes[source.name]?.records(
      of: keys, in: try broker.topic(source.topic).partitions, broker.environment.budget)
  }

  // MARK: - Persistent queries

  /// Builds a persistent query that writes to a new stream or table.
  func query(
    _ definition: QueryStatement.QueryDefinition, id: String, _ statement: String
  ) throws(EngineError) -> RunningQuery {
    let plan = try plan(definition.select)
    guard definition.isTable == plan.isTable else {
      throw .query(
        definition.isTable
          ? "Invalid result type. Your SELECT query produces a STREAM. Please use CREATE STREAM AS "
            + "SELECT statement instead."
          : "Invalid result type. Your SELECT query produces a TABLE. Please use CREATE TABLE AS "
            + "SELECT statement instead.")
    }
    let due = plan.grouping?.keys.count ?? plan.keyExpressions.count
    guard plan.outputs.count(where: \.isKey) == due else {
      throw .query(
        "Key missing from projection. The query used to build `\(definition.name)` must include "
          + "its key in its projection.")
    }
    var sink = QuerySource(
      name: definition.name, isTable: definition.isTable,
      topic: definition.properties["KAFKA_TOPIC"] ?? definition.name, format: plan.source.format,
      keyFormat: plan.source.keyFormat,
      columns: plan.outputs.map { .init(name: $0.name, type: $0.type, isKey: $0.isKey) },
      queryID: id, window: plan.window)
    try sink.apply(definition.properties)
    // The KAFKA format cannot encode a multi-column key, so use JSON.
    if sink.keyColumns.count > 1, sink.keyFormat == .kafka { sink.keyFormat = .json }
    guard sink.format != .kafka || sink.valueColumns.count <= 1 else {
      throw .query("The 'KAFKA' format only supports a single field.", hint: "VALUE_FORMAT='JSON'")
    }
    return RunningQuery(
      id: id, statement: statement, sink: sink, plan: plan, budget: broker.environment.budget)
  }

  /// Builds a persistent query that inserts into an existing stream.
  func insertion(
    into name: String, _ select: QuerySelect, id: String, _ statement: String
  ) throws(EngineError) -> RunningQuery {
    let sink = try source(name)
    let plan = try plan(select)
    guard !sink.isTable, !plan.isTable else {
      throw .query("INSERT INTO can only be used to insert into a stream, and from one.")
    }
    let outputs = sink.columns.compactMap { column in
      plan.outputs.firstIndex { $0.name == column.name }
    }
    guard outputs.count == sink.columns.count, outputs.count == plan.outputs.count else {
      let names = plan.outputs.map { "`\($0.name)`" }.joined(separator: ", ")
      throw .query(
        "Incompatible schema between results and sink. Result schema is \(names), Sink schema is "
          + sink.columns.map { "`\($0.name)`" }.joined(separator: ", "))
    }
    return RunningQuery(
      id: id, statement: statement, sink: sink, plan: plan, budget: broker.environment.budget,
      insertedOutputs: outputs)
  }

  private func plan(_ select: QuerySelect) throws(EngineError) -> QueryPlan {
    let plan = try QueryPlan(select) { (name) throws(EngineError) in try source(name) }
    guard plan.limit == nil else { throw .query("LIMIT cannot be used in a persistent query") }
    return plan
  }

  /// - Throws: if the query's output would feed back into its input.
  func checkForCycle(_ query: RunningQuery) throws(EngineError) {
    var reached: Set<String> = [query.sink.topic]
    var isDone = false
    while !isDone {
      let next = running.filter { other in
        !reached.contains(other.sink.topic) && other.sourceTopics.contains(where: reached.contains)
      }
      isDone = next.isEmpty
      reached.formUnion(next.map(\.sink.topic))
    }
    if let topic = query.sourceTopics.first(where: reached.contains) {
      throw .query(
        "the query would read its own output in an endless loop through the topic '\(topic)'")
    }
  }

  // MARK: - Execution

  /// Runs all persistent queries until none has new input.
  func runUntilIdle() {
    guard !running.isEmpty else { return }
    var isDone = false
    while !isDone {
      isDone = true
      for query in running {
        do throws(EngineError) {
          try schemas.refresh(broker)
          while try query.step(broker) {
            isDone = false
            if broker.environment.budget.interrupt.isSet { return }
          }
          failures[query.id] = nil
        } catch {
          // The query is retried after the next statement.
          failures[query.id] = error
        }
      }
    }
  }

  /// - Throws: if a persistent query reads or writes the topic.
  func checkUnused(_ topic: String, except ending: RunningQuery? = nil) throws(EngineError) {
    guard
      let query = running.first(where: {
        $0 !== ending && ($0.sourceTopics + [$0.sink.topic] + $0.changelogs).contains(topic)
      })
    else { return }
    throw .kafka(
      "TopicInUseException", .conflict, "The query \(query.id) uses the topic '\(topic)'",
      hint: "TERMINATE \(query.id); ends it")
  }

  // MARK: - Definitions

  func add(_ source: QuerySource) { sources[source.name] = source }
  func remove(_ name: String) { (sources[name], indexes[name]) = (nil, nil) }
  func add(_ query: RunningQuery) { running.append(query) }
  func remove(_ query: RunningQuery) { running.removeAll { $0 === query } }

  // MARK: - Schemas

  private func schema(of source: QuerySource) -> String {
    AvroSchema.text(of: source.valueColumns.map { .init(name: $0.name, type: $0.type) })
  }

  /// Returns the source with the registered schema ID that its values are written with.
  func withSchema(_ source: QuerySource) -> QuerySource {
    var source = source
    source.registry = schemas
    if source.format == .avro {
      // An earlier release may have inferred other types for the results of a query.
      if source.queryID != nil, schemas.schemaID(of: schema(of: source), topic: source.topic) == nil
      {
        let members =
          schemas.columns(of: source.topic, named: source.valueColumns.map(\.name)) ?? []
        for (index, column) in source.columns.enumerated() where !column.isKey {
          source.columns[index].type = members.first { $0.name == column.name }?.type ?? column.type
        }
      }
      source.schemaID = schemas.schemaID(of: schema(of: source), topic: source.topic) ?? 0
    }
    return source
  }

  /// Returns the source with its schema ID, registering the schema if necessary.
  func registering(
    _ source: QuerySource, in set: inout ChangeSet
  ) throws(EngineError) -> QuerySource {
    var source = source
    source.registry = schemas
    if source.format == .avro {
      if broker.gateway != nil, broker.topics[SchemaRegistry.topicName] == nil {
        // A cluster creates the registry's topic and retries the statement, whose own topics
        // must not exist by then.
        var first = ChangeSet()
        _ = try schemas.stage(schema(of: source), topic: source.topic, broker, in: &first)
        try broker.commit(first)
      }
      source.schemaID = try schemas.stage(
        schema(of: source), topic: source.topic, broker, in: &set)
    }
    return source
  }
}
