/// The rules by which a quorum queue applies an entry of its Raft log.
///
/// A log must always replay to the same state, so each entry records the version that wrote it. Any
/// change to the state that an entry produces needs a new version.
///
/// **Source:** Ra, state machine versioning.
enum MachineVersion: UInt8, Comparable {
  /// A quorum queue chooses consumers, requeues and applies its length limit much as a classic
  /// queue does.
  case classicRules
  /// It follows rabbit_fifo in these respects.
  case fifoRules
  /// It also sends a consumer with `no_ack` at most its prefetch limit in one round. Like RabbitMQ
  /// 3.10, it wrongly grants credit twice for a requeued message that exceeds the delivery limit.
  case fifoCredit
  /// As in RabbitMQ 4, it grants that credit once, dead-letters the messages of one overflow oldest
  /// first, and keeps a stream's `x-` headers whatever their types.
  case singleCredit

  static let current = singleCredit

  static func < (a: MachineVersion, b: MachineVersion) -> Bool { a.rawValue < b.rawValue }
}

extension Broker {
  /// Whether a queue is a quorum queue to which ``MachineVersion/fifoRules`` apply.
  func usesFifoRules(_ queue: Queue) -> Bool {
    queue.kind == .quorum && machineVersion != .classicRules
  }

  /// Whether a queue is a quorum queue to which ``MachineVersion/fifoCredit`` applies.
  func usesFifoCredit(_ queue: Queue) -> Bool {
    queue.kind == .quorum && machineVersion >= .fifoCredit
  }
}
