import EngineAPI
import Experiments

extension SpaceTimeDiagram {
  private static let witnessIntervalCountMax = 4
  private static let witnessFaultCountMax = 3

  /// The diagram of an anomaly, with the transactions and faults around it.
  static func of(
    _ witness: [RecordedTransaction], among transactions: [RecordedTransaction],
    faults: [RecordedOperation]
  ) -> SpaceTimeDiagram {
    let (start, end) = (witness.map(\.start).min() ?? 0, witness.map(\.end).max() ?? 0)
    let between = transactions.filter { other in
      other.last.kind == .statement && other.end > start && other.start < end
        && !witness.contains { $0.start == other.start }
    }
    let shown = witness + between.suffix(max(0, witnessIntervalCountMax - witness.count))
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
    // A write that nothing reads can be destroyed by the fault after it.
    let later = faults.filter { $0.time > end }.prefix(witness.count == 1 ? 1 : 0)
    let during = faults.filter { $0.time > start && $0.time < end }
    // The last fault before the witness is usually its cause.
    let earlier = faults.filter { $0.time < start }.suffix(1)
    diagram.faults = (Array(earlier) + during + Array(later)).suffix(witnessFaultCountMax).map {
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
