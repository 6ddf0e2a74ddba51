import EngineAPI
import Simulation
import Topologies
import Workbench

/// Runs a load in real time, with or without panes. Several players share each slice, so that their
/// clocks stay equal.
struct LoadClock {
  /// Set while time plays under a load.
  private var pacer: LoadPacer?

  /// The achieved speed, if it is clearly less than the requested one.
  var reducedSpeed: Double? { pacer?.reducedSpeed }

  /// Starts the clock for a new load, and pauses it after `\undo`, whose steps could otherwise not
  /// be redone.
  /// - Parameters:
  ///   - mayStart: false if time should pass only as the input says.
  ///   - isInPlayback: whether the time controls belong to a playback.
  func follow(_ players: [Player], mayStart: Bool, isInPlayback: Bool) {
    let hadLoad = players.contains(where: \.hadLoad)
    let hasLoad = players.contains(where: \.hasLoad)
    for player in players { player.hadLoad = hasLoad }
    guard hadLoad || hasLoad, !isInPlayback else { return }
    let hasFuture = players.contains {
      !$0.workbench.timeline.futureSteps(countMax: 1).steps.isEmpty
    }
    if !hasLoad || hasFuture && pacer != nil {
      for player in players { player.pause() }
    } else if !hadLoad, !hasFuture, mayStart {
      // A served cluster follows the real clock by itself.
      for player in players
      where player.workbench.clusters.time.map({ $0.frameDuration != nil }) ?? true {
        try? player.start(hasPrompt: true)
      }
    }
  }

  /// Continues after a typed statement, whose real time the load does not make up for.
  mutating func resume(_ players: [Player], at now: UInt64) {
    if players.playsLoad { pacer?.resume(at: now) } else { pacer = nil }
  }

  func millisecondsToSlice(at now: UInt64) -> Int {
    Int((max(pacer?.dueNanoseconds ?? now, now) - now + 999_999) / 1_000_000)
  }

  /// Advances by one slice.
  /// - Parameter shown: the player whose stopwatch is used, and whose lines the prompt prints.
  mutating func runSlice(_ players: [Player], shown: Player) {
    let stopwatch = shown.stopwatch
    var pace = pacer ?? LoadPacer(at: stopwatch.monotonicNanoseconds)
    let speed = players.first?.speed ?? 1
    let milliseconds = pace.nextSlice(at: stopwatch.monotonicNanoseconds, speed: speed)
    let running = players.filter {
      $0.isPlaying && ($0.hasLoad || $0.workbench.clusters.time != nil)
    }
    for player in running { player.holdClock() }
    for player in running where milliseconds > 0 {
      player.advance(by: milliseconds * Ticks.millisecond, stopsAtEvent: false)
    }
    pace.finishSlice(of: milliseconds, at: stopwatch.monotonicNanoseconds)
    if let reduced = pace.reducedSpeed, !pace.hasReportedSlowdown {
      pace.hasReportedSlowdown = true
      shown.lines.append(
        "This machine cannot keep up with the load, so time is slowed to "
          + "\(Player.text(ofMeasuredSpeed: reduced)). The results are not affected.")
    }
    pacer = pace
    guard !players.playsLoad || running.contains(where: { !$0.isPlaying }) else { return }
    for failed in running where !failed.isPlaying && failed !== shown {
      shown.lines += failed.lines.suffix(1)
    }
    for player in players {
      player.pause()
      player.hadLoad = player.hasLoad
    }
    pacer = nil
  }
}

extension [Player] {
  /// Whether time is playing under a load.
  var playsLoad: Bool { contains { $0.isPlaying && $0.hasLoad } }
}
