import EngineAPI

/// One execution of a join: the right side is read whole, the left batch by batch. What it puts out
/// at once is bounded, however many partners a row has.
///
/// The rows of the right side are put together by their keys; the three methods differ in how a row
/// of the left finds its own: in a hash table, by walking along two sorted inputs, or not at all.
///
/// A hash table is read from the smaller side. Where that is the left one and the kind of the join
/// does not let it be the other, its keys are collected first, and rows of the right side without
/// one of them are not kept.
///
/// Memory: the right side's columns, and for a hash join a number for each of its rows and a slot
/// or two for each different key; for a merge join the bytes of each different key.
final class JoinRun {
  enum Matching { case hash, merge, loop }

  private let join: BatchJoin
  private let kind: JoinNode.Kind
  private let matching: Matching
  private let shape: JoinShape
  private let context: ExecutionContext
  private let output: JoinOutput
  private var table: KeyTable
  private var walk: KeyWalk
  /// Rows of the right side, those of one key together; key `n` has those from `starts[n]` on.
  private var rows: [Int] = []
  private var starts: [Int] = []
  private var right = Batch.empty(columnCount: 0)
  /// Rows of the right side that found a partner, for RIGHT and FULL.
  private var isMatched: [Bool] = []
  /// Bytes of a row of the right side, on average.
  private var rightWidthBytes = 0
  private var progress: Progress?

  /// A batch of the left side, and how far its rows have been put beside their partners.
  private struct Progress {
    let batch: Batch
    /// Of the rows' keys; −1 without a partner, nil if everything is one.
    let numbers: [Int]?
    /// Pairs that are tested at once.
    let pairCountMax: Int
    var pairs: JoinOutput.Pairs
    var row = 0
    /// Partners of the row that have had their turn.
    var partnerCount = 0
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
    walk = KeyWalk(types: join.types)
  }

  private var keepsRightAlone: Bool { kind == .right || kind == .full }

  func open() throws(EngineError) -> BatchStream {
    let early = join.readsLeftFirst ? try readSmallSides() : nil
    if !join.readsLeftFirst {
      right = try join.right.open(context).collect(
        columnCount: join.right.outputs.count, context.budget)
    }
    rightWidthBytes = right.sizeBytes / max(1, right.count)
    if keepsRightAlone { isMatched = Array(repeating: false, count: right.count) }
    try build()
    if right.count == 0, kind == .inner || kind == .semi || kind == .right {
      return .empty
    }
    let left: BatchStream
    if let early { left = early } else { left = try open(join.left, wanting: table) }
    var isLeftDone = false
    var isDone = false
    return BatchStream { () throws(EngineError) in
      while !isLeftDone {
        if let result = try self.goOn(), result.count > 0 { return result }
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

  /// The side that is read second, which may leave out what the other has no key of.
  private func open(_ side: PlanNode, wanting keys: KeyTable) throws(EngineError) -> BatchStream {
    if let groups = join.groups {
      context.notes.wantedGroups[groups.aggregate] = GroupKeyFilter(
        table: keys, places: groups.places)
    }
    defer { if let groups = join.groups { context.notes.wantedGroups[groups.aggregate] = nil } }
    return try context.open(side, join.sources, wanting: keys.columns)
  }

  /// Reads the left side, and of the right one what has a key of it.
  /// - Returns: the left side.
  private func readSmallSides() throws(EngineError) -> BatchStream {
    let left = try join.left.open(context).collect(
      columnCount: join.left.outputs.count, context.budget)
    var columns: [ColumnVector] = []
    for key in join.leftKeys { columns.append(try key.evaluate(left, context)) }
    var wanted = KeyTable(types: join.types)
    _ = try wanted.insert(columns, count: left.count, context.budget)
    wanted.prepareForSearches()
    let rows = try open(join.right, wanting: wanted)
    var parts: [Batch] = []
    while let batch = try rows.next() {
      try context.budget.check()
      columns.removeAll(keepingCapacity: true)
      for key in join.rightKeys { columns.append(try key.evaluate(batch, context)) }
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
    var columns: [ColumnVector] = []
    for key in join.rightKeys { columns.append(try key.evaluate(right, context)) }
    // A key with a NULL equals nothing, not even itself.
    var kept = Array(0..<right.count)
    if columns.contains(where: { $0.hasNulls || $0.isMixed }) {
      kept = kept.filter { row in !columns.contains { $0.isNull(at: row) } }
      if kept.count < right.count { columns = columns.map { $0.gathering(kept) } }
    }
    if matching == .merge {
      starts = walk.collect(columns, count: kept.count)
      rows = kept
      return
    }
    let numbers = try table.insert(columns, count: kept.count, context.budget)
    table.prepareForSearches()
    context.meter?.note(
      memorySizeBytes: table.sizeBytes + right.sizeBytes, bucketCount: table.bucketCount)
    if table.count == kept.count {
      // Every row has a key of its own, and the keys have the rows' order.
      starts = Array(0...kept.count)
      rows = kept
      return
    }
    var starts = [Int](repeating: 0, count: table.count + 1)
    for number in numbers { starts[number + 1] += 1 }
    for number in 0..<table.count { starts[number + 1] += starts[number] }
    self.starts = starts
    var rows = [Int](repeating: 0, count: kept.count)
    for place in numbers.indices {
      if place & 0xF_FFFF == 0xF_FFFF { try context.checkInterrupt() }
      let number = numbers[place]
      rows[starts[number]] = kept[place]
      starts[number] += 1
    }
    self.rows = rows
  }

  /// The numbers of the keys of the left's rows; −1 without a partner.
  private func numbers(_ batch: Batch) throws(EngineError) -> [Int]? {
    guard matching != .loop else { return nil }
    var columns: [ColumnVector] = []
    for key in join.leftKeys { columns.append(try key.evaluate(batch, context)) }
    return matching == .merge
      ? walk.find(columns, count: batch.count) : table.find(columns, count: batch.count)
  }

  /// Takes up a batch of the left side.
  /// - Returns: the rows that it puts out, if they are known by now.
  private func begin(_ batch: Batch) throws(EngineError) -> Batch? {
    let numbers = try numbers(batch)
    if let numbers, output.residual == nil, output.isHalf {
      let wanted = kind == .semi
      let rows = SelectionVector.rows(below: numbers.count) { (numbers[$0] >= 0) == wanted }
      return output.half(batch, rows)
    }
    let widthBytes = rightWidthBytes + batch.sizeBytes / max(1, batch.count)
    var progress = Progress(
      batch: batch, numbers: numbers, pairCountMax: JoinOutput.pairCountMax(ofBytes: widthBytes),
      pairs: JoinOutput.Pairs(batch.count))
    if let numbers, collect(numbers, &progress.pairs, countMax: progress.pairCountMax) {
      progress.row = batch.count
    }
    self.progress = progress
    return nil
  }

  /// Puts all rows of a batch beside their partners.
  /// - Returns: false if those are more than are tested at once; then nothing has happened.
  private func collect(_ numbers: [Int], _ pairs: inout JoinOutput.Pairs, countMax: Int) -> Bool {
    let met = SelectionVector.rows(below: numbers.count) { numbers[$0] >= 0 }
    let rows = rows
    if starts.count == rows.count + 1, met.count <= countMax {
      // Each key has one row. Unless rows with NULL were left out, its number is that row's.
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
            for place in starts[numbers[row]]..<starts[numbers[row] + 1] {
              (lefts[rightCount], rights[rightCount]) = (row, rows[place])
              rightCount &+= 1
            }
          }
        }
        leftCount = count
      }
      return true
    }
  }

  /// The next rows of the batch that has been taken up; nil if there is none.
  private func goOn() throws(EngineError) -> Batch? {
    guard var progress else { return nil }
    self.progress = nil
    while progress.row < progress.batch.count {
      let partners = partners(of: progress)
      let start = partners.lowerBound + progress.partnerCount
      let room = progress.pairCountMax - progress.pairs.lefts.count
      let end = min(partners.upperBound, start + room)
      for place in start..<end {
        progress.pairs.lefts.append(progress.row)
        progress.pairs.rights.append(rows[place])
      }
      if end < partners.upperBound {
        progress.partnerCount += end - start
      } else {
        progress.row += 1
        progress.partnerCount = 0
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

  /// Where the partners of the row are that has its turn. A half join needs no more than one.
  private func partners(of progress: Progress) -> Range<Int> {
    if output.isHalf, progress.partnerCount > 0, progress.pairs.hasPartner[progress.row] {
      return 0..<progress.partnerCount
    }
    guard let number = progress.numbers?[progress.row] else { return 0..<rows.count }
    return number < 0 ? 0..<0 : starts[number]..<starts[number + 1]
  }

  private func flush(_ batch: Batch, _ pairs: inout JoinOutput.Pairs) throws(EngineError) {
    try output.flush(batch, &pairs) { rows in
      shape.rightPlaces.map { right.columns[$0].gathering(rows) }
    } found: { rows in
      if keepsRightAlone { for row in rows { isMatched[row] = true } }
    }
  }

  /// Rows of the right side without a partner.
  private func unmatched() -> Batch? {
    guard keepsRightAlone else { return nil }
    let alone = isMatched.indices.filter { !isMatched[$0] }
    guard !alone.isEmpty else { return nil }
    let nulls = shape.leftPlaces.map { _ in ColumnVector(nullCount: alone.count) }
    let all = nulls + shape.rightPlaces.map { right.columns[$0].gathering(alone) }
    return Batch(columns: shape.outputPlaces.map { all[$0] }, count: alone.count)
  }
}
