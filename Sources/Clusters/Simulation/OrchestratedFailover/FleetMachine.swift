import EngineAPI

/// A database machine: the primary, a replica or a spare, depending on the configuration.
///
/// Its data is a snapshot, which is only copied, and a log of the writes since that snapshot.
struct FleetMachine: FleetProcess {
  let id: Int
  let options: FleetOptions
  private(set) var configuration: FleetConfiguration
  private(set) var log: [Int] = []
  /// The epoch of the primary that wrote the log.
  private var logEpoch = 1

  // The state of a primary.

  /// For each machine, the number of entries that it has confirmed in this epoch.
  private var matchCounts: [Int: Int] = [:]
  private var unacknowledged: [(count: Int, write: Int, client: Int)] = []
  private(set) var copiedChunkCount = 0
  private var chunkDeadline: Tick = 0
  /// Once this is set, a write also waits for the joining machine.
  private var hasJoinerCaughtUp = false

  init(id: Int, _ options: FleetOptions) {
    (self.id, self.options, configuration) = (id, options, options.firstConfiguration)
  }

  var period: Tick { options.heartbeatInterval }
  var isPrimary: Bool { configuration.primary == id }

  mutating func tick(_ effects: inout FleetNode.Changes) {
    for node in [options.orchestrator, options.standby] {
      effects.send(
        .heartbeat(epoch: configuration.epoch, hasJoinerCaughtUp: hasJoinerCaughtUp), to: node)
    }
    if isPrimary, effects.now >= chunkDeadline { sendChunk(&effects) }
  }

  mutating func receive(
    _ message: FleetMessage, from sender: Int, _ effects: inout FleetNode.Changes
  ) {
    switch message {
    case .configuration(let new) where new.epoch > configuration.epoch: adopt(new, &effects)
    case .write(let write) where isPrimary:
      log.append(write)
      unacknowledged.append((log.count, write, sender))
      replicate(&effects)
      acknowledge(&effects)
    case .append(let epoch, let start, let entries):
      guard store(entries, at: start, epoch: epoch) else { return }
      effects.send(.appended(epoch: epoch, count: start + entries.count), to: sender)
    case .appended(configuration.epoch, let count) where isPrimary:
      matchCounts[sender] = max(count, matchCounts[sender] ?? 0)
      if sender == configuration.joiner, count >= committedCount { hasJoinerCaughtUp = true }
      acknowledge(&effects)
    case .chunk(let index): effects.send(.chunkStored(index), to: sender)
    case .chunkStored(copiedChunkCount) where isPrimary && sender == configuration.joiner:
      copiedChunkCount += 1
      sendChunk(&effects)
    default: break
    }
  }

  private mutating func adopt(_ new: FleetConfiguration, _ effects: inout FleetNode.Changes) {
    if new.primary != configuration.primary { unacknowledged = [] }
    if new.primary != configuration.primary || new.joiner != configuration.joiner {
      copiedChunkCount = 0
    }
    if new.primary == id, !isPrimary {
      effects.trace("n\(id + 1) becomes the primary in epoch \(new.epoch).")
    }
    (configuration, matchCounts, hasJoinerCaughtUp) = (new, [:], false)
    guard isPrimary else { return }
    logEpoch = new.epoch
    replicate(&effects)
    sendChunk(&effects)
  }

  /// - Returns: whether the entries are in the log now.
  private mutating func store(_ entries: [Int], at start: Int, epoch: Int) -> Bool {
    let isStale = epoch < max(logEpoch, configuration.epoch)
    if isStale, options.usesFencing { return false }
    guard start <= log.count else { return false }
    if epoch == logEpoch {
      log += entries.dropFirst(log.count - start)
    } else {
      // A primary starts each epoch by sending its whole log, which replaces this one.
      (log, logEpoch) = (log.prefix(start) + entries, epoch)
    }
    return true
  }

  private func replicate(_ effects: inout FleetNode.Changes) {
    let joiner = copiedChunkCount == options.chunkCount ? configuration.joiner : nil
    for machine in configuration.replicas + [joiner].compactMap({ $0 }) {
      let start = min(log.count, matchCounts[machine] ?? 0)
      effects.send(
        .append(epoch: configuration.epoch, start: start, Array(log[start...])), to: machine,
        after: options.replicationLag ?? 0)
    }
  }

  /// The number of entries that every replica has.
  private var committedCount: Int {
    let joiner = hasJoinerCaughtUp ? configuration.joiner : nil
    return (configuration.replicas + [joiner].compactMap { $0 }).map { matchCounts[$0] ?? 0 }.min()
      ?? log.count
  }

  private mutating func acknowledge(_ effects: inout FleetNode.Changes) {
    let count = options.replicationLag == nil ? committedCount : log.count
    while let next = unacknowledged.first, next.count <= count {
      effects.send(.written(next.write), to: next.client)
      unacknowledged.removeFirst()
    }
  }

  private mutating func sendChunk(_ effects: inout FleetNode.Changes) {
    guard let joiner = configuration.joiner, copiedChunkCount < options.chunkCount else { return }
    effects.send(.chunk(copiedChunkCount), to: joiner, after: FleetOptions.chunkTime)
    chunkDeadline = effects.now + FleetOptions.chunkTime * 3 / 2
  }
}

/// Sends a new write to the primary at a fixed rate, and records the acknowledgments.
struct FleetClient: FleetProcess {
  static let writeInterval = 40 * Ticks.millisecond

  /// Odd for one client and even for the other, so that each write is unique.
  var nextWrite: Int
  var configuration: FleetConfiguration
  var acknowledgments: [(write: Int, time: Tick, machine: Int)] = []

  var period: Tick { Self.writeInterval }

  mutating func tick(_ effects: inout FleetNode.Changes) {
    effects.send(.write(nextWrite), to: configuration.primary)
    nextWrite += 2
  }

  mutating func receive(
    _ message: FleetMessage, from sender: Int, _ effects: inout FleetNode.Changes
  ) {
    switch message {
    case .configuration(let new) where new.epoch > configuration.epoch: configuration = new
    case .written(let write): acknowledgments.append((write, effects.now, sender))
    default: break
    }
  }
}
