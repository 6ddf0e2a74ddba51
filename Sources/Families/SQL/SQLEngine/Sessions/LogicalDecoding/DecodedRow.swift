import EngineAPI

/// A row before and after a change.
struct DecodedRow {
  enum Operation: String { case insert, update, delete }

  var operation: Operation
  /// The old row by attribute. For an UPDATE, columns that are not in the WAL record are nil.
  var old: [SQLValue?] = []
  var new: [SQLValue?]?

  func changesKey(of table: TableOutline) -> Bool {
    table.reportsOldRows
      || table.key.contains { index in
        guard let before = old[index], let after = new?[index] else { return false }
        return LogRecord.ComparableValue(before) != LogRecord.ComparableValue(after)
      }
  }

  /// The columns whose values an UPDATE has left in the TOAST table. PostgreSQL's WAL has only
  /// their pointers, so its output plugins cannot report them.
  func unchangedToastColumns(_ layout: TupleLayout) -> [Int] {
    layout.tuple(of: old.map { $0 ?? .null }).toasted.filter(\.isExternal).map(\.attribute).filter {
      guard let before = old[$0], let after = new?[$0] else { return false }
      return LogRecord.ComparableValue(before) == LogRecord.ComparableValue(after)
    }
  }

  static func all(of change: LogRecord.RowChange, _ table: TableOutline) throws(EngineError)
    -> [DecodedRow]
  {
    do throws(RecordError) {
      switch change {
      case .insert(_, _, let rows):
        let (values, columnCount) = (try rows.values(), rows.columnCount)
        return (0..<rows.count).map { row in
          DecodedRow(
            operation: .insert, new: Array(values[row * columnCount..<(row + 1) * columnCount]))
        }
      case .update(_, _, _, let columnCount, let changes):
        let count = max(columnCount, table.columns.count)
        var old = [SQLValue?](repeating: nil, count: count)
        var new = old
        for change in changes {
          old[change.attribute] = change.before.value
          new[change.attribute] = change.after.value
        }
        return [DecodedRow(operation: .update, old: old, new: new)]
      case .delete(_, _, let bytes):
        return [DecodedRow(operation: .delete, old: try Recovery.row(bytes))]
      }
    } catch {
      throw EngineError("damaged", .corruption, "a row in the log can't be read: \(error.reason)")
    }
  }
}
