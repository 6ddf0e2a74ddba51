import EngineAPI
import EngineHost
import Experiments
import Topologies
import Workbench

/// Derives the `total=` that a user has not given. It sends a load's requests again, one at a time
/// and without faults, to the data from before the load. If each of them changes the number of
/// rows, or the sum of all numbers, by the same amount, the healed data must have that amount for
/// each acknowledged request.
///
///     replay   0 ─ 1 ─ 2 ─ … ─ 300        healed   164        136 of 300 are lost
///
/// Invariants:
/// 1. No other statement or load has written since the load began.
/// 2. The amount is the same in the opposite order, and after as much time as the load has taken.
///    Expiry, trimming and overwrites therefore rule a total out.
/// 3. A request counts only if it has written, and had results that a serial request has too. A
///    compare-and-set that matched no row has lost nothing.
struct SerialReplay {
  /// A number that a query's result adds to a total.
  private enum Measure: CaseIterable {
    case rows, sum

    func value(of result: RecordedValue) -> Int {
      guard self == .sum else { return result.rows.count { !$0.scalars.isEmpty } }
      return result.scalars.reduce(0) { $0 &+ (Double($1).flatMap { Int(exactly: $0) } ?? 0) }
    }
  }

  /// A total that each request changes by the same amount.
  private struct Total: Equatable {
    let measure: Measure
    let step: Int
  }

  /// One replay, with the data by query.
  private struct Run {
    var totals: [Total] = []
    var first: [String: RecordedValue] = [:]
    var last: [String: RecordedValue] = [:]
    var results: Set<RecordedValue> = []
  }

  private static let rowCountMax = 50_000

  private let requests: CustomRequests
  private let family: Family
  /// The healed state from before the load.
  private let origin: Workbench
  private let duration: Int64

  /// - Returns: nil if that state is gone, or another statement has written since.
  init?(_ requests: CustomRequests, in workbench: Workbench) {
    let index = workbench.current.familyIndex
    guard let host = try? workbench.engines.host(index),
      host.family.sendsMessages
        || requests.acknowledged.contains(where: { $0.hasWrites || !$0.results.isEmpty }),
      let count = host.stepCount(withoutWritesFrom: requests.definition.step),
      let copy = try? workbench.copied(), case let end = copy.familyMilliseconds,
      (try? copy.time.rewind(index, stepCount: count)) != nil
    else { return nil }
    self.requests = requests
    family = host.family
    origin = copy
    let loadMilliseconds = Int64(workbench.loads.viewModel()?.elapsedMilliseconds ?? 0)
    duration = max(loadMilliseconds, end - requests.definition.startMilliseconds)
  }

  /// - Returns: nil unless a write is lost, or the load has only sent messages and all are there.
  func count(in healed: FinalRead) -> FinalCount? {
    guard let forward = run(requests.sent), let total = forward.totals.first else { return nil }
    let queries = forward.last.keys.filter { forward.last[$0] != forward.first[$0] }.sorted()
    let start = queries.compactMap { forward.first[$0] }.map(total.measure.value).reduce(0, &+)
    // Where replicas differ for good, a write is lost only if none of them has it.
    let applied = healed.retrying { () -> Int? in
      let results = healed.readers(for: requests.definition).map { $0(queries) }
      guard !results.contains(nil) else { return nil }
      return results.compactMap { $0?.map(total.measure.value).reduce(0, &+) }
        .map { ($0 &- start).dividedReportingOverflow(by: total.step).partialValue }.max()
    }
    guard let applied else { return nil }
    let hasReceipts = requests.acknowledged.contains(where: \.hasWrites)
    let due = requests.acknowledged.count {
      hasTakenEffect($0, among: forward.results, hasReceipts: hasReceipts)
    }
    var count = FinalCount(isExact: due == requests.sent.count && applied >= 0)
    count.checkedCount = due
    count.isOfSums = true
    guard applied < due else {
      return family.sendsMessages && total.measure == .rows && !requests.hasSteps ? count : nil
    }
    guard run(requests.sent.reversed())?.totals.contains(total) == true else { return nil }
    count.missingCount = due - max(0, applied)
    let unit = family.sendsMessages ? "message" : "row"
    let change =
      total.measure == .rows
      ? "\(total.step > 0 ? "adds" : "removes") \(counted(abs(total.step), unit))"
      : "changes the stored numbers by \(total.step)"
    count.witness =
      "one at a time, each request \(change), but the data shows only \(max(0, applied)) of "
      + "\(due) acknowledged requests"
    return count.missingCount > 0 ? count : nil
  }

  /// - Parameter hasReceipts: false on a topology whose ledger does not follow these writes.
  private func hasTakenEffect(
    _ success: CustomRequests.Success, among serial: Set<RecordedValue>, hasReceipts: Bool
  ) -> Bool {
    // A broker confirms a message that it drops, and doc skips a write of an equal value.
    let fields = family.raceSupport.matchCountFields
    let matches = success.results.flatMap { result in
      zip(result.scalars, result.scalars.dropFirst()).filter { fields.contains($0.0) }.map(\.1)
    }
    guard matches.isEmpty else { return !matches.contains("0") }
    let mayHaveWritten = hasReceipts ? success.hasWrites : !success.results.isEmpty
    return (mayHaveWritten || family.sendsMessages) && success.results.allSatisfy(serial.contains)
  }

  /// - Returns: nil if a statement fails, or no total changes evenly.
  private func run(_ order: [(number: Int, key: Int)]) -> Run? {
    guard let copy = try? FinalRead(after: origin, on: .copy),
      let client = copy.client(for: requests.definition), let first = data(of: copy)
    else { return nil }
    var (run, history) = (Run(), WorkloadHistory(requests.definition.workload))
    run.first = first
    /// The change of each measure since the start.
    func changes() -> [Measure: Int] {
      guard let data = data(of: copy) else { return [:] }
      run.last = data
      return Dictionary(
        uniqueKeysWithValues: Measure.allCases.map { measure in
          let (now, before) = (data.values.map(measure.value), first.values.map(measure.value))
          return (measure, now.reduce(0, &+) &- before.reduce(0, &+))
        })
    }
    func keepTotals(after count: Int) {
      let found = changes()
      run.totals.removeAll { found[$0.measure] != $0.step &* count }
    }
    for (index, (number, key)) in order.enumerated() {
      if index == order.count - 1 {
        copy.wait(milliseconds: duration)
        keepTotals(after: index)
      }
      var request = history.begin(history.workload.operations[0], key: key, number: number, at: 0)
      var partial: [[Measure: Int]] = []
      while let text = request.nextStatement() {
        guard let result = client.submit(text), result.failure == nil, !result.isBlocked,
          (try? requests.definition.setVariables(of: &request, from: result, in: family)) != nil
        else { return nil }
        run.results.insert(result.value)
        if index == 0, client.client.operation.completion?.isInTransaction != true {
          partial.append(changes())
        }
      }
      if index == 0 { run.totals = Self.totals(after: partial) }
      if (index + 1).nonzeroBitCount == 1 && index < 8 || index == order.count - 1 {
        keepTotals(after: index + 1)
      }
      guard !run.totals.isEmpty else { return nil }
    }
    return run
  }

  /// A request can fail between its statements, so none of them may take from a total.
  private static func totals(after statements: [[Measure: Int]]) -> [Total] {
    Measure.allCases.compactMap { measure in
      guard let step = statements.last?[measure], step != 0, step != .min,
        statements.allSatisfy({ $0[measure].map { $0.signum() != -step.signum() } == true })
      else { return nil }
      return Total(measure: measure, step: step)
    }
  }

  private func data(of copy: FinalRead) -> [String: RecordedValue]? {
    guard let engine = copy.healed.engines.currentEngine,
      let queries = try? family.dataQueries(of: engine), queries.count <= Self.rowCountMax / 5,
      let results = copy.readers(for: requests.definition).first?(queries),
      results.reduce(0, { $0 + $1.rows.count }) <= Self.rowCountMax
    else { return nil }
    return Dictionary(zip(queries, results)) { $1 }
  }
}
