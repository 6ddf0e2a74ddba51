/// A bounded part of one table's storage on one node, for `\view write`.
package struct NodeStorage: Equatable, Sendable {
  package struct Row: Equatable, Sendable {
    let key: String
    /// Such as `qty=3`.
    let cells: String
    let token: Int64
    /// Whether newer writes on this node hide all of its values.
    let isOverwritten: Bool
    /// Whether it has a cell of the write that the view follows.
    let hasWrite: Bool
    /// Whether it has only tombstones.
    package var isDeletion = false

    package init(key: String, cells: String, token: Int64, isOverwritten: Bool, hasWrite: Bool) {
      self.key = key
      self.cells = cells
      self.token = token
      self.isOverwritten = isOverwritten
      self.hasWrite = hasWrite
    }
  }

  /// A record of the commit log.
  package struct Record: Equatable, Sendable {
    let lsn: UInt64
    let row: Row
    let isSynced: Bool
    /// Whether an SSTable has the write, so that recovery skips the record.
    let isReleased: Bool

    package init(lsn: UInt64, row: Row, isSynced: Bool, isReleased: Bool) {
      self.lsn = lsn
      self.row = row
      self.isSynced = isSynced
      self.isReleased = isReleased
    }
  }

  package struct SSTable: Equatable, Sendable {
    let number: UInt64
    let cellCount: Int
    /// Sorted by token; empty for a large file.
    let rows: [Row]

    package init(number: UInt64, cellCount: Int, rows: [Row]) {
      self.number = number
      self.cellCount = cellCount
      self.rows = rows
    }
  }

  /// A flush, which has no inputs, or a compaction.
  package struct Merge: Equatable, Sendable {
    let inputs: [UInt64]
    let output: UInt64
    /// Whether a full memtable, and no command, has caused the flush.
    let wasFull: Bool

    package init(inputs: [UInt64], output: UInt64, wasFull: Bool) {
      self.inputs = inputs
      self.output = output
      self.wasFull = wasFull
    }
  }

  /// The newest ones, in the order of their arrival.
  let records: [Record]
  /// The rows around the write, sorted by token.
  let memtable: [Row]
  let memtablePercent: Int
  /// The newest ones first.
  let sstables: [SSTable]
  let sstableCount: Int
  /// Both are nil if only its size limits the memtable.
  package var memtableRowCount: Int?
  package var memtableRowCountMax: Int?
  package var lastMerge: Merge?

  package init(
    records: [Record], memtable: [Row], memtablePercent: Int, sstables: [SSTable], sstableCount: Int
  ) {
    self.records = records
    self.memtable = memtable
    self.memtablePercent = memtablePercent
    self.sstables = sstables
    self.sstableCount = sstableCount
  }
}
