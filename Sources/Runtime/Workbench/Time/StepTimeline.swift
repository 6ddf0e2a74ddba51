import EngineAPI
import EngineHost

/// Lists the steps of all families in a single order. ``TimeTravel`` moves along it.
///
///     journals of the hosts          │ undone journals (`EngineHost.redoStack`)
///     1 ── 2 ── 3 ── 9 (a read) ─────│ 4 ── 5 ── 6
///                                   now
///
/// A statement that changes data discards the redo history. One that does not (9) is a detour:
/// going forward drops it, so that step 4 is reapplied to the same state as the first time.
package struct StepTimeline {
  let engines: Engines
  let timekeeper: Timekeeper

  /// The steps adjacent to the current position, nearest first.
  package struct Window {
    package var steps: [TimelineStep] = []
    /// The number of steps outside the window. It is estimated from step numbers, but 0 is exact.
    package var omittedCount = 0
  }

  typealias FamilyJournal = (familyIndex: Int, journal: UndoHistory)

  /// The steps that one `\undo`, or one run of `\back`, reverted in all families.
  struct Future {
    var undoStart: EngineHost.UndoStart
    var parts: [(familyIndex: Int, host: EngineHost, undone: EngineHost.RedoEntry)]

    var nextStep: UInt64 { parts.map(\.undone.nextStep).min() ?? .max }
  }

  var journals: [FamilyJournal] { engines.tracks.map { ($0, $1.journal) } }

  private var lastUnreachableStep: UInt64 {
    journals.reduce(timekeeper.clockMoves.lastUnreachableStep) {
      max($0, $1.journal.lastUnreachableStep)
    }
  }

  /// For each step, whether it is in effect; nil if it is too old for going back to change that.
  package func areApplied(_ steps: [UInt64]) -> [Bool?] {
    let (journals, floor) = (journals, lastUnreachableStep)
    return steps.map { step in
      step <= floor ? nil : journals.contains { $0.journal.stepNumber(before: step + 1) == step }
    }
  }

  /// The steps that `\back` would undo.
  package func pastSteps(countMax: Int) -> Window {
    let journals = journals
    let floor = lastUnreachableStep
    var window = Window()
    var number = UInt64.max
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

  /// The step that `\back` would undo first.
  var lastStep: TimelineStep? { pastSteps(countMax: 1).steps.first }

  /// The step that `\forward` would apply first.
  var nextStep: TimelineStep? { futureSteps(countMax: 1).steps.first }

  /// The family of each step after this one, in order, and whether the step changed no data.
  package func laterSteps(after step: UInt64) -> [(family: String, isIdle: Bool)] {
    guard engines.steps.last > step else { return [] }
    let hosts = engines.tracks.map(\.host)
    return (step + 1...engines.steps.last).compactMap { number in
      hosts.lazy.compactMap { host in
        host.journal.start(ofStep: number).map { (family: host.family.name, isIdle: $0.isIdle) }
      }.first
    }
  }

  /// Adds a step without any effect to the current family's timeline.
  package func addPlaceholderStep(named name: String, isIdle: Bool) {
    _ = try? engines.localHost(engines.current.familyIndex).record(command: name, isIdle: isIdle)
  }

  /// The steps that `\forward` would apply.
  package func futureSteps(countMax: Int) -> Window {
    var window = Window()
    for future in futures {
      let next = steps(of: future, countMax: countMax - window.steps.count)
      window.steps += next.steps
      window.omittedCount += next.omittedCount
    }
    return window
  }

  func steps(of future: Future, countMax: Int) -> Window {
    var window = Window()
    var number = future.nextStep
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
  var futures: [Future] {
    dropBrokenRedos()
    var hosts = engines.tracks
    let forks = Set(hosts.flatMap { $0.host.redoStack.flatMap(\.forks) })
    if !forks.isEmpty {
      hosts += engines.otherForks(in: nil).filter { forks.contains($0.host.lineage) }
    }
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
  private func step(_ number: UInt64, in journals: [FamilyJournal]) -> TimelineStep? {
    let name = engines.steps.name(of: number)
    for (familyIndex, journal) in journals {
      guard let start = journal.start(ofStep: number) else { continue }
      let suffix = start.session.map(HostedSession.suffix) ?? ""
      let isHere = familyIndex == engines.current.familyIndex && suffix.isEmpty
      let needsPrefix = !isHere && !start.text.hasPrefix("\\")
      let prefix = needsPrefix ? "\(engines.families[familyIndex].name)\(suffix) " : ""
      return TimelineStep(
        number: number,
        text: shownText(name ?? prefix + start.typedText(in: engines.families[familyIndex])),
        session: start.session, isIdle: start.isIdle)
    }
    return timekeeper.clockMoves.milliseconds(of: number).map { duration in
      let text = duration % 1000 == 0 ? "\(duration / 1000)s" : "\(duration)ms"
      return TimelineStep(
        number: number, text: name ?? "\\clock +\(text)", session: nil, isIdle: false)
    }
  }

  /// A step's text on one short line. All views of the timeline get it from here.
  func shownText(_ text: String) -> String {
    let line = PasswordDetector(engines: engines).hiding(text).split(whereSeparator: \.isNewline)
      .joined(separator: " ")
    return line.count > 160 ? "\(line.prefix(159))…" : line
  }

  /// Whether a step ran after `\back`, so that going forward would drop it.
  package func isDetour(_ step: TimelineStep) -> Bool {
    step.isIdle && futures.first.map { step.number > $0.undoStart.lastStep } == true
  }

  func firstStep(after step: UInt64) -> UInt64 {
    let journals = journals
    var number = step + 1
    while let next = journals.compactMap({ $0.journal.stepNumber(from: number) }).min() {
      if self.step(next, in: journals) != nil { return next }
      number = next + 1
    }
    return number
  }

  /// The hosts whose state depends on a step or on later ones.
  func hosts(affectedFrom step: UInt64) -> [EngineHost] {
    let movesClock = timekeeper.clockMoves.lastStep >= step
    return engines.tracks.map(\.host).filter { host in
      host.journal.hasStep(from: step, skipsIdle: false)
        || movesClock && host.journal.stepNumber(from: step) != nil
    }
  }

  /// A change on one host also ends the redo of its partners, and of an undone `\topology`.
  func dropBrokenRedos() {
    func isBroken(_ entry: EngineHost.RedoEntry) -> Bool {
      entry.partners.contains {
        engines.host(ofLineage: $0)?.redoStack.contains { $0.number == entry.number } != true
      }
    }
    let hosts = engines.allHosts
    while let host = hosts.first(where: { $0.redoStack.contains(where: isBroken) }),
      let last = host.redoStack.lastIndex(where: isBroken)
    {
      host.redoStack.removeSubrange(...last)
    }
    for (index, slot) in engines.slots.enumerated() {
      let first = slot.layout.changes.firstIndex {
        !$0.isApplied && slot.hosts[$0.before.current]?.redoStack.isEmpty != false
      }
      guard let first else { continue }
      engines.update(index) {
        $0.layout.changes.removeSubrange(first...)
        $0.releaseHosts()
      }
    }
  }
}

extension Engines {
  /// A host on the timeline.
  typealias Track = (familyIndex: Int, host: EngineHost)

  /// Each family's current host, and those that `\topology` has replaced.
  var tracks: [Track] {
    slots.enumerated().flatMap { index, slot in
      slot.layout.timeline.compactMap { slot.hosts[$0].map { (index, $0) } }
    }
  }

  /// The forks that are not on the timeline.
  /// - Parameter familyIndex: nil for those of all families.
  func otherForks(in familyIndex: Int?) -> [Track] {
    slots.enumerated().filter { familyIndex ?? $0.offset == $0.offset }.flatMap { index, slot in
      slot.forks.filter { !slot.layout.timeline.contains($1.lineage) }.map { (index, $1) }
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
