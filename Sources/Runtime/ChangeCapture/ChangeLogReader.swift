import EngineAPI

/// Reads a ``ChangeLog`` for several targets in turn; the log must not grow meanwhile. Targets are
/// usually at the same offset, so the last batch and the end offset are cached.
struct ChangeLogReader {
  private let log: any ChangeLog
  private var last: (offset: Int, records: [ChangeRecord])?
  private var endOffset: Int?

  init(_ log: any ChangeLog) { self.log = log }

  mutating func records(from offset: Int, _ databases: any Databases) throws(EngineError)
    -> [ChangeRecord]
  {
    if offset == endOffset { return [] }
    if let last, last.offset == offset { return last.records }
    let records = try log.records(from: offset, databases)
    if records.isEmpty { endOffset = offset } else { last = (offset, records) }
    return records
  }
}
