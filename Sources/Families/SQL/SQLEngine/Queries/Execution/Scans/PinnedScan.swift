import EngineAPI

/// A scan that returns only one pinned row while that row is being rechecked; see ``RowRecheck``.
struct PinnedScan: RowOperator {
  let scan: PlanNode
  /// The column that holds the row version number.
  let column: ColumnID
  let reading: TableReading
  /// All scan conditions, including those that an index would evaluate.
  let filter: RowFilter

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let pin = context.pinnedVersions[column] else { return try scan.open(context) }
    guard let version = pin.flatMap({ RowAddress.version($0, in: reading.relationID) }),
      case let heap = try context.session.database.heap(reading.heapID),
      let batch = try filter.apply(reading.reader(heap).batch(of: [version]), context)
    else { return .empty }
    return .over(batch)
  }

  var canPush: Bool { scan.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    try context.pinnedVersions.isEmpty ? scan.push(context, to: take) : open(context).push(to: take)
  }
}
