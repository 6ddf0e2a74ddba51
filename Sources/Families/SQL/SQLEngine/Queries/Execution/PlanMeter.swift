import EngineAPI

/// Collects per-node execution statistics for EXPLAIN ANALYZE, `\view sql.plan` and `\why`.
///
/// Work counted in ``ExecutionContext/work`` while a node runs belongs to that node or its
/// descendants, so each node's share is a difference of that single counter.
final class PlanMeter {
  /// The statistics of one node.
  struct Reading: Sendable, Equatable {
    /// The number of times the node was started.
    var loops = 0
    var rows = 0
    /// The time to the first row and the total time, including descendants.
    var startNanoseconds: Int64 = 0
    var nanoseconds: Int64 = 0
    /// The work done, including descendants.
    var work = WorkCounts()
    /// The accesses to the buffer cache model, including descendants.
    var buffers = BufferUsage()
    /// The peak memory of the node's sort, hash table or groups.
    var memorySizeBytes = 0
    /// The number of buckets in the node's hash table.
    var bucketCount = 0
    /// The candidates of a bitmap heap scan that failed the recheck.
    var failedRecheckCount = 0
    /// The heap blocks that a bitmap heap scan read whole.
    var lossyBlockCount = 0
  }

  /// Unless ``isExact`` is set, only this many loops per node are timed, because reading the clock
  /// can cost more than a loop. Later loops count only rows, and the rest is extrapolated.
  static let measuredLoopsMax = 1000

  /// Accumulates one node's statistics.
  private final class Tally {
    var reading = Reading()
    var measuredLoops = 0
    var sizes: TupleSizes?
    /// Whether a LIMIT can stop the node before its last row.
    var isLimited = false
    /// The current loop of a limited scan.
    var scan: MeteredRows?
  }

  /// By node address. Every further key type slows the startup (docs/internals/performance.md).
  private var tallies: [Int: Tally] = [:]
  private let time: any TimeSource
  /// Set for EXPLAIN ANALYZE: times every loop and disables shortcuts that bypass nodes.
  let isExact: Bool
  /// The tally of the node that is currently running.
  private var current: Tally?
  /// The time spent on tuple sizes, which is charged to no node.
  private(set) var overheadNanoseconds: Int64 = 0

  /// The number of rows that each round has added to a recursive CTE, by the CTE's name.
  var rounds: [String: [Int]] = [:]

  init(_ time: any TimeSource, isExact: Bool = false) {
    self.time = time
    self.isExact = isExact
  }

  private var now: Int64 { Int64(clamping: time.monotonicNanoseconds) - overheadNanoseconds }

  /// Records the sizes of a node's rows, for ``WorkMemory``.
  func watch(_ node: PlanNode, _ sizes: TupleSizes) { tally(of: node).sizes = sizes }

  func sizes(of node: PlanNode) -> TupleSizes? {
    tallies[Int(bitPattern: ObjectIdentifier(node))]?.sizes
  }

  func reading(of node: PlanNode) -> Reading {
    guard let tally = tallies[Int(bitPattern: ObjectIdentifier(node))] else { return Reading() }
    var reading = tally.reading
    if tally.measuredLoops > 0, tally.measuredLoops < reading.loops {
      let factor = Double(reading.loops) / Double(tally.measuredLoops)
      reading.nanoseconds = Int64(Double(reading.nanoseconds) * factor)
      reading.startNanoseconds = Int64(Double(reading.startNanoseconds) * factor)
      reading.work = reading.work.scaled(by: factor)
    }
    return reading
  }

  /// Records work that was done on a node's behalf without running the node.
  func add(
    _ node: PlanNode, loops: Int = 0, rows: Int = 0, work: WorkCounts = WorkCounts(),
    buffers: BufferUsage = BufferUsage()
  ) {
    let tally = tally(of: node)
    tally.reading.buffers = tally.reading.buffers + buffers
    tally.reading.work = tally.reading.work + work
    tally.reading.loops += loops
    tally.reading.rows += rows
  }

  /// Records the memory usage of the running node.
  func record(memorySizeBytes: Int, bucketCount: Int = 0) {
    guard let current else { return }
    current.reading.memorySizeBytes = max(current.reading.memorySizeBytes, memorySizeBytes)
    current.reading.bucketCount = max(current.reading.bucketCount, bucketCount)
  }

  /// Adds to the counts of the running bitmap heap scan.
  func record(failedRecheckCount: Int = 0, lossyBlockCount: Int = 0) {
    current?.reading.failedRecheckCount += failedRecheckCount
    current?.reading.lossyBlockCount += lossyBlockCount
  }

  /// The nodes that read all of their input before they return a row.
  private static let blockingNodes = [
    "Sort", "Hash", "Aggregate", "HashAggregate", "Bitmap Heap Scan", "Modify",
  ]

  /// For EXPLAIN ANALYZE, makes the input of a LIMIT return one row at a time, so that each node
  /// counts only the rows that its parent consumes.
  func limit(_ node: PlanNode) {
    guard isExact, !exchange(&tally(of: node).isLimited, with: true),
      !Self.blockingNodes.contains(node.detail.name)
    else { return }
    for input in node.inputs { limit(input) }
  }

  /// The running node's rows, if it is a scan below a LIMIT.
  var limitedScan: MeteredRows? { current?.scan }

  func measuring(
    _ node: PlanNode, _ context: ExecutionContext,
    _ begin: () throws(EngineError) -> BatchStream
  ) throws(EngineError) -> BatchStream {
    let tally = tally(of: node)
    tally.reading.loops += 1
    guard isExact || tally.reading.loops <= Self.measuredLoopsMax else {
      let stream = try begin()
      return BatchStream { () throws(EngineError) in
        let batch = try stream.next()
        tally.reading.rows += batch?.count ?? 0
        return batch
      }
    }
    tally.measuredLoops += 1
    let before = tally.reading.nanoseconds
    let rows = tally.isLimited ? MeteredRows(context, isScan: node.scanned != nil) : nil
    if node.scanned != nil { tally.scan = rows }
    let batches = try span(tally, context, begin)
    let stream = rows?.stream(of: batches) ?? batches
    var isFirst = true
    tally.sizes?.beginLoop()
    return BatchStream { () throws(EngineError) in
      let batch = try self.span(tally, context) { () throws(EngineError) in try stream.next() }
      tally.reading.rows += batch?.count ?? 0
      if isFirst { tally.reading.startNanoseconds += tally.reading.nanoseconds - before }
      isFirst = false
      if let sizes = tally.sizes, let batch {
        let start = self.now
        sizes.add(batch)
        self.overheadNanoseconds += self.now - start
      }
      return batch
    }
  }

  func measure(
    _ node: PlanNode, _ operation: any RowOperator, _ context: ExecutionContext,
    to take: RowConsumer
  ) throws(EngineError) {
    let tally = tally(of: node)
    tally.reading.loops += 1
    let (isTimed, before) = (tally.reading.loops <= Self.measuredLoopsMax, tally.reading)
    let outer = current
    current = tally
    defer { current = outer }
    if isTimed { tally.measuredLoops += 1 }
    // The parent handles each row within this call, and that is not the node's work.
    var start = isTimed ? mark(context) : nil
    defer { if let start { charge(tally, since: start, context) } }
    try operation.push(context) { (row) throws(EngineError) in
      if let start { charge(tally, since: start, context) }
      defer { if isTimed { start = mark(context) } }
      if tally.reading.rows == before.rows {
        tally.reading.startNanoseconds += tally.reading.nanoseconds - before.nanoseconds
      }
      tally.reading.rows += 1
      return try take(row)
    }
  }

  private typealias Mark = (time: Int64, work: WorkCounts, buffers: BufferUsage)

  private func mark(_ context: ExecutionContext) -> Mark {
    (now, context.work, context.session.bufferUsage)
  }

  private func charge(_ tally: Tally, since start: Mark, _ context: ExecutionContext) {
    let end = mark(context)
    tally.reading.buffers = tally.reading.buffers + (end.buffers - start.buffers)
    tally.reading.nanoseconds += end.time - start.time
    tally.reading.work = tally.reading.work + (end.work - start.work)
  }

  private func tally(of node: PlanNode) -> Tally {
    let key = Int(bitPattern: ObjectIdentifier(node))
    if let known = tallies[key] { return known }
    let fresh = Tally()
    tallies[key] = fresh
    return fresh
  }

  /// Runs `work` and charges its time and work counts to `tally`.
  private func span<Result>(
    _ tally: Tally, _ context: ExecutionContext,
    _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let outer = current
    current = tally
    let start = mark(context)
    defer {
      current = outer
      charge(tally, since: start, context)
    }
    return try work()
  }
}
