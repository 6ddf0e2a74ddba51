import EngineAPI

/// A columnar batch of matched rows. Each column holds the node or relationship IDs of one
/// variable.
///
///            a      r      b
///          ┌ 4      0      7
///     rows │ 4      3      9
///          └ 5      8      7
///
/// An unused variable has no column. A batch without columns only counts rows.
final class MatchBatch {
  static let rowCountMax = 1024

  struct Column: Equatable {
    /// The variable's slot in a frame.
    var slot: Int
    var isNode: Bool
  }

  let columns: [Column]
  private var numbers: UnsafeMutablePointer<UInt32>
  var count = 0
  /// The batch capacity. It starts small and grows, so that a query that needs few rows does little
  /// work.
  private(set) var limit = 16

  init(_ columns: [Column]) {
    self.columns = columns
    numbers = .allocate(capacity: max(1, columns.count * limit))
  }

  deinit { numbers.deallocate() }

  @inline(__always)
  var isFull: Bool { count >= limit }

  /// Empties the batch, and grows its capacity up to `rowCountMax`.
  func clear() {
    count = 0
    guard limit < Self.rowCountMax else { return }
    limit *= 4
    numbers.deallocate()
    numbers = .allocate(capacity: max(1, columns.count * limit))
  }

  @inline(__always)
  subscript(column: Int) -> UnsafeMutablePointer<UInt32> {
    numbers + column * limit
  }

  func index(of slot: Int) -> Int? { columns.firstIndex { $0.slot == slot } }

  func load(_ row: Int, into frame: Frame) {
    for (index, column) in columns.enumerated() {
      let number = self[index][row]
      frame.slots[column.slot] =
        column.isNode
        ? .node(NodeID(number: number)) : .relationship(RelationshipID(number: number))
    }
  }

  /// Compacts the batch to the given rows.
  /// - Parameter rows: row indexes in ascending order.
  func keep(_ rows: UnsafeBufferPointer<UInt16>) {
    if rows.count < count {
      for index in columns.indices {
        let column = self[index]
        for (outputRow, row) in rows.enumerated() { column[outputRow] = column[Int(row)] }
      }
    }
    count = rows.count
  }
}

/// A consumer of row batches.
protocol BatchTarget: AnyObject {
  /// Consumes a batch, which it may modify.
  /// - Returns: false if no more rows are needed.
  func take(_ batch: MatchBatch, _ frame: Frame) throws(EngineError) -> Bool
  /// Passes on any buffered rows, because the input for this frame has ended.
  func flush(_ frame: Frame) throws(EngineError) -> Bool
}

/// Buffers a step's output rows, and passes them to the next step in batches.
final class BatchOutput {
  let batch: MatchBatch
  private let target: any BatchTarget
  /// The columns that are copied from the input batch.
  private let kept: [(from: Int, to: Int)]

  init(_ columns: [MatchBatch.Column], from input: [MatchBatch.Column], to target: any BatchTarget)
  {
    batch = MatchBatch(columns)
    self.target = target
    kept = input.enumerated().compactMap { index, column in
      columns.firstIndex(of: column).map { (index, $0) }
    }
  }

  /// Appends a row, copying the kept columns from an input row.
  /// - Returns: the index of the new row.
  @inline(__always)
  func add(_ row: Int, of input: MatchBatch) -> Int {
    let outputRow = batch.count
    for column in kept { batch[column.to][outputRow] = input[column.from][row] }
    batch.count = outputRow + 1
    return outputRow
  }

  /// Copies the kept columns of one input row to all output rows from `first` onward.
  func fillKept(from first: Int, with row: Int, of input: MatchBatch) {
    let end = batch.count
    guard first < end else { return }
    for column in kept {
      let value = input[column.from][row]
      let target = batch[column.to]
      for outputRow in first..<end { target[outputRow] = value }
    }
  }

  func passOn(_ frame: Frame) throws(EngineError) -> Bool {
    guard batch.count > 0 else { return true }
    try frame.context.poll()
    let wantsMore = try target.take(batch, frame)
    batch.clear()
    return wantsMore
  }

  func flush(_ frame: Frame) throws(EngineError) -> Bool {
    guard try passOn(frame) else { return false }
    return try target.flush(frame)
  }
}

/// A reference to a row's node or relationship, or to one of its properties.
struct BatchPart {
  var slot: Int
  /// The property key; nil for the entity itself.
  var key: UInt32?

  /// The corresponding column of a batch; nil if the batch has no column for the slot.
  func column(in batch: MatchBatch) -> BatchColumn? {
    batch.index(of: slot).map {
      BatchColumn(numbers: batch[$0], isNode: batch.columns[$0].isNode, key: key)
    }
  }
}

struct BatchColumn {
  var numbers: UnsafeMutablePointer<UInt32>
  var isNode: Bool
  var key: UInt32?

  /// The value in a row. A boxed value is borrowed from the store, not retained.
  @inline(__always)
  func value(at row: Int, _ store: GraphStore) -> StoredValue {
    let number = numbers[row]
    guard let key else { return isNode ? .node(number) : .relationship(number) }
    let lists = isNode ? store.nodeProperties : store.relationshipProperties
    return lists[Int(number)].find(key)?.pointee ?? .null
  }
}
