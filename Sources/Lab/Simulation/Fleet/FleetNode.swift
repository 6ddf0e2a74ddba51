import EngineAPI

/// An orchestrator, its hot copy, and the machines that they watch over.
///
///     machine ── alive ──► orchestrator ── what it knows ──► hot copy
///        ╳ silent for half a second
///     successor ◄── lead ── orchestrator     it leads once it has what it lacks
///
/// **Source:** the words are those of "orchestrator" in system design: a replica has every write, a
/// hot copy all but the newest, an idle machine nothing.
struct FleetNode: NodeLogic {
  typealias Changes = Effects<Message, Never>

  enum Message: Equatable, Sendable {
    case alive
    /// Who leads, as the orchestrator knows it: for its hot copy.
    case knows(leader: Int)
    case lead
  }

  static let (orchestrator, hotCopy, firstLeader, successor) = (0, 1, 2, 3)
  static let heartbeatInterval = 100 * Ticks.millisecond
  static let silenceMax = 500 * Ticks.millisecond
  /// What a link carries, in bytes a second.
  static let bandwidth = 100 << 20

  let id: Int
  /// What a successor has to get before it can lead.
  let missingSizeBytes: Int
  /// What it takes to begin without any data.
  let startingTime: Tick
  private(set) var leader = FleetNode.firstLeader
  /// Since when it leads machines, or is led.
  private(set) var isActive = false
  private(set) var isServing = false
  /// Nothing was heard of the leader for too long.
  private var isLeaderSilent = false

  init(id: Int, missingSizeBytes: Int, startingTime: Tick = 0) {
    (self.id, self.missingSizeBytes, self.startingTime) = (id, missingSizeBytes, startingTime)
  }

  mutating func start(from records: [Never], _ effects: inout Changes) {
    isActive = id == Self.orchestrator
    isServing = id == Self.firstLeader
    effects.setTimer(0, after: effects.random.below(Self.heartbeatInterval))
    if id <= Self.hotCopy { effects.setTimer(1, after: Self.silenceMax) }
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    switch timer {
    case 0:
      effects.setTimer(0, after: Self.heartbeatInterval)
      if id == Self.orchestrator { effects.send(.knows(leader: leader), to: Self.hotCopy) }
      if id == Self.firstLeader {
        for node in [Self.orchestrator, Self.hotCopy] { effects.send(.alive, to: node) }
      }
    case 1 where id == Self.hotCopy && !isActive:
      // Nothing was heard of the orchestrator: its copy goes on in its place.
      isActive = true
      replaceLeader(&effects)
    case 1, 2:
      isLeaderSilent = true
      replaceLeader(&effects)
    default: isServing = true
    }
  }

  private mutating func replaceLeader(_ effects: inout Changes) {
    guard isActive, isLeaderSilent, leader == Self.firstLeader else { return }
    leader = Self.successor
    effects.send(.lead, to: Self.successor)
  }

  mutating func take(_ request: ClientRequest, _ effects: inout Changes) {}

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .alive:
      isLeaderSilent = false
      effects.setTimer(id == Self.orchestrator ? 1 : 2, after: Self.silenceMax)
    case .knows(let leader):
      self.leader = leader
      effects.setTimer(1, after: Self.silenceMax)
    case .lead:
      let copying = Double(missingSizeBytes) / Double(Self.bandwidth) * Double(Ticks.second)
      effects.setTimer(3, after: startingTime + Int(copying))
    }
  }

  static func words(for message: Message) -> String {
    switch message {
    case .alive: "I am here"
    case .knows(let leader): "n\(leader + 1) leads"
    case .lead: "lead from now on"
    }
  }
}
