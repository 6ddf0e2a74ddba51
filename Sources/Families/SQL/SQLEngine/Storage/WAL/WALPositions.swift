import Storage

/// The WAL positions (LSNs) that SQL functions and views report.
///
/// An LSN starts as a position in Loupe's own log. Experiments subtract two LSNs to measure WAL
/// volume, so from the first time that a function reports one, LSNs advance with the ``WALModel``.
/// A standby or a replication slot needs positions in Loupe's own log, so while there is one, LSNs
/// advance with that log instead.
///
/// Invariants:
/// 1. The end of Loupe's log plus ``shift`` is at least the last reported LSN. LSNs continue from
///    there after a restart and when a slot is created, so they never go back.
/// 2. ``shift`` does not change while a slot exists, and is 0 in a cluster.
/// 3. Functions and views both use ``lsn(at:)``, and the first report changes no earlier LSN.
struct WALPositions {
  /// The shift is stored like the state of a sequence, under an ID that no object has.
  static let shiftID: ObjectID = 1

  let database: Database

  private var log: TransactionLog { database.log }
  private var endPosition: UInt64 { log.log?.endLSN ?? 0 }
  private var followsModel: Bool { !database.isReplicated && database.slots.isEmpty }
  private var shift: Int64 {
    database.isReplicated ? 0 : database.sequences[Self.shiftID]?.last ?? 0
  }

  /// Whether LSNs currently advance with the model.
  var isModeled: Bool { log.modelOrigin != nil }

  /// The LSN of a position in Loupe's log that a slot uses.
  func reported(_ position: UInt64) -> UInt64 { UInt64(clamping: Int128(position) + Int128(shift)) }

  func position(of lsn: UInt64) -> UInt64 { UInt64(clamping: Int128(lsn) - Int128(shift)) }

  /// The LSN of a record boundary in Loupe's log. Unlike a function's report, it changes nothing.
  func lsn(at position: UInt64) -> UInt64 {
    guard followsModel else { return reported(position) }
    if position >= endPosition, let end = log.modeledEndLSN { return end }
    return log.anchors.lsn(at: position) ?? reported(position)
  }

  /// The position in Loupe's log of the record that a view shows at an LSN.
  func recordPosition(at lsn: UInt64) -> UInt64 {
    (followsModel ? log.anchors.position(of: lsn) : nil) ?? position(of: lsn)
  }

  /// The distance between the LSNs of a record and of the next one.
  func sizeBytes(ofRecordAt position: UInt64, storedSizeBytes: Int) -> Int {
    Int(clamping: Int128(lsn(at: position + UInt64(storedSizeBytes))) - Int128(lsn(at: position)))
  }

  func end() -> UInt64 { report(endPosition) }
  func flushed() -> UInt64 { report(log.log?.durableLSN ?? 0) }
  func checkpoint() -> UInt64 { report(log.log?.segmentBase ?? 0) }

  private func report(_ position: UInt64) -> UInt64 {
    if followsModel, !isModeled {
      if log.anchors.isEmpty { log.anchors.add(reported(0), at: 0) }
      log.modelOrigin = Int64(clamping: reported(endPosition)) - Int64(log.model.endOffset)
    }
    updateShift()
    return lsn(at: position)
  }

  /// Restores invariant 1. The next commit logs the new shift.
  func updateShift() {
    guard let end = log.modeledEndLSN else { return }
    let needed: Int64 = Int64(clamping: end) - Int64(clamping: endPosition)
    guard needed > shift else { return }
    database.setSequence(
      Self.shiftID, SequenceState(last: needed, isCalled: true), isTemporary: false)
  }

  /// Lets the records before a replayed change of the shift keep their LSNs.
  func noteReplayedShift(_ state: SequenceState, at position: UInt64) {
    log.shiftRecordCount += 1
    if log.anchors.isEmpty { log.anchors.add(reported(0), at: 0) }
    log.anchors.add(UInt64(clamping: Int128(position) + Int128(state.last)), at: position)
  }
}

/// Maps positions in Loupe's log to LSNs. Between two anchors, both advance alike.
struct LSNAnchors {
  /// Ascending in both members.
  private var anchors: [(position: UInt64, lsn: UInt64)] = []

  var isEmpty: Bool { anchors.isEmpty }

  /// Replaces the anchors of any records that have been withdrawn from the log.
  mutating func add(_ lsn: UInt64, at position: UInt64) {
    while let last = anchors.last, last.position >= position { anchors.removeLast() }
    anchors.append((position, lsn))
  }

  func lsn(at position: UInt64) -> UInt64? {
    guard !anchors.isEmpty else { return nil }
    let next: Int = BTreeIndex.partitionPoint(count: anchors.count, guess: nil) {
      anchors[$0].position > position
    }
    let anchor = anchors[max(0, next - 1)]
    return UInt64(clamping: Int128(anchor.lsn) + Int128(position) - Int128(anchor.position))
  }

  func position(of lsn: UInt64) -> UInt64? {
    anchors.last { $0.lsn <= lsn }.map { $0.position &+ (lsn - $0.lsn) }
  }
}

extension Database {
  var walPositions: WALPositions { WALPositions(database: self) }
}
