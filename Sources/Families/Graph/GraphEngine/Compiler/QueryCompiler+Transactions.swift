import EngineAPI

extension QueryCompiler {
  /// Compiles `CALL { … } IN TRANSACTIONS`.
  /// - Parameters:
  ///   - scope: the variables of the incoming rows.
  ///   - returned: the slots that the subquery fills. They are null for the rows of a failed batch.
  func inTransactions(
    _ query: CompiledQuery, _ parts: TransactionBatching, keeping scope: Scope,
    returning returned: [Int], _ status: Int?
  ) throws(EngineError) -> Stage {
    let slots = scope.variables.map(\.slot)
    let rowCount = try rowNumber(parts.rowCount, "OF ... ROWS", "a positive") { $0 > 0 }
    let concurrency = try rowNumber(parts.concurrency, "IN ... CONCURRENT", "a non-zero") {
      $0 != 0
    }
    return { next in
      let run = TransactionBatchRunner(query, parts, slots, returned, status, next.push)
      return Flow(
        push: { (frame) throws(EngineError) in
          if run.rowCountMax == nil {
            _ = try concurrency?(frame)
            run.rowCountMax = try rowCount?(frame) ?? 1000
          }
          return try run.add(frame)
        },
        finish: { (frame) throws(EngineError) in
          _ = try run.finishBatch(frame)
          try next.finish(frame)
        })
    }
  }
}

/// Runs a subquery over batches of rows, and commits each batch.
private final class TransactionBatchRunner {
  private let query: CompiledQuery
  private let parts: TransactionBatching
  private let slots: [Int]
  private let returned: [Int]
  private let status: Int?
  private let next: (Frame) throws(EngineError) -> Bool
  private var pendingRows: RowStore
  private var hasStopped = false
  private var startedCount = 0
  /// The batch size, which is evaluated at the first row.
  var rowCountMax: Int?

  init(
    _ query: CompiledQuery, _ parts: TransactionBatching, _ slots: [Int], _ returned: [Int],
    _ status: Int?, _ next: @escaping (Frame) throws(EngineError) -> Bool
  ) {
    self.query = query
    self.parts = parts
    self.slots = slots
    self.returned = returned
    self.status = status
    self.next = next
    pendingRows = RowStore(slots: slots)
  }

  func add(_ frame: Frame) throws(EngineError) -> Bool {
    try pendingRows.append(frame)
    guard pendingRows.count >= rowCountMax ?? 1 else { return true }
    // Restore the current row afterward, because the upstream stage continues from it.
    let rows = pendingRows
    defer { rows.load(rows.count - 1, into: frame) }
    return try finishBatch(frame)
  }

  /// Runs the subquery for a batch of rows and collects its output.
  private func run(_ rows: RowStore, _ frame: Frame) throws(EngineError) -> RowStore {
    var results = RowStore(slots: slots + returned)
    let returnsRows = query.columns != nil
    for row in 0..<rows.count {
      rows.load(row, into: frame)
      let flow = Flow.through(
        query.stages,
        to: Flow(
          push: { (frame) throws(EngineError) in
            if returnsRows { try results.append(frame) }
            return true
          }, finish: { (_) throws(EngineError) in }))
      _ = try flow.push(frame)
      try flow.finish(frame)
      guard !returnsRows else { continue }
      rows.load(row, into: frame)
      try results.append(frame)
    }
    try frame.context.transaction.commitBatch()
    return results
  }

  func finishBatch(_ frame: Frame) throws(EngineError) -> Bool {
    let rows = pendingRows
    pendingRows = RowStore(slots: slots)
    guard rows.count > 0 else { return true }
    var (results, message): (RowStore?, String?) = (nil, nil)
    let isStarted = !hasStopped
    if isStarted {
      try frame.context.transaction.checkBeforeBatches()
      startedCount += 1
      do throws(EngineError) { results = try run(rows, frame) } catch {
        guard parts.onError != .failQuery, error.category != .interrupted,
          frame.context.transaction.canCommitBatches
        else { throw error }
        frame.context.transaction.rollBack()
        message = error.message
        hasStopped = parts.onError == .skipRemainingBatches
      }
    }
    let report = GraphMap(entries: [
      .init(name: "started", value: .boolean(isStarted)),
      .init(name: "committed", value: .boolean(results != nil)),
      .init(
        name: "transactionId", value: isStarted ? .text("neo4j-transaction-\(startedCount)") : .null
      ),
      .init(name: "errorMessage", value: message.map { .text($0) } ?? .null),
    ])
    for row in 0..<(results?.count ?? rows.count) {
      (results ?? rows).load(row, into: frame)
      if results == nil { for slot in returned { frame.slots[slot] = .null } }
      if let status { frame.slots[status] = .map(report) }
      guard try next(frame) else { return false }
    }
    return true
  }
}

extension GraphTransaction {
  /// Refuses batches that would commit or roll back their caller's writes along with their own.
  fileprivate func checkBeforeBatches() throws(EngineError) {
    guard canCommitBatches, hasChanges else { return }
    throw EngineError(
      "unsupported", .unsupported,
      "CALL { ... } IN TRANSACTIONS after a write clause is not supported",
      hint: "Run the write as a separate query first.")
  }
}
