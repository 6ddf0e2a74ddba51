import EngineAPI

/// Prepares statements for drivers by computing their bind marker and result column metadata.
extension WideColumnSession {
  /// - Returns: the result metadata ID, and the part of a Prepared RESULT that follows the IDs.
  func prepare(
    _ statement: CQLStatement, _ context: StatementContext, _ request: CQLRequest
  ) throws(EngineError) -> Outcome {
    let parsed = try statement.parsed.get()
    lastTrace = .other(context.summary)
    var outline = StatementOutline()
    switch parsed.statement {
    case .select(let select):
      let table = try engine.schema.table(select.table, context)
      let (collector, context) = Self.collectingMarkers(context, table)
      let plan = try SelectPlan(select, table: table, context: context)
      outline = StatementOutline(
        markers: collector.markersByIndex, keyMarkers: parsed.statement.keyMarkers(of: table),
        columns: plan.selection.outputs, table: table)
    case .batch(let batch):
      for modification in batch.modifications {
        outline.markers.merge(try markers(of: modification, context)) { $1 }
      }
      if let term = batch.attributes.timestamp, let table = outline.markers.first?.value.table {
        let (collector, context) = Self.collectingMarkers(context, table)
        _ = try WriteTime.timestamp(term, context)
        outline.markers.merge(collector.markersByIndex) { $1 }
      }
    default:
      guard let modification = parsed.statement.modification else { break }
      let table = try engine.schema.table(modification.table, context)
      outline.markers = try markers(of: modification, context)
      outline.keyMarkers = parsed.statement.keyMarkers(of: table)
    }
    let columns = outline.table.map {
      ColumnSpecifications(outline.columns, of: $0, version: request.version)
    }
    return .reply(
      .array([
        .bulk((columns ?? ColumnSpecifications([], version: request.version)).id),
        .bulk(outline.body(parsed.markers.count, columns, version: request.version)),
      ]))
  }

  private static func collectingMarkers(
    _ context: StatementContext, _ table: TableSchema
  ) -> (MarkerCollector, StatementContext) {
    let collector = MarkerCollector(table)
    var context = context
    context.evaluation.markers = .preparing(collector)
    return (collector, context)
  }

  private func markers(
    of modification: Modification, _ context: StatementContext
  ) throws(EngineError) -> [Int: MarkerCollector.MarkerInfo] {
    let table = try engine.schema.table(modification.table, context)
    let (collector, context) = Self.collectingMarkers(context, table)
    let plan = try engine.planner.plan(modification, context: context)
    // Planning does not evaluate TIMESTAMP and TTL, so evaluate them here to record their markers.
    _ = try WriteTime(plan.attributes, table: table, timestamp: 0, context: context)
    return collector.markersByIndex
  }
}

/// The metadata of a prepared statement.
private struct StatementOutline {
  var markers: [Int: MarkerCollector.MarkerInfo] = [:]
  var keyMarkers: [Int] = []
  var columns: [SelectionPlan.Output] = []
  /// The table of the result columns; nil if the statement returns no rows.
  var table: TableSchema?

  /// - Parameter columns: nil if the statement returns no rows.
  func body(
    _ markerCount: Int, _ columns: ColumnSpecifications?, version: UInt8
  ) -> [UInt8] {
    let specifications = ColumnSpecifications(
      (0..<markerCount).map { index in
        let note = markers[index]
        return ColumnSpecifications.Column(
          keyspace: note?.table.keyspace ?? "", table: note?.table.name ?? "",
          name: note?.name ?? "", type: note?.type ?? .blob)
      }, version: version)
    var body: [UInt8] = []
    body.append(bigEndian: specifications.flags)
    body.append(bigEndian: UInt32(markerCount))
    if version >= 4 {
      body.append(bigEndian: UInt32(keyMarkers.count))
      for marker in keyMarkers { body.append(bigEndian: UInt16(truncatingIfNeeded: marker)) }
    }
    body += specifications.bytes
    body.append(bigEndian: columns?.flags ?? ColumnSpecifications.Flags.noMetadata)
    body.append(bigEndian: UInt32(columns?.count ?? 0))
    return body + (columns?.bytes ?? [])
  }
}
