import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// Pictures of the current cluster at its latest steps and events. Where going back would take
/// noticeable time, the arrow keys browse them, and only Enter restores the cluster.
final class KeptPictures {
  private struct Picture {
    var step: UInt64
    var time: Tick
    /// False for an event inside the step.
    var endsStep: Bool
    var frame: Playback.Frame
  }

  /// A replay that takes longer than this is put off.
  private static let quickReplayNanoseconds: UInt64 = 50_000_000
  private static let countMax = 64

  private var pictures: [Picture] = []
  private var lineage: Int?
  private var watcher: EventWatcher?

  /// Takes the pictures of what has happened since the last call.
  func record(_ workbench: Workbench, isPlaying: Bool = false) {
    guard let host = try? workbench.clusters.host(), !host.isBusy,
      let engine = host.engine as? ClusterEngine,
      let now = workbench.clusters.time?.now,
      let step = workbench.timeline.pastSteps(countMax: 1).steps.first
    else { return watcher = nil }
    if lineage != host.lineage {
      pictures = []
      lineage = host.lineage
    }
    if watcher?.engine !== engine { watcher = EventWatcher(engine) }
    let events = watcher?.take() ?? []
    guard
      !events.isEmpty || pictures.last.map({ $0.step != step.number }) ?? true
        || !isPlaying && pictures.last?.time != now
    else { return }
    pictures.removeAll { $0.time > now || $0.step == step.number && $0.endsStep }
    for event in events where event.time > now - (step.duration ?? 0) && event.time < now {
      pictures.append(
        Picture(
          step: step.number, time: event.time, endsStep: false,
          frame: .init(event.text, event.figure)))
    }
    let frame = Playback.Frame("after \(step.text)", EventWatcher.figure(of: engine))
    pictures = (pictures + [Picture(step: step.number, time: now, endsStep: true, frame: frame)])
      .suffix(Self.countMax)
  }

  /// The pictures, each with the command that goes there, or with nil for the present.
  /// - Returns: nil if going back is quick, or if there is no picture of the past.
  func playback(of workbench: Workbench) -> (playback: Playback, commands: [String?])? {
    guard let host = try? workbench.clusters.host(),
      host.replayNanoseconds > Self.quickReplayNanoseconds || host.journal.endsAfterRestartImage
    else { return nil }
    record(workbench)
    let steps = workbench.timeline.pastSteps(countMax: 4 * Self.countMax).steps.map(\.number)
    let kept = pictures.compactMap { picture in
      steps.firstIndex(of: picture.step).map { (picture, $0) }
    }
    let commands: [String?] = kept.map { picture, later in
      picture.endsStep
        ? (later == 0 ? nil : "\\back \(later)")
        : "\\back \(later + 1) to \(Ticks.argumentText(Ticks.wholeMicroseconds(picture.time)))"
    }
    return kept.count > 1 ? (Playback("earlier", frames: kept.map(\.0.frame)), commands) : nil
  }
}
