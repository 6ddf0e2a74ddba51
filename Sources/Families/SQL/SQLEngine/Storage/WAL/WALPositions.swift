import Storage

/// The WAL positions (LSNs) that SQL functions report.
///
/// Experiments subtract two LSNs to measure WAL volume, so LSNs advance with the ``WALModel``. A
/// standby or a replication slot needs positions in Loupe's own log, so while there is one, LSNs
/// advance with that log instead.
///
/// Invariants:
/// 1. The end of Loupe's log plus ``shift`` is at least the last reported LSN. LSNs continue from
///    there after a restart and when a slot is created, so they never go back.
/// 2. ``shift`` does not change while a slot exists, and is 0 in a cluster.
struct WALPositions {
  /// The shift is stored like the state of a sequence, under an ID that no object has.
  static let shiftID: ObjectID = 1

  let database: Database

  private var log: TransactionLog { database.log }
  private var followsModel: Bool { !database.isReplicated && database.slots.isEmpty }
  private var shift: Int64 {
    database.isReplicated ? 0 : database.sequences[Self.shiftID]?.last ?? 0
  }

  /// The LSN of a position in Loupe's log that a slot uses.
  func reported(_ position: UInt64) -> UInt64 { UInt64(clamping: Int128(position) + Int128(shift)) }

  func position(of lsn: UInt64) -> UInt64 { UInt64(clamping: Int128(lsn) - Int128(shift)) }

  func end() -> UInt64 { report(log.model.endOffset, or: log.log?.endLSN) }
  func flushed() -> UInt64 { report(log.model.syncedOffset, or: log.log?.durableLSN) }
  func checkpoint() -> UInt64 { report(log.model.checkpointOffset, or: log.log?.segmentBase) }

  private func report(_ offset: Int, or position: UInt64?) -> UInt64 {
    guard followsModel else { return reported(position ?? 0) }
    let (end, modelEnd) = (Int64(clamping: log.log?.endLSN ?? 0), log.model.endOffset)
    let origin = log.modelOrigin ?? max(0, end + shift - Int64(log.model.syncedOffset))
    let needed = origin + Int64(modelEnd) - end
    log.modelOrigin = origin
    if needed > shift {
      database.setSequence(
        Self.shiftID, SequenceState(last: needed, isCalled: true), isTemporary: false)
    }
    return UInt64(clamping: origin + Int64(offset))
  }
}

extension Database {
  var walPositions: WALPositions { WALPositions(database: self) }
}
