/// What a scan of a table reads and tests, whichever way it goes.
struct TableReading {
  let table: ScannedTable
  /// What is read: first what is put out, then what only the conditions name.
  let outputs: [TableScan.Output]
  let keptCount: Int
  let conditions: [BoundExpression]

  var relationID: ObjectID { table.relation.id }
  var columns: [ColumnID] { outputs[..<keptCount].map(\.id) }

  func reader(_ heap: Heap) -> HeapReader { HeapReader(heap, outputs, relationID, oid: table.oid) }
}
