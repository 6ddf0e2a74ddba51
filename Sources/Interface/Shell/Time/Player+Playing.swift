import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

extension Player {
  private static let bufferedLineCountMax = 100

  var timeline: Timeline { timeline(entryCountMax: Timeline.entryCountMax) }

  func timeline(entryCountMax: Int) -> Timeline {
    guard let (playback, index) = playback else {
      return Timeline(log, entryCountMax: entryCountMax)
    }
    let count = playback.frames.count
    let end = min(count, max(index + 1 + entryCountMax / 2, entryCountMax))
    let start = max(0, end - entryCountMax)
    return Timeline(
      entries: playback.frames[start..<end].map {
        Timeline.Entry(kind: $0.isFault ? .fault : .statement, text: $0.caption, label: $0.label)
      }, earlierCount: start, laterCount: count - end, position: index + 1 - start)
  }

  /// The cluster's current time; nil if there is no cluster.
  var clusterTimeMilliseconds: Int64? {
    workbench.clusters.time.map { Int64(($0.now + Ticks.millisecond / 2) / Ticks.millisecond) }
  }

  // Playbacks.

  /// Gives the time controls to a playback, paused at its first frame.
  func load(_ playback: Playback) {
    pause()
    self.playback = playback.frames.isEmpty ? nil : (playback, 0)
  }

  /// - Parameter isAnimated: whether the frame's motion plays first, even while paused.
  func show(frame index: Int, isAnimated: Bool) {
    playback?.index = index
    motionIndex = isAnimated && playback?.playback.frames[index].motion.isEmpty == false ? 0 : nil
    scheduleTick()
  }

  /// The playback's current picture under its caption.
  var playbackFigure: Figure? {
    guard let (playback, index) = playback else { return nil }
    let frame = playback.frames[index]
    var text = FigureText(frame.caption, frame.isFault ? .bad : .accent)
    // A labeled scene's caption describes its motion. An event happens only when the motion ends.
    if motionIndex != nil, frame.label.isEmpty { text = FigureText("next: \(frame.caption)", .dim) }
    let caption = Figure.notes([FigureNote("\(index + 1)/\(playback.frames.count)", text)])
    let figure = motionIndex.map { frame.motion[$0] } ?? frame.figure
    guard case .panel(var panel) = figure else { return .stack([caption, .text(""), figure]) }
    panel.body = .stack([caption, .text(""), panel.body])
    return .panel(panel)
  }

  func unloadPlayback() {
    guard playback != nil else { return }
    pause()
    if closesAtEnd {
      closesAtEnd = false
      frameSpeed = 1
    }
    playback = nil
    didUnload.take()?()
  }

  // Playing and pausing.

  /// - Throws: `usage` if nothing would call ``tick()``, or if there is nothing to play.
  func start(hasPrompt: Bool) throws(EngineError) {
    guard hasPrompt || isDriven else {
      throw .usage(
        "\\play runs in real time, so it needs an interactive prompt",
        hint: "In a script, use `\\advance 500ms` or `\\step`.")
    }
    if let (playback, index) = playback {
      if index == playback.frames.count - 1 { show(frame: 0, isAnimated: true) }
    } else if !hasLoad {
      _ = try workbench.clusters.host()
      if let time = workbench.clusters.time { currentSpeed = nextTick(at: time).speed }
    }
    isPlaying = true
    scheduleTick()
  }

  func pause() {
    isPlaying = false
    workbench.clock.release()
    playedStep = nil
    motionIndex = nil
  }

  /// The real time until ``tick()`` is due; nil while paused.
  public var millisecondsToTick: Int? {
    guard isPlaying || motionIndex != nil else { return nil }
    let now = stopwatch.monotonicNanoseconds
    return Int((max(dueNanoseconds, now) - now + 999_999) / 1_000_000)
  }

  /// Advances cluster time by one tick, or shows the next frame. Does nothing while paused.
  ///
  /// It writes nothing: ``Console/takeIdleLines()`` returns what the nodes reported.
  public func tick() {
    guard isPlaying || motionIndex != nil else { return }
    if let (playback, index) = playback {
      if let shown = motionIndex {
        let next = shown + max(1, Int(frameSpeed))
        motionIndex = next < playback.frames[index].motion.count ? next : nil
      } else if closesAtEnd, index == playback.frames.count - 1 {
        return unloadPlayback()
      } else {
        show(frame: min(index + 1, playback.frames.count - 1), isAnimated: true)
      }
      if self.playback?.index == playback.frames.count - 1, motionIndex == nil, !closesAtEnd {
        pause()
      }
      return scheduleTick()
    }
    scheduleTick()
    guard let time = workbench.clusters.time else { return pause() }
    let (limit, speed) = nextTick(at: time)
    currentSpeed = speed
    advance(by: limit, stopsAtEvent: followsEvents(at: time))
  }

  /// Moves time, and pauses if that fails.
  func advance(by limit: Tick, stopsAtEvent: Bool) {
    holdClock()
    do throws(EngineError) { try extendPlayedStep(by: limit, stopsAtEvent: stopsAtEvent) } catch {
      pause()
      lines.append("paused: \(error.message)")
    }
    lines = lines.suffix(Self.bufferedLineCountMax)
  }

  /// Played time moves the databases' clocks, so the system time must not move them as well.
  func holdClock() {
    if workbench.loads.hasStandaloneLoad || workbench.clusters.time?.frameDuration != nil {
      workbench.clock.hold()
    }
  }

  func scheduleTick() {
    var milliseconds = Self.tickMilliseconds
    if let (playback, index) = playback {
      milliseconds =
        motionIndex == nil
        ? Int(Double(playback.frames[index].readingMilliseconds) / frameSpeed)
        : Int(Double(milliseconds) / min(1, frameSpeed))
    }
    dueNanoseconds = stopwatch.monotonicNanoseconds + UInt64(milliseconds) * 1_000_000
  }

  private func extendPlayedStep(by limit: Tick, stopsAtEvent: Bool) throws(EngineError) {
    let step = workbench.timeline.pastSteps(countMax: 1).steps.first {
      $0.number == playedStep && ($0.duration ?? 0) + limit <= ClusterCommand.advanceMax
    }
    let (duration, outcome) = try workbench.timekeeper.advance(
      by: limit, after: step, stopsAtEvent: stopsAtEvent)
    playedStep = step?.number ?? workbench.steps.last
    workbench.steps.played.insert(step?.number ?? workbench.steps.last)
    didPlay?(duration, step?.number ?? workbench.steps.last, step != nil)
    if case .tag(let text, _) = outcome, text != ClusterTime.noEventsMessage {
      lines += text.split(separator: "\n").map(String.init)
    }
  }

  /// Writes what the nodes reported while time played.
  func showPlayedLines(to output: any TextOutput) {
    for line in lines { output.write(line + "\n") }
    lines = []
  }
}

extension Playback.Frame {
  /// How long a playback rests on the frame. A labeled scene stays until it can have been read.
  var readingMilliseconds: Int { label.isEmpty ? 1000 : max(1000, 30 * caption.count) }
}
