import EngineAPI
import Rendering

/// Recorded frames replace the panes, as for a demo. The console's ``Player`` steps through them.
///
/// A playback changes no data, so its keys are safe at the prompt.
final class PlaybackMode: ScreenMode {
  let name = "playback"
  /// Set if the frames are earlier pictures of the cluster: for each, the command that goes there,
  /// or nil for the present.
  private let commands: [String?]?

  init(commands: [String?]?) { self.commands = commands }

  /// The handler of the time keys, which a pane has too.
  static func timeCommand(_ key: ScreenKey, _ screen: Screen) -> KeyResponse? {
    let clock = screen.playing.clock
    let isByEvent =
      clock.hasEvents && screen.console.player.playback == nil && screen.frame.mode != .split
    let command: String? =
      switch key {
      case .left: isByEvent ? "back event" : "back"
      case .right: isByEvent ? "forward event" : "forward"
      case .character(" "): clock.isPlaying ? "play off" : "play"
      case .character("."): "step"
      case .character("+"): "speed faster"
      case .character("-"): "speed slower"
      default: nil
      }
    return command.map { .run("\\" + $0, isSilent: false) }
  }

  var keys: [ModeKey] {
    let time = ModeKey(respond: Self.timeCommand) { [commands] screen in
      guard commands == nil else { return [KeyHint("←→", "earlier, later picture")] }
      // A played script's key line covers its playback.
      guard screen.playedScript == nil else { return [] }
      return [
        screen.playing.clock.playHint(.leading), KeyHint("←→", "back, forward", .leading),
        KeyHint("+-", "speed", .leading), KeyHint("Esc", "close", .exit),
      ]
    }
    let close = ModeKey([.escape]) { [self] _, screen in self.close(on: screen, running: nil) }
    guard let commands else { return [time, close] }
    let goBack = ModeKey([.enter]) { [self] _, screen in
      self.close(on: screen, running: screen.console.player.playback.flatMap { commands[$0.index] })
    } hints: { _ in
      [KeyHint("Enter", "go back to this one"), KeyHint("Esc", "return to the present", .last)]
    }
    return [time, goBack, close]
  }

  func leave(_ console: Console) { console.player.unloadPlayback() }

  private func close(on screen: Screen, running command: String?) -> KeyResponse {
    leave(screen.console)
    screen.refresh()
    return command.map { .run($0, isSilent: false) } ?? .handled
  }
}
