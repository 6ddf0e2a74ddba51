import EngineAPI

/// Rows of a pattern by column: the numbers of what its variables stand for.
///
///            a      r      b
///          ┌ 4      0      7
///     rows │ 4      3      9
///          └ 5      8      7
///
/// A variable that nothing asks for has no column. Without any, rows are only counted.
final class MatchBatch {
  static let rowCountMax = 1024

  struct Column: Equatable {
    /// Its place in a frame.
    var slot: Int
    var isNode: Bool
  }

  let columns: [Column]
  private var numbers: UnsafeMutablePointer<UInt32>
  var count = 0
  /// A query that wants few rows makes few: the first batches are small.
  private(set) var limit = 16

  init(_ columns: [Column]) {
    self.columns = columns
    numbers = .allocate(capacity: max(1, columns.count * limit))
  }

  deinit { numbers.deallocate() }

  @inline(__always)
  var isFull: Bool { count >= limit }

  /// Makes room for the next rows.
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

  /// Keeps some rows only.
  /// - Parameter rows: their numbers, rising.
  func keep(_ rows: UnsafeBufferPointer<UInt16>) {
    if rows.count < count {
      for index in columns.indices {
        let column = self[index]
        for (place, row) in rows.enumerated() { column[place] = column[Int(row)] }
      }
    }
    count = rows.count
  }
}

/// What takes rows by batches.
protocol BatchTarget: AnyObject {
  /// Takes rows; it may change the batch.
  /// - Returns: false if no more are wanted.
  func take(_ batch: MatchBatch, _ frame: Frame) throws(EngineError) -> Bool
  /// Nothing more comes for this frame: rows that wait go on.
  func flush(_ frame: Frame) throws(EngineError) -> Bool
}

/// The rows that a step makes of those that it gets, on their way to the next step.
final class BatchOutput {
  let batch: MatchBatch
  private let target: any BatchTarget
  /// Columns that are taken over.
  private let kept: [(from: Int, to: Int)]

  init(_ columns: [MatchBatch.Column], from input: [MatchBatch.Column], to target: any BatchTarget)
  {
    batch = MatchBatch(columns)
    self.target = target
    kept = input.enumerated().compactMap { index, column in
      columns.firstIndex(of: column).map { (index, $0) }
    }
  }

  /// Begins a row with what a row before has.
  /// - Returns: its number.
  @inline(__always)
  func add(_ row: Int, of input: MatchBatch) -> Int {
    let place = batch.count
    for column in kept { batch[column.to][place] = input[column.from][row] }
    batch.count = place + 1
    return place
  }

  /// Gives all rows from one on what a row before has.
  func fillKept(from first: Int, with row: Int, of input: MatchBatch) {
    let end = batch.count
    guard first < end else { return }
    for column in kept {
      let value = input[column.from][row]
      let target = batch[column.to]
      for place in first..<end { target[place] = value }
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

/// A node or a relationship of a row, or a property of it.
struct BatchPart {
  var slot: Int
  /// Nil for the entity itself.
  var key: UInt32?

  /// Where a batch has it; nil if it does not.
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

  /// The value in a row; a box in it stays the graph's.
  @inline(__always)
  func value(at row: Int, _ store: GraphStore) -> StoredValue {
    let number = numbers[row]
    guard let key else { return isNode ? .node(number) : .relationship(number) }
    let lists = isNode ? store.nodeProperties : store.relationshipProperties
    return lists[Int(number)].find(key)?.pointee ?? .null
  }
}
