import Experiments
import EngineAPI
import Simulation

/// The results of a family's loads: `\view load`.
package struct LoadViewModel: ViewModel {
  /// The requests of a short period.
  package struct Interval: Equatable, Sendable {
    package var acknowledged = 0
    package var failed = 0
    /// The writes of this period that were lost later.
    package var lost = 0
    /// The requests without a result at its end.
    package var waiting = 0
    package var slowestMicroseconds = 0
    package var stale = 0
    package var retried = 0
  }

  /// An event on the time axis.
  package struct Mark: Equatable, Sendable {
    package enum Kind: Sendable { case fault, repair, failover }

    package var milliseconds: Int
    package var kind: Kind
    package var text: String
  }

  package struct Load: Equatable, Sendable {
    package var rate: Int
    package var options: String
    package var title: String
    package var isSending: Bool
  }

  /// The history of a quantity that the screen has sampled, such as the replicas' lag.
  package struct GaugeRow: Equatable, Sendable {
    package static let intervalMilliseconds = 500

    let label: String
    /// Oldest first; nil where the value is unknown.
    let values: [Int?]
    /// The interval of the last value.
    let lastInterval: Int
    /// The last and the largest value, with their unit.
    let (text, peakText): (String, String)

    package init(_ label: String, _ values: [Int?], endingAt last: Int, text: (Int) -> String) {
      (self.label, self.values, lastInterval) = (label, values, last)
      self.text = (values.last ?? nil).map(text) ?? ""
      peakText = text(values.compactMap(\.self).max() ?? 0)
    }
  }

  /// The real server that a load runs on.
  package struct Server: Equatable, Sendable {
    package var endpoint: String
    /// The time in which Loupe was too busy to run the clients.
    package var skippedMilliseconds = 0
    /// Why a missing value proves no fault, if that is so.
    package var uncheckedReason: String?
  }

  /// The attempts that the database has refused for one reason.
  package struct Refusal: Equatable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
      case deadlock
      /// Another client got in its way, as with a serialization failure.
      case conflict
      /// The statement was invalid, or the data did not allow it.
      case rejection
    }

    package let kind: Kind
    package let count: Int
  }

  package internal(set) var server: Server?
  package var sent: Int
  package var acknowledged: Int
  package var failed: Int
  package var waiting: Int
  /// The acknowledged writes that a crash or a failover has destroyed.
  package var lost: Int
  /// False if more writes than ``lost`` may be missing.
  package var isLostExact: Bool
  /// The acknowledged writes that a final read did not find; nil without one.
  package private(set) var missingWrites: Int?
  /// Nil unless a workload reads keys.
  package private(set) var staleReads: Int?
  /// Nil without a checked workload.
  package private(set) var findings: LoadFindings?
  /// Whether the family sends messages, instead of writing keys.
  package let sendsMessages: Bool
  /// Whether one node's write can discard another's, which only a final read shows.
  package internal(set) var hasConflictingWriters = false
  /// Whether such nodes are in regions where the load has no clients.
  package internal(set) var hasRemoteWriters = false
  package let requests: LoadSummary
  /// Those of ``loads`` alone; nil unless the totals also cover earlier loads.
  package let latest: LoadSummary?
  /// The requests of a checked workload, and those of the others; nil if there were none.
  package let reads: LoadSummary?
  package let writes: LoadSummary?
  package let unchecked: LoadSummary?
  /// The attempts after the first one of a request.
  package let retried: Int
  /// The requests that found all clients busy, and the number of those.
  package let waitedForClient: Int
  package let clientCountMax: Int
  /// The crashes and restarts of the whole database, which take no time in Loupe.
  package let restartCount: Int
  package var longestGapMilliseconds: Int
  package var p50Milliseconds: Double
  package var p99Milliseconds: Double
  package var elapsedMilliseconds: Int
  package var lastError: String?
  /// The kinds of write whose loss is not counted.
  package var untracked: String?
  package var loads: [Load]
  package var marks: [Mark]
  package let intervalMilliseconds: Int = LoadStatistics.intervalLength / Ticks.millisecond
  /// The number of intervals that came before ``intervals``.
  package var firstInterval: Int
  package var intervals: [Interval]
  package let refusals: [Refusal]
  /// Durability first, and then the guarantees of the workloads' reads.
  package private(set) var verdicts: [GuaranteeVerdict] = []
  private let latestCount: Int
  private var columns = 76
  /// Nil outside a pane.
  private var rows: Int?
  private(set) var gauges: [GaugeRow] = []

  init(
    _ statistics: LoadStatistics, _ all: [LoadSchedule], waiting open: [LoadAttempt],
    sendsMessages: Bool
  ) {
    let loads = all.filter { $0.generation == statistics.generation }
    let (total, period) = (statistics.total, 1000 / (loads.map(\.definition.rate).min() ?? 1))
    func summary(of kind: LoadAttempt.Kind) -> LoadSummary? {
      let tally = statistics.tallies[kind.rawValue]
      let own = period * (loads.map(\.definition.workload.operations.count).max() ?? 1)
      let arrivals = open.filter { $0.kind == kind }.map(\.arrival)
      return tally.sent > 0
        ? tally.summary(at: statistics.now, period: own, waitingSince: arrivals) : nil
    }
    requests = total.summary(at: statistics.now, period: period, waitingSince: open.map(\.arrival))
    latest = statistics.latest?.summary(
      at: statistics.now, period: period,
      waitingSince: open.filter { $0.generation == statistics.generation }.map(\.arrival))
    latestCount = statistics.latest?.sent ?? 0
    (reads, writes, unchecked) = (summary(of: .read), summary(of: .write), summary(of: .other))
    (sent, acknowledged, failed) = (total.sent, total.acknowledged, total.failed)
    (waiting, lost, isLostExact) = (statistics.waiting, statistics.lost, statistics.isLostExact)
    self.sendsMessages = sendsMessages
    refusals = Refusal.Kind.allCases.compactMap { kind in
      statistics.refusalCounts[kind].map { Refusal(kind: kind, count: $0) }
    }
    (retried, waitedForClient) = (statistics.retryCount, statistics.pooledCount)
    clientCountMax = loads.map { $0.poolSize * $0.backlogs.count }.min() ?? 0
    restartCount = statistics.restartCount
    longestGapMilliseconds = statistics.longestGap / Ticks.millisecond
    (p50Milliseconds, p99Milliseconds) = (requests.p50Milliseconds, requests.p99Milliseconds)
    (elapsedMilliseconds, lastError) = (statistics.now / Ticks.millisecond, statistics.lastError)
    self.loads = loads.map {
      Load(
        rate: $0.definition.rate, options: $0.definition.options,
        title: SecretWords.truncating($0.definition.workload.title), isSending: $0.isSending)
    }
    (marks, firstInterval) = (statistics.marks, statistics.firstInterval)
    intervals = statistics.intervals
  }

  /// Draws the verdicts from the loads' histories, which may have had their final read.
  /// - Parameter lostAfterHealing: the ledger's count at that read.
  package mutating func complete(with checks: LoadChecks, lostAfterHealing: Int = 0) {
    var checks = checks
    let excused = checks.attributeStaleReads()
    // A view with a final read has been completed once before, without it.
    for time in excused.dropFirst(findings?.readsOfLostWrites ?? 0) {
      let index = LoadStatistics.interval(of: time) - firstInterval
      let own = intervals.indices.dropFirst(max(0, index)).first { intervals[$0].stale > 0 }
      if index >= 0, let own { intervals[own].stale -= 1 }
    }
    findings = checks.findings
    missingWrites = findings?.missingWrites
    staleReads = checks.hasReads ? findings?.staleReads : nil
    var known = LossKnowledge(hasLedger: server == nil)
    if server == nil { known.lostCount = max(lost, lostAfterHealing) } else { isLostExact = false }
    known.isExact = isLostExact
    known.isPartial = !isLostExact
    known.hasConflictingWriters = hasConflictingWriters
    known.unreadReason =
      server == nil
      ? "no final read yet"
      : findings == nil ? "a real server's log is not followed" : "\\load off makes the final read"
    verdicts = checks.verdicts(known, sendsMessages: sendsMessages)
  }

  /// The acknowledged writes that are known to be gone.
  package var lostCount: Int {
    verdicts.first?.judgment.anomalies.reduce(0) { $0 + ($1.count ?? 1) } ?? 0
  }

  package var deadlockCount: Int { refusals.first { $0.kind == .deadlock }?.count ?? 0 }

  /// Such as `3 deadlocks, 40 conflicts`; nil if nothing was refused.
  package var refusalText: String? {
    refusals.isEmpty
      ? nil : refusals.map { counted($0.count, $0.kind.rawValue) }.joined(separator: ", ")
  }

  /// The same view, drawn for a pane of this inner size, or without `rows` for a transcript.
  package func fitting(columns: Int, rows: Int?, gauges: [GaugeRow] = []) -> LoadViewModel {
    var fitted = self
    (fitted.columns, fitted.rows, fitted.gauges) = (columns, rows, gauges)
    return fitted
  }

  /// The rate of the loads that are sending, or else that of the last ones.
  package var rate: Int {
    let sending = loads.filter(\.isSending)
    return max(1, (sending.isEmpty ? loads : sending).reduce(0) { $0 + $1.rate })
  }

  package var claim: Claim? {
    guard sent > 0 else { return nil }
    var parts: [String] = []
    if requests.outageMilliseconds > 0,
      requests.outageMilliseconds >= (writes?.outageMilliseconds ?? 0) - 1000
    {
      parts.append("no request succeeded for \(Self.text(Double(longestGapMilliseconds)))")
    } else if let outage = writes?.outageMilliseconds, outage > 0 {
      parts.append("no write succeeded for \(Self.text(Double(outage)))")
    } else if failed > 0 {
      parts.append("\(failed) of \(counted(sent, "request")) failed")
    } else if waiting > max(1, rate / 2) {
      parts.append("\(waiting) requests are waiting")
    } else if requests.late > 0 {
      parts.append("no request has failed, but \(requests.late) waited for over a second")
    } else {
      parts.append("no request has failed")
    }
    if deadlockCount > 0 { parts.append("\(counted(deadlockCount, "deadlock")) occurred") }
    if restartCount > 0 { parts.append("the time of a restart is not counted") }
    parts += anomalies.map(Self.clause)
    if verdicts.first?.judgment.evidence != nil {
      parts.append(server == nil ? "no write is lost so far" : "no acknowledged write was lost")
    }
    let totals = parts.joined(separator: "; ")
    guard let latest else { return Claim(totals, .observation) }
    let count = counted(latestCount, "request")
    let latency =
      latest.p99Milliseconds > 0 ? ", with p99 \(Self.text(latest.p99Milliseconds))" : ""
    return Claim(
      "in the latest load, \(latest.failed) of \(count) failed\(latency). "
        + "With earlier loads, as in the totals above: \(totals)", .observation)
  }

  /// One anomaly of each kind, and the losses last.
  private var anomalies: [Anomaly] {
    var found = verdicts.first?.judgment.anomalies ?? []
    let lossCount = found.count
    for anomaly in verdicts.dropFirst().flatMap(\.judgment.anomalies)
    where !found.contains(where: { $0.name == anomaly.name }) {
      found.insert(anomaly, at: found.count - lossCount)
    }
    return found
  }

  /// Such as `3 reads were stale`, from the adjective and the noun of an anomaly's name.
  private static func clause(for anomaly: Anomaly) -> String {
    guard let count = anomaly.count else { return "the check found: \(anomaly.name)" }
    let words =
      anomaly.name == Anomaly.readSkew
      ? ["unbalanced", "read"] : anomaly.name.split(separator: " ")
    let noun = (words[0] == "lost" ? "acknowledged " : "") + (words.last ?? "")
    return "\(anomaly.isCountExact ? "" : "at least ")\(counted(count, noun)) "
      + "\(count == 1 ? "was" : "were") \(words[0])"
  }

  /// The sentence for a pool that has been the limit; nil if it has not.
  package var poolLimit: String? {
    guard waitedForClient > 0 else { return nil }
    let pool = clientCountMax == 1 ? "the only client" : "one of the \(clientCountMax) clients"
    return "the pool was the limit: \(counted(waitedForClient, "request")) waited for \(pool)"
  }

  /// The lines under the chart, the most important first.
  private var details: [FigureNote] {
    var notes = poolLimit.map { [FigureNote("", FigureText($0, .warning))] } ?? []
    // Their labels are longer than the chart's, which must keep its width.
    notes += verdicts.map { verdict in
      let label = verdict.guarantee.row.label
      let gap = String(repeating: " ", count: max(1, 14 - label.count))
      return FigureNote("", "\(label + gap, .dim)\(verdict.text)")
    }
    if let refusalText { notes.append(FigureNote("refused", FigureText(refusalText, .warning))) }
    if let lastError {
      notes.append(
        FigureNote("error", FigureText(Self.shortened(lastError, to: columns - 15), .dim)))
    }
    for case (let label, let own?) in [("reads", reads), ("writes", writes)]
    where p99Milliseconds > 0 || failed > 0 {
      let counts = "\(own.acknowledged) ok, \(counted(own.failed, "error"))"
      notes.append(FigureNote(label, FigureText("\(counts), \(own.latencyText)")))
    }
    var witnesses: [String] = []
    for text in anomalies.reversed().map(\.witness) where !witnesses.contains(text) {
      witnesses.append(text)
    }
    notes += witnesses.map { FigureNote("witness", FigureText($0)) }
    guard let skipped = server?.skippedMilliseconds, skipped > 0 else { return notes }
    let gap = "not checked: \(Self.text(Double(skipped))) in which Loupe was busy"
    return notes + [FigureNote("", FigureText(gap, .dim))]
  }

  package func figure() -> Figure {
    let isSending = loads.contains(where: \.isSending)
    let chart = LoadChart(
      self, width: columns - 2, peers: [], totals: columns >= 60 ? .withScale : .none)
    // In a pane, the marks and two lines of the claim take priority over details and tall bars.
    let spareRows = rows.map { $0 - 2 - chart.notes(height: 1).count }
    let details = Array(details.prefix(max(0, spareRows ?? .max)))
    var notes = chart.notes(height: spareRows.map { max(1, min(3, 1 + $0 - details.count)) } ?? 3)
    if let rows, notes.count > rows - 2 { notes = chart.notes(fitting: rows - 2) }
    notes += details
    if let untracked, missingWrites == nil {
      notes.append(FigureNote("", "\("not tracked: \(untracked)", .warning)"))
    }
    let title =
      (server.map { "@\($0.endpoint) " } ?? "")
      + (loads.count == 1 ? loads[0].title : counted(loads.count, "load"))
    let own = latest ?? requests
    let facts = [
      isSending ? nil : "off",
      own.p99Milliseconds > 0 ? "p50 \(Self.text(own.p50Milliseconds))" : nil,
      Self.text(Double(elapsedMilliseconds)),
    ]
    let titleColumns = columns - (isSending && p99Milliseconds == 0 ? 30 : 48)
    return .panel(
      Figure.Panel(
        title: "load", subject: "\(rate)/s \(Self.shortened(title, to: titleColumns))",
        facts: facts.compactMap(\.self), body: .notes(notes), claim: claim,
        keys: isSending ? [Figure.Key("o", "load off", "\\load off")] : []))
  }

  /// What a full bar stands for in the strips of these views.
  package static func scaleText(of views: [LoadViewModel]) -> String? {
    views.first.map { LoadChart($0, width: 0, peers: views, totals: .none).scaleText }
  }

  /// The chart alone.
  /// - Parameters:
  ///   - columns: the width with the labels.
  ///   - rows: the height in a pane; nil for one line per row, without totals.
  ///   - peers: the views beside this one, whose bars must be comparable.
  package func strip(columns: Int, rows: Int? = nil, sharingScaleWith peers: [LoadViewModel] = [])
    -> Figure
  {
    let totals: LoadChart.Totals = rows != nil && columns >= 50 ? .brief : .none
    let chart = LoadChart(self, width: columns, peers: peers, totals: totals)
    return .notes(rows.map(chart.notes(fitting:)) ?? chart.notes(height: 1))
  }

  package static func text(_ milliseconds: Double) -> String {
    milliseconds == 0 ? "0 ms" : Ticks.text(Ticks.milliseconds(milliseconds))
  }

  private static func shortened(_ text: String, to count: Int) -> String {
    let (line, count) = (text.prefix { !$0.isNewline }, max(16, count))
    return line.count > count ? "\(line.prefix(count - 1))…" : String(line)
  }
}

extension LoadSummary {
  package var latencyText: String {
    "p50 \(LoadViewModel.text(p50Milliseconds)), p99 \(LoadViewModel.text(p99Milliseconds))"
  }
}
