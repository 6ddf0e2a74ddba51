import EngineAPI

/// The columns and conditions of a table scan, independent of the access method.
final class TableReading {
  let table: ScannedTable
  /// The columns to read: the output columns first, then those that only the conditions reference.
  let outputs: [TableScan.Output]
  let keptCount: Int
  let conditions: [BoundExpression]

  let relationID: ObjectID
  let heapID: ObjectID

  init(
    table: ScannedTable, outputs: [TableScan.Output], keptCount: Int, conditions: [BoundExpression]
  ) {
    (self.table, self.outputs, self.keptCount) = (table, outputs, keptCount)
    (self.conditions, relationID, heapID) = (conditions, table.relation.id, table.relation.heap)
  }

  var columns: [ColumnID] { outputs[..<keptCount].map(\.id) }

  func reader(_ heap: Heap, onlyKept: Bool = false) -> HeapReader {
    HeapReader(heap, onlyKept ? Array(outputs[..<keptCount]) : outputs, relationID, oid: table.oid)
  }

  func value(ofOutput index: Int, _ version: Int, in heap: Heap) -> SQLValue {
    let attribute = outputs[index].attribute
    guard attribute < 0 else { return heap.value(version, attribute) }
    return heap.systemValue(attribute, of: version, in: relationID, oid: table.oid)
  }

  /// Passes on the row versions that satisfy a filter.
  /// - Returns: whether `take` wants more.
  func push(
    _ versions: [Int], of heap: Heap, _ filter: RowFilter, _ context: ExecutionContext,
    to take: RowConsumer
  ) throws(EngineError) -> Bool {
    var row = [SQLValue](repeating: .null, count: outputs.count)
    for (position, version) in versions.enumerated() {
      try context.checkInterrupt(atRow: position)
      for index in row.indices { row[index] = value(ofOutput: index, version, in: heap) }
      guard try filter.condition?.evaluator.isTrue(row, context) != false else {
        context.work.filtered += 1
        continue
      }
      heap.recorder?.noteReads([version], in: heap)
      guard try take(keptCount == row.count ? row : Array(row[..<keptCount])) else { return false }
    }
    return true
  }
}
