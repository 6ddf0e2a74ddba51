import EngineAPI
import EngineHost

/// The monitor's state at one instant, as text without secrets. It never waits for an engine.
struct RequestReport {
  /// A row of the view.
  enum Entry {
    case active(ClientSession, RequestTracker)
    case fold(RequestFold)

    var id: String {
      switch self {
      case .active(let session, _): "\(session.name)-\(session.client.statementCount)"
      case .fold(let fold): "\(fold.id)"
      }
    }
  }

  /// The rows that `\view requests` prints.
  static let rowCountMax = 30
  private static let rateSecondCount = 3

  let families: [Family]
  let monitor: RequestMonitor
  let now: UInt64
  private let nowMilliseconds: Int64
  let sessions: [(session: ClientSession, tracker: RequestTracker)]
  /// Newest first. The folds of a running workload keep their order, so that they can be read.
  let folds: [RequestFold]

  init(_ monitor: RequestMonitor, of hub: ClientHub) {
    let now = monitor.clock.monotonicNanoseconds
    self.monitor = monitor
    self.now = now
    families = hub.engines.families
    nowMilliseconds = monitor.clock.nowMilliseconds
    sessions = hub.clients.flatMap(\.sessions)
      .compactMap { session in session.tracker.map { (session: session, tracker: $0) } }
      .sorted { $0.tracker.start < $1.tracker.start }
    func rank(_ fold: RequestFold) -> (Int, Int) {
      if fold.isBackground { return (0, fold.id) }
      let isQuiet = now > fold.end + RequestFold.quietNanoseconds
      return isQuiet ? (1, fold.sequence.latest) : (2, fold.sequence.first)
    }
    folds = monitor.folds.values.sorted { rank($0) > rank($1) }
  }

  private var entries: [Entry] {
    sessions.filter(\.tracker.isListed).map { .active($0.session, $0.tracker) }
      + folds.map { .fold($0) }
  }

  func viewModel(rowCount: Int = rowCountMax) -> RequestsViewModel {
    let entries = entries
    return RequestsViewModel(
      requestCount: monitor.requestCounts.reduce(0, +), errorCount: monitor.errorCount,
      families: families.indices.filter { monitor.requestCounts[$0] > 0 }.map(traffic),
      requests: entries.prefix(rowCount).map(row), omittedCount: max(0, entries.count - rowCount),
      finding: finding)
  }

  /// - Parameter columns: the width of the pane that shows the list, if any.
  func itemList(columns: Int?) -> ItemList {
    let (entries, panel) = (entries, viewModel(rowCount: 0).summary(columns: columns))
    guard !entries.isEmpty else { return ItemList(panel) }
    return ItemList(
      panel, collection: "", headings: RequestsViewModel.headings, count: entries.count,
      scan: { start, isBackward, visit in
        let found = start.flatMap { id in entries.firstIndex { $0.id == id } }
        var index = found ?? (isBackward ? entries.count - 1 : 0)
        while entries.indices.contains(index),
          visit(row(entries[index]).listRow)
        {
          index += isBackward ? -1 : 1
        }
      },
      open: { id in entries.first { $0.id == id }.map { ItemList(details(of: $0)) } })
  }

  private func traffic(of family: Int) -> RequestsViewModel.Traffic {
    let buckets = monitor.traffic(of: family, now: now)
    let count = buckets.suffix(Self.rateSecondCount + 1).reduce(0) { $0 + $1.count }
    let seconds = Double(Self.rateSecondCount) + Double(now % RequestMonitor.second) / 1e9
    return RequestsViewModel.Traffic(
      family: families[family].name, requestCount: monitor.requestCounts[family],
      requestsPerSecond: (Double(count) / seconds * 10).rounded() / 10,
      latencyMilliseconds: buckets.map {
        $0.count == 0 ? nil : Double($0.nanoseconds / UInt64($0.count)) / 1e6
      })
  }

  // MARK: - Rows

  func statement(_ text: [UInt8], family: Int, error: EngineError? = nil) -> RedactedText {
    let readable = monitor.supports[family].readable(text, error)
    return RedactedText(readable.text, isCut: readable.hasSecret)
  }

  func statement(of entry: Entry) -> RedactedText {
    switch entry {
    case .active(let session, let tracker):
      statement(tracker.text, family: session.client.familyIndex)
    case .fold(let fold): statement(fold.text, family: fold.familyIndex, error: fold.result.error)
    }
  }

  private func row(_ entry: Entry) -> RequestsViewModel.Row {
    func row(_ origin: RequestOrigin, _ family: Int, at time: UInt64, nanoseconds: UInt64)
      -> RequestsViewModel.Row
    {
      RequestsViewModel.Row(
        id: entry.id, time: timeOfDay(time), client: origin.client,
        program: RedactedText(origin.program).line, family: families[family].name,
        node: origin.node.map { "n\($0 + 1)" }, statement: statement(of: entry).line,
        milliseconds: Double(nanoseconds) / 1e6)
    }
    switch entry {
    case .active(let session, let tracker):
      var row = row(
        RequestOrigin(session.client), session.client.familyIndex, at: tracker.start,
        nanoseconds: now - tracker.start)
      row.waitsFor = obstacle(of: session, tracker)
      row.state = row.waitsFor == nil ? .running : .waiting
      return row
    case .fold(let fold):
      var row = row(
        fold.origin, fold.familyIndex, at: fold.end,
        nanoseconds: fold.totalNanoseconds / UInt64(fold.count))
      row.count = fold.count
      row.hasSeveralClients = fold.hasSeveralClients
      row.result = fold.result.text
      row.isBackground = fold.isBackground
      row.state = fold.result.error == nil ? .done : .failed
      return row
    }
  }

  private func obstacle(of session: ClientSession, _ tracker: RequestTracker) -> String? {
    if session.isRunning { return nil }
    if session.isQueued { return "the engine" }
    switch tracker.state {
    case .idle, .running: return nil
    case .sending: return "its client"
    case .blocked(.some): return lockHolder(blocking: session, tracker)?.name ?? "a lock"
    case .blocked(nil):
      let text = statement(of: .active(session, tracker)).line.lowercased()
      return tracker.support.waitReasons.first { text.contains($0.word) }?.reason
        ?? (session.client.node == nil ? "an event" : "the cluster")
    }
  }

  /// The session that blocked a request; nil if its transaction has ended since, so that another
  /// session may have the lock now.
  func lockHolder(blocking session: ClientSession, _ tracker: RequestTracker)
    -> (name: String, isIdle: Bool)?
  {
    guard case .blocked(let name?) = tracker.state else { return nil }
    guard let (holder, other) = sessions.first(where: { $0.session.name == name }) else {
      let isOpen = session.host.existingSession(named: name).flatMap(tracker.isInTransaction)
      return isOpen == true ? ("session \(name)", false) : nil
    }
    guard other.transactionStart ?? other.lastActivity <= tracker.start else { return nil }
    return ("#\(holder.client.number)", holder.isIdleInTransaction)
  }

  private func timeOfDay(_ time: UInt64) -> String {
    let seconds = (nowMilliseconds - Int64((now - time) / 1_000_000)) / 1000
    return [seconds / 3600 % 24, seconds / 60 % 60, seconds % 60]
      .map { zeroPadded($0, width: 2) }.joined(separator: ":")
  }

  // MARK: - One request

  private func details(of entry: Entry) -> Figure.Panel {
    let (row, hasSecret) = (row(entry), statement(of: entry).hasSecret)
    var notes = [
      FigureNote("statement", FigureText(row.statement)), FigureNote("result", row.outcome),
    ]
    var duration = RequestsViewModel.duration(row.milliseconds)
    var (why, caption) = (Figure?.none, "No explanation was kept for this request.")
    switch entry {
    case .active(let session, let tracker):
      duration += " so far"
      if tracker.shape.isExplainable { why = session.explanationOfWait?.figure() }
      if case .panel(var panel)? = why {
        // These include the wait's length by the engine's clock, which stops between statements.
        panel.facts = []
        why = .panel(panel)
      }
      caption = why == nil ? "This request has not finished, so it has no explanation yet." : ""
    case .fold(let fold):
      if fold.count > 1 {
        duration += " on average over \(fold.count) requests; the longest took "
        duration += Self.duration(fold.longestNanoseconds)
      }
      // A message can quote the part of a long statement that was not kept, and so not checked.
      if let error = fold.result.error, !hasSecret,
        fold.text.count < MonitorSupport.textSizeBytesMax
      {
        notes.append(FigureNote("error", FigureText(RedactedText(error.message).line, .bad)))
        if let hint = error.hint { notes.append(.init("hint", "\(RedactedText(hint).line)")) }
        caption = ""
      }
      guard let sample = fold.sample else { break }
      let sampled = statement(sample.text, family: fold.familyIndex)
      guard !sampled.hasSecret else { break }
      why = sample.figure
      caption =
        sample.number == fold.count
        ? ""
        : "This explains request \(sample.number) of \(fold.count), at \(timeOfDay(sample.time))"
          + (sampled.line == row.statement ? "." : ": \(sampled.line)")
    }
    if hasSecret || why?.texts.contains(where: { RedactedText($0).hasSecret }) == true {
      why = nil
      caption = "The explanation is hidden, because it may contain a password."
    }
    let client = "#\(row.client) \(row.program)".trimmed
    notes.append(FigureNote("duration", FigureText(duration)))
    notes.append(FigureNote("client", "\(client)\(row.hasSeveralClients ? ", and others" : "")"))
    var parts: [Figure] = [.notes(notes)]
    if !caption.isEmpty { parts += [.text(""), .text(caption)] }
    if let why { parts += [.text(""), why] }
    return Figure.Panel(
      title: "request", subject: row.target, facts: ["\(row.time) UTC"], body: .stack(parts),
      claim: nil)
  }

  static func duration(_ nanoseconds: UInt64) -> String {
    RequestsViewModel.duration(Double(nanoseconds) / 1e6)
  }
}

extension RequestTracker {
  /// Whether it has an unfinished request that the view shows.
  var isListed: Bool { if case .idle = state { false } else { shape.kind != .background } }
}
