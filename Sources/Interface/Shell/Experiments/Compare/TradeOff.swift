import EngineAPI
import Experiments
import Topologies

/// What one side of a comparison under a load got, and what it paid, beside the other sides.
struct TradeOff {
  /// A p99 latency that exceeds another side's by less is no stall.
  private static let stallMillisecondsMin = 100.0

  private let own: SideMetrics
  private let all: [SideMetrics]
  private var gains: [String] = []
  private var costs: [String] = []

  init(_ own: SideMetrics, among all: [SideMetrics]) {
    (self.own, self.all) = (own, all)
    weighAvailability()
    weighLatency()
    weighCount(
      own.countsAllLosses || own.goneCount == 0 ? "lost" : "lost at least", "write",
      of: { $0.goneCount }, isChecked: own.countsAllLosses)
    weighCount(
      "had", "stale read", of: { $0.load?.staleReads },
      isChecked: own.load?.reads?.acknowledged ?? 0 > 0)
    weighCount(
      "had", "non-monotonic read", of: { $0.load?.findings?.nonMonotonicReads }, isChecked: false)
    weighCount("repeated", "message", of: { $0.load?.findings?.repeatedMessages }, isChecked: false)
    weighCount(
      "reordered", "message", of: { $0.load?.findings?.reorderedMessages }, isChecked: false)
  }

  /// Such as `had the fastest writes, but lost 3 writes`; nil if the side does not stand out.
  var text: String? {
    let clauses = [gains, costs].filter { !$0.isEmpty }.map(\.inProse)
    return clauses.isEmpty ? nil : clauses.joined(separator: ", but ")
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
      if hasStalled { costs.append("held 1% of \(noun) for \(LoadViewModel.text(tail)) or more") }
    }
    if !times.isEmpty { costs.append("took \(times.inProse)") }
    if !faster.isEmpty { gains.append("had faster \(faster.inProse)") }
  }

  /// - Parameter isChecked: whether a count of zero is a finding.
  private mutating func weighCount(
    _ verb: String, _ noun: String, of count: (SideMetrics) -> Int?, isChecked: Bool
  ) {
    guard let number = count(own) else { return }
    if number > 0 {
      costs.append("\(verb) \(counted(number, noun))")
    } else if isChecked, all.contains(where: { count($0) ?? 0 > 0 }) {
      gains.append("\(verb) no \(noun)s")
    }
  }
}
