import EngineAPI

/// One run of `apoc.periodic.iterate`: its configuration and its counts.
///
/// **Source:** APOC's documentation, "apoc.periodic.iterate".
struct BatchIteration {
  private enum Mode: String, CaseIterable {
    /// The action runs once per batch, and sees the columns of each row as variables.
    case batch = "BATCH"
    /// It runs once per row, and sees the columns as parameters and variables.
    case single = "SINGLE"
    /// It runs once per batch, and unwinds `$_batch` itself.
    case batchSingle = "BATCH_SINGLE"
  }

  static let columns: [GraphProcedure.Column] = [
    ("batches", .integer), ("total", .integer), ("timeTaken", .integer),
    ("committedOperations", .integer), ("failedOperations", .integer),
    ("failedBatches", .integer), ("retries", .integer), ("errorMessages", .map), ("batch", .map),
    ("operations", .map), ("wasTerminated", .boolean),
  ]

  private let mode: Mode
  private let batchSize: Int
  private let retryCountMax: Int
  private let parameters: GraphMap
  private var batches = (total: 0, failed: 0)
  private var rows = (total: 0, failed: 0)
  private var commitsBatches = false
  private var retryCount = 0
  private var seconds: Int64 = 0
  private var errors = GraphMap()

  init(_ options: Options) throws(EngineError) {
    let usesList = try options.boolean("iterateList") ?? true
    mode = try options.choice("batchMode", of: Mode.self) ?? (usesList ? .batch : .single)
    batchSize = try options.integer("batchSize", in: 1 ... .max) ?? 10_000
    retryCountMax = try options.integer("retries", in: 0 ... .max) ?? 0
    parameters = try options.map("params") ?? [:]
    try options.acceptWithoutEffect("parallel", as: .boolean)
    try options.acceptWithoutEffect("concurrency", as: .integer)
    try options.acceptWithoutEffect("planner", as: .text)
    try options.refuse("failedParams")
  }

  mutating func run(_ source: GraphValue, action: String, _ context: QueryContext)
    throws(EngineError)
  {
    commitsBatches = context.beginBatches(of: "apoc.periodic.iterate")
    let query = try NestedQuery(source, mayWrite: true, context)
    let head =
      switch mode {
      case .batch: "UNWIND $_batch AS _batch " + NestedQuery.binding(query.columns, from: "_batch.")
      case .single: NestedQuery.binding(query.columns, from: "$")
      case .batchSingle: ""
      }
    let unwindsBatch = action.lowercased().split(whereSeparator: \.isWhitespace)
      .starts(with: ["unwind", "$_batch"])
    let work = try NestedQuery(
      .text(unwindsBatch ? action : head + action), mayWrite: true, context)
    var rest = try query.maps(parameters, context)[...]
    // A failed batch is rolled back, and the first query's changes must survive that.
    if commitsBatches { try context.transaction.commitBatchIfAutoCommit() }
    let start = context.elapsedMilliseconds
    defer { seconds = (context.elapsedMilliseconds - start) / 1000 }
    while !rest.isEmpty {
      let batch = Array(rest.prefix(batchSize))
      rest = rest.dropFirst(batchSize)
      var failure = try attempt(work, batch, context)
      for _ in 0..<retryCountMax {
        guard failure != nil else { break }
        retryCount += 1
        failure = try attempt(work, batch, context)
      }
      batches.total += 1
      rows.total += batch.count
      guard let failure else { continue }
      batches.failed += 1
      rows.failed += batch.count
      errors.set(failure, .count(Int(errors[failure].flatMap(Arithmetic.number) ?? 0) + 1))
    }
  }

  /// - Returns: the error message if the batch failed and was rolled back.
  private func attempt(_ work: NestedQuery, _ batch: [GraphValue], _ context: QueryContext)
    throws(EngineError) -> String?
  {
    try context.poll()
    var parameters = parameters
    parameters.set("_batch", .list(batch))
    do throws(EngineError) {
      for (offset, row) in (mode == .single ? batch : [.null]).enumerated() {
        parameters.set("_count", .count(rows.total + offset))
        for entry in GraphMap(row).entries { parameters.set(entry.name, entry.value) }
        _ = try work.rows(parameters, context)
      }
      if commitsBatches { try context.transaction.commitBatchIfAutoCommit() }
      return nil
    } catch {
      guard commitsBatches, error.category != .interrupted else {
        throw error
      }
      context.transaction.rollBack()
      return error.message
    }
  }

  var row: [GraphValue] {
    func tally(_ counts: (total: Int, failed: Int)) -> GraphValue {
      .map([
        "total": .count(counts.total), "committed": .count(counts.total - counts.failed),
        "failed": .count(counts.failed), "errors": .map(errors),
      ])
    }
    return [
      .count(batches.total), .count(rows.total), .integer(seconds),
      .count(rows.total - rows.failed),
      .count(rows.failed), .count(batches.failed), .count(retryCount), .map(errors), tally(batches),
      tally(rows), .boolean(false),
    ]
  }
}

extension QueryContext {
  /// - Returns: whether each batch is its own transaction. Otherwise, the batches join their
  ///   caller's transaction, whose writes they must neither commit nor roll back.
  func beginBatches(of procedure: String) -> Bool {
    guard transaction.canCommitBatches else { return false }
    guard transaction.hasChanges else { return true }
    warn(
      "\(procedure) follows a write, so its batches see that write and commit with it. "
        + "Neo4j runs them in separate transactions.")
    return false
  }
}
