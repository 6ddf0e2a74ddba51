import EngineAPI
import Rendering
import Simulation
import Workbench

/// What moves the screen forward: the clock and a load.
struct ScreenPlayback {
  /// The state of the time controls, for the heading and the key line.
  struct ClockState {
    var isPresent = false
    /// Whether time can move by one event, as it can in a cluster or a playback.
    var hasEvents = false
    var isPlaying = false
    var text: FigureText = ""

    func playHint(_ rank: KeyHint.Rank = .usual) -> KeyHint {
      KeyHint("space", isPlaying ? "pause" : "play", rank)
    }
  }

  var timeline = Timeline()
  var clock = ClockState()
  var load = LoadClock()
  var history = StorageHistory()
  let pictures = KeptPictures()

  /// Reads the timeline and the clock.
  mutating func read(_ player: Player, isPlayingLoad: Bool) {
    timeline = player.timeline
    var milliseconds = player.playback == nil ? player.clusterTimeMilliseconds : nil
    let hasEvents = milliseconds != nil || player.playback != nil
    if !hasEvents, player.hasLoad {
      milliseconds = player.workbench.loads.time.map { Int64($0 / Ticks.millisecond) }
    }
    guard hasEvents || milliseconds != nil else { return clock = ClockState() }
    let decimals = isPlayingLoad ? 1 : 3
    let time =
      milliseconds.map { "t=\(Math.format(Double($0) / 1000, decimals: decimals)) s  " } ?? ""
    var state: FigureText =
      player.isPlaying ? "\("▶ playing", .good) \(player.speedText)" : "\("‖ paused", .warning)"
    if player.isPlaying, let speed = load.reducedSpeed {
      state = FigureText("▶ slowed to \(Player.text(ofMeasuredSpeed: speed))", .warning)
    }
    clock = ClockState(
      isPresent: true, hasEvents: hasEvents, isPlaying: player.isPlaying, text: "\(time)\(state)")
  }
}
