import EngineAPI
import EngineHost
import Simulation
import Topologies

/// Moves along the timeline by one event of a cluster.
///
/// To stop inside an `\advance`, it undoes that step and advances for a part of its duration. That
/// *preview* counts as no change, so the whole step can still be redone. It becomes permanent if
/// the user changes something there.
package struct EventStepper {
  let time: TimeTravel
  let timeline: StepTimeline
  let clusters: ClusterControl
  let hub: ClientHub

  private var timekeeper: Timekeeper { timeline.timekeeper }

  /// At the end of the timeline, the next event is awaited for this long.
  private static let quietTimeMax = 120 * Ticks.second

  /// Goes to the previous event of an `\advance`, or else to before the last step.
  /// - Returns: that step; nil at an event.
  package func goBackOneEvent() throws(EngineError) -> TimelineStep? {
    let host = try clusters.host()
    let last = timeline.lastStep
    let changes = hub.engines.slots.flatMap(\.layout.changes)
    if changes.contains(where: { $0.step == last?.number && $0.after.current == host.lineage }) {
      throw .noHistory("this is the start of the cluster", hint: "`\\back` goes to before it.")
    }
    guard let last, last.duration != nil else { return try time.goBack(stepCount: 1).last }
    let target = clusters.time?.previousEventTime ?? 0
    if timeline.isDetour(last) { try time.drop(last) } else { _ = try time.goBack(stepCount: 1) }
    guard let start = clusters.time?.now, target > start else { return timeline.nextStep }
    try timekeeper.advance(
      by: Ticks.wholeMicroseconds(target - start), stopsAtEvent: false, isPreview: true)
    return nil
  }

  /// Goes to the next event of an undone `\advance`, or else to after the next step. At the end of
  /// the timeline, time runs until the next event.
  /// - Returns: that step; nil if only time has moved.
  package func goForwardOneEvent() throws(EngineError) -> TimelineStep? {
    _ = try clusters.host()
    var last = timeline.lastStep
    guard let next = timeline.nextStep else {
      let isQuiet = try timekeeper.advance(by: Self.quietTimeMax).duration == Self.quietTimeMax
      // Replacing the engine would disconnect a served cluster's clients.
      if isQuiet, hub.clients.isEmpty, !hub.engines.steps.isHeld, let step = timeline.lastStep {
        try time.drop(step)
        throw .noHistory("only heartbeats would follow in the next two minutes", verb: "go forward")
      }
      return nil
    }
    guard let total = next.duration else { return try time.goForward(stepCount: 1).last }
    while let read = last, timeline.isDetour(read), read.duration == nil {
      try time.drop(read)
      last = timeline.lastStep
    }
    let preview = last.flatMap { timeline.isDetour($0) ? $0 : nil }
    let rest = total - (preview?.duration ?? 0)
    if rest > 0, try timekeeper.advance(by: rest, after: preview, isPreview: true).duration < rest {
      return nil
    }
    return try time.goForward(stepCount: 1).last
  }

  /// Goes into the next undone `\advance`, up to a cluster time.
  package func preview(to target: Tick) throws(EngineError) {
    let wanted = Ticks.wholeMicroseconds(target - (clusters.time?.now ?? target))
    guard wanted > 0, let total = timeline.nextStep?.duration else { return }
    try timekeeper.advance(by: min(wanted, total), stopsAtEvent: false, isPreview: true)
  }

  /// Runs the last step again in a copy of the cluster, with a frame for each event.
  package func framesOfLastStep() throws(EngineError) -> [Playback.Frame] {
    let host = try clusters.host()
    guard let step = timeline.lastStep, host.journal.hasStep(from: step.number, skipsIdle: false)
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
