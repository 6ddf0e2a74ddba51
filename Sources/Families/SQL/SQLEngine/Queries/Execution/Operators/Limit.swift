import EngineAPI
import SQLSyntax

/// Applies OFFSET and LIMIT, reading no more input than needed.
struct Limit: RowOperator {
  let input: PlanNode
  let limit: CompiledLimit
  /// Whether the rows come straight from an index scan, which can then read only as many.
  private let readsIndex: Bool

  init(input: PlanNode, limit: CompiledLimit) {
    (self.input, self.limit) = (input, limit)
    var source = input
    while source.projection != nil, let below = source.inputs.first { source = below }
    readsIndex = source.isIndexScan
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var (skip, left) = try limit.offsetAndLimit(context)
    // A sort or an aggregate does its work when it is opened.
    guard left != 0 else { return BatchStream { nil } }
    if let left, readsIndex { context.wantedRowCount = skip + left }
    defer { context.wantedRowCount = nil }
    if left != nil { context.meter?.limit(input) }
    let stream = try input.open(context)
    return BatchStream { () throws(EngineError) in
      while left != 0, let batch = try stream.next() {
        let start = min(skip, batch.count)
        skip -= start
        let end = min(batch.count, start + (left ?? batch.count))
        guard end > start else { continue }
        if let before = left { left = before - (end - start) }
        return batch.slice(start..<end)
      }
      return nil
    }
  }

  var canPush: Bool { input.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    var (skip, left) = try limit.offsetAndLimit(context)
    guard left != 0 else { return }
    if let left, readsIndex { context.wantedRowCount = skip + left }
    defer { context.wantedRowCount = nil }
    try input.push(context) { (row) throws(EngineError) in
      skip -= 1
      guard skip < 0 else { return true }
      left? -= 1
      return try take(row) && left != 0
    }
  }
}

/// The compiled OFFSET and LIMIT expressions.
struct CompiledLimit {
  private let count: (any Evaluator)?
  private let offset: (any Evaluator)?

  init(_ node: LimitNode, _ planner: Planner) throws(EngineError) {
    let compiler = ExpressionCompiler([], planner)
    count = try compiler.compile(ifAny: node.count)
    offset = try compiler.compile(ifAny: node.offset)
  }

  /// Returns the number of rows to skip and the number to return after them (nil for no limit).
  func offsetAndLimit(_ context: ExecutionContext) throws(EngineError) -> (
    skipped: Int, wanted: Int?
  ) {
    let skipped = try Self.rowCount(offset, context) {
      .sql(.invalidRowCountInResultOffsetClause, "OFFSET must not be negative")
    }
    let wanted = try Self.rowCount(count, context) {
      .sql(.invalidRowCountInLimitClause, "LIMIT must not be negative")
    }
    return (skipped ?? 0, wanted)
  }

  private static func rowCount(
    _ evaluator: (any Evaluator)?, _ context: ExecutionContext, isNegative: () -> EngineError
  ) throws(EngineError) -> Int? {
    guard let evaluator, case .int(let value) = try evaluator.value([], context) else { return nil }
    guard value >= 0 else { throw isNegative() }
    return Int(min(value, Int64(Int32.max)))
  }
}
