import EngineAPI
import EngineHost

/// `\undo`, `\rewind`, `\redo`, `\back` and `\forward`. Each edits the journals in a ``Snapshot``,
/// and then restores it.
///
/// Invariants:
/// 1. Hosts that depend on each other, through a flow or `\topology`, move together or not at all.
/// 2. The redo entries of one operation have the same number on all hosts.
package final class TimeTravel {
  private let engines: Engines
  private let flows: Flows
  private let snapshots: Snapshots
  private let timeline: StepTimeline
  /// The number of undo and rewind operations so far.
  private var undoCount: UInt64 = 0

  init(_ snapshots: Snapshots) {
    engines = snapshots.engines
    flows = snapshots.flows
    self.snapshots = snapshots
    timeline = StepTimeline(engines: engines, timekeeper: snapshots.timekeeper)
  }

  private var steps: StepNumbers { engines.steps }
  private var clock: WorkbenchClock { engines.clock }
  private var clockMoves: ClockMoves { timeline.timekeeper.clockMoves }

  /// A step that was undone in one family.
  package struct Undone {
    var familyIndex: Int
    /// The step's first statement or command in that family.
    package var description: String
  }

  /// Undoes the last step that changed data, or the whole script that it was part of.
  /// - Parameter familyIndex: restricts the undo to this family, and to what flows copied from it.
  package func undo(in familyIndex: Int?) throws(EngineError) -> [Undone] {
    let tracks = try tracksToUndo(in: familyIndex)
    var past = snapshots.take()
    let changes = tracks.map(\.host.journal.newestChange)
    // Played time is a step of its own only if the history has nothing else.
    let typed = tracks.compactMap { track in
      track.host.journal.newestChange(ignoring: steps.played).flatMap {
        $0 > track.host.journal.lastUnreachableStep ? $0 : nil
      }
    }
    let isPlayed = changes.compactMap(\.self).max().map(steps.played.contains) == true
    let newestChanges = isPlayed && !typed.isEmpty ? typed : changes.compactMap(\.self)
    let otherForks = LinkedForks(engines: engines, familyIndex: familyIndex)
    let linked = otherForks.changes()
    guard let newest = (newestChanges + linked.map(\.step)).max() else {
      let reason = tracks.compactMap(\.host.journal.unavailableReason).first
      throw .noHistory(reason ?? "nothing has been changed yet")
    }
    let script = steps.script(containing: newest)
    // A script may have restored a baseline or saved its data, where the history starts.
    let start = (tracks.map(\.host.journal.barrier.step).max() ?? 0) + 1
    let step = min(newest, max(script?.steps.lowerBound ?? newest, start))
    if let script, step > script.steps.lowerBound {
      engines.notices.append(
        "the history starts inside the script, so its first part is not undone")
    }
    let forks: [EngineHost] = linked.filter { $0.step >= step }.flatMap { [$0.fork, $0.current] }
    let changed = zip(tracks, changes).filter { $1 ?? 0 >= step }.map(\.0.host) + forks

    for fork in forks { past.hosts[fork.lineage] = fork.snapshot() }
    let moved = try rewind(&past, changed, before: step, nextUndoStart())
    for fork in forks { past.hosts[fork.lineage]?.linkRedo(to: forks.map(\.lineage)) }
    let remarks = otherForks.notices(for: script?.steps ?? step...step, moved: moved)
    var (undone, copies): ([Undone], [Undone]) = ([], [])
    for (index, host) in engines.tracks
    where moved.contains(host.lineage) && undone.last?.familyIndex != index {
      if changed.contains(where: { $0 === host }) {
        let text = script?.name ?? text(ofStep: step, in: [host])
        undone.append(Undone(familyIndex: index, description: text))
      } else if host.hasFlowWrite(from: step),
        !changed.contains(where: { $0.family.name == host.family.name })
      {
        copies.append(Undone(familyIndex: index, description: "\\flow"))
      }
    }
    try snapshots.move(to: past)
    engines.notices.append(contentsOf: remarks)
    return undone + copies
  }

  /// Undoes a family's last steps, whether or not they changed data.
  /// - Returns: the text of the oldest one.
  package func rewind(_ familyIndex: Int, stepCount count: Int) throws(EngineError) -> String {
    let tracks = try tracksToUndo(in: familyIndex)
    var past = snapshots.take()
    let hosts = tracks.map(\.host)
    let numbers = Set(hosts.flatMap { $0.journal.stepNumbers(countMax: count, skipsIdle: false) })
    let step = numbers.sorted(by: >).dropFirst(count - 1).first ?? 0
    for host in hosts { try expectHistory(of: host, from: step, count: count) }
    let text = text(ofStep: step, in: hosts)

    let changed = hosts.filter { $0.journal.hasStep(from: step, skipsIdle: false) }
    try rewind(&past, changed, before: step, nextUndoStart())
    try snapshots.move(to: past)
    return text
  }

  /// Reapplies the most recently undone steps.
  /// - Returns: the indexes of the affected families.
  package func redo(in familyIndex: Int?) throws(EngineError) -> [Int] {
    let named = try tracks(of: familyIndex)
    let entries = named.compactMap(\.host.redoStack.last)
    guard let start = entries.map(\.undoStart).max(by: { $0.number < $1.number }) else {
      throw .noHistory("nothing was undone, or the data has changed since", verb: "redo")
    }
    var future = snapshots.take()
    let moved = try redo(
      &future, named.map(\.host).filter { $0.redoStack.last?.number == start.number })
    let indexes = Set(engines.tracks.filter { moved.contains($0.host.lineage) }.map(\.familyIndex))
    // `\back` may have reverted `\clock`.
    future.clockMovedMilliseconds = max(start.clockMilliseconds, clock.movedMilliseconds)
    try snapshots.move(to: future)
    return indexes.sorted()
  }

  /// A step's display name, prefixed with its family if that is not the current one.
  package func name(of undone: Undone) -> String {
    undone.familyIndex == engines.current.familyIndex
      ? undone.description : "\(engines.families[undone.familyIndex].name) \(undone.description)"
  }

  private func text(ofStep step: UInt64, in hosts: [EngineHost]) -> String {
    let typed = hosts.lazy.compactMap { $0.journal.start(ofStep: step)?.typedText(in: $0.family) }
    return timeline.shownText(steps.name(of: step) ?? typed.first ?? "")
  }

  private func nextUndoStart() -> EngineHost.UndoStart {
    undoCount += 1
    return .init(number: undoCount, steps: steps, clock: clock)
  }

  private func tracks(of familyIndex: Int?) throws(EngineError) -> [Engines.Track] {
    try engines.servers.expectLocalEngine(familyIndex ?? engines.current.familyIndex)
    if let familyIndex { _ = try engines.host(familyIndex) }
    timeline.dropBrokenRedos()
    return engines.tracks.filter { familyIndex ?? $0.familyIndex == $0.familyIndex }
  }

  /// Delivers the flows' pending changes, which would otherwise arrive later and prevent a redo.
  private func tracksToUndo(in familyIndex: Int?) throws(EngineError) -> [Engines.Track] {
    flows.advance()
    return try tracks(of: familyIndex)
  }

  // Hosts that move together.

  /// Undoes a step and all later ones on some hosts, and on those that depend on them.
  /// - Parameter closesSession: whether a session that was opened for the step is undone too.
  /// - Returns: the lineages that have moved.
  @discardableResult
  private func rewind(
    _ snapshot: inout Snapshot, _ hosts: [EngineHost], before step: UInt64,
    _ start: EngineHost.UndoStart, closesSession: Bool = false
  ) throws(EngineError) -> Set<Int> {
    let named = Set(hosts.map(\.lineage))
    var partners = Set<Int>()
    var links = links(from: step)
    while let index = links.firstIndex(where: { !$0.causes.isDisjoint(with: named.union(partners)) }
    ) {
      partners.formUnion(links.remove(at: index).members)
    }
    let moved = named.union(partners)
    for slot in engines.slots where !partners.isDisjoint(with: slot.hosts.keys) {
      for (_, fork) in slot.forks
      where !moved.contains(fork.lineage) && fork.hasFlowWrite(from: step) {
        snapshot.flows.staleLineages.insert(fork.lineage)
      }
    }
    for host in moved.sorted().compactMap(engines.host(ofLineage:)) {
      try expectHistory(of: host, from: step)
      try expectCurrent(host, in: snapshot, verb: "go back")
      guard named.contains(host.lineage) || !host.journal.hasStep(from: step, skipsIdle: true)
      else {
        throw .noHistory(
          "a flow has passed the change to \(host.family.name), which has changed since",
          hint: "`\\undo` and `\\back` revert the steps of all families in order.")
      }
      snapshot.hosts[host.lineage]?.rewind(
        to: closesSession
          ? host.journal.position(undoing: step) : host.journal.position(before: step),
        before: step, start, partners: partners.contains(host.lineage) ? partners : [])
    }
    return moved
  }

  /// If one of a link's causes goes back before a step, all of its members must.
  private func links(from step: UInt64) -> [(causes: Set<Int>, members: Set<Int>)] {
    let changes = engines.slots.flatMap(\.layout.changes).filter { $0.isApplied && $0.step >= step }
    var links = changes.map {
      (Set([$0.before.current]), Set([$0.before.current, $0.after.current]))
    }
    let current = Set(engines.tracks.map(\.host.lineage))
    for route in flows.history.routes(from: step) {
      let written = route.all.filter {
        engines.host(ofLineage: $0)?.hasFlowWrite(from: step) == true
      }
      if !written.isEmpty {
        links.append((route.upstream, route.all.intersection(current).union(written)))
      }
    }
    return links
  }

  /// Reapplies the newest redo entries of some hosts and of their partners, up to a step.
  /// - Returns: the lineages that have moved.
  private func redo(_ snapshot: inout Snapshot, _ hosts: [EngineHost], before step: UInt64 = .max)
    throws(EngineError) -> Set<Int>
  {
    var moved = Set<Int>()
    var pending = hosts
    while let host = pending.popLast() {
      guard moved.insert(host.lineage).inserted else { continue }
      if snapshot.hosts[host.lineage] == nil, host.redoStack.last?.forks.isEmpty == false {
        snapshot.hosts[host.lineage] = host.snapshot()
      }
      try expectCurrent(host, in: snapshot, verb: "redo")
      guard let entry = host.redoStack.last, entry.number == hosts[0].redoStack.last?.number else {
        throw .noHistory("\(host.family.name) has to be redone first", verb: "redo")
      }
      pending += entry.partners.sorted().compactMap(engines.host(ofLineage:))
      snapshot.hosts[host.lineage]?.redo(before: step)
    }
    return moved
  }

  private func expectHistory(of host: EngineHost, from step: UInt64, count: Int = 1)
    throws(EngineError)
  {
    let journal = host.journal
    if let reason = journal.unavailableReason { throw .noHistory(reason) }
    if step <= journal.barrier.step, let reason = journal.barrier.reason {
      throw .noHistory(reason)
    }
    guard step <= journal.lastUnreachableStep else { return }
    let wanted = count == 1 ? "the last step" : "\(count) steps"
    throw .noHistory("the undo history does not include \(wanted)")
  }

  private func expectCurrent(_ host: EngineHost, in snapshot: Snapshot, verb: String)
    throws(EngineError)
  {
    guard snapshot.hosts[host.lineage] == nil else { return }
    let fork = engines.slots.compactMap { $0.layout.name(of: host.lineage) }.first
    throw .noHistory(
      "a flow has carried the change through another fork of \(host.family.name)", verb: verb,
      hint: fork.map { "Switch to it with `\(host.family.name) \\fork \($0)`." })
  }

  // Moving along the timeline.

  /// Restores all families and the clock to their state before the last steps.
  /// - Returns: the steps, the newest first; fewer than `count` at the start of the timeline.
  package func goBack(stepCount count: Int) throws(EngineError) -> [TimelineStep] {
    _ = try tracksToUndo(in: nil)
    var snapshot = snapshots.take()
    let past = timeline.pastSteps(countMax: count).steps
    guard let newest = past.first?.number, let target = past.last?.number else {
      let reason = timeline.journals.compactMap { $1.unavailableReason ?? $1.barrier.reason }.first
      throw .noHistory(reason ?? "this is the start of the timeline", verb: "go back")
    }
    let continued = timeline.futures.first.flatMap { newest < $0.nextStep ? $0.undoStart : nil }
    let start = continued ?? nextUndoStart()
    try rewind(
      &snapshot, timeline.hosts(affectedFrom: target), before: target, start, closesSession: true)
    snapshot.clockMovedMilliseconds = clockMoves.total(before: target)
    try snapshots.move(to: snapshot)
    return past
  }

  /// Reapplies undone steps.
  /// - Returns: the steps, the oldest first; fewer than `count` at the end of the timeline.
  package func goForward(stepCount count: Int) throws(EngineError) -> [TimelineStep] {
    try engines.servers.expectLocalEngine(engines.current.familyIndex)
    var applied: [TimelineStep] = []
    while applied.count < count, let future = timeline.futures.first {
      let remaining = count - applied.count
      let next = timeline.steps(of: future, countMax: min(remaining, .max - 1) + 1).steps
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
  private func goForward(in future: StepTimeline.Future, before target: UInt64?) throws(EngineError)
  {
    let moving = future.parts.filter { part in
      let first = part.undone.journal.stepNumber(from: part.undone.nextStep) ?? 0
      return first < target ?? .max
    }
    var snapshot = snapshots.take()
    let redone = try redo(&snapshot, moving.map(\.host), before: target ?? .max)
    var moved = clock.movedMilliseconds
    if let last = timeline.lastStep, last.number > future.undoStart.lastStep {
      let detour = timeline.firstStep(after: future.undoStart.lastStep)
      for host in timeline.hosts(affectedFrom: detour) where !redone.contains(host.lineage) {
        snapshot.hosts[host.lineage]?.dropSteps(from: detour)
      }
      moved = clockMoves.total(before: detour)
    }
    snapshot.clockMovedMilliseconds = max(
      moved, target.map(clockMoves.total) ?? future.undoStart.clockMilliseconds)
    try snapshots.move(to: snapshot)
  }

  /// Undoes the last step, so that it cannot be redone.
  func drop(_ step: TimelineStep) throws(EngineError) {
    var snapshot = snapshots.take()
    for host in timeline.hosts(affectedFrom: step.number) {
      snapshot.hosts[host.lineage]?.dropSteps(from: step.number)
    }
    try snapshots.move(to: snapshot)
  }

  // The memory and the idle time that the history uses.

  /// The newest images survive a statement that runs out of memory, so that it can be undone.
  private let keptImageCount = 2

  /// Frees a part of the oldest history, unless all of it would not be enough.
  /// - Returns: whether it has freed something.
  package func releaseHistory(for wantedBytes: Int) -> Bool {
    let hosts = engines.allHosts.map { ($0, $0.historySizeBytes(keepingImages: keptImageCount)) }
    guard hosts.reduce(0, { $0 + min($1.1, wantedBytes) }) >= wantedBytes,
      let largest = hosts.max(by: { $0.1 < $1.1 })?.0
    else { return false }
    return largest.releaseHistory(keepingImages: keptImageCount)
  }

  /// Whether a cluster's trailing copy has to be rebuilt.
  package var hasIdleWork: Bool { engines.openHosts.contains(where: \.isTrailBehind) }

  /// Does a few milliseconds of that work.
  package func doIdleWork() { engines.openHosts.first(where: \.isTrailBehind)?.catchUpTrail() }
}
