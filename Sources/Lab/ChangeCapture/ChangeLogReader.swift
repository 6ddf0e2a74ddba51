import EngineAPI

/// Reads a ``ChangeLog`` that does not grow meanwhile, for several targets in turn. Targets are
/// usually at the same offset, so it keeps the last batch and the offset at which the log ends.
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
