import EngineAPI
import Simulation

/// A range's multiversion data: a sorted map from key and timestamp to bytes.
struct VersionStore {
  /// A nil value is a tombstone.
  private typealias Version = (timestamp: Tick, value: [UInt8]?)

  private struct Row {
    let key: [UInt8]
    /// Oldest first.
    var versions: [Version]

    var isLive: Bool { versions.last?.value != nil }

    func count(upTo timestamp: Tick) -> Int {
      versions.partitionPoint { $0.timestamp <= timestamp }
    }
  }

  private var rows: [Row] = []
  /// The number of keys whose newest version is not a tombstone.
  private(set) var liveCount = 0

  /// - Parameter sorted: they get the timestamp 0, so every snapshot has them.
  init(_ sorted: ArraySlice<RangeRow> = []) {
    rows = sorted.map { Row(key: $0.key, versions: [(0, $0.value)]) }
    liveCount = rows.count
  }

  private init(rows: [Row]) { (self.rows, liveCount) = (rows, rows.count { $0.isLive }) }

  func read(_ span: KeySpan, at timestamp: Tick) -> [RangeRow] {
    rows[span.indexes(in: rows) { $0.key }].compactMap { row in
      let count = row.count(upTo: timestamp)
      return count == 0 ? nil : row.versions[count - 1].value.map { (row.key, $0) }
    }
  }

  /// The live row that follows `skipped` others in a span. Subtracts the rows that it passes.
  func row(after skipped: inout Int, in span: KeySpan, isDescending: Bool) -> RangeRow? {
    let indexes = span.indexes(in: rows) { $0.key }
    for step in 0..<indexes.count {
      let row = rows[isDescending ? indexes.upperBound - 1 - step : indexes.lowerBound + step]
      guard let value = row.versions.last?.value else { continue }
      if skipped == 0 { return (row.key, value) }
      skipped -= 1
    }
    return nil
  }

  /// - Parameter writes: sorted by key.
  mutating func apply(_ writes: [KeyChange], at timestamp: Tick) {
    var added: [(index: Int, row: Row)] = []
    for (key, value) in writes {
      let index = rows.partitionPoint { KeySpan.precedes($0.key, key) }
      if value != nil { liveCount += 1 }
      if index < rows.count, rows[index].key == key {
        assert(rows[index].versions.last?.timestamp ?? 0 < timestamp, "4: timestamps increase")
        if rows[index].isLive { liveCount -= 1 }
        rows[index].versions.append((timestamp, value))
      } else if value != nil {
        added.append((index, Row(key: key, versions: [(timestamp, value)])))
      }
    }
    // One replacement moves the later rows once, however many keys are new.
    guard let first = added.first?.index else { return }
    var (merged, next) = ([Row](), first)
    for (index, row) in added {
      merged += rows[next..<index]
      merged.append(row)
      next = index
    }
    rows.replaceSubrange(first..<next, with: merged)
  }

  /// Removes the versions that no read at or after a timestamp can see.
  mutating func collectGarbage(before horizon: Tick) {
    for index in rows.indices {
      let count = rows[index].count(upTo: horizon)
      guard count > 0 else { continue }
      let isDeleted = rows[index].versions[count - 1].value == nil
      rows[index].versions.removeFirst(isDeleted ? count : count - 1)
    }
    rows.removeAll { $0.versions.isEmpty }
  }

  func versionCount(after timestamp: Tick) -> Int {
    rows.reduce(0) { $0 + $1.versions.count - $1.count(upTo: timestamp) }
  }

  var medianKey: [UInt8]? { liveCount < 2 ? nil : rows.filter { $0.isLive }[liveCount / 2].key }

  /// Removes and returns the keys from `key` on.
  mutating func split(at key: [UInt8]) -> VersionStore {
    let index = rows.partitionPoint { KeySpan.precedes($0.key, key) }
    let upper = VersionStore(rows: Array(rows[index...]))
    (rows, liveCount) = (Array(rows[..<index]), liveCount - upper.liveCount)
    return upper
  }

  func write(to bytes: inout [UInt8]) {
    bytes.append(list: rows) { bytes, row in
      bytes.append(sized: row.key)
      bytes.append(list: row.versions) { bytes, version in
        bytes.append(number: version.timestamp)
        bytes.append(optionalArray: version.value)
      }
    }
  }

  init(from reader: inout RecordReader) throws(RecordError) {
    func version(_ reader: inout RecordReader) throws(RecordError) -> Version {
      (try reader.number(), try reader.optionalArray())
    }
    self.init(
      rows: try reader.list { (reader) throws(RecordError) in
        Row(key: try reader.array(), versions: try reader.list(version))
      })
  }
}
