import EngineAPI
import EngineHost
import Experiments
import Simulation
import Topologies

/// Moves the workbench's clock, and runs the engines' timers and loads as it passes.
///
/// Invariants:
/// 1. Timers fire in the order of their deadlines, and each sees its own deadline as the time.
/// 2. Every move of the clock is in ``clockMoves``, so that going back can restore it.
package final class Timekeeper {
  private(set) var clockMoves = ClockMoves()
  private let engines: Engines

  init(_ engines: Engines) { self.engines = engines }

  private var clock: WorkbenchClock { engines.clock }
  private var steps: StepNumbers { engines.steps }
  private var clusters: ClusterControl { ClusterControl(engines: engines) }

  private var timedHosts: [EngineHost] {
    let servers = engines.servers.connected
    return servers.isEmpty ? engines.liveHosts : engines.liveHosts + servers.map(\.host)
  }

  /// Forgets the moves so far, because the history that they belong to has been replaced.
  func forgetMoves() { clockMoves = ClockMoves() }

  /// The earliest engine deadline, on the workbench's clock; nil if there is none.
  package var nextDeadlineMilliseconds: Int64? {
    timedHosts.lazy.compactMap(\.nextDeadlineMilliseconds).min()
  }

  /// How long the caller may sleep before ``advanceDue()`` has work; nil for no limit. Always nil
  /// with a virtual clock, which sleeping does not advance.
  package var millisecondsToDeadline: Int? {
    if engines.servers.connected.contains(where: { $0.load?.isRunning == true }) { return 1 }
    guard !clock.isVirtual, let deadline = nextDeadlineMilliseconds else { return nil }
    return Int(max(deadline, clock.nowMilliseconds) - clock.nowMilliseconds)
  }

  /// Runs the timers that are due, such as timeouts and periodic syncs.
  package func advanceDue() throws(EngineError) {
    if !engines.servers.connected.isEmpty { engines.servers.background.step() }
    let now = clock.nowMilliseconds
    try timedHosts.forEachDespiteErrors { (host) throws(EngineError) in
      if let deadline = host.nextDeadlineMilliseconds, deadline <= now { try host.advance() }
    }
  }

  /// The approximate journal space for one deadline.
  private static let advanceSizeBytes = 64

  /// Moves the clock forward, firing each timer on the way in order and at its deadline.
  /// - Parameter duration: the nonnegative time to advance, in milliseconds.
  /// - Throws: `usage` if the clock would pass ``WorkbenchClock/lastMilliseconds``.
  package func moveClock(byMilliseconds duration: Int64) throws(EngineError) {
    try engines.servers.expectLocalEngine(engines.current.familyIndex)
    guard duration <= WorkbenchClock.lastMilliseconds - clock.nowMilliseconds else {
      throw .usage("the clock cannot advance past the year 2500")
    }
    // Only an open engine has a journal, in which `\back` can find this step.
    if engines.openHosts.isEmpty { _ = try? engines.localHost(engines.current.familyIndex) }
    let step = steps.next()
    let end = clock.nowMilliseconds + duration
    defer { clockMoves.note(step: step, total: clock.movedMilliseconds, by: duration) }
    while let (host, deadline) = nextDue(before: end) {
      try engines.budget.checkLimits(taking: Self.advanceSizeBytes)
      clock.advance(byMilliseconds: max(deadline, clock.nowMilliseconds) - clock.nowMilliseconds)
      try host.advance()
      while let unblocked = host.nextUnblocked(where: { _ in true }) {
        host.continueStatement(of: unblocked)
      }
      // The next deadline should be later; stop if it is not, to avoid looping forever.
      if let next = host.engine.nextDeadlineMilliseconds, next <= deadline { break }
    }
    clock.advance(byMilliseconds: max(0, end - clock.nowMilliseconds))
    for host in engines.liveHosts { try host.advance() }
  }

  /// Moves the clock past the last statement's sleep, as a part of that statement's step.
  func passSleptTime() {
    steps.holdLast()
    defer { steps.release() }
    // The statement already has its result. A timer that fails does so again at the next one.
    try? moveClock(byMilliseconds: exchange(&engines.budget.sleptMilliseconds, with: 0))
  }

  private func nextDue(before end: Int64) -> (host: EngineHost, deadline: Int64)? {
    var earliest: (host: EngineHost, deadline: Int64)?
    for host in engines.liveHosts {
      guard let deadline = host.engine.nextDeadlineMilliseconds, deadline <= end else { continue }
      if let found = earliest, found.deadline <= deadline { continue }
      earliest = (host, deadline)
    }
    return earliest
  }

  func setClock(moved total: Int64) {
    guard total != clock.movedMilliseconds else { return }
    clock.restore(movedMilliseconds: total)
    clockMoves.note(step: steps.next(), total: total)
  }

  /// Moves the clock, and sends the requests of every load on a single node, as one step.
  /// - Parameter continuesStep: whether it is undone together with the last step.
  package func advanceClock(byMilliseconds duration: Int64, continuesStep: Bool = false)
    throws(EngineError)
  {
    let hosts = engines.openHosts.filter {
      $0.loadRunner?.isRunning == true && !Topology.isReplicated($0.engine)
    }
    guard !hosts.isEmpty else { return try moveClock(byMilliseconds: duration) }
    guard duration <= ClusterCommand.advanceMax / Ticks.millisecond else { throw .advanceUnderLoad }
    try engines.servers.expectLocalEngine(engines.current.familyIndex)
    try engines.waitForStatements()
    if !continuesStep { _ = steps.next() }
    steps.holdLast()
    defer { steps.release() }
    // Images are taken between the slices, so that an undo replays a bounded number of requests.
    for start in stride(from: 0, to: duration, by: 1000) {
      let slice = min(1000, duration - start)
      for host in hosts {
        try host.requireRoomForLoad()
        try host.perform(
          loadCommand: LoadCommand.run(milliseconds: slice),
          continuesStep: continuesStep || start > 0)
      }
      try moveClock(byMilliseconds: slice)
      for host in hosts { host.finishLoadCommand() }
    }
  }

  // Cluster time.

  /// Runs `\advance`.
  /// - Parameter text: the duration as typed, which names the step.
  package func advanceCluster(by total: Tick, spelled text: String? = nil) throws(EngineError)
    -> Outcome
  {
    let duration = ClusterCommand.Amount(total, spelled: text)
    if total > ClusterCommand.advanceMax { return try advanceBeyondAnHour(by: duration) }
    guard try clusters.host().loadRunner?.isRunning == true else {
      return try clusters.run(.advance(duration))
    }
    // Between the slices, memory is checked and the trailing copy follows.
    return try advance(by: duration, inSlicesOf: Ticks.second) {
      (slice, isFirst) throws(EngineError) in
      try clusters.host().requireRoomForLoad()
      return try clusters.run(.run(slice), continuesStep: !isFirst)
    }
  }

  /// Simulating the heartbeats of a day can take minutes. Instead, the workbench's clock, which the
  /// nodes' clocks follow, moves by the whole duration, while the clusters run for an hour. Both
  /// take turns, so that replicas learn of expired keys and other effects of the clock.
  private func advanceBeyondAnHour(by duration: ClusterCommand.Amount) throws(EngineError)
    -> Outcome
  {
    guard !engines.openHosts.contains(where: { $0.loadRunner?.isRunning == true }) else {
      throw .advanceUnderLoad
    }
    try engines.waitForStatements()
    let turnCount = 60
    let turn = (duration.value / (turnCount * Ticks.millisecond) + 1) * Ticks.millisecond
    return try advance(by: duration, inSlicesOf: turn) { (slice, isFirst) throws(EngineError) in
      if isFirst { _ = steps.next() }
      steps.holdLast()
      defer { steps.release() }
      try moveClock(byMilliseconds: Int64(slice / Ticks.millisecond))
      let command = ClusterCommand.run(ClusterCommand.advanceMax / turnCount, holdsClocks: true)
      return try clusters.run(command, continuesStep: !isFirst)
    }
  }

  /// Runs `\advance` as one step of many slices, between which it can be interrupted.
  private func advance(
    by total: ClusterCommand.Amount, inSlicesOf length: Tick,
    run: (_ slice: Tick, _ isFirst: Bool) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome {
    var lines: [Substring] = []
    var done: Tick = 0
    var step: UInt64?
    defer {
      if let step, !steps.isHeld {
        let text = done == total.value ? total.text : Ticks.argumentText(done)
        steps.rename(step, to: "\\advance \(text)")
      }
    }
    repeat {
      if engines.budget.interrupt.isSet { throw .interrupted() }
      let slice = min(length, total.value - done)
      let outcome = try run(slice, step == nil)
      assert(step == nil || step == steps.last, "all slices belong to one step")
      step = steps.last
      done += slice
      if case .tag(let events, _) = outcome, events != ClusterTime.noEventsMessage {
        lines = (lines + events.split(separator: "\n")).suffix(20)
      }
    } while done < total.value
    return .tag(
      lines.isEmpty ? ClusterTime.noEventsMessage : lines.joined(separator: "\n"), notices: [])
  }

  /// Advances cluster time, and names the step as the `\advance` that has the same effect.
  /// - Parameter step: the last step, if it is to grow.
  @discardableResult
  package func advance(
    by limit: Tick, after step: TimelineStep? = nil, stopsAtEvent: Bool = true,
    isPreview: Bool = false
  ) throws(EngineError) -> (duration: Tick, outcome: Outcome) {
    let loads = Loads(engines: engines)
    let (duration, outcome): (Tick, Outcome)
    if loads.hasStandaloneLoad, !stopsAtEvent, !isPreview {
      let milliseconds = max(1, limit / Ticks.millisecond)
      try advanceClock(byMilliseconds: Int64(milliseconds), continuesStep: step != nil)
      duration = milliseconds * Ticks.millisecond
      outcome = .tag(ClusterTime.noEventsMessage, notices: [])
    } else {
      let start = clusters.time?.advanced ?? 0
      // A slice of played time is short, so a check for each simulated second is enough.
      if loads.isRunning, !isPreview, start / Ticks.second != (start + limit) / Ticks.second {
        try clusters.host().requireRoomForLoad()
      }
      outcome = try clusters.run(
        .run(limit, stopsAtEvent: stopsAtEvent, isPreview: isPreview), continuesStep: step != nil)
      duration = (clusters.time?.advanced ?? 0) - start
    }
    let total = (step?.duration ?? 0) + duration
    if !steps.isHeld {
      steps.rename(step?.number ?? steps.last, to: "\\advance \(Ticks.argumentText(total))")
    }
    return (duration, outcome)
  }
}
