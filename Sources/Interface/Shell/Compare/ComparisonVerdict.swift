import EngineAPI

/// The checker's verdict on one side.
struct ComparisonVerdict: Equatable, Sendable, CustomReflectable {
  /// An anomaly with its witness.
  struct Violation: Equatable, Sendable {
    var name: String
    var explanation: String
    var isAboutIsolation: Bool
    var diagram: SpaceTimeDiagram
  }

  private static let intervalCountMax = 4
  private static let faultCountMax = 3

  /// The number of statements that succeeded, out of `count`.
  var succeededCount = 0
  var count = 0
  /// The number of explicit transactions that committed and that aborted.
  var committedCount = 0
  var abortedCount = 0
  /// The one-based number of the step whose result is impossible.
  var wrongStep: Int?
  var violation: Violation?
  /// Why the history, or a part of it, was not checked.
  var notChecked: [String] = []
  var isCluster = false
  var hasTransactions = false

  init() {}

  init(
    _ operations: [RecordedOperation], _ transactions: [RecordedTransaction], _ check: HistoryCheck
  ) {
    let statements = operations.filter { $0.kind == .statement && $0.step > 0 }
    count = statements.count
    succeededCount = statements.count { $0.completion.map { $0.failure == nil } ?? false }
    hasTransactions = statements.contains { $0.completion?.isInTransaction == true }
    committedCount = transactions.count { $0.isExplicit && $0.status == .committed }
    abortedCount = transactions.count { $0.isExplicit && $0.status == .aborted }
    notChecked = check.reasons
    guard let anomaly = check.anomaly else { return }
    wrongStep = anomaly.step
    violation = Violation(
      name: anomaly.name, explanation: anomaly.explanation,
      isAboutIsolation: anomaly.isAboutIsolation,
      diagram: Self.diagram(of: anomaly.witness, among: transactions, operations))
  }

  var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "answeredCount": succeededCount, "count": count, "wrongStep": wrongStep as Any,
      "anomaly": violation?.name as Any, "explanation": violation?.explanation as Any,
      "notChecked": notChecked, "committedCount": committedCount, "abortedCount": abortedCount,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }

  /// A line for each property that applies.
  var notes: [FigureNote] {
    let isAboutIsolation = violation?.isAboutIsolation
    let verdict: FigureText =
      if let violation {
        FigureText("✗ no: \(violation.name)", .bad)
      } else if notChecked.isEmpty {
        FigureText("✓ yes", .good)
      } else {
        FigureText("? not checked: " + notChecked.joined(separator: "; "), .warning)
      }
    var notes: [FigureNote] = []
    if isAboutIsolation.map({ !$0 }) ?? (isCluster || !hasTransactions) {
      notes.append(FigureNote("linearizable", verdict))
    }
    if isAboutIsolation ?? hasTransactions { notes.append(FigureNote("serializable", verdict)) }
    if hasTransactions {
      let aborted = FigureText("\(abortedCount) aborted", abortedCount > 0 ? .warning : .plain)
      notes.append(FigureNote("transactions", "\(committedCount) committed, \(aborted)"))
    }
    let succeeded = FigureText(
      "\(succeededCount) of \(counted(count, "statement"))",
      succeededCount < count ? .warning : .plain)
    // In a narrow column, only labels of equal length stay aligned.
    return notes + [FigureNote("succeeded   ", succeeded)]
  }

  private static func diagram(
    of witness: [RecordedTransaction], among transactions: [RecordedTransaction],
    _ operations: [RecordedOperation]
  ) -> SpaceTimeDiagram {
    let (start, end) = (witness.map(\.start).min() ?? 0, witness.map(\.end).max() ?? 0)
    let between = transactions.filter { other in
      other.last.kind == .statement && other.end > start && other.start < end
        && !witness.contains { $0.start == other.start }
    }
    let shown = witness + between.suffix(max(0, intervalCountMax - witness.count))
    let intervals: [SpaceTimeDiagram.Interval] = shown.enumerated().map { index, transaction in
      var interval = SpaceTimeDiagram.Interval(
        client: transaction.last.client, start: transaction.start, end: transaction.end,
        label: label(of: transaction.last), isWitness: index < witness.count)
      guard transaction.isExplicit else { return interval }
      interval.statements = transaction.operations.map {
        let hasWaited = $0.completion?.step != $0.step
        return .init(time: $0.time, label: $0.verb + (hasWaited ? " waits" : ""))
      }
      return interval
    }
    let steps = witness.flatMap { $0.isExplicit ? $0.operations.dropFirst().dropLast() : [$0.last] }
    var diagram = SpaceTimeDiagram(
      intervals,
      notes: steps.sorted { $0.time < $1.time }.map { operation in
        let client = FigureText(operation.client + ">", .participant(operation.client))
        return FigureNote(
          "step \(operation.step)",
          "\(client) \(operation.shownLine) → \(operation.summary, .accent)")
      })
    // The last fault before the witness is usually its cause.
    let faults = operations.filter {
      $0.text.hasPrefix("\\") && $0.words.first != "advance" && $0.time < end
    }
    let earlier = faults.filter { $0.time < start }.suffix(1)
    diagram.faults = (earlier + faults.filter { $0.time > start }).suffix(faultCountMax).map {
      SpaceTimeDiagram.Point(time: $0.time, label: String($0.shownLine.trimmingPrefix("\\")))
    }
    return diagram
  }

  private static func label(of operation: RecordedOperation) -> String {
    let (verb, summary) = (operation.verb, operation.summary)
    let text = operation.hasPassword || operation.line.count > 20 ? verb : operation.line
    let isTag = summary == "OK" || summary.lowercased().hasPrefix(verb.lowercased())
    return isTag ? text : "\(text) → \(summary)"
  }
}
