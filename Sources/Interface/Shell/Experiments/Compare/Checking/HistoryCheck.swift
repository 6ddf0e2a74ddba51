import Experiments
import EngineAPI

/// Checks the history of one side as it grows.
///
///     new transaction ─► fits the order so far? ─no─► OrderSearch ─fails─► AnomalySearch
///
/// Invariants:
/// 1. A violation always has a witness. A result that only differs is reported as not checked.
/// 2. A transaction that fits the order so far costs one run on the reference.
/// 3. An impossible result is exempt from then on, so that it hides no later anomaly.
final class HistoryCheck {
  /// The number of reference variants. A random two-way choice agrees in all of them once in 4,096
  /// cases.
  private static let variantCountMax = 12
  private static let unexplainedCountMax = 3
  /// Each one costs a search, and a lost write makes all later reads of it impossible.
  private static let impossibleCountMax = 8
  private static let partialWords: Set<Substring> = ["limit", "findone", "fetch", "scan"]

  private var context: SerialRun.Context
  private let isSharded: Bool
  private var run: SerialRun?
  private var checkedCount = 0
  private var isFinished = false
  private(set) var anomalies: [AnomalySearch.Anomaly] = []
  private var impossibleCount = 0
  private var cachedGraph: (starts: Set<Int>, graph: SerializationGraph?) = ([], nil)
  /// Why parts of the history could not be checked.
  private(set) var reasons: [String] = []
  /// The steps that one node cannot run, and whose results are therefore not compared.
  private var skippedSteps: [Int] = []

  var anomaly: AnomalySearch.Anomaly? { anomalies.first }
  var origin: ReferenceEngine.Origin { context.origin }
  /// The serial order that has been found so far.
  var order: [RecordedTransaction] { run?.transactions ?? [] }
  /// Those of its transactions that change data on the reference.
  var writers: [RecordedTransaction] { run?.writers ?? [] }

  /// - Parameter origin: the state before the history, without faults.
  init(origin: ReferenceEngine.Origin, isSharded: Bool) {
    (context, self.isSharded) = (SerialRun.Context(origin: origin), isSharded)
  }

  /// Discards all state, because the history has become shorter.
  func reset() {
    context = SerialRun.Context(origin: context.origin)
    run = nil
    checkedCount = 0
    impossibleCount = 0
    isFinished = false
    anomalies = []
    reasons = []
    skippedSteps = []
    cachedGraph = ([], nil)
  }

  /// - Parameter transactions: those of the last call, followed by new ones.
  func update(_ transactions: [RecordedTransaction]) {
    while !isFinished, checkedCount < transactions.count {
      checkedCount += 1
      context.resetLimits()
      // A side's setting is no part of the experiment, and one node may not know it.
      let setting = transactions[checkedCount - 1].operations.filter { $0.step == 0 }
      if context.origin.isIdeal { context.exempt.formUnion(setting.map(\.time)) }
      do throws(EngineError) { try check(lastOf: transactions.prefix(checkedCount)) } catch {
        isFinished = true
        reasons.append("at step \(transactions[checkedCount - 1].last.step), \(error.message)")
      }
    }
  }

  /// What has been compared so far, without the anomalies.
  func evidence(in transactions: [RecordedTransaction]) -> Check {
    var check = Check(.serialOrder, of: "statement")
    let committed = transactions.prefix(checkedCount).filter { $0.status == .committed }
    check.examine(
      committed.flatMap(\.operations).count {
        $0.kind == .statement && !$0.wasRejected && !$0.wasDisrupted
          && !context.exempt.contains($0.time)
      })
    for step in skippedSteps { check.skip("step \(step)") }
    for reason in reasons { check.withhold(because: reason) }
    return check
  }

  /// The graph of the anomaly's witness, or else of the last transactions that overlapped.
  func graph(of transactions: [RecordedTransaction]) -> SerializationGraph? {
    let anomaly = anomalies.first(where: \.isAboutIsolation)
    guard anomaly != nil || anomalies.isEmpty && reasons.isEmpty else { return nil }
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
    fresh.exempt = context.exempt.subtracting(anomaly?.times ?? [])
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
    if try isRightInNewSession(deadEnd, in: transactions) { return }
    if try isClusterCommand(deadEnd) { return skippedSteps.append(operation.step) }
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
    let search = AnomalySearch(transactions: transactions, deadEnd: deadEnd, context: context)
    if let found = try search.run() {
      add(found, at: operation)
    } else {
      reasons.append(
        "the result of step \(operation.step) differs from a single node's, but no missing write "
          + "explains it")
    }
    if impossibleCount == Self.impossibleCountMax {
      reasons.append("the check ended at step \(operation.step)")
    }
    isFinished =
      impossibleCount == Self.impossibleCountMax || reasons.count >= Self.unexplainedCountMax
  }

  /// Another wrong result of the same transactions is a part of the same anomaly.
  private func add(_ found: AnomalySearch.Anomaly, at operation: RecordedOperation) {
    impossibleCount += 1
    cachedGraph = ([], nil)
    let starts = Set(found.witness.map(\.start))
    let known = anomalies.firstIndex {
      $0.isAboutIsolation && found.isAboutIsolation
        && starts.isSuperset(of: $0.witness.map(\.start))
    }
    if known == nil { anomalies.append(found) }
    anomalies[known ?? anomalies.count - 1].times.append(operation.time)
  }

  /// Whether the client has reconnected, and the result is right without the state of its earlier
  /// session, such as a temporary table.
  private func isRightInNewSession(
    _ deadEnd: OrderSearch.DeadEnd, in transactions: [RecordedTransaction]
  ) throws(EngineError) -> Bool {
    let own = deadEnd.operation
    let reconnections = transactions.flatMap(\.operations).filter {
      $0.session == own.session && $0.time <= own.time
        && $0.completion?.status.hasReconnected == true
    }
    guard let time = reconnections.map(\.time).max() else { return false }
    let prefix = deadEnd.prefix.map {
      $0.last.session == own.session && $0.end < time ? $0.moved(to: "reference.earlier") : $0
    }
    return try !SerialRun(context, after: prefix).run(deadEnd.transaction)
      .contains { $0.time == own.time }
  }

  /// Whether one node refuses a successful statement whatever its data, as it does `sh.status()`.
  private func isClusterCommand(_ deadEnd: OrderSearch.DeadEnd) throws(EngineError) -> Bool {
    guard !deadEnd.transaction.isExplicit, deadEnd.operation.completion?.failure == nil else {
      return false
    }
    let reference = try SerialRun(context, after: deadEnd.prefix + [deadEnd.transaction]).reference
    return [.unsupported, .syntax].contains(reference.lastFailure?.category)
  }

  private func usesGeneratedValue(_ operation: RecordedOperation) -> Bool {
    let tokens = operation.text.split { "'\"(),".contains($0) }
    return (tokens + tokens.flatMap { $0.split { $0.isWhitespace || $0 == ";" } })
      .contains { context.identifiers.contains(String($0)) }
  }
}
