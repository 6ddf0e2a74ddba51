import EngineAPI

/// Merges the results of several shards into one.
extension Outcome {
  /// Returns the outcome with all of its rows read into memory.
  package func materialized() throws(EngineError) -> Outcome {
    guard case .rows(let source) = self else { return self }
    var batch = RowBatch(columnCount: source.columns.count)
    while let next = try source.nextBatch() { batch.append(next) }
    let list = RowList(columns: source.columns, batch: batch, tag: source.tag)
    list.notices = source.notices
    return .rows(list)
  }

  package func addingNotices(_ more: [Notice]) -> Outcome {
    guard !more.isEmpty else { return self }
    switch self {
    case .tag(let tag, let notices): return .tag(tag, notices: notices + more)
    case .rows(let source as RowList):
      source.notices += more
      return self
    default: return self
    }
  }
}

extension RowBatch {
  package mutating func append(_ other: RowBatch) {
    for row in 0..<other.rowCount {
      if columnCount == 0 { appendEmptyRow() }
      for column in 0..<columnCount {
        append(other.cell(row: row, column: column).map { Array($0) })
      }
    }
  }
}
