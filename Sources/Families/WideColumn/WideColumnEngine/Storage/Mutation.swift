/// An atomic set of changes to one or more tables.
package struct Mutation: Equatable, Sendable {
  package enum Change: Equatable, Sendable {
    /// A cell or a cell tombstone, in its storage encoding.
    case put(key: [UInt8], cell: [UInt8])
    /// A range tombstone, which deletes the cells in the range with this timestamp or an older one.
    case delete(KeyRange, timestamp: Int64, atMilliseconds: Int64)

    var sizeBytes: Int {
      switch self {
      case .put(let key, let cell): key.count + cell.count
      case .delete(let range, _, _): range.lower.count + range.upper.count
      }
    }
  }

  /// The changes to one table.
  package struct Part: Equatable, Sendable {
    package var table: UInt32
    package var changes: [Change]
  }

  /// The changes per table, in the order in which the tables were first modified.
  package private(set) var parts: [Part] = []

  init() {}

  init(_ changes: [Change], in table: UInt32) {
    parts = [Part(table: table, changes: changes)]
    sizeBytes = changes.reduce(0) { $0 + $1.sizeBytes }
  }

  var isEmpty: Bool { parts.allSatisfy(\.changes.isEmpty) }

  /// The total size of the keys and cells.
  private(set) var sizeBytes = 0

  /// Whether any change has a key longer than `size` bytes.
  func hasKey(longerThan size: Int) -> Bool {
    parts.contains { part in
      part.changes.contains { change in
        switch change {
        case .put(let key, _): key.count > size
        case .delete(let range, _, _): range.lower.count > size
        }
      }
    }
  }

  mutating func add(_ change: Change, to table: UInt32) {
    sizeBytes += change.sizeBytes
    if let index = parts.firstIndex(where: { $0.table == table }) {
      parts[index].changes.append(change)
    } else {
      parts.append(Part(table: table, changes: [change]))
    }
  }

  /// Adds a change, or overwrites an earlier one of the same table.
  /// - Returns: its index among the table's changes.
  mutating func add(_ change: Change, to table: UInt32, replacing index: Int?) -> Int {
    let part = parts.firstIndex { $0.table == table } ?? parts.count
    guard let index else {
      add(change, to: table)
      return parts[part].changes.count - 1
    }
    sizeBytes += change.sizeBytes - parts[part].changes[index].sizeBytes
    parts[part].changes[index] = change
    return index
  }

  mutating func put(_ key: [UInt8], _ cell: [UInt8], in table: UInt32) {
    add(.put(key: key, cell: cell), to: table)
  }

  mutating func append(_ other: Mutation) {
    for part in other.parts { for change in part.changes { add(change, to: part.table) } }
  }
}
