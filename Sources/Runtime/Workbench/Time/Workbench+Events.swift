import EngineAPI
import EngineHost
import Simulation
import Topologies

/// Moving by one event of a cluster.
///
/// To stop inside an `\advance`, the workbench undoes it and advances for a part of its duration.
/// That *preview* counts as no change, so the whole step can still be redone. It becomes permanent
/// if the user changes something there.
extension Workbench {
  /// At the end of the timeline, the next event is awaited for this long.
  private static let quietTimeMax = 120 * Ticks.second

  /// Goes to the previous event of an `\advance`, or else to before the last step.
  /// - Returns: that step; nil at an event.
  package func goBackOneEvent() throws(EngineError) -> Step? {
    let (host, last) = (try clusterHost(), pastSteps(countMax: 1).steps.first)
    let changes = slots.flatMap(\.layout.changes)
    if changes.contains(where: { $0.step == last?.number && $0.after.current == host.lineage }) {
      throw .noHistory("this is the start of the cluster", hint: "`\\back` goes to before it.")
    }
    guard let last, last.duration != nil else {
      return try goBack(stepCount: 1).last
    }
    let target = clusterTime?.previousEventTime ?? 0
    if isDetour(last) { try drop(last) } else { _ = try goBack(stepCount: 1) }
    guard let start = clusterTime?.now, target > start else {
      return futureSteps(countMax: 1).steps.first
    }
    try advance(by: Ticks.wholeMicroseconds(target - start), stopsAtEvent: false, isPreview: true)
    return nil
  }

  /// Goes to the next event of an undone `\advance`, or else to after the next step. At the end of
  /// the timeline, time runs until the next event.
  /// - Returns: that step; nil if only time has moved.
  package func goForwardOneEvent() throws(EngineError) -> Step? {
    _ = try clusterHost()
    var last = pastSteps(countMax: 1).steps.first
    guard let next = futureSteps(countMax: 1).steps.first else {
      let isQuiet = try advance(by: Self.quietTimeMax).duration == Self.quietTimeMax
      // Replacing the engine would disconnect a served cluster's clients.
      if isQuiet, clients.isEmpty, !steps.isHeld, let step = pastSteps(countMax: 1).steps.first {
        try drop(step)
        throw .noHistory("only heartbeats would follow in the next two minutes", verb: "go forward")
      }
      return nil
    }
    guard let total = next.duration else { return try goForward(stepCount: 1).last }
    while let read = last, isDetour(read), read.duration == nil {
      try drop(read)
      last = pastSteps(countMax: 1).steps.first
    }
    let preview = last.flatMap { isDetour($0) ? $0 : nil }
    let rest = total - (preview?.duration ?? 0)
    if rest > 0, try advance(by: rest, after: preview, isPreview: true).duration < rest {
      return nil
    }
    return try goForward(stepCount: 1).last
  }

  /// Goes into the next undone `\advance`, up to a cluster time.
  package func preview(to time: Tick) throws(EngineError) {
    let wanted = Ticks.wholeMicroseconds(time - (clusterTime?.now ?? time))
    guard wanted > 0, let total = futureSteps(countMax: 1).steps.first?.duration else { return }
    try advance(by: min(wanted, total), stopsAtEvent: false, isPreview: true)
  }

  /// Advances cluster time, and names the step as the `\advance` that has the same effect.
  /// - Parameter step: the last step, if it is to grow.
  @discardableResult
  package func advance(
    by limit: Tick, after step: Step? = nil, stopsAtEvent: Bool = true, isPreview: Bool = false
  ) throws(EngineError) -> (duration: Tick, outcome: Outcome) {
    let (duration, outcome): (Tick, Outcome)
    if hasStandaloneLoad, !stopsAtEvent, !isPreview {
      let milliseconds = max(1, limit / Ticks.millisecond)
      try advanceClock(byMilliseconds: Int64(milliseconds), continuesStep: step != nil)
      duration = milliseconds * Ticks.millisecond
      outcome = .tag(ClusterTime.noEventsMessage, notices: [])
    } else {
      let start = clusterTime?.advanced ?? 0
      // A slice of played time is short, so a check for each simulated second is enough.
      if isLoadRunning, !isPreview, start / Ticks.second != (start + limit) / Ticks.second {
        try clusterHost().requireRoomForLoad()
      }
      outcome = try runClusterCommand(
        .run(limit, stopsAtEvent: stopsAtEvent, isPreview: isPreview), continuesStep: step != nil)
      duration = (clusterTime?.advanced ?? 0) - start
    }
    let total = (step?.duration ?? 0) + duration
    if !steps.isHeld {
      steps.rename(step?.number ?? steps.last, to: "\\advance \(Ticks.argumentText(total))")
    }
    return (duration, outcome)
  }

  /// Runs the last step again in a copy of the cluster, with a frame for each event.
  package func framesOfLastStep() throws(EngineError) -> [Playback.Frame] {
    let host = try clusterHost()
    guard let step = pastSteps(countMax: 1).steps.first,
      host.journal.hasStep(from: step.number, skipsIdle: false)
    else { throw .noHistory("the last step did not run in the cluster", verb: "replay") }
    var camera: ClusterCamera?
    let copy = try host.replayedCopy(from: step.number) { engine in
      camera = (engine as? ClusterEngine).map(ClusterCamera.init)
      camera?.shoot(caption: "The cluster before the step.")
    }
    defer { copy.dropSessions() }
    return camera?.takeShots(endingWith: "The cluster after the step.").frames ?? []
  }
}

extension Workbench.Step {
  /// How the timeline draws a step.
  package enum Kind: String, Sendable {
    case statement, fault, clock
  }

  /// The cluster command that the step's name spells; nil for any other step.
  package var command: ClusterCommand? {
    text.hasPrefix("\\") ? try? ClusterCommand(line: text) : nil
  }

  /// How far an `\advance` of up to an hour moves time; nil for any other step.
  package var duration: Tick? {
    if case .advance(let duration)? = command { duration.value } else { nil }
  }

  /// A cluster command that changed nothing was refused, and counts as a statement.
  package var kind: Kind {
    guard session == nil || session == ClusterCommand.sessionName, !isIdle || duration != nil
    else { return .statement }
    if case .step? = command { return .clock }
    if command?.isFailure == true { return .fault }
    // These also run without a cluster, where only the step's name records them.
    switch text.split(separator: " ").first {
    case "\\advance", "\\clock": return .clock
    case "\\crash": return .fault
    default: return .statement
    }
  }
}
