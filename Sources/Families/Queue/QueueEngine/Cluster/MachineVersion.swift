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
  /// A quorum queue follows rabbit_fifo for consumer selection, requeuing and its length limit.
  case fifoRules
  /// In addition, a consumer with `no_ack` gets at most its prefetch limit in one round. As in
  /// RabbitMQ 3.10, credit is wrongly granted twice for a requeued message that exceeds the
  /// delivery limit.
  case fifoCredit
  /// As in RabbitMQ 4, that credit is granted once, the messages of one overflow are dead-lettered
  /// oldest first, and a stream keeps `x-` headers of any type.
  case singleCredit
  /// A consumer without a prefetch limit gets ``Consumer/quorumCreditDefault``.
  case defaultCredit

  static let current = defaultCredit

  static func < (a: MachineVersion, b: MachineVersion) -> Bool { a.rawValue < b.rawValue }
}

extension Queue {
  /// Whether this is a quorum queue to which ``MachineVersion/fifoRules`` apply.
  var usesFifoRules: Bool { kind == .quorum && machineVersion != .classicRules }

  /// Whether this is a quorum queue to which ``MachineVersion/fifoCredit`` applies.
  var usesFifoCredit: Bool { kind == .quorum && machineVersion >= .fifoCredit }
}
