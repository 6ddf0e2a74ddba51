import EngineAPI

/// A scan that gives way to one row while that row is looked at again, see ``RowRecheck``.
struct PinnedScan: PlanOperator {
  let scan: PlanNode
  /// The column that names versions.
  let column: ColumnID
  let reading: TableReading
  /// All conditions, those that an index has seen to as well.
  let filter: RowFilter

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard !context.notes.pins.isEmpty, let pin = context.notes.pins[column] else {
      return try scan.open(context)
    }
    guard let version = pin.flatMap({ RowAddress.version($0, in: reading.relationID) }),
      let heap = context.session.heap(of: reading.relationID),
      let batch = try filter.apply(reading.reader(heap).batch(of: [version]), context)
    else { return .empty }
    return .over(batch)
  }
}
