import EngineAPI

/// Live migration of a key range from one shard to another while clients keep writing.
///
///     n1  source ── image ──► target     copy: concurrent writes go to the source's log
///                ── tail ───►
///     n3  directory ── fence ──► source  cutover: the source stops accepting requests
///                   ── take ───► target  the target takes over once it has the whole log
///     n4  n5  fronts: route requests by a cached, possibly stale owner
///
/// Each change of ownership has an epoch, and a shard serves only requests that carry its current
/// epoch. Any node may crash at any step, so the directory repeats its current command until the
/// step completes.
///
/// **Source:** S. Das et al., "Albatross", 2011, for the copy and log catch-up; C. Gray, D.
/// Cheriton, "Leases", 1989, for ownership.
struct MoveNode: NodeLogic {
  typealias Changes = Effects<Message, Record>

  static let (source, target, directory) = (0, 1, 2)
  static let fronts = 3..<5
  /// The interval at which the directory repeats its current command and fronts refresh the owner.
  private static let interval = 20 * Ticks.millisecond

  enum Phase: Int, Equatable, Sendable { case idle, copying, fencing, moved }

  enum Message: Equatable, Sendable {
    case request(Int, Command, epoch: Int)
    case response(Int, CommandResult)
    /// The request was not executed, because this shard does not own the keys in that epoch.
    case wrongShard(Int)
    case lookUpOwner
    case owner(node: Int, epoch: Int)
    case copy
    case image(Registers, count: Int)
    case tail([Command], after: Int)
    /// The number of commands that the target has stored.
    case stored(Int)
    case caughtUp
    case fence(epoch: Int)
    case fenced(count: Int)
    case take(epoch: Int, count: Int)
    case serves(epoch: Int)
  }

  enum Record: Equatable, Sendable {
    case executed(Command, epoch: Int)
    case image(Registers, count: Int)
    case fenced(epoch: Int)
    case serves(epoch: Int)
    case phase(Phase)

    var command: Command? { if case .executed(let command, _) = self { command } else { nil } }
    var imageCount: Int? { if case .image(_, let count) = self { count } else { nil } }
  }

  let id: Int
  /// Whether the directory fences the source at cutover. False is an injected defect.
  let fences: Bool
  /// The time that it takes to transfer the image.
  let copyingTime: Tick

  // Shard state.
  private(set) var registers = Registers()
  /// The number of writes applied, including those in the image.
  private(set) var count = 0
  private var log: [Command] = []
  /// The epoch in which this shard owns the keys; nil while it accepts no requests.
  private(set) var epoch: Int?
  private var hasImage = false

  // Directory state.
  private(set) var phase = Phase.idle

  // Front state.
  private var cachedOwner = (node: MoveNode.source, epoch: 1)
  private var waiting: [PendingRequest] = []

  private struct PendingRequest: Equatable, Sendable {
    var request: ClientRequest
    /// Whether the shard rejected the request without executing it, so that it can be retried at
    /// the new owner.
    var isRefused = false
  }

  init(id: Int, fences: Bool = true, copyingTime: Tick) {
    (self.id, self.fences, self.copyingTime) = (id, fences, copyingTime)
    if id == Self.source { epoch = 1 }
  }

  mutating func start(from records: [Record], _ effects: inout Changes) {
    self = MoveNode(id: id, fences: fences, copyingTime: copyingTime)
    for record in records {
      switch record {
      case .executed(let command, _): apply(command)
      case .image(let registers, let count):
        (self.registers, self.count, hasImage) = (registers, count, true)
      case .fenced: epoch = nil
      case .serves(let epoch): self.epoch = epoch
      case .phase(let phase): self.phase = phase
      }
    }
    if id == Self.directory || Self.fronts.contains(id) {
      effects.setTimer(0, after: Self.interval)
    }
  }

  @discardableResult
  private mutating func apply(_ command: Command) -> CommandResult {
    if !command.isRead {
      count += 1
      log.append(command)
    }
    return registers.apply(command)
  }

  // Front role.

  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    if id == Self.directory { return set(.copying, &effects) }
    waiting.append(PendingRequest(request: request))
    effects.send(
      .request(request.number, request.command, epoch: cachedOwner.epoch), to: cachedOwner.node)
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    effects.setTimer(0, after: Self.interval)
    if id == Self.directory {
      sendPhaseCommand(&effects)
    } else {
      effects.send(.lookUpOwner, to: Self.directory)
    }
  }

  // Directory role.

  private mutating func set(_ phase: Phase, _ effects: inout Changes) {
    guard phase.rawValue > self.phase.rawValue else { return }
    self.phase = phase
    effects.write(.phase(phase))
    sendPhaseCommand(&effects)
  }

  private func sendPhaseCommand(_ effects: inout Changes) {
    switch phase {
    case .idle, .moved: break
    case .copying: effects.send(.copy, to: Self.source)
    case .fencing: effects.send(.fence(epoch: fences ? 2 : 1), to: Self.source)
    }
  }

  // Message handling for all roles.

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .request(let number, let command, let epoch):
      guard epoch == self.epoch else { return effects.send(.wrongShard(number), to: sender) }
      if !command.isRead { effects.write(.executed(command, epoch: epoch)) }
      effects.send(.response(number, apply(command)), to: sender)
    case .response(let number, let result):
      waiting.removeAll { $0.request.number == number }
      effects.reply(result, to: number)
    case .wrongShard(let number):
      for index in waiting.indices where waiting[index].request.number == number {
        waiting[index].isRefused = true
      }
      effects.send(.lookUpOwner, to: Self.directory)
    case .lookUpOwner:
      let hasMoved = phase == .moved
      effects.send(
        .owner(node: hasMoved ? Self.target : Self.source, epoch: hasMoved && fences ? 2 : 1),
        to: sender)
    case .owner(let node, let epoch):
      cachedOwner = (node, epoch)
      for index in waiting.indices where waiting[index].isRefused {
        waiting[index].isRefused = false
        let request = waiting[index].request
        effects.send(.request(request.number, request.command, epoch: epoch), to: node)
      }
    default: handleMigration(message, from: sender, &effects)
    }
  }

  private mutating func handleMigration(
    _ message: Message, from sender: Int, _ effects: inout Changes
  ) {
    switch message {
    case .copy: effects.send(.image(registers, count: count), to: Self.target, after: copyingTime)
    case .image(let registers, let count):
      if !hasImage {
        (self.registers, self.count, hasImage) = (registers, count, true)
        effects.write(.image(registers, count: count))
      }
      effects.send(.stored(self.count), to: Self.source)
    case .stored(let stored):
      if stored < count {
        effects.send(.tail(log.suffix(count - stored), after: stored), to: sender)
      }
      if count - stored < 3 { effects.send(.caughtUp, to: Self.directory) }
    case .tail(let commands, let before):
      guard hasImage, epoch == nil, before <= count else { return }
      for command in commands.dropFirst(count - before) {
        effects.write(.executed(command, epoch: 0))
        apply(command)
      }
      effects.send(.stored(count), to: Self.source)
    case .caughtUp: set(.fencing, &effects)
    case .fence(let epoch):
      if epoch > 1, self.epoch != nil {
        self.epoch = nil
        effects.write(.fenced(epoch: epoch))
      }
      effects.send(.fenced(count: count), to: Self.directory)
      // Send the log tail that the target may still be missing.
      effects.send(.tail(log, after: count - log.count), to: Self.target)
    case .fenced(let count):
      effects.send(.take(epoch: fences ? 2 : 1, count: count), to: Self.target)
    case .take(let epoch, let count):
      guard hasImage, self.count >= count else {
        return effects.send(.stored(self.count), to: Self.source)
      }
      if self.epoch == nil {
        self.epoch = epoch
        effects.write(.serves(epoch: epoch))
      }
      effects.send(.serves(epoch: epoch), to: Self.directory)
    case .serves: set(.moved, &effects)
    default: break
    }
  }

  static func summary(for message: Message) -> String {
    switch message {
    case .request(_, let command, _): command.requestText
    case .response: "response"
    case .wrongShard: "wrong shard"
    case .lookUpOwner: "look up the owner"
    case .owner(let node, let epoch): "the owner is n\(node + 1), epoch \(epoch)"
    case .copy: "start the copy"
    case .image(_, let count): "snapshot of \(counted(count, "write"))"
    case .tail(let commands, _): "log tail of \(counted(commands.count, "write"))"
    case .stored(let count): "stored \(counted(count, "write"))"
    case .caughtUp: "the copy has caught up"
    case .fence: "fence"
    case .fenced(let count): "fenced after \(counted(count, "write"))"
    case .take: "take over"
    case .serves: "now serving"
    }
  }
}
