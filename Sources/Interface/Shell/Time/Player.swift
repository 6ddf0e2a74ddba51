import EngineAPI
import Labs
import Simulation
import Topologies
import Workbench

/// The time controls: plays cluster time, or the frames of a playback, in real time. The prompt
/// calls ``tick()``.
public final class Player {
  /// The real time between two ticks of cluster time.
  static let tickMilliseconds = 50
  /// The speeds that `\speed faster` and `\speed slower` step through.
  static let speeds = [
    0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100,
  ]
  static let speedRange = 0.001...100.0
  /// A playback shows one frame per second at 1×.
  static let frameSpeedRange = 0.1...20.0
  /// At this speed, a Raft election timeout takes 1.5 to 3 seconds.
  private static let raftSpeed = 0.1
  /// A Raft message takes under 1 ms, so time slows down by this factor before one arrives.
  private static let messageSlowdown = 100.0
  private static let messageTimeMax = 800 * Ticks.microsecond

  let log: SittingLog
  let workbench: Workbench
  var stopwatch: any TimeSource
  /// Logs time that has played, with its step and whether that had begun earlier.
  var didPlay: ((Tick, _ step: UInt64, _ continuesStep: Bool) -> Void)?
  /// The minimized schedule of the last `\shake`, which `\replay` runs by default.
  var lastSchedule: String?
  /// The last verdict on a JavaScript node, unless another `\shake` has run since.
  var lastLabReport: LabReport?
  var isPlaying = false
  /// Whether a load was running at the last prompt.
  var hadLoad = false
  /// Whether another console's screen calls `tick()`, so that `\play` works without a prompt.
  var isDriven = false
  /// Whether other clusters play alongside this one. If so, the speed must not depend on its
  /// topology or state.
  var isInLockstep = false
  /// Cluster time per real time; nil for the topology's default.
  var speed: Double?
  var slowsForMessages = true
  var frameSpeed = 1.0
  /// The loaded playback, with the index of the frame to show.
  var playback: (playback: Playback, index: Int)?
  /// Called once, when the playback is unloaded.
  var didUnload: (() -> Void)?
  /// Whether the playback gives the panes back after its last frame.
  var closesAtEnd = false
  /// Which picture of the frame's motion is shown; nil once it has ended.
  var motionIndex: Int?
  /// The step of the timeline to which consecutive ticks add.
  var playedStep: UInt64?
  /// When the next tick is due, by ``stopwatch``.
  var dueNanoseconds: UInt64 = 0
  /// The speed of the last tick.
  var currentSpeed = 1.0
  /// The nodes' events during ticks, buffered until the prompt shows them.
  var lines: [String] = []

  init(_ log: SittingLog, stopwatch: any TimeSource) {
    self.log = log
    workbench = log.workbench
    self.stopwatch = stopwatch
  }

  /// Whether the controls drive a load, which runs at a constant speed.
  var hasLoad: Bool { playback == nil && workbench.loads.isRunning }

  private var adaptsSpeed: Bool { !isInLockstep && !hasLoad }

  var speedText: String {
    if playback != nil { return Self.text(ofSpeed: frameSpeed) }
    if hasLoad { return Self.text(ofSpeed: speed ?? 1) }
    return (isPlaying ? currentSpeed : speed).map(Self.text(ofSpeed:)) ?? "auto"
  }

  static func text(ofSpeed speed: Double) -> String { decimal(speed, digitCount: 5) + "×" }

  static func text(ofMeasuredSpeed speed: Double) -> String {
    decimal(speed, digitCount: speed < 0.1 ? 3 : speed < 1 ? 2 : 1) + "×"
  }

  private static func decimal(_ number: Double, digitCount: Int) -> String {
    var text = Math.format(number, decimals: digitCount)
    while text.last == "0" { text.removeLast() }
    return text.last == "." ? String(text.dropLast()) : text
  }

  /// The speed while no message is about to arrive.
  func baseSpeed(at time: ClusterTime?) -> Double {
    speed ?? (time?.playsSlowly == true && adaptsSpeed ? Self.raftSpeed : 1)
  }

  /// The speed while a message is about to arrive; nil if time does not slow down for it.
  func messageSpeed(at time: ClusterTime?) -> Double? {
    let base = baseSpeed(at: time)
    // At real-time speed or faster, the user is skipping ahead, so do not slow down.
    guard slowsForMessages, adaptsSpeed, base < 1, time?.playsSlowly == true else { return nil }
    return base / Self.messageSlowdown
  }

  /// Whether time slows down for each message, and speeds up while nothing happens.
  func followsEvents(at time: ClusterTime?) -> Bool {
    slowsForMessages && adaptsSpeed && time?.playsSlowly == false && time?.frameDuration != nil
  }

  /// How far the next tick advances a cluster, and at what speed.
  func nextTick(at time: ClusterTime) -> (duration: Tick, speed: Double) {
    func duration(at speed: Double) -> Tick {
      max(1, Int((speed * Double(Self.tickMilliseconds) * 1000).rounded()))
    }
    let base = baseSpeed(at: time)
    if followsEvents(at: time), let frame = time.frameDuration {
      let scaled = Ticks.wholeMicroseconds(Int(Double(frame) * base))
      let speed = Ticks.inMilliseconds(scaled) / Double(Self.tickMilliseconds)
      return (scaled, speed < 1 ? speed : speed.rounded())
    }
    var (microseconds, speed) = (duration(at: base), base)
    if let slow = messageSpeed(at: time), let untilEvent = time.untilEvent {
      if time.untilArrival ?? .max <= Self.messageTimeMax {
        microseconds = duration(at: slow)
        speed = slow
      } else {
        // The next event may send messages, which must not arrive within the same tick.
        microseconds = min(microseconds, untilEvent / Ticks.microsecond + 1)
      }
    }
    return (microseconds * Ticks.microsecond, speed)
  }
}
