import DateTime
import EngineAPI
import UnicodeText

/// One-time queries, and statements that list or describe definitions.
extension QueryRunner {
  /// Runs a one-time query over all existing records.
  func select(_ select: QuerySelect) throws(EngineError) -> Outcome {
    let plan = try QueryPlan(select) { (name) throws(EngineError) in try source(name) }
    try plan.check()
    let pipeline = QueryPipeline(plan, budget: engine.environment.budget)
    pipeline.setTaskCount(try broker.topic(plan.source.topic).partitions.count)
    var indexed = try (select.emitsChanges ? nil : indexedRecords(for: plan))?[...]
    var reader = SourceReader()
    for (index, source) in plan.sources.enumerated() where indexed == nil {
      for log in try broker.topic(source.topic).partitions {
        reader.add(
          log, input: index, isFirst: index > 0 && source.isTable, from: log.startOffset)
      }
    }
    var table = NewestRows()
    var batch = RowBatch(columnCount: plan.outputs.count)
    let limit = select.limit ?? Int.max
    while batch.rowCount < limit,
      let item = try indexed == nil ? reader.next() : indexed?.popFirst()
    {
      for row in try pipeline.process(item.message, partition: item.partition, input: item.input) {
        if plan.isTable, !select.emitsChanges {
          table.add(row)
        } else if let values = row.values, !row.hasNullValue, batch.rowCount < limit {
          Self.add(values, plan.outputs, to: &batch)
        }
      }
    }
    for values in table.sorted.prefix(limit) { Self.add(values, plan.outputs, to: &batch) }
    let columns = plan.outputs.map { output in
      Column(output.name, type: output.type.name, kind: output.type.isNumber ? .number : .text)
    }
    let list = RowList(columns: columns, batch: batch)
    let topics = plan.sources.map(\.topic)
    list.notices = running.filter { topics.contains($0.sink.topic) }.flatMap(\.warnings)
      .map { Notice($0) }
    return .rows(list)
  }

  private static func add(
    _ values: [QueryValue], _ outputs: [QueryPlan.Output], to batch: inout RowBatch
  ) {
    for (value, output) in zip(values, outputs) {
      if output.type == .timestamp, let time = value.integerValue, time.magnitude < 1 << 55 {
        batch.append(InstantText.text(ofMilliseconds: time))
      } else {
        batch.append(value.plainText)
      }
    }
  }

  /// Materializes a table: keeps the newest row of each key.
  private struct NewestRows {
    private struct Key: Hashable, Comparable {
      var text: ExactText
      var window: QueryKey.Span

      static func < (a: Key, b: Key) -> Bool { (a.text, a.window) < (b.text, b.window) }
    }

    private var rows: [Key: [QueryValue]] = [:]

    mutating func add(_ row: QueryPipeline.Row) {
      let text = (row.keys + row.sourceKeys).map { $0.plainText.map { "=" + $0 } ?? "" }.joined(
        separator: "\u{0}")
      rows[Key(text: ExactText(text), window: row.window ?? .init(start: 0, end: 0))] = row.values
    }

    var sorted: [[QueryValue]] { rows.sorted { $0.key < $1.key }.map(\.value) }
  }

  func records(of name: String, isFromBeginning: Bool, limit: Int?) throws(EngineError) -> Outcome {
    let topic = try broker.topic(name)
    for log in topic.partitions { _ = try log.readableEnd() }
    let stretches = topic.partitions.compactMap { log -> RecordFeed.PartitionRange? in
      let start = isFromBeginning ? log.startOffset : log.highWatermark
      return start < log.highWatermark
        ? RecordFeed.PartitionRange(log: log, offset: start, end: log.highWatermark) : nil
    }
    let feed = RecordFeed(
      stretches, isCommittedOnly: false, countMax: limit ?? Int.max, recorder: broker.itemRecorder)
    let notices: [Notice] =
      isFromBeginning
      ? [] : ["PRINT does not wait for new records; use PRINT \(name) FROM BEGINNING;"]
    // ksqlDB guesses the formats from the bytes. A source over the topic knows them.
    let source = sources.values.filter { $0.topic == name }.min { $0.name < $1.name }
    return .rows(
      LineRows(feed, notices: notices) { [schemas] polled in
        let message = polled.message
        func text(_ bytes: [UInt8]?, _ number: KafkaNumber?, _ window: QuerySource.Window? = nil)
          -> String
        {
          guard let bytes else { return "<null>" }
          let head = QueryKey.withoutWindow(bytes, window)
          if let digits = number?.value(of: head)?.plainText {
            return digits + String(decoding: bytes[head.count...], as: UTF8.self)
          }
          return schemas.json(of: bytes)?.serialized() ?? String(decoding: bytes, as: UTF8.self)
        }
        return Array(
          ("rowtime: \(InstantText.text(ofMilliseconds: message.timestamp)), key: "
            + "\(text(message.key, source?.keyNumber, source?.window)), value: "
            + "\(text(message.value, source?.valueNumber)), partition: "
            + "\(polled.partition.partition)").utf8)
      })
  }

  // MARK: - SHOW, DESCRIBE and EXPLAIN

  func show(_ what: String) throws(EngineError) -> Outcome {
    switch what {
    case "STREAMS", "TABLES":
      let found = sources.values.filter { $0.isTable == (what == "TABLES") }
        .sorted { $0.name < $1.name }
      return .records(
        found.map { source in
          [
            "name": .text(source.name), "topic": .text(source.topic),
            "format": .text(source.format.rawValue), "windowed": .boolean(source.isWindowed),
          ]
        })
    case "QUERIES":
      return .records(
        running.map { query in
          var record: Record = [
            "id": .text(query.id),
            "state": .text(
              failures[query.id] != nil ? "ERROR" : query.isPaused ? "PAUSED" : "RUNNING"),
            "writes": .text(query.sink.topic), "records": .number(query.processedCount),
            "unreadable": .number(query.pipeline.errorCount), "statement": .text(query.statement),
          ]
          if !query.warnings.isEmpty {
            record.fields.append(
              Value.Field("warning", .text(query.warnings.joined(separator: " "))))
          }
          return record
        })
    case "TOPICS": return .records(broker.sortedTopics.map { ["topic": .text($0.name)] })
    case "PROPERTIES", "VARIABLES", "FUNCTIONS", "TYPES", "CONNECTORS":
      guard what == "FUNCTIONS" else {
        throw .kafka("UnsupportedOperationException", .unsupported, "SHOW \(what) is not supported")
      }
      let functions = QueryFunction.all.values.sorted { $0.name < $1.name }
      return .records(
        functions.map { ["function": .text($0.name), "gives": .text($0.summary)] }
          + Aggregate.names.sorted().map {
            ["function": .text($0), "gives": "an aggregate over the records of a group"]
          })
    default:
      throw .query("cannot show \(what)", hint: "STREAMS, TABLES, QUERIES, TOPICS")
    }
  }

  func describe(_ name: String) throws(EngineError) -> Outcome {
    let source = try source(name)
    return .records(
      source.columns.map { column in
        [
          "field": .text(column.name),
          "type": .text(
            column.type.name + (column.isKey ? source.isTable ? " (primary key)" : " (key)" : "")),
        ]
      })
  }

  func describeFunction(_ name: String) throws(EngineError) -> Outcome {
    guard let function = QueryFunction.all[name] else {
      throw .query(
        "Can't find any functions with the name '\(name)'",
        hint: NearestName.hint(name, among: QueryFunction.all.keys.sorted()))
    }
    return .records([
      [
        "function": .text(function.name), "gives": .text(function.summary),
        "least": .number(function.arguments.lowerBound),
        "most": .number(function.arguments.upperBound),
      ]
    ])
  }

  func explain(_ id: String) throws(EngineError) -> Outcome {
    guard let query = running.first(where: { $0.id.uppercased() == id.uppercased() }) else {
      throw .query("Unknown queryId: \(id)", hint: "SHOW QUERIES;")
    }
    var steps = ["read \(query.plan.source.name) (topic \(query.plan.source.topic))"]
    for join in query.plan.joins {
      steps.append("join the \(join.source.kind.lowercased()) \(join.source.name)")
    }
    if broker.topics[query.joinChangelog] != nil {
      steps[steps.count - 1] += "; state stored in \(query.joinChangelog)"
    }
    if query.plan.condition != nil { steps.append("keep what WHERE says") }
    if let grouping = query.plan.grouping {
      steps.append(
        "put together: \(grouping.aggregates.map(\.name).joined(separator: ", "))"
          + (grouping.window == nil ? "" : ", by window") + "; state stored in \(query.changelog)")
    }
    steps.append("write \(query.sink.name) (topic \(query.sink.topic))")
    steps += query.warnings.map { "warning: " + $0 }
    return .plan(.tree(FigureTree(query.id, children: steps.map { FigureTree($0) })))
  }
}
