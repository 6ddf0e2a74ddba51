import Experiments
import EngineAPI

/// Checks the history of one side as it grows.
///
///     new transaction ─► fits the order so far? ─no─► OrderSearch ─fails─► AnomalySearch
///
/// Invariants:
/// 1. A violation always has a witness. A result that only differs is reported as not checked.
/// 2. A transaction that fits the order so far costs one run on the reference.
final class HistoryCheck {
  /// The number of reference variants. A random two-way choice agrees in all of them once in 4,096
  /// cases.
  private static let variantCountMax = 12
  private static let unexplainedCountMax = 3
  private static let partialWords: Set<Substring> = ["limit", "findone", "fetch", "scan"]

  private var context: SerialRun.Context
  private let isSharded: Bool
  private var run: SerialRun?
  private var checkedCount = 0
  private var isFinished = false
  private(set) var anomaly: AnomalySearch.Anomaly?
  /// The operation with the impossible result.
  private var anomalyTime: Int?
  private var cachedGraph: (starts: Set<Int>, graph: SerializationGraph?) = ([], nil)
  /// Why parts of the history could not be checked.
  private(set) var reasons: [String] = []

  /// - Parameter origin: the state before the history, without faults.
  init(origin: ReferenceEngine.Origin, isSharded: Bool) {
    (context, self.isSharded) = (SerialRun.Context(origin: origin), isSharded)
  }

  /// Discards all state, because the history has become shorter.
  func reset() {
    context = SerialRun.Context(origin: context.origin)
    (run, checkedCount, isFinished, anomaly, reasons) = (nil, 0, false, nil, [])
    (anomalyTime, cachedGraph) = (nil, ([], nil))
  }

  /// - Parameter transactions: those of the last call, followed by new ones.
  func update(_ transactions: [RecordedTransaction]) {
    while !isFinished, checkedCount < transactions.count {
      checkedCount += 1
      context.resetLimits()
      do throws(EngineError) { try check(lastOf: transactions.prefix(checkedCount)) } catch {
        isFinished = true
        reasons.append("at step \(transactions[checkedCount - 1].last.step), \(error.message)")
      }
    }
  }

  /// Whether a result is also wrong after all of these transactions.
  func isWrong(_ reader: RecordedTransaction, after transactions: [RecordedTransaction]) -> Bool {
    let fresh = SerialRun.Context(origin: context.origin)
    fresh.resetLimits()
    let committed = transactions.filter { $0.status == .committed }
    return (try? SerialRun(fresh, after: committed).run(reader))?.isEmpty == false
  }

  /// The graph of the anomaly's witness, or else of the last transactions that overlapped.
  func graph(of transactions: [RecordedTransaction]) -> SerializationGraph? {
    guard anomaly?.isAboutIsolation ?? reasons.isEmpty else { return nil }
    let committed = transactions.prefix(checkedCount).filter { $0.status == .committed }
    let statements = committed.filter { $0.last.kind == .statement }
    var group = anomaly?.witness ?? []
    if group.isEmpty,
      let last = statements.last(where: { own in
        own.isExplicit && statements.contains { $0.start != own.start && $0.overlaps(own) }
      })
    {
      group = [last]
      for other in statements.reversed() where other.start != last.start {
        if group.contains(where: other.overlaps) { group.append(other) }
      }
    }
    let starts = Set(group.map(\.start))
    guard group.count > 1, starts != cachedGraph.starts else {
      return group.count > 1 ? cachedGraph.graph : nil
    }
    let prefix = committed.filter { $0.end < starts.max() ?? 0 && !starts.contains($0.start) }
    let fresh = SerialRun.Context(origin: context.origin)
    fresh.resetLimits()
    fresh.exempt = context.exempt.subtracting(anomalyTime.map { [$0] } ?? [])
    let graph = try? SerializationGraph.of(group.sorted { $0.end < $1.end }, after: prefix, fresh)
    // The graph explains the verdict, and never replaces it.
    cachedGraph = (starts, graph?.cycle.isEmpty == (anomaly == nil) ? graph : nil)
    return cachedGraph.graph
  }

  private func check(lastOf history: ArraySlice<RecordedTransaction>) throws(EngineError) {
    guard let newest = history.last, newest.status != .indeterminate else { return }
    let run = if let run { run } else { try SerialRun(context) }
    self.run = run
    if try run.run(newest).isEmpty { return }
    let transactions = Array(history)
    while !isFinished {
      switch try OrderSearch(transactions: transactions, context: context).run() {
      case .found(let found):
        self.run = found
        return
      case .failed(let deadEnd): try explain(deadEnd, in: transactions)
      }
    }
  }

  /// Finds the anomaly, or exempts the operation from the next search.
  private func explain(_ deadEnd: OrderSearch.DeadEnd, in transactions: [RecordedTransaction])
    throws(EngineError)
  {
    let operation = deadEnd.operation
    defer { context.exempt.insert(operation.time) }
    let varied = try SerialRun(context, after: deadEnd.prefix, variantCount: Self.variantCountMax)
    guard try varied.run(deadEnd.transaction).contains(where: { $0.time == operation.time }) else {
      return
    }
    if let user = transactions.flatMap(\.operations).first(where: usesGeneratedValue) {
      isFinished = true
      return reasons.append("step \(user.step) uses a value that one side generated")
    }
    let words = operation.words
    if isSharded, words.contains(where: Self.partialWords.contains),
      !words.contains("order"), !words.contains("sort")
    {
      return reasons.append("step \(operation.step) may return any subset of the data")
    }
    anomaly = try AnomalySearch(transactions: transactions, deadEnd: deadEnd, context: context)
      .run()
    if anomaly != nil {
      (anomalyTime, cachedGraph) = (operation.time, ([], nil))
    } else {
      reasons.append(
        "the result of step \(operation.step) differs from a single node's, but no missing write "
          + "explains it")
    }
    isFinished = anomaly != nil || reasons.count >= Self.unexplainedCountMax
  }

  private func usesGeneratedValue(_ operation: RecordedOperation) -> Bool {
    let tokens = operation.text.split { "'\"(),".contains($0) }
    return (tokens + tokens.flatMap { $0.split { $0.isWhitespace || $0 == ";" } })
      .contains { context.identifiers.contains(String($0)) }
  }
}
