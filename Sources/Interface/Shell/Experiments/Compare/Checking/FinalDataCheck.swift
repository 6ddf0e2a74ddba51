import EngineAPI
import EngineHost
import Experiments
import Simulation
import Topologies
import Workbench

/// Compares the healed data of a side with the data that its typed statements leave on one node.
///
///     final read ─► fits a serial order? ─no─► fits one without some writes? ─yes─► those are lost
///
/// Invariants:
/// 1. A write is lost only if no order of the history gives the data, on which all nodes agree.
/// 2. Only the data counts. The statements' own results are the job of ``HistoryCheck``.
struct FinalDataCheck {
  private static let session = "(final read)"
  private static let writeCountMax = 24
  /// With more writes, only runs of consecutive ones are tried.
  private static let subsetWriteCountMax = 6
  /// With more tables or keys, only those that a statement names are read.
  private static let queryCountMax = 8

  /// The acknowledged writes that are gone, by their start.
  private(set) var missing: [Int: RecordedTransaction] = [:]
  /// Whether other writes would explain the data as well, as one increment does for another.
  private(set) var isAmbiguous = false
  /// The unacknowledged writes that a client has read, and that are gone.
  private(set) var rolledBack: [RecordedTransaction] = []
  /// Why a loss may have gone unnoticed.
  private(set) var obstacle: String?

  private let context: SerialRun.Context
  private let transactions: [RecordedTransaction]
  private let check: HistoryCheck
  private let family: Int
  private let end: Int

  /// - Parameter lostTimes: the operations that are already known to be lost.
  init(_ history: SideHistory, _ check: HistoryCheck, family: Int, without lostTimes: Set<Int>) {
    let timeout = RecordedResult { () throws(EngineError) in throw ExperimentClient.timeout }
    // Healing can let a blocked statement take effect.
    let operations = history.operations.map { operation in
      guard operation.completion == nil else { return operation }
      var operation = operation
      operation.completion = .init(timeout)
      operation.completion?.time = history.time + 1
      return operation
    }
    transactions = RecordedTransaction.all(in: operations).filter { !$0.contains(anyOf: lostTimes) }
    context = SerialRun.Context(origin: check.origin)
    context.exempt = Set(operations.map(\.time))
    context.resetLimits()
    end = history.time + 2
    self.check = check
    self.family = family
  }

  /// - Parameter hasLoad: whether the side also holds data that no statement has written.
  mutating func run(on read: FinalRead, hasLoad: Bool) {
    do throws(EngineError) {
      let order = check.order.filter { own in transactions.contains { $0.start == own.start } }
      let later = transactions.filter { own in
        own.status == .committed && !order.contains { $0.start == own.start }
      }
      let base = try SerialRun(context, after: order + later, variantCount: 2)
      let readers = read.readers
      for text in read.healed.families[family].support(LoadSupport.self)?.finalReadSetup ?? [] {
        for reader in readers { _ = reader(text) }
      }
      let writes = base.writers.filter { $0.status == .committed && $0.last.step > 0 }
      for text in try queries(of: base, hasLoad ? nil : read.healed) {
        let values = readers.compactMap { $0(text) }
        guard let value = values.first, values.count == readers.count,
          value.rows.count < RaceSupport.rowCountMax
        else {
          obstacle = "the final read failed or was too large"
          continue
        }
        guard values.allSatisfy(value.matches) else {
          obstacle = "the nodes still differ after healing"
          continue
        }
        let final = transaction(text, returning: value, on: read.healed)
        if try base.run(final).isEmpty { continue }
        guard read.isSettled else { throw .usage(FinalRead.unsettledReason) }
        try explain(final, by: writes, order: order)
      }
    } catch { obstacle = error.message }
  }

  /// The statements that list the data, and the reads that have missed a write.
  private mutating func queries(of base: SerialRun, _ healed: Workbench?) throws(EngineError)
    -> [String]
  {
    let texts = transactions.flatMap(\.operations).map(\.text)
    let names = texts.flatMap(CommandArguments.words)
    var listed = try base.reference.dataQueries(of: family, named: names)
    if let healed {
      listed += try healed.families[family].raceSupport.dataQueries(
        of: try healed.engines.host(family).engine, named: names)
    }
    if Set(listed.map(\.text)).count > Self.queryCountMax {
      let words = Set(texts.flatMap(RaceSupport.words))
      listed.removeAll { RaceSupport.words(of: $0.name).last.map(words.contains) == false }
    }
    if listed.isEmpty { obstacle = "the final data cannot be listed" }
    let writers = Set(base.writers.map(\.start))
    let reads = check.anomalies.filter { $0.missedWrite != nil }.compactMap(\.witness.last)
      .filter { !$0.isExplicit && !writers.contains($0.start) && $0.last.family == family }
      .filter { $0.last.completion?.failure == nil && listed.isEmpty }
    return Set(listed.map(\.text) + reads.map(\.last.text)).sorted()
  }

  private func transaction(_ text: String, returning value: RecordedValue, on healed: Workbench)
    -> RecordedTransaction
  {
    var operation = RecordedOperation(.statement, text)
    operation.family = family
    operation.session = Self.session
    operation.time = end
    operation.clockMilliseconds = healed.clock.nowMilliseconds
    operation.completion = .init(returning: value)
    operation.completion?.time = end + 1
    // Data can expire while the cluster heals.
    operation.completion?.clusterMilliseconds = Int64(
      (healed.clusters.time?.now ?? 0) / Ticks.millisecond)
    return RecordedTransaction.all(in: [operation])[0]
  }

  /// - Parameter order: the order that gives the statements' results, but not this data.
  private mutating func explain(
    _ read: RecordedTransaction, by writes: [RecordedTransaction], order: [RecordedTransaction]
  ) throws(EngineError) {
    if let found = try serialOrder(endingWith: read, without: []) {
      // The order has needed these unacknowledged writes only for the reads that saw them.
      let known = Set((found + rolledBack).map(\.start))
      return rolledBack += order.filter { $0.status == .indeterminate && !known.contains($0.start) }
    }
    var explanations: [[Int]] = []
    for omitted in Self.candidates(among: writes.suffix(Self.writeCountMax).map(\.start)) {
      guard omitted.count <= explanations.first?.count ?? .max, explanations.count < 2 else {
        break
      }
      if try serialOrder(endingWith: read, without: omitted) != nil { explanations.append(omitted) }
    }
    guard let starts = explanations.first else {
      obstacle = "the final data differs from a single node's, but no missing write explains it"
      return
    }
    isAmbiguous = isAmbiguous || explanations.count > 1
    for write in writes where starts.contains(write.start) { missing[write.start] = write }
  }

  private func serialOrder(endingWith read: RecordedTransaction, without omitted: [Int])
    throws(EngineError) -> [RecordedTransaction]?
  {
    let kept = transactions.filter { !omitted.contains($0.start) }
    let result = try OrderSearch(transactions: kept + [read], context: context).run()
    if case .found(let run) = result { return run.transactions } else { return nil }
  }

  /// The sets of writes that may be missing, the smallest first.
  private static func candidates(among starts: [Int]) -> [[Int]] {
    guard starts.count > subsetWriteCountMax else {
      return (1..<1 << starts.count).sorted { ($0.nonzeroBitCount, $0) < ($1.nonzeroBitCount, $1) }
        .map { mask in starts.indices.filter { mask >> $0 & 1 == 1 }.map { starts[$0] } }
    }
    return (1...starts.count).flatMap { count in
      (0...starts.count - count).map { Array(starts[$0..<$0 + count]) }
    }
  }
}
