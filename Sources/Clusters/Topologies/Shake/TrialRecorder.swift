import EngineAPI
import Simulation

/// Records a schedule's run as a playback. The results of an earlier run of the same schedule say
/// which requests to show, and where the violation is.
final class TrialRecorder {
  /// Messages are followed for this long after a node's action, and before a marked response.
  private static let attentionSpan = 10 * Ticks.millisecond
  private static let violationPrefix = "Violation: "

  private unowned let trial: Trial
  private let camera: ClusterCamera
  private let operations: [Recording.Operation]
  private let witness: Witness?
  /// The responses of the witness that are still to come.
  private var upcoming: [Tick]
  private var lastActionTime = -Ticks.second
  /// Whether the next shot keeps its caption, although no node has acted.
  private var isMarking = false

  init(_ trial: Trial, operations: [Recording.Operation], witness: Witness?) {
    (self.trial, self.operations, self.witness) = (trial, operations, witness)
    (camera, upcoming) = (ClusterCamera(trial.engine), witness?.responseTimes.sorted() ?? [])
    trial.cluster.network.history.restart(at: trial.cluster.network.now)
    trial.cluster.network.sampler = { [weak self] in self?.sample() ?? .max }
    camera.followsMessages = { [unowned self] in
      self.trial.now - lastActionTime < Self.attentionSpan
        || upcoming.first.map { $0 - self.trial.now < Self.attentionSpan } == true
    }
    camera.develop = { [unowned self] in develop(&$0) }
    mark("The cluster before the first fault.")
  }

  private func mark(_ caption: String) {
    isMarking = true
    camera.shoot(caption: caption)
    isMarking = false
  }

  private func sample() -> Tick {
    let due = camera.sample()
    while let time = upcoming.first, time <= trial.now, let witness {
      upcoming.removeFirst()
      let request = operations.last { $0.end == time && $0.hasSucceeded }
      mark(
        upcoming.isEmpty
          ? "\(Self.violationPrefix)\(witness.text)."
          : "Remember this response: \(request?.request ?? "") returns \(request?.response ?? "").")
    }
    return due
  }

  private func develop(_ shot: inout ClusterCamera.Shot) {
    if !shot.actions.isEmpty {
      lastActionTime = trial.now
    } else if !isMarking {
      shot.caption = nil
    }
    let times = (witness?.responseTimes ?? []).filter { $0 <= trial.now }
    let marked = times.compactMap { time in operations.last { $0.end == time && $0.hasSucceeded } }
    shot.view.picture.clients = operations.clients(at: trial.now, countMax: marked.isEmpty ? 2 : 1)
    for (index, operation) in marked.enumerated() {
      let isLast = index + 1 == witness?.responseTimes.count
      let text =
        "at \(Ticks.clockText(operation.end ?? 0)), \(operation.request) returned "
        + "\(operation.response)"
      shot.view.picture.notes.append(
        FigureNote(
          isLast ? "violation" : "earlier",
          FigureText((isLast ? "✗ " : "◆ ") + text, isLast ? .bad : .accent)))
    }
  }

  func finish() -> [Playback.Frame] {
    _ = sample()
    // Some violations belong to the whole history, or to the final state.
    let ending = witness.flatMap {
      $0.responseTimes.isEmpty ? "\(Self.violationPrefix)\($0.text)." : nil
    }
    isMarking = true
    return camera.takeShots(endingWith: ending ?? "The cluster after healing.").frames.map {
      frame in
      var frame = frame
      if frame.caption.hasPrefix(Self.violationPrefix) {
        (frame.label, frame.isFault) = ("violation", true)
      }
      return frame
    }
  }
}
