import EngineAPI
import Experiments
import Topologies

/// The verdict on one side: a judgment for each guarantee that applies, and its measurements.
struct ComparisonVerdict: Equatable, Sendable, CustomReflectable {
  /// An anomaly of the typed statements, with its witness.
  struct Violation: Equatable, Sendable {
    var name: String
    var explanation: String
    var isAboutIsolation: Bool
    /// The step whose result is impossible.
    var step: Int
    /// Nil if no particular steps are to blame.
    var diagram: SpaceTimeDiagram?
  }

  private static let lostStepCountMax = 5

  /// The number of statements that succeeded, out of `count`.
  private(set) var succeededCount = 0
  private(set) var count = 0
  /// The number of explicit transactions that committed and that aborted.
  private(set) var committedCount = 0
  private(set) var abortedCount = 0
  private(set) var deadlockCount = 0
  private var hasTransactions = false
  private(set) var rows: [GuaranteeVerdict] = []
  /// The first one of each kind.
  private(set) var violations: [Violation] = []
  /// The dependencies of the witness, or of the last concurrent transactions.
  var graph: SerializationGraph?
  private(set) var metrics: SideMetrics
  /// The steps whose acknowledged writes are gone, and how many of them the logs have lost.
  private var lostSteps: [Int] = []
  private var destroyedCount = 0
  private var isLedgerExact: Bool

  init(_ history: SideHistory, _ findings: TypedFindings, isCluster: Bool, load: LoadViewModel?) {
    let statements = history.operations.filter { $0.kind == .statement && $0.step > 0 }
    count = statements.count
    succeededCount = statements.count { $0.completion?.disposition == .succeeded }
    deadlockCount = statements.count { $0.completion?.isDeadlock == true }
    hasTransactions = statements.contains { $0.completion?.isInTransaction == true }
    committedCount = findings.transactions.count {
      $0.isExplicit && $0.status == .committed && !$0.hasFailedCondition
    }
    abortedCount = findings.transactions.count {
      $0.isExplicit && $0.status == .aborted || $0.hasFailedCondition
    }
    metrics = SideMetrics(statements, load: load)
    lostSteps = findings.lost.map(\.last.step)
    destroyedCount = findings.destroyed.count
    isLedgerExact = findings.isLedgerExact
    for found in findings.anomalies where !violations.contains(where: { $0.name == found.name }) {
      let diagram = SpaceTimeDiagram.of(
        found.witness, among: findings.transactions, faults: history.faults)
      violations.append(
        Violation(
          name: found.name, explanation: found.explanation,
          isAboutIsolation: found.isAboutIsolation, step: found.step,
          diagram: found.witness.isEmpty ? nil : diagram))
    }
    if count > 0 || load == nil { addRows(of: findings, isCluster: isCluster) }
    guard let load else { return }
    deadlockCount += load.deadlockCount
    if !findings.hasWrites { rows.removeAll { $0.guarantee == .durability } }
    for row in load.verdicts { add(row) }
    let earlier = history.operations.flatMap { history.commands[$0.time]?.earlierVerdicts ?? [] }
    for row in earlier { addAnomalies(ofEarlier: row) }
    let ranks: [Guarantee: Int] = [.linearizability: -1, .durability: 1]
    rows.sort { ranks[$0.guarantee] ?? 0 < ranks[$1.guarantee] ?? 0 }
  }

  /// A violation of one order says nothing about the other, which is then left out.
  private mutating func addRows(of findings: TypedFindings, isCluster: Bool) {
    let kinds = Set(violations.map(\.isAboutIsolation))
    if kinds.isEmpty ? isCluster || !hasTransactions : kinds.contains(false) {
      rows.append(GuaranteeVerdict(.linearizability, findings.order(isAboutIsolation: false)))
    }
    if kinds.isEmpty ? hasTransactions : kinds.contains(true) {
      rows.append(GuaranteeVerdict(.isolation, findings.order(isAboutIsolation: true)))
    }
    rows.append(GuaranteeVerdict(.durability, findings.durability))
  }

  private mutating func add(_ row: GuaranteeVerdict) {
    guard let index = rows.firstIndex(where: { $0.guarantee.row == row.guarantee.row }) else {
      return rows.append(row)
    }
    rows[index].judgment = rows[index].judgment.combined(with: row.judgment)
  }

  /// A kind that the latest load still reports is not added, because its count may include these.
  private mutating func addAnomalies(ofEarlier row: GuaranteeVerdict) {
    let known = judgment(of: row.guarantee)?.anomalies.map(\.name) ?? []
    for found in row.judgment.anomalies where !known.contains(found.name) {
      add(GuaranteeVerdict(row.guarantee, .violated(found, others: [])))
    }
  }

  func judgment(of guarantee: Guarantee) -> Judgment? {
    rows.first { $0.guarantee == guarantee }?.judgment
  }

  /// One anomaly of each kind, losses first, and with its count if some row has that.
  var anomalies: [Anomaly] {
    var all: [Anomaly] = []
    let losses = judgment(of: .durability)?.anomalies ?? []
    for found in losses + rows.flatMap(\.judgment.anomalies) {
      guard let index = all.firstIndex(where: { $0.name == found.name }) else {
        all.append(found)
        continue
      }
      if all[index].count == nil { all[index] = found }
    }
    return all
  }

  /// Whether the logs still have every write of a load. One may yet have overwritten another.
  var hasSurvivedFaults: Bool {
    guard let load = metrics.load, judgment(of: .durability)?.isViolated == false else {
      return false
    }
    return load.acknowledged > 0 && load.isLostExact && !load.hasConflictingWriters
  }

  /// Why the order of the operations was not checked.
  var notChecked: [String] {
    let ordered = rows.filter { $0.guarantee != .durability }
    return Set((ordered.isEmpty ? rows : ordered).compactMap(\.judgment.reason)).sorted()
  }

  var customMirror: Mirror {
    let (load, order) = (metrics.load, judgment(of: .order)?.anomalies ?? [])
    let first =
      violations.first.map { Anomaly($0.name, witness: $0.explanation) }
      ?? anomalies.first { !order.contains($0) }
    let members: KeyValuePairs<String, Any> = [
      "answeredCount": succeededCount, "count": count, "wrongStep": violations.first?.step as Any,
      "anomaly": first?.name as Any, "explanation": first?.witness as Any,
      "notChecked": notChecked, "committedCount": committedCount,
      "abortedCount": abortedCount, "deadlockCount": deadlockCount,
      "lostCount": destroyedCount + (load?.lost ?? 0), "lostSteps": lostSteps,
      "availability": metrics.availability as Any,
      "latencyMilliseconds": metrics.latencyMilliseconds as Any,
      "isLostExact": (isLedgerExact || count == 0) && load?.isLostExact != false,
      "p99Milliseconds": load?.p99Milliseconds as Any,
      "longestGapMilliseconds": load?.longestGapMilliseconds as Any,
      "missingWrites": load?.missingWrites as Any, "staleReads": load?.staleReads as Any,
      "reads": load?.reads as Any, "writes": load?.writes as Any, "findings": load?.findings as Any,
      "graph": graph as Any, "guarantees": rows,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }

  /// A line for each property that applies.
  /// - Parameter all: the verdicts of all sides, which set the scale.
  /// - Parameter hasCluster: whether some side is a cluster.
  func notes(among all: [ComparisonVerdict], hasCluster: Bool, isNarrow: Bool) -> [FigureNote] {
    func isShown(_ guarantee: Guarantee) -> Bool {
      switch guarantee {
      case .durability:
        hasCluster || metrics.load != nil
          || all.contains { $0.judgment(of: guarantee)?.isViolated == true }
      // The line on linearizability already counts the stale reads of a register.
      case .staleness:
        metrics.load?.verdicts.contains { $0.guarantee == .linearizability } != true
          || judgment(of: .staleness)?.isViolated == true
            && judgment(of: .linearizability)?.isViolated == false
      default: true
      }
    }
    let judgments = rows.filter { isShown($0.guarantee) }.map { row in
      note(
        row.guarantee.row.label, row.guarantee == .durability ? "\(row.text)\(stepsText)" : row.text
      )
    }
    return judgments + measurements(among: all, isNarrow: isNarrow)
  }

  /// In a narrow column, only labels of equal length stay aligned.
  private func note(_ label: String, _ text: FigureText) -> FigureNote {
    FigureNote(label + String(repeating: " ", count: max(0, 12 - label.count)), text)
  }

  /// The lines that count or measure, and judge nothing.
  func measurements(among all: [ComparisonVerdict], isNarrow: Bool = false, isBrief: Bool = false)
    -> [FigureNote]
  {
    var notes: [FigureNote] = []
    if hasTransactions {
      let aborted = FigureText("\(abortedCount) aborted", abortedCount > 0 ? .warning : .plain)
      notes.append(note("transactions", "\(committedCount) committed, \(aborted)"))
    }
    if all.contains(where: { $0.deadlockCount > 0 }) {
      notes.append(
        note("deadlocks", FigureText("\(deadlockCount)", deadlockCount > 0 ? .bad : .plain)))
    }
    if metrics.load == nil {
      let text = "\(succeededCount) of \(counted(count, "statement"))"
      notes.append(note("succeeded", FigureText(text, succeededCount < count ? .warning : .plain)))
    }
    return notes + metrics.notes(among: all.map(\.metrics), isNarrow: isNarrow, isBrief: isBrief)
  }

  private var stepsText: FigureText {
    guard !lostSteps.isEmpty else { return "" }
    let named = lostSteps.prefix(Self.lostStepCountMax).map { "\($0)" }
    let list = (named + (named.count < lostSteps.count ? ["…"] : [])).joined(separator: ", ")
    return FigureText(" (\(named.count == 1 ? "step" : "steps") \(list))")
  }
}
