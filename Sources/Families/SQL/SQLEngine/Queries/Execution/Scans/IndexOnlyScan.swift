import EngineAPI

/// Reads all output columns from the index, and visits the heap only to check visibility.
///
/// An entry keeps no second copy of a value that its encoded key cannot restore, such as that of an
/// INCLUDE column. It shares the value with its row version, and reading it counts as no heap
/// access.
struct IndexOnlyScan: RowOperator {
  private let probe: IndexProbe
  private let reading: TableReading
  /// The conditions that the index does not evaluate.
  private let filter: RowFilter
  /// The index key position of each output column.
  private let keyPositions: [Int]
  private let types: [SQLType]
  /// Whether all output columns can be decoded from the key.
  private let isDecodable: Bool

  init(_ probe: IndexProbe, _ path: IndexPath, _ reading: TableReading, _ filter: RowFilter) {
    self.probe = probe
    self.filter = filter
    self.reading = reading
    keyPositions = reading.outputs.map { output in
      path.index.keys.firstIndex { $0.attribute == output.attribute } ?? 0
    }
    types = keyPositions.map { path.index.keys[$0].bound.type }
    let keys = path.index.keys
    isDecodable =
      keys.allSatisfy { KeyDecoding.canDecode($0.storedType.comparedAs) }
      && reading.outputs.allSatisfy { output in keys.contains { $0.attribute == output.attribute } }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let heap = try context.session.database.heap(reading.heapID)
    let index = try context.session.database.tree(probe.storage)
    let run = try IndexScanRun(probe, heap, context)
    return BatchStream { () throws(EngineError) in
      while let entries = try run.nextEntries() {
        let batch =
          isDecodable
          ? batch(of: entries, index.order) : reading.reader(heap).batch(of: entries.map(\.version))
        let result = try filter.apply(batch, of: entries.map(\.version), in: heap, context)
        if let result { return result }
      }
      return nil
    }
  }

  private func batch(of entries: [TreeKey], _ order: KeyOrder) -> Batch {
    var cells = [[SQLValue]](repeating: [], count: keyPositions.count)
    if !keyPositions.isEmpty {
      for entry in entries {
        let values = KeyDecoding.values(of: entry, order)
        for (column, keyPosition) in keyPositions.enumerated() {
          cells[column].append(values[keyPosition])
        }
      }
    }
    return Batch(
      columns: zip(cells, types).map { ColumnVector($0, type: $1) }, count: entries.count)
  }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    let heap = try context.session.database.heap(reading.heapID)
    let run = try IndexScanRun(probe, heap, context)
    while let entries = try run.nextEntries(),
      try reading.push(entries.map(\.version), of: heap, filter, context, to: take)
    {}
  }
}
