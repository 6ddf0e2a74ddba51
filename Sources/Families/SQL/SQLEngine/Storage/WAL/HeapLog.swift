/// Writes the WAL records for changes to a heap's row versions.
struct HeapLog {
  let log: TransactionLog
  let transactions: TransactionManager

  @inline(__always)
  private func writer(_ subtransaction: TransactionID) -> LogRecord.Writer {
    LogRecord.Writer(transaction: transactions.topLevelID(of: subtransaction), part: subtransaction)
  }

  func insert(_ row: [SQLValue], at index: Int, of heap: Heap, by subtransaction: TransactionID) {
    log.lastChange = (heap.id, index)
    log.insert(heap: heap.id, index: index, row: row, by: writer(subtransaction))
  }

  func insert(
    _ columns: [ColumnVector], rows: Range<Int>, at first: Int, of heap: Heap,
    by subtransaction: TransactionID
  ) {
    log.lastChange = (heap.id, first + max(rows.count, 1) - 1)
    log.insert(
      heap: heap.id, first: first, columns: columns, rows: rows, by: writer(subtransaction))
  }

  func update(
    _ old: Int, _ before: [SQLValue], to new: Int, _ after: [SQLValue], of heap: Heap,
    by subtransaction: TransactionID
  ) {
    log.lastChange = (heap.id, new)
    log.update(
      heap: heap.id, old: old, new: new, before: before, after: after, by: writer(subtransaction))
  }

  /// Logs the deletion of a row version.
  func end(_ index: Int, of heap: Heap, by subtransaction: TransactionID) {
    log.lastChange = (heap.id, index)
    log.delete(heap: heap.id, index: index, row: heap.row(index), by: writer(subtransaction))
  }

  func vacuum(_ removed: [Range<Int>], of heap: Heap, isDone: Bool) {
    guard isDone || !removed.isEmpty else { return }
    log.vacuum(heap: heap.id, removed: removed, mark: isDone ? heap.vacuumMark : nil)
  }

  func rewrite(_ index: Int, _ row: [SQLValue], of heap: Heap) {
    log.rewrite(heap: heap.id, index: index, before: heap.row(index), after: row)
  }
}
