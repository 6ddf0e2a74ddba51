import EngineAPI

/// A node with what belongs to its machine: disk, clock, timers.
package struct Member<Node: NodeLogic>: Sendable {
  package enum State: Equatable, Sendable {
    case running
    /// It does nothing and has forgotten nothing: a long garbage collection, a suspended machine.
    case paused
    case stopped
  }

  package var node: Node
  var disk = NodeDisk<Node.Record>()
  package var clock = NodeClock()
  var timers = Timers()
  var random: SeededRandom
  package var state = State.stopped
  /// How often it has been started.
  package private(set) var life = 0
  /// When each life ended.
  private var ends: [Tick] = []
  /// What came while it was paused.
  var held: [World<Node>.Envelope] = []
  var missedTimers: [Int] = []

  init(node: Node, random: SeededRandom) {
    self.node = node
    self.random = random
  }

  mutating func begin() {
    life += 1
    state = .running
  }

  /// Loses its memory, and what the disk had not kept.
  /// - Returns: how many records are gone.
  mutating func end(at now: Tick, _ random: inout SeededRandom) -> Int {
    guard state != .stopped else { return 0 }
    state = .stopped
    while ends.count < life { ends.append(now) }
    timers = Timers()
    (held, missedTimers) = ([], [])
    return disk.crash(at: now, &random)
  }

  /// Whether what was to leave at a moment has left.
  func hasSent(at departure: Tick, inLife number: Int) -> Bool {
    number == 0 || number == life && state != .stopped || ends[number - 1] >= departure
  }

  mutating func takeMissed() -> ([World<Node>.Envelope], [Int]) {
    defer { (held, missedTimers) = ([], []) }
    return (held, missedTimers)
  }
}

/// The timers of a node. One that is set anew again and again, as that of elections is with each
/// heartbeat, keeps the event that it has: that finds out that it is too early.
struct Timers: Sendable {
  enum Firing: Equatable {
    case due
    /// It has been set anew.
    case later(Tick)
    /// Another event stands for it, or none does.
    case stale
  }

  private static let never = Tick.max

  private var deadlines: [Tick] = []
  /// When the event of each timer comes.
  private var events: [Tick] = []

  /// Nil if the timer is not set.
  func deadline(of timer: Int) -> Tick? {
    timer < deadlines.count && deadlines[timer] != Self.never ? deadlines[timer] : nil
  }

  /// - Parameter deadline: nil for none.
  /// - Returns: when an event is due that is not there yet; nil if none is.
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
