import EngineAPI
import Simulation

/// Checks counters and accounts. A key's value is its initial one, plus all acknowledged changes,
/// plus any of the changes whose outcome is unknown:
///
///     lowest ≤ value ≤ highest          for a counter: acknowledged ≤ value ≤ sent
///
/// Transfers also keep the sum of all accounts.
///
/// **Source:** the counter and bank checkers of Jepsen.
struct SumChecker: WorkloadChecker {
  private struct Bounds {
    var lowest: Int
    var highest: Int
    var acknowledgedCount = 0
    /// The times of the latest acknowledgments.
    var times: [Tick] = []
  }

  private let isBank: Bool
  private let isTotal: Bool
  private var initial: [Int: Int]
  private var bounds: [Int: Bounds] = [:]
  private var acknowledgedCount = 0

  init(_ workload: Workload, initial: [Int: [Int]]) {
    isBank = workload.model == .bank
    isTotal = workload.format.isTotal
    self.initial =
      isBank
      ? Dictionary(uniqueKeysWithValues: zip(Workload.accounts, initial[1] ?? []))
      : initial.compactMapValues { $0.max() }
  }

  var keys: [Int] { bounds.keys.sorted() }

  mutating func adopt(_ values: [Int: [Int]]) {
    guard !isBank else { return }
    for (key, own) in values where bounds[key] == nil { initial[key] = own.max() }
  }

  private func changes(of request: WorkloadRequest) -> [(key: Int, amount: Int)] {
    let own = request.arguments
    return isBank
      ? [(own.key, -own.amount), (own.target, own.amount)] : [(isTotal ? 1 : own.key, 1)]
  }

  private mutating func widen(for request: WorkloadRequest, by factor: Int) {
    for (key, amount) in changes(of: request) {
      let start = initial[key] ?? 0
      if bounds[key] == nil { bounds[key] = Bounds(lowest: start, highest: start) }
      bounds[key]?.lowest &+= factor * min(0, amount)
      bounds[key]?.highest &+= factor * max(0, amount)
    }
  }

  mutating func beginWrite(_ request: WorkloadRequest, _ findings: inout LoadFindings) {
    // A retried increment should count once, whereas a bank only has to keep its sum.
    if isBank || !request.arguments.isInDoubt { widen(for: request, by: 1) }
    if request.operation.statements.count > 1, !isBank { findings.readsBeforeWriting = true }
  }

  mutating func refuse(_ request: WorkloadRequest) { widen(for: request, by: -1) }

  mutating func acknowledge(_ request: WorkloadRequest, at time: Tick) {
    acknowledgedCount += 1
    for (key, amount) in changes(of: request) {
      bounds[key]?.lowest &+= max(0, amount)
      bounds[key]?.highest &+= min(0, amount)
      bounds[key]?.acknowledgedCount += 1
      guard !isBank, !isTotal else { continue }
      if bounds[key]?.times.count == 1 << 13 { bounds[key]?.times.removeFirst(1 << 12) }
      bounds[key]?.times.append(time)
    }
  }

  mutating func judge(_ read: WorkloadRequest, at time: Tick, _ findings: inout LoadFindings) {
    findings.checkedReads += 1
    if isBank {
      guard let text = imbalance(of: read.numbers.values) else { return }
      findings.unbalancedReads += 1
      findings.skewWitness =
        findings.skewWitness ?? "a read at \(Ticks.clockText(read.start)) found \(text)"
      return
    }
    guard let own = bounds[read.arguments.key] else { return }
    let value = read.numbers.values.max() ?? 0
    let laterCount = own.times.reversed().prefix { $0 >= read.start }.count
    let due = own.lowest &- laterCount
    guard value < due, laterCount < own.times.count else { return }
    // Some acknowledgment since this one is missing from the value.
    let oldest = own.times[own.times.count - min(own.times.count, max(1, own.lowest &- value))]
    findings.addStaleRead(
      at: read.start, age: read.start - oldest, missed: .count(due &- value),
      "\(read.readText) returned \(value), although acknowledged increments had raised it to \(due)"
    )
  }

  private func imbalance(of balances: [Int]) -> String? {
    let (sum, due) = (balances.reduce(0, &+), initial.values.reduce(0, &+))
    return sum == due ? nil : "balances that add up to \(sum) instead of \(due)"
  }

  func finalRead(by readers: [(Int) -> ReadNumbers?], _ findings: inout LoadFindings) -> FinalCount?
  {
    var count = FinalCount(isExact: !isBank && bounds.values.allSatisfy { $0.lowest == $0.highest })
    count.checkedCount = acknowledgedCount
    count.isOfSums = true
    guard !isBank else { return finalBalances(by: readers, count, &findings) }
    for (key, own) in bounds.sorted(by: { $0.key < $1.key }) {
      let results = readers.compactMap { $0(key)?.values }
      guard results.count == readers.count, !isTotal || results.allSatisfy({ $0.count <= 1 })
      else { return nil }
      let value = results.joined().max() ?? 0
      let state =
        "\(isTotal ? "the total" : "counter \(key)") went from \(initial[key] ?? 0) to \(value)"
      if value < own.lowest {
        // A value below the initial one has also lost writes from before the load.
        let missing = min(own.acknowledgedCount, own.lowest &- value)
        count.missingCount += max(0, missing)
        let increments = counted(
          own.acknowledgedCount, "acknowledged \(isTotal ? "request" : "increment")")
        if missing > 0 { count.witness = count.witness ?? "after \(increments), \(state)" }
      } else if value > own.highest {
        findings.repeatedWrites += value &- own.highest
        let requests = counted(own.highest &- (initial[key] ?? 0), "request")
        findings.repeatWitness = findings.repeatWitness ?? "after at most \(requests), \(state)"
      }
    }
    return count
  }

  private func finalBalances(
    by readers: [(Int) -> ReadNumbers?], _ count: FinalCount, _ findings: inout LoadFindings
  ) -> FinalCount? {
    var count = count
    guard let balances = readers.first?(1)?.values, balances.count == Workload.accounts.count
    else { return nil }
    findings.totalWitness = imbalance(of: balances).map { "the final read found \($0)" }
    for (key, balance) in zip(Workload.accounts, balances) where count.missingCount == 0 {
      guard let own = bounds[key], balance < own.lowest || balance > own.highest else { continue }
      let due = own.lowest == own.highest ? "\(own.lowest)" : "\(own.lowest) to \(own.highest)"
      count.missingCount = 1
      count.witness = "account \(key) ends at \(balance), but its transfers give \(due)"
    }
    return count
  }
}
