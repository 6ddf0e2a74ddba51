import EngineAPI

/// One execution of a join. The right input is read in full, and the left input batch by batch.
/// Output batches are bounded in size regardless of how many matches a row has.
///
/// The right rows are grouped by key. The three join methods differ in how a left row finds its
/// group: by a hash table lookup, by merging two sorted inputs, or by pairing with every row.
///
/// The hash table is built from the smaller input. If that is the left one and the join type does
/// not allow swapping the inputs, the left keys are collected first and right rows that match none
/// of them are dropped.
///
/// Memory: the right input's columns, plus one integer per row and one or two slots per distinct
/// key for a hash join, or the bytes of each distinct key for a merge join.
final class JoinRun {
  enum Matching { case hash, merge, loop }

  private let join: BatchJoin
  private let kind: JoinNode.Kind
  private let matching: Matching
  private let shape: JoinShape
  private let context: ExecutionContext
  private let output: JoinOutput
  private var table: KeyTable
  private var mergeCursor: MergeJoinCursor
  /// Right row indexes, grouped by key. The rows of key `n` begin at `starts[n]`.
  private var rows: [Int] = []
  private var starts: [Int] = []
  private var right = Batch.empty(columnCount: 0)
  /// Whether each right row has matched, for RIGHT and FULL joins.
  private var isMatched: [Bool] = []
  /// The average size of a right row, in bytes.
  private var rightWidthBytes = 0
  private var progress: Progress?

  /// The current left batch and the position reached in joining it.
  private struct Progress {
    let batch: Batch
    /// The key number of each row, or −1 if it has no match. Nil for a nested loop, which has no
    /// keys.
    let keyNumbers: [Int]?
    /// The maximum number of row pairs tested at once.
    let pairCountMax: Int
    var pairs: JoinOutput.Pairs
    var row = 0
    /// The number of the current row's candidate matches processed so far.
    var matchCount = 0
  }

  init(_ join: BatchJoin, _ context: ExecutionContext) {
    self.join = join
    self.context = context
    kind = join.kind
    matching = join.matching
    shape = join.shape
    output = JoinOutput(
      kind: join.kind, residual: join.residual, shape: join.shape, context: context)
    table = KeyTable(types: join.types)
    mergeCursor = MergeJoinCursor(types: join.types)
  }

  private var emitsUnmatchedRight: Bool { kind == .right || kind == .full }

  func open() throws(EngineError) -> BatchStream {
    let early = join.readsLeftFirst ? try readLeftThenFilteredRight() : nil
    if !join.readsLeftFirst { right = try join.right.collect(context, inBatches: true) }
    rightWidthBytes = right.sizeBytes / max(1, right.count)
    if emitsUnmatchedRight { isMatched = Array(repeating: false, count: right.count) }
    try build()
    if right.count == 0, kind == .inner || kind == .semi || kind == .right {
      return .empty
    }
    let left: BatchStream
    if let early { left = early } else { left = try open(join.left, filteringBy: table) }
    var isLeftDone = false
    var isDone = false
    return BatchStream { () throws(EngineError) in
      while !isLeftDone {
        if let result = try self.resume(), result.count > 0 { return result }
        guard let batch = try left.next() else {
          isLeftDone = true
          break
        }
        try self.context.checkInterrupt()
        if let result = try self.begin(batch), result.count > 0 { return result }
      }
      guard !isDone else { return nil }
      isDone = true
      return self.unmatched()
    }
  }

  /// Opens the input that is read second, allowing it to skip rows whose key is not in `keys`.
  private func open(_ side: PlanNode, filteringBy keys: KeyTable) throws(EngineError) -> BatchStream
  {
    if let groups = join.groups {
      context.operatorState.groupKeyFilters[groups.aggregate] = GroupKeyFilter(
        table: keys, keyPositions: groups.keyPositions)
    }
    defer {
      if let groups = join.groups { context.operatorState.groupKeyFilters[groups.aggregate] = nil }
    }
    return try context.open(side, join.sources, filteringBy: keys.columns)
  }

  /// Reads the left input, then only the right rows that match one of its keys.
  /// - Returns: a stream of the buffered left rows.
  private func readLeftThenFilteredRight() throws(EngineError) -> BatchStream {
    let left = try join.left.collect(context, inBatches: true)
    var columns = try join.leftKeys.evaluate(left, context)
    var wanted = KeyTable(types: join.types)
    _ = try wanted.insert(columns, count: left.count, context.budget)
    wanted.prepareForSearches()
    let rows = try open(join.right, filteringBy: wanted)
    var parts: [Batch] = []
    while let batch = try rows.next() {
      try context.budget.check()
      columns = try join.rightKeys.evaluate(batch, context)
      let kept = wanted.rows(in: columns, count: batch.count)
      if !kept.isEmpty {
        parts.append(kept.count == batch.count ? batch : batch.gathering(kept))
      }
    }
    right =
      try Batch(joining: &parts, context.budget)
      ?? .empty(columnCount: join.right.outputs.count)
    return .over(left)
  }

  private func build() throws(EngineError) {
    guard matching != .loop else {
      rows = Array(0..<right.count)
      return
    }
    var columns = try join.rightKeys.evaluate(right, context)
    // A key that contains NULL matches nothing, not even itself.
    var kept = Array(0..<right.count)
    if columns.contains(where: { $0.hasNulls || $0.isMixed }) {
      kept = kept.filter { row in !columns.contains { $0.isNull(at: row) } }
      if kept.count < right.count { columns = columns.map { $0.gathering(kept) } }
    }
    if matching == .merge {
      starts = mergeCursor.collect(columns, count: kept.count)
      rows = kept
      return
    }
    let numbers = try table.insert(columns, count: kept.count, context.budget)
    table.prepareForSearches()
    context.meter?.record(
      memorySizeBytes: table.sizeBytes + right.sizeBytes, bucketCount: table.bucketCount)
    if table.count == kept.count {
      // All keys are unique, so the key numbers follow the row order.
      starts = Array(0...kept.count)
      rows = kept
      return
    }
    var starts = [Int](repeating: 0, count: table.count + 1)
    for number in numbers { starts[number + 1] += 1 }
    for number in 0..<table.count { starts[number + 1] += starts[number] }
    self.starts = starts
    var rows = [Int](repeating: 0, count: kept.count)
    for index in numbers.indices {
      if index & 0xF_FFFF == 0xF_FFFF { try context.checkInterrupt() }
      let number = numbers[index]
      rows[starts[number]] = kept[index]
      starts[number] += 1
    }
    self.rows = rows
  }

  /// Looks up the key number of each left row, or −1 if it has no match. Nil for a nested loop.
  private func keyNumbers(_ batch: Batch) throws(EngineError) -> [Int]? {
    guard matching != .loop else { return nil }
    let columns = try join.leftKeys.evaluate(batch, context)
    return matching == .merge
      ? mergeCursor.find(columns, count: batch.count) : table.find(columns, count: batch.count)
  }

  /// Starts joining a left batch.
  /// - Returns: the batch's output rows, if they are available immediately.
  private func begin(_ batch: Batch) throws(EngineError) -> Batch? {
    let numbers = try keyNumbers(batch)
    if let numbers, output.residual == nil, output.isSemiOrAnti {
      let wanted = kind == .semi
      let rows = SelectionVector.rows(below: numbers.count) { (numbers[$0] >= 0) == wanted }
      return output.projectLeft(batch, rows)
    }
    let widthBytes = rightWidthBytes + batch.sizeBytes / max(1, batch.count)
    var progress = Progress(
      batch: batch, keyNumbers: numbers, pairCountMax: JoinOutput.pairCountMax(ofBytes: widthBytes),
      pairs: JoinOutput.Pairs(batch.count))
    if let numbers, collect(numbers, &progress.pairs, countMax: progress.pairCountMax) {
      progress.row = batch.count
    }
    self.progress = progress
    return nil
  }

  /// Pairs every row of a batch with its candidate matches.
  /// - Returns: false, leaving `pairs` unchanged, if there would be more than `countMax` pairs.
  private func collect(_ numbers: [Int], _ pairs: inout JoinOutput.Pairs, countMax: Int) -> Bool {
    let met = SelectionVector.rows(below: numbers.count) { numbers[$0] >= 0 }
    let rows = rows
    if starts.count == rows.count + 1, met.count <= countMax {
      // Keys are unique. Unless rows with NULL keys were dropped, a key's number is its row index.
      let isInOrder = matching == .hash && rows.count == right.count
      pairs.rights = isInOrder ? met.mapped { numbers[$0] } : met.mapped { rows[numbers[$0]] }
      pairs.lefts = met
      return true
    }
    return starts.withUnsafeBufferPointer { starts in
      var count = 0
      for row in met { count += starts[numbers[row] + 1] - starts[numbers[row]] }
      guard count <= countMax else { return false }
      pairs.lefts = [Int](uninitializedCapacity: count) { lefts, leftCount in
        pairs.rights = [Int](uninitializedCapacity: count) { rights, rightCount in
          for row in met {
            for index in starts[numbers[row]]..<starts[numbers[row] + 1] {
              (lefts[rightCount], rights[rightCount]) = (row, rows[index])
              rightCount &+= 1
            }
          }
        }
        leftCount = count
      }
      return true
    }
  }

  /// Returns the next output rows for the current left batch, or nil if no batch is in progress.
  private func resume() throws(EngineError) -> Batch? {
    guard var progress else { return nil }
    self.progress = nil
    while progress.row < progress.batch.count {
      let partners = candidates(of: progress)
      let start = partners.lowerBound + progress.matchCount
      let room = progress.pairCountMax - progress.pairs.lefts.count
      let end = min(partners.upperBound, start + room)
      for index in start..<end {
        progress.pairs.lefts.append(progress.row)
        progress.pairs.rights.append(rows[index])
      }
      if end < partners.upperBound {
        progress.matchCount += end - start
      } else {
        progress.row += 1
        progress.matchCount = 0
      }
      guard progress.pairs.lefts.count >= progress.pairCountMax else { continue }
      try flush(progress.batch, &progress.pairs)
      try context.checkInterrupt()
      if let result = progress.pairs.takeResult() {
        self.progress = progress
        return result
      }
    }
    try flush(progress.batch, &progress.pairs)
    return output.finish(progress.batch, progress.pairs)
  }

  /// The range in `rows` of the current row's candidate matches. A semi or anti join stops at the
  /// first match.
  private func candidates(of progress: Progress) -> Range<Int> {
    if output.isSemiOrAnti, progress.matchCount > 0, progress.pairs.hasMatch[progress.row] {
      return 0..<progress.matchCount
    }
    guard let number = progress.keyNumbers?[progress.row] else { return 0..<rows.count }
    return number < 0 ? 0..<0 : starts[number]..<starts[number + 1]
  }

  private func flush(_ batch: Batch, _ pairs: inout JoinOutput.Pairs) throws(EngineError) {
    try output.flush(batch, &pairs) { rows in
      shape.rightIndexes.map { right.columns[$0].gathering(rows) }
    } found: { rows in
      if emitsUnmatchedRight { for row in rows { isMatched[row] = true } }
    }
  }

  /// Returns the unmatched right rows, NULL-extended, for RIGHT and FULL joins.
  private func unmatched() -> Batch? {
    guard emitsUnmatchedRight else { return nil }
    let alone = isMatched.indices.filter { !isMatched[$0] }
    guard !alone.isEmpty else { return nil }
    let nulls = shape.leftIndexes.map { _ in ColumnVector(nullCount: alone.count) }
    let all = nulls + shape.rightIndexes.map { right.columns[$0].gathering(alone) }
    return Batch(columns: shape.outputIndexes.map { all[$0] }, count: alone.count)
  }
}
