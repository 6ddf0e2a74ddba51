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

  /// Concatenates the rows of the outcomes and adds up their row counts.
  package static func joined(_ outcomes: [Outcome]) -> Outcome {
    var (tags, notices, lists) = ([String](), [Notice](), [RowList]())
    for outcome in outcomes {
      for notice in outcome.notices where !notices.contains(notice) { notices.append(notice) }
      switch outcome {
      case .tag(let tag, _): tags.append(tag)
      case .rows(let source):
        if let tag = source.tag { tags.append(tag) }
        if let list = source as? RowList { lists.append(list) }
      default: break
      }
    }
    let tag = sum(tags)
    guard let first = lists.first else { return .tag(tag, notices: notices) }
    var batch = RowBatch(columnCount: first.columns.count)
    for list in lists {
      do throws(EngineError) {
        while let next = try list.nextBatch() { batch.append(next) }
      } catch {}
    }
    let all = RowList(columns: first.columns, batch: batch, tag: tag)
    all.notices = notices
    return .rows(all)
  }

  /// Adds up command tags: `UPDATE 2` and `UPDATE 3` give `UPDATE 5`.
  private static func sum(_ tags: [String]) -> String {
    guard let first = tags.first else { return "" }
    let counts = tags.compactMap { $0.split(separator: " ").last.flatMap { Int($0) } }
    guard counts.count == tags.count, let blank = first.lastIndex(of: " ") else { return first }
    return first[...blank] + "\(counts.reduce(0, +))"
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
