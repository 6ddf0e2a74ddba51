import EngineAPI
import Simulation

/// Takes pictures of a running cluster: one after each event, several while a message travels, and
/// a few during quiet time. It does not affect the run.
package final class ClusterCamera {
  package struct Shot {
    package var view: ClusterViewModel
    /// The event that has just happened; nil for a picture between events.
    package var caption: String?
    /// The actions and faults since the last shot.
    package var actions: [NetworkHistory.Action] = []
  }

  /// Beyond this many shots only actions are taken, and beyond twice as many, nothing.
  private static let shotCountMax = 1500

  /// Whether to follow the messages at the current time. Actions and faults are always taken.
  package var followsMessages: () -> Bool = { true }
  /// Called for each shot, before it is stored.
  package var develop: (inout Shot) -> Void = { _ in }
  private var shots: [Shot] = []
  private let engine: ClusterEngine
  private var seen: (events: Int, actions: Int)
  private var due: Tick = 0
  private var lastEventTime: Tick

  package init(_ engine: ClusterEngine) {
    let network = engine.cluster.network
    (self.engine, lastEventTime) = (engine, network.now)
    seen = (network.history.eventCount, network.history.actionCount)
    network.sampler = { [weak self] in self?.sample() ?? .max }
  }

  private var network: ClusterNetwork { engine.cluster.network }

  /// Takes a picture if one is due.
  /// - Returns: when the next one is due.
  func sample() -> Tick {
    guard shots.count < 2 * Self.shotCountMax else { return .max }
    let (now, history, hasRoom) = (network.now, network.history, shots.count < Self.shotCountMax)
    let follows = hasRoom && followsMessages()
    if history.actionCount != seen.actions || follows && history.eventCount != seen.events {
      shoot(caption: history.lastEventText)
      lastEventTime = now
    } else if now >= due, hasRoom {
      shoot(caption: nil)
    } else {
      seen.events = history.eventCount
      return hasRoom ? due : .max
    }
    let least = (engine.cluster.pacing.playsSlowly ? 10 : 250) * Ticks.millisecond
    let flight = follows ? network.shortestFlight : nil
    due = now + min(flight.map { $0 / 5 } ?? .max, max(least, (now - lastEventTime) / 6))
    return due
  }

  /// Takes a picture now.
  package func shoot(caption: String?) {
    let history = network.history
    var shot = Shot(
      view: ClusterViewModel(engine), caption: caption,
      actions: history.actions.suffix(history.actionCount - seen.actions))
    seen = (history.eventCount, history.actionCount)
    develop(&shot)
    shots.append(shot)
  }

  /// Removes and returns the shots so far, with a last one of the present.
  package func takeShots(endingWith caption: String) -> [Shot] {
    if network.history.eventCount != seen.events { _ = sample() }
    shoot(caption: caption)
    defer { shots = [] }
    return shots
  }
}

extension [ClusterCamera.Shot] {
  /// A frame for each shot that has a caption. The shots before it are its motion.
  package var frames: [Playback.Frame] {
    var (frames, motion) = ([Playback.Frame](), [Figure]())
    for shot in self {
      guard let caption = shot.caption else {
        motion.append(.panel(shot.view.panel))
        continue
      }
      let fault = shot.actions.compactMap(\.fault).first
      var frame = Playback.Frame(
        caption, .panel(shot.view.panel), isFault: fault?.isRepair == false)
      (frame.label, frame.motion, motion) = (fault?.description ?? "", motion.thinned(to: 100), [])
      frames.append(frame)
    }
    return frames
  }
}

extension ClusterNetwork {
  /// The shortest travel time among the messages in flight, other than routine ones.
  var shortestFlight: Tick? {
    history.messages.lazy.filter { [now] in $0.arrival > now && !$0.isLost }.map {
      $0.arrival - $0.sent
    }.min()
  }
}
