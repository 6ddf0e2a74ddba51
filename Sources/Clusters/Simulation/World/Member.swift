import EngineAPI

/// A node together with its machine's disk, clock and timers.
package struct Member<Node: NodeLogic>: Sendable {
  package enum State: Equatable, Sendable {
    case running
    /// The node is frozen but keeps its memory, as in a long GC pause or a suspended VM.
    case paused
    case stopped
  }

  package var node: Node
  var disk = NodeDisk<Node.Record>()
  package var clock = NodeClock()
  var timers = Timers()
  var random: SeededRandom
  package var state = State.stopped
  /// The number of times that the node has been started.
  package private(set) var incarnation = 0
  /// The time at which each incarnation stopped.
  private var stopTimes: [Tick] = []
  /// Messages that arrived while the node was paused.
  var held: [World<Node>.Envelope] = []
  var missedTimers: [Int] = []

  init(node: Node, random: SeededRandom) {
    self.node = node
    self.random = random
  }

  mutating func boot() {
    incarnation += 1
    state = .running
  }

  /// Stops the node and drops its timers, held messages and possibly its unsynced records.
  /// - Returns: the number of records lost.
  mutating func crash(at now: Tick, _ random: inout SeededRandom) -> Int {
    guard state != .stopped else { return 0 }
    state = .stopped
    while stopTimes.count < incarnation { stopTimes.append(now) }
    timers = Timers()
    (held, missedTimers) = ([], [])
    return disk.crash(at: now, &random)
  }

  /// Whether the given incarnation was still running at `departure`, so that its message was sent.
  func hasSent(at departure: Tick, inIncarnation number: Int) -> Bool {
    number == 0 || number == incarnation && state != .stopped || stopTimes[number - 1] >= departure
  }

  mutating func takeMissed() -> ([World<Node>.Envelope], [Int]) {
    defer { (held, missedTimers) = ([], []) }
    return (held, missedTimers)
  }
}

/// A node's timers. A timer that is reset often, like the election timer on each heartbeat, keeps
/// its scheduled event, which is rescheduled if it fires before the new deadline.
struct Timers: Sendable {
  enum Firing: Equatable {
    case due
    /// The timer was reset to this later deadline.
    case later(Tick)
    /// The event was superseded by another one, or the timer was canceled.
    case stale
  }

  private static let never = Tick.max

  private var deadlines: [Tick] = []
  /// The time of each timer's scheduled event.
  private var events: [Tick] = []

  /// - Parameter deadline: nil cancels the timer.
  /// - Returns: the time of the event that the caller must schedule; nil if none is needed.
  mutating func set(_ timer: Int, to deadline: Tick?) -> Tick? {
    while deadlines.count <= timer {
      deadlines.append(Self.never)
      events.append(Self.never)
    }
    deadlines[timer] = deadline ?? Self.never
    guard let deadline, events[timer] > deadline else { return nil }
    events[timer] = deadline
    return deadline
  }

  mutating func fire(_ timer: Int, at time: Tick) -> Firing {
    guard timer < events.count, events[timer] == time else { return .stale }
    events[timer] = Self.never
    let deadline = deadlines[timer]
    guard deadline != Self.never else { return .stale }
    guard deadline <= time else {
      events[timer] = deadline
      return .later(deadline)
    }
    deadlines[timer] = Self.never
    return .due
  }
}
