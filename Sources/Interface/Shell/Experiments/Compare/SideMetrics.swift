import EngineAPI
import Experiments
import Simulation
import Topologies

/// The availability and latency of one side. Under a load, they describe the load's requests, and
/// otherwise the typed statements.
struct SideMetrics: Equatable, Sendable {
  private static let barColumns = 6
  /// A few hops on the local network differ by less. Their delay is a constant of Loupe's, and so
  /// makes neither side the better one.
  private static let latencyMargins = [
    (ratio: 1.5, milliseconds: 3.0), (ratio: 1.2, milliseconds: 20.0),
  ]
  private static let availabilityDifferenceMin = 0.02

  /// A fraction from 0 to 1; nil before the first result.
  private(set) var availability: Double?
  /// A load's median, or the mean of the statements that succeeded in a cluster.
  private(set) var latencyMilliseconds: Double?
  let load: LoadViewModel?

  init(_ statements: [RecordedOperation], load: LoadViewModel?) {
    self.load = load
    if let load {
      latencyMilliseconds = load.acknowledged > 0 ? load.p50Milliseconds : nil
      let shares = kinds.compactMap(\.requests.availability)
      availability = shares.isEmpty ? nil : shares.reduce(0, +) / Double(shares.count)
      return
    }
    let results = statements.compactMap(\.completion)
    let succeeded = results.filter { $0.disposition == .succeeded }
    if !results.isEmpty { availability = Double(succeeded.count) / Double(results.count) }
    let latencies = succeeded.compactMap(\.latencyNanoseconds)
    guard !latencies.isEmpty else { return }
    latencyMilliseconds = Ticks.inMilliseconds(latencies.reduce(0, +) / latencies.count)
  }

  /// The load's requests, under their plural noun.
  var kinds: [(noun: String, requests: LoadSummary)] {
    [("reads", load?.reads), ("writes", load?.writes), ("requests", load?.unchecked)]
      .compactMap { noun, requests in requests.map { (noun, $0) } }
  }

  func requests(_ noun: String) -> LoadSummary? { kinds.first { $0.noun == noun }?.requests }

  static func isClearly(_ own: Double?, below other: Double?) -> Bool {
    guard let own, let other else { return false }
    return latencyMargins.contains { other >= max(own * $0.ratio, own + $0.milliseconds) }
  }

  static func isMoreAvailable(_ own: Double?, than other: Double?) -> Bool {
    guard let own, let other else { return false }
    return own >= other + availabilityDifferenceMin
  }

  static func percent(_ share: Double?) -> String { "\(Int((share ?? 0) * 100))%" }

  /// Availability and latency, on a scale that all sides share.
  /// - Parameter isNarrow: leaves out the bars.
  /// - Parameter isBrief: keeps the availability to one short line.
  func notes(among all: [SideMetrics], isNarrow: Bool, isBrief: Bool) -> [FigureNote] {
    guard let load else {
      let text = Self.text(
        of: latencyMilliseconds, among: all.compactMap(\.latencyMilliseconds), hasBar: true)
      return latencyMilliseconds == nil ? [] : [FigureNote("mean latency", text)]
    }
    var notes: [FigureNote] = []
    // In a narrow column, only labels of equal length stay aligned.
    func add(_ label: String, _ text: FigureText) {
      notes.append(FigureNote(label + String(repeating: " ", count: 12 - label.count), text))
    }
    let (percent, (state, role)) = (Self.percent(availability), state(of: load))
    if availability == nil {
      add("availability", FigureText("no results yet", .dim))
    } else if isBrief {
      add("availability", Self.bar(availability ?? 0, percent, role))
    } else if isNarrow {
      add("availability", FigureText(percent, role))
      add("", FigureText(state, role))
    } else {
      add("availability", Self.bar(availability ?? 0, "\(percent) (\(state))", role))
    }
    let isUneven = all.contains {
      let shares = $0.kinds.compactMap(\.requests.availability)
      return Self.isMoreAvailable(shares.max(), than: shares.min())
    }
    if isUneven {
      for (noun, own) in kinds { add("\(noun) ok", FigureText(Self.percent(own.availability))) }
    }
    for (noun, own) in kinds {
      // Only successes have a latency, so a side is not faster for serving less.
      let medians =
        all.compactMap { $0.requests(noun) }.filter { $0.beats(own) || own.beats($0) }
        .compactMap(\.median) + [own.p50Milliseconds]
      add("\(noun) p50", Self.text(of: own.median, among: medians, hasBar: !isNarrow))
      add("\(noun) p99", Self.text(of: own.tail, among: [], hasBar: false))
    }
    return notes
  }

  private func state(of load: LoadViewModel) -> (String, Figure.Role) {
    let role: Figure.Role = availability ?? 1 >= 0.9 ? .warning : .bad
    guard load.restartCount == 0 else { return ("restart not counted", role) }
    guard availability ?? 1 < 1 else { return ("stayed up", .good) }
    guard let outage = kinds.map(\.requests.outageMilliseconds).max(), outage > 0 else {
      return (load.failed >= load.requests.late ? "errors" : "slow", role)
    }
    let whole = load.requests.outageMilliseconds
    let seconds = Math.format(Double(whole) / 1000, decimals: whole < 9950 ? 1 : 0)
    return (2 * whole > outage ? "down \(seconds) s" : "partly down", role)
  }

  private static func text(of latency: Double?, among all: [Double], hasBar: Bool) -> FigureText {
    guard let own = latency else { return FigureText("no success", .dim) }
    let (isSlower, text) = (all.contains { isClearly($0, below: own) }, LoadViewModel.text(own))
    guard isSlower || all.contains(where: { isClearly(own, below: $0) }) else {
      return FigureText(text)
    }
    let role: Figure.Role = isSlower ? .warning : .good
    guard hasBar else { return FigureText(text, role) }
    return bar(own / all.reduce(1, max), "\(text) (\(isSlower ? "slower" : "faster"))", role)
  }

  private static func bar(_ fraction: Double, _ text: String, _ role: Figure.Role) -> FigureText {
    // Full blocks on adjacent lines would merge into one shape.
    let count = fraction > 0 ? max(1, Int(min(1, fraction) * Double(barColumns))) : 0
    var line = FigureText(String(repeating: "■", count: count), role)
    line.append(String(repeating: "·", count: barColumns - count), .dim)
    line.append(" " + text, role)
    return line
  }
}

extension LoadSummary {
  /// Nil if no request has succeeded.
  var median: Double? { acknowledged > 0 ? p50Milliseconds : nil }

  /// Whether these requests were clearly faster, and were served at least as often.
  func beats(_ other: LoadSummary) -> Bool {
    SideMetrics.isClearly(median, below: other.median)
      && !SideMetrics.isMoreAvailable(other.availability, than: availability)
  }

  var tail: Double? { acknowledged > 0 ? p99Milliseconds : nil }
}
