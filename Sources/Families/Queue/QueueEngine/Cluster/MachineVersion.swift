/// The rules by which a quorum queue applies an entry of its Raft log.
///
/// A log must always replay to the same state, so each entry records the version that wrote it. Any
/// change to the state that an entry produces needs a new version.
///
/// **Source:** Ra, state machine versioning.
enum MachineVersion: UInt8 {
  /// A quorum queue chooses consumers, requeues and applies its length limit much as a classic
  /// queue does.
  case classicRules
  /// It follows rabbit_fifo in these respects.
  case fifoRules
  /// It also grants credit as rabbit_fifo does: twice for a requeued message that exceeds the
  /// delivery limit, and up to its prefetch limit for a consumer with `no_ack`.
  case fifoCredit

  static let current = fifoCredit
}

extension Broker {
  /// Whether a queue is a quorum queue to which ``MachineVersion/fifoRules`` apply.
  func usesFifoRules(_ queue: Queue) -> Bool {
    queue.kind == .quorum && machineVersion != .classicRules
  }

  /// Whether a queue is a quorum queue to which ``MachineVersion/fifoCredit`` applies.
  func usesFifoCredit(_ queue: Queue) -> Bool {
    queue.kind == .quorum && machineVersion.rawValue >= MachineVersion.fifoCredit.rawValue
  }
}
