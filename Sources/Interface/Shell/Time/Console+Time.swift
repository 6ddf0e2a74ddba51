import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

/// Plays cluster time, or the frames of a playback, in real time. The prompt calls ``tick()``.
extension Console {
  private static let waitingLineCountMax = 100

  var timeline: Timeline { timeline(entryCountMax: Timeline.entryCountMax) }

  func timeline(entryCountMax: Int) -> Timeline {
    guard let (playback, index) = playback else {
      return Timeline(workbench, entryCountMax: entryCountMax)
    }
    let count = playback.frames.count
    let end = min(count, max(index + 1 + entryCountMax / 2, entryCountMax))
    let start = max(0, end - entryCountMax)
    return Timeline(
      entries: playback.frames[start..<end].map {
        Timeline.Entry(kind: $0.isFault ? .fault : .statement, text: $0.caption)
      }, earlierCount: start, laterCount: count - end, position: index + 1 - start)
  }

  /// The cluster's current time; nil if there is no cluster.
  var clusterTimeMilliseconds: Int64? {
    workbench.clusterTime.map { Int64(($0.now + Ticks.millisecond / 2) / Ticks.millisecond) }
  }

  // Playbacks.

  /// The loaded playback, with the index of the frame to show.
  var playback: (playback: Playback, index: Int)? { player.playback }

  /// Gives the time controls to a playback, paused at its first frame.
  func load(_ playback: Playback) {
    pause()
    player.playback = playback.frames.isEmpty ? nil : (playback, 0)
  }

  func unloadPlayback() {
    guard player.playback != nil else { return }
    pause()
    player.playback = nil
  }

  /// Whether a command only controls the display. Recordings and recovery logs omit it.
  func isPlaybackControl(_ call: MetaCall) -> Bool {
    switch call.command.name {
    case "play", "speed": true
    case "back", "forward", "step": player.playback != nil
    default: false
    }
  }

  // Playing and pausing.

  /// - Throws: `usage` if nothing would call ``tick()``, or if there is nothing to play.
  func startPlaying() throws(EngineError) {
    guard presentation.hasPrompt || player.isDriven else {
      throw .usage(
        "\\play runs in real time, so it needs an interactive prompt",
        hint: "In a script, use `\\advance 500ms` or `\\step`.")
    }
    if let (playback, index) = player.playback {
      if index == playback.frames.count - 1 { player.playback?.index = 0 }
    } else {
      _ = try workbench.clusterHost()
      if let time = workbench.clusterTime { player.currentSpeed = player.nextTick(at: time).speed }
    }
    player.isPlaying = true
    scheduleTick()
  }

  func pause() {
    player.isPlaying = false
    player.run = nil
  }

  /// The real time until ``tick()`` is due; nil while paused.
  public var millisecondsToTick: Int? {
    guard player.isPlaying else { return nil }
    let now = stopwatch.monotonicNanoseconds
    return Int((max(player.dueNanoseconds, now) - now + 999_999) / 1_000_000)
  }

  /// Advances cluster time by one tick, or shows the next frame. Does nothing while paused.
  ///
  /// It writes nothing: ``takeIdleLines()`` returns what the nodes reported.
  public func tick() {
    guard player.isPlaying else { return }
    scheduleTick()
    if let (playback, index) = player.playback {
      player.playback?.index = min(index + 1, playback.frames.count - 1)
      if index + 2 >= playback.frames.count { pause() }
      return
    }
    guard let time = workbench.clusterTime else { return pause() }
    do throws(EngineError) { try advanceCluster(from: time) } catch {
      pause()
      player.lines.append("paused: \(error.message)")
    }
    player.lines = player.lines.suffix(Self.waitingLineCountMax)
  }

  func scheduleTick() {
    let milliseconds =
      player.playback == nil ? Player.tickMilliseconds : Int(1000 / player.frameSpeed)
    player.dueNanoseconds = stopwatch.monotonicNanoseconds + UInt64(milliseconds) * 1_000_000
  }

  private func advanceCluster(from time: ClusterTime) throws(EngineError) {
    let (duration, speed) = player.nextTick(at: time)
    player.currentSpeed = speed
    let command = "advance \(Player.text(ofDuration: duration))"
    let outcome: Outcome
    if let run = player.run, run.step == workbench.pastSteps(countMax: 1).steps.first?.number,
      run.duration + duration <= ClusterCommand.advanceMax
    {
      outcome = try workbench.continueClusterCommand(command)
      player.run?.duration += duration
    } else {
      outcome = try workbench.runClusterCommand(command)
      player.run = Player.Run(step: workbench.steps.last, duration: duration)
    }
    if let run = player.run {
      workbench.steps.rename(run.step, to: "\\advance \(Player.text(ofDuration: run.duration))")
    }
    recorder?.record(played: duration, in: workbench.currentLabel)
    if case .tag(let text, _) = outcome, text != ClusterTime.noEventsMessage {
      player.lines += text.split(separator: "\n").map(String.init)
    }
  }

  /// Writes what the nodes reported while time played.
  func showPlayedLines(to output: any TextOutput) {
    for line in player.lines { output.write(line + "\n") }
    player.lines = []
  }
}
