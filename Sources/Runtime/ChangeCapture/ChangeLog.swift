import EngineAPI

/// A record of a ``ChangeLog``. Its change is nil if another producer wrote it.
package typealias ChangeRecord = (offset: Int, change: Change?)

/// The durable, ordered log that carries one table's changes from the source to the targets.
package protocol ChangeLog: Sendable {
  /// A record; its change is nil if another producer wrote it.
  typealias Record = (offset: Int, change: Change?)

  var family: String { get }
  var name: String { get }
  /// The family and the table that the changes come from, separated by a space.
  var source: String { get }
  /// Creates the log, or reuses an existing one for the same table.
  /// - Returns: the newest change; nil if the log is empty.
  /// - Throws: `conflict` if the name is in use for something else.
  func open(_ databases: any Databases) throws(EngineError) -> Change?
  func append(_ change: Change, _ databases: any Databases) throws(EngineError)
  /// Reads up to ``batchCount`` records. An offset of -1 means the last record.
  func records(from offset: Int, _ databases: any Databases) throws(EngineError) -> [ChangeRecord]
}

extension ChangeLog {
  /// How many records are read at once.
  package static var batchCount: Int { 100 }

  package func newest(_ databases: any Databases) throws(EngineError) -> ChangeRecord? {
    try records(from: -1, databases).last
  }

  /// Expands a truncation into one deletion for each row that the topic has delivered and not
  /// deleted since the previous truncation. Rows that other writers put in a target are unaffected.
  func deletions(for truncation: Change, at offset: Int, _ databases: any Databases)
    throws(EngineError) -> [Change]
  {
    try rows(before: offset, databases).rows.map { row in
      var change = row
      (change.number, change.operation, change.row) = (truncation.number, .delete, nil)
      return change
    }
  }

  /// The last change of each row that exists at an offset, and the newest change of any kind.
  func rows(before offset: Int, _ databases: any Databases) throws(EngineError)
    -> (rows: [Change], newest: Change?)
  {
    var (rows, seen, end) = ([Change](), Set<[UInt8]>(), offset)
    var newest: Change?
    while end > 0 {
      let start = max(0, end - Self.batchCount)
      for record in try records(from: start, databases).reversed() where record.offset < end {
        guard let change = record.change else { continue }
        newest = newest ?? change
        if change.operation == .truncate { return (rows, newest) }
        guard seen.insert(Array(change.name.utf8)).inserted, change.row != nil else { continue }
        rows.append(change)
      }
      end = start
    }
    return (rows, newest)
  }
}
