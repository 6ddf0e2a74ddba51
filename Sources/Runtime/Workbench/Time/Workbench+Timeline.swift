import EngineAPI
import EngineHost

/// The timeline: the steps of all families in a single order, and navigation through them.
///
///     journals of the hosts          │ undone journals (`EngineHost.redoStack`)
///     1 ── 2 ── 3 ── 9 (a read) ─────│ 4 ── 5 ── 6
///                                   now
///
/// A statement that changes data discards the redo history. One that does not (9) is a detour:
/// going forward drops it, so that step 4 is reapplied to the same state as the first time.
extension Workbench {
  /// A statement or a command.
  package struct Step {
    package var number: UInt64
    /// The step's text, as it would be typed in the current family.
    package var text: String
    /// The session that ran the step; nil for a workbench command.
    package var session: String?
    package var isIdle: Bool
  }

  /// The steps adjacent to the current position, nearest first.
  package struct StepWindow {
    package var steps: [Step] = []
    /// The number of steps outside the window. It is estimated from step numbers, but 0 is exact.
    package var omittedCount = 0
  }

  private typealias FamilyJournal = (familyIndex: Int, journal: UndoHistory)

  /// The steps that one `\undo`, or one run of `\back`, reverted in all families.
  private struct Future {
    var undoStart: EngineHost.UndoStart
    var parts: [(familyIndex: Int, host: EngineHost, undone: EngineHost.RedoEntry)]

    var nextStep: UInt64 { parts.map(\.undone.nextStep).min() ?? .max }
  }

  // Listing steps.

  private var journals: [FamilyJournal] { tracks.map { ($0, $1.journal) } }

  /// The steps that `\back` would undo.
  package func pastSteps(countMax: Int) -> StepWindow {
    let journals = journals
    let floor = journals.reduce(clockMoves.lastUnreachableStep) {
      max($0, $1.journal.lastUnreachableStep)
    }
    var (window, number) = (StepWindow(), UInt64.max)
    while let next = journals.compactMap({ $0.journal.stepNumber(before: number) }).max(),
      next > floor
    {
      number = next
      guard let step = step(number, in: journals) else { continue }
      guard window.steps.count < countMax else {
        let first = journals.compactMap { $0.journal.stepNumber(from: floor + 1) }.min() ?? number
        window.omittedCount = Int(number - first) + 1
        break
      }
      window.steps.append(step)
    }
    return window
  }

  /// The family of each step after this one, in order, and whether the step changed no data.
  package func laterSteps(after step: UInt64) -> [(family: String, isIdle: Bool)] {
    guard steps.last > step else { return [] }
    let hosts = tracks.map(\.host)
    var found: [(family: String, isIdle: Bool)] = []
    for number in step + 1...steps.last {
      for host in hosts {
        guard let start = host.journal.start(ofStep: number) else { continue }
        found.append((host.family.name, start.isIdle))
        break
      }
    }
    return found
  }

  /// Adds a step without any effect to the current family's timeline.
  package func addPlaceholderStep(named name: String, isIdle: Bool) {
    _ = try? localHost(currentFamilyIndex).record(command: name, isIdle: isIdle)
  }

  /// The steps that `\forward` would apply.
  package func futureSteps(countMax: Int) -> StepWindow {
    var window = StepWindow()
    for future in futures {
      let next = steps(of: future, countMax: countMax - window.steps.count)
      window.steps += next.steps
      window.omittedCount += next.omittedCount
    }
    return window
  }

  private func steps(of future: Future, countMax: Int) -> StepWindow {
    var (window, number) = (StepWindow(), future.nextStep)
    while let next = future.parts.compactMap({
      $0.undone.journal.stepNumber(from: max(number, $0.undone.nextStep))
    }).min() {
      number = next + 1
      let journals = future.parts.filter { $0.undone.nextStep <= next }
        .map { ($0.familyIndex, $0.undone.journal) }
      guard let step = step(next, in: journals) else { continue }
      guard window.steps.count < countMax else {
        let last = future.parts.compactMap { $0.undone.journal.stepNumber(before: .max) }.max()
        window.omittedCount = Int((last ?? next) - next) + 1
        break
      }
      window.steps.append(step)
    }
    return window
  }

  /// The undone step sequences that can still be redone, nearest first.
  private var futures: [Future] {
    dropBrokenRedos()
    var hosts = tracks
    let forks = Set(hosts.flatMap { $0.host.redoStack.flatMap(\.forks) })
    if !forks.isEmpty { hosts += otherForks(in: nil).filter { forks.contains($0.host.lineage) } }
    var earlier = hosts.map(\.host.journal)
    var futures: [Future] = []
    for number in Set(hosts.flatMap { $0.host.redoStack.map(\.number) }).sorted(by: >) {
      let parts = hosts.compactMap { familyIndex, host in
        host.redoStack.last { $0.number == number }.map { (familyIndex, host, $0) }
      }
      guard let departure = parts.first?.2.undoStart,
        !earlier.contains(where: { $0.hasStep(from: departure.lastStep + 1, skipsIdle: true) })
      else { break }
      futures.append(Future(undoStart: departure, parts: parts))
      earlier += parts.map(\.2.journal)
    }
    return futures
  }

  /// The step with this number; nil if it was only bookkeeping, such as a view or a flow.
  private func step(_ number: UInt64, in journals: [FamilyJournal]) -> Step? {
    let name = steps.name(of: number)
    for (familyIndex, journal) in journals {
      guard let start = journal.start(ofStep: number) else { continue }
      let suffix = start.session.map(HostedSession.suffix) ?? ""
      let isHere = familyIndex == currentFamilyIndex && suffix.isEmpty
      let needsPrefix = !isHere && !start.text.hasPrefix("\\")
      let prefix = needsPrefix ? "\(families[familyIndex].name)\(suffix) " : ""
      return Step(
        number: number,
        text: shownText(name ?? prefix + start.typedText(in: families[familyIndex])),
        session: start.session,
        isIdle: start.isIdle)
    }
    return clockMoves.milliseconds(of: number).map { duration in
      let text = duration % 1000 == 0 ? "\(duration / 1000)s" : "\(duration)ms"
      return Step(number: number, text: name ?? "\\clock +\(text)", session: nil, isIdle: false)
    }
  }

  /// A step's text on one short line. All views of the timeline get it from here.
  func shownText(_ text: String) -> String {
    let line = hidingPassword(text).split(whereSeparator: \.isNewline).joined(separator: " ")
    return line.count > 160 ? "\(line.prefix(159))…" : line
  }

  // Moving along the timeline.

  /// Restores all families and the clock to their state before the last steps.
  /// - Returns: the steps, the newest first; fewer than `count` at the start of the timeline.
  package func goBack(stepCount count: Int) throws(EngineError) -> [Step] {
    var snapshot = try prepareToGoBack(in: nil).present
    let past = pastSteps(countMax: count).steps
    guard let newest = past.first?.number, let target = past.last?.number else {
      let reason = journals.compactMap { $1.unavailableReason ?? $1.barrier.reason }.first
      throw .noHistory(reason ?? "this is the start of the timeline", verb: "go back")
    }
    let start =
      futures.first.flatMap { newest < $0.nextStep ? $0.undoStart : nil } ?? nextUndoStart()
    try rewind(&snapshot, hosts(affectedFrom: target), before: target, start, closesSession: true)
    snapshot.clockMovedMilliseconds = clockMoves.total(before: target)
    try move(to: snapshot)
    return past
  }

  /// Reapplies undone steps.
  /// - Returns: the steps, the oldest first; fewer than `count` at the end of the timeline.
  package func goForward(stepCount count: Int) throws(EngineError) -> [Step] {
    try expectLocalEngine(currentFamilyIndex)
    var applied: [Step] = []
    while applied.count < count, let future = futures.first {
      let remaining = count - applied.count
      let next = steps(of: future, countMax: min(remaining, .max - 1) + 1).steps
      try goForward(in: future, before: next.count > remaining ? next[remaining].number : nil)
      applied += next.prefix(remaining)
    }
    guard !applied.isEmpty else {
      throw .noHistory("this is the end of the timeline", verb: "go forward")
    }
    return applied
  }

  /// Reapplies the steps of `future` before `target`.
  /// - Parameter target: nil to reapply all of them.
  private func goForward(in future: Future, before target: UInt64?) throws(EngineError) {
    let moving = future.parts.filter { part in
      let first = part.undone.journal.stepNumber(from: part.undone.nextStep) ?? 0
      return first < target ?? .max
    }
    var snapshot = snapshot()
    let redone = try redo(&snapshot, moving.map(\.host), before: target ?? .max)
    var moved = clock.movedMilliseconds
    if let last = pastSteps(countMax: 1).steps.first, last.number > future.undoStart.lastStep {
      let detour = firstStep(after: future.undoStart.lastStep)
      for host in hosts(affectedFrom: detour) where !redone.contains(host.lineage) {
        snapshot.hosts[host.lineage]?.dropSteps(from: detour)
      }
      moved = clockMoves.total(before: detour)
    }
    snapshot.clockMovedMilliseconds = max(
      moved, target.map(clockMoves.total) ?? future.undoStart.clockMilliseconds)
    try move(to: snapshot)
  }

  /// Whether a step ran after `\back`, so that going forward would drop it.
  package func isDetour(_ step: Step) -> Bool {
    step.isIdle && futures.first.map { step.number > $0.undoStart.lastStep } == true
  }

  /// Undoes the last step, so that it cannot be redone.
  func drop(_ step: Step) throws(EngineError) {
    var snapshot = snapshot()
    for host in hosts(affectedFrom: step.number) {
      snapshot.hosts[host.lineage]?.dropSteps(from: step.number)
    }
    try move(to: snapshot)
  }

  private func firstStep(after step: UInt64) -> UInt64 {
    let journals = journals
    var number = step + 1
    while let next = journals.compactMap({ $0.journal.stepNumber(from: number) }).min() {
      if self.step(next, in: journals) != nil { return next }
      number = next + 1
    }
    return number
  }

  /// The hosts whose state depends on a step or on later ones.
  private func hosts(affectedFrom step: UInt64) -> [EngineHost] {
    let movesClock = clockMoves.lastStep >= step
    return tracks.map(\.host).filter { host in
      host.journal.hasStep(from: step, skipsIdle: false)
        || movesClock && host.journal.stepNumber(from: step) != nil
    }
  }

}

extension UndoHistory.StepStart {
  /// The text as a user would type it, also if a driver sent it in the format of its protocol.
  func typedText(in family: Family) -> String {
    guard session != nil, text.contains("\r\n"),
      let readable = family.support(MonitorSupport.self)?.readable(Array(text.utf8), nil)
    else { return text }
    return readable.hasSecret
      ? PasswordText.placeholder : String(decoding: readable.text, as: UTF8.self)
  }
}
