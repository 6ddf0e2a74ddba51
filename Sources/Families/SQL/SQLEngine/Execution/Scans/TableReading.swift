/// The columns and conditions of a table scan, independent of the access method.
struct TableReading {
  let table: ScannedTable
  /// The columns to read: the output columns first, then those that only the conditions reference.
  let outputs: [TableScan.Output]
  let keptCount: Int
  let conditions: [BoundExpression]

  var relationID: ObjectID { table.relation.id }
  var columns: [ColumnID] { outputs[..<keptCount].map(\.id) }

  func reader(_ heap: Heap) -> HeapReader { HeapReader(heap, outputs, relationID, oid: table.oid) }
}
