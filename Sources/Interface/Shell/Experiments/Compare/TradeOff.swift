import EngineAPI
import Experiments
import Topologies

/// What one side of a comparison got, and what it paid, beside the other sides. Anomalies come
/// first, then availability, then latency.
struct TradeOff {
  /// A p99 latency that exceeds another side's by less is no stall.
  private static let stallMillisecondsMin = 100.0

  private let own: SideMetrics
  private let all: [SideMetrics]
  private var gains: [String] = []
  private var costs: [String] = []
  /// The costs that every side has, if other anomalies set the sides apart.
  private var commonCosts: [String] = []
  let anomalyCount: Int

  init(_ verdict: ComparisonVerdict, among verdicts: [ComparisonVerdict]) {
    own = verdict.metrics
    all = verdicts.map(\.metrics)
    anomalyCount = verdict.anomalies.count
    weighAnomalies(of: verdict, among: verdicts)
    let deadlocks = ["had \(counted(verdict.deadlockCount, "deadlock"))"]
    let isShared = verdicts.allSatisfy { $0.deadlockCount > 0 }
    if verdict.deadlockCount > 0, !isShared { costs += deadlocks }
    if own.load == nil {
      weighStatements(of: verdict, among: verdicts)
    } else {
      weighAvailability()
      weighLatency()
    }
    if isShared { costs += deadlocks }
  }

  /// Such as `had faster writes, but lost 3 writes`; nil if the side does not stand out.
  /// - Parameter countMax: the most gains, and the most costs; 0 for only one of either.
  func text(countMax: Int) -> String? {
    // On one side alone, a common cost would read like a difference.
    let costs = countMax > 1 ? costs : costs.filter { !commonCosts.contains($0) }
    let parts = [gains, costs].filter { !$0.isEmpty }.suffix(countMax == 0 ? 1 : 2)
    let clauses = parts.map { all in
      let kept = Array(all.prefix(max(1, countMax)))
      // The verb is not repeated.
      return kept.indices.map { index in
        let isRepeated = index > 0 && kept[index - 1...index].allSatisfy { $0.hasPrefix("had ") }
        return isRepeated ? String(kept[index].dropFirst(4)) : kept[index]
      }.inProse
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: ", but ")
  }

  /// The kinds of anomaly that set the sides apart come before those that all of them have.
  private mutating func weighAnomalies(
    of verdict: ComparisonVerdict, among all: [ComparisonVerdict]
  ) {
    func isCommon(_ anomaly: Anomaly) -> Bool {
      all.allSatisfy { $0.anomalies.contains { $0.name == anomaly.name } }
    }
    let found = verdict.anomalies
    costs = (found.filter { !isCommon($0) } + found.filter(isCommon)).map(Self.clause)
    if !all.flatMap(\.anomalies).allSatisfy(isCommon) {
      commonCosts = found.filter(isCommon).map(Self.clause)
    }
    // A side has avoided an anomaly only if the same guarantee was checked there.
    let avoided = all.flatMap(\.rows).filter { row in
      row.judgment.isViolated && verdict.judgment(of: row.guarantee)?.evidence != nil
    }
    // The logs show that much without a final read.
    if verdict.hasSurvivedFaults, verdict.judgment(of: .durability)?.evidence == nil,
      all.contains(where: { $0.metrics.load?.lost ?? 0 > 0 })
    {
      return gains = ["lost no writes to faults"]
    }
    guard !avoided.isEmpty else { return }
    if verdict.rows.allSatisfy({ $0.judgment.evidence != nil }) {
      return gains = ["had no anomaly"]
    }
    let isDurable = verdict.judgment(of: .durability)?.evidence != nil
    let names = avoided.flatMap(\.judgment.anomalies).map(\.name).filter {
      isDurable || ![Anomaly.lostWrite, Anomaly.lostUpdate].contains($0)
    }
    if let name = names.first(where: { name in !found.contains { $0.name == name } }) {
      gains = [name == Anomaly.lostWrite ? "lost no writes" : "had no \(name)s"]
    }
  }

  private static func clause(for anomaly: Anomaly) -> String {
    let words = anomaly.name.split(separator: " ")
    guard let count = anomaly.count else {
      return "had \(words.last == "skew" ? "" : "a ")\(anomaly.name)"
    }
    // A lost update is a term of its own.
    guard words.count == 2, words[0] == "lost", anomaly.name != Anomaly.lostUpdate else {
      return "had \(anomaly.summary)"
    }
    return "lost \(anomaly.isCountExact ? "" : "at least ")\(counted(count, String(words[1])))"
  }

  private mutating func weighStatements(of own: ComparisonVerdict, among all: [ComparisonVerdict]) {
    let failedCount = own.count - own.succeededCount
    if all.contains(where: { $0.abortedCount < own.abortedCount }) {
      costs.append("aborted \(counted(own.abortedCount, "transaction"))")
    } else if all.contains(where: { $0.count - $0.succeededCount < failedCount }) {
      costs.append("completed only \(own.succeededCount) of \(counted(own.count, "statement"))")
    } else if let latency = own.metrics.latencyMilliseconds,
      all.contains(where: { SideMetrics.isClearly($0.metrics.latencyMilliseconds, below: latency) })
    {
      costs.append("took \(LoadViewModel.text(latency)) per statement")
    }
  }

  private mutating func weighAvailability() {
    let shares = all.map(\.availability)
    let isBehind = shares.contains { SideMetrics.isMoreAvailable($0, than: own.availability) }
    let text = "was \(SideMetrics.percent(own.availability)) available"
    if !isBehind,
      shares.contains(where: { SideMetrics.isMoreAvailable(own.availability, than: $0) })
    {
      gains.append(text)
    } else if isBehind || SideMetrics.isMoreAvailable(1, than: own.availability) {
      costs.append(text)
    }
  }

  private mutating func weighLatency() {
    var (faster, times) = ([String](), [String]())
    for (noun, requests) in own.kinds {
      let others = all.compactMap { $0.requests(noun) }
      let (median, tail) = (requests.p50Milliseconds, requests.p99Milliseconds)
      // After an outage, the median mixes the requests before it with those that waited it out.
      if others.contains(where: { $0.beats(requests) }), requests.outageMilliseconds == 0 {
        times.append("\(LoadViewModel.text(median)) per \(noun.dropLast())")
        continue
      }
      if others.contains(where: { requests.beats($0) && $0.outageMilliseconds == 0 }) {
        faster.append(noun)
      }
      // A side whose requests fail instead of waiting has no better tail.
      let hasStalled = others.contains {
        $0.failed == 0 && SideMetrics.isClearly($0.tail, below: requests.tail)
          && tail - $0.p99Milliseconds >= Self.stallMillisecondsMin
      }
      guard hasStalled else { continue }
      if others.contains(where: { $0.beats(requests) }) {
        times.append("\(LoadViewModel.text(median)) per \(noun.dropLast())")
      } else {
        costs.append("held 1% of \(noun) for \(LoadViewModel.text(tail)) or more")
      }
    }
    if !times.isEmpty { costs.append("took \(times.inProse)") }
    if !faster.isEmpty { gains.append("had faster \(faster.inProse)") }
  }
}
