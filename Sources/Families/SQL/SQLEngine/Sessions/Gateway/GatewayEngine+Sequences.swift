import EngineAPI

/// A block of a sequence's values that one statement has taken from the store.
struct SequenceReservation {
  /// Each block is this many times as large as the statement's previous one.
  static let growth = 32
  static let countMax = 1 << 20

  var count: Int
  var unusedCount: Int
  /// The state in the store after the block was taken.
  var end: SequenceState
}

/// Sequences change in transactions of their own, because a rollback does not undo `nextval`.
extension GatewayEngine {
  /// The sequence's key; nil if it is temporary, or if the transaction has created its storage.
  private func key(of sequence: Relation) -> [UInt8]? {
    guard !sequence.isTemporary, sql.database.catalog.relation(sequence.id)?.heap == sequence.heap
    else { return nil }
    return SystemKeyspace.key(ofSequence: sequence.heap)
  }

  /// Makes sure that the value after the engine's state of a sequence belongs to this session.
  func reserveValue(of sequence: Relation) throws(EngineError) {
    let previous = reservations[sequence.heap]
    if previous?.unusedCount ?? 0 <= 0 {
      guard let key = key(of: sequence), let parameters = sequence.sequence else { return }
      let wanted = min(
        previous.map { $0.count * SequenceReservation.growth } ?? 1, SequenceReservation.countMax)
      var block: SequenceReservation?
      try store?.update(key) { (stored) throws(EngineError) in
        let state = try SequenceState(stored: stored)
        let (end, count) = state.advanced(by: wanted, parameters)
        sql.database.setSequence(sequence.heap, state, isTemporary: true)
        block = SequenceReservation(count: wanted, unusedCount: count, end: end)
        return end.encoded
      }
      reservations[sequence.heap] = block
    }
    reservations[sequence.heap]?.unusedCount -= 1
  }

  /// Returns the unused values of each block, unless another session has taken later ones.
  func returnReservations() {
    guard !reservations.isEmpty else { return }
    for (storage, block) in exchange(&reservations, with: [:]).sorted(by: { $0.key < $1.key }) {
      guard block.unusedCount > 0, own.fiber.unwindingError == nil,
        let used = sql.database.sequences[storage]
      else { continue }
      // A failure only leaves a gap in the sequence.
      try? store?.update(SystemKeyspace.key(ofSequence: storage)) {
        $0 == block.end.encoded ? used.encoded : $0
      }
    }
  }

  func set(_ sequence: Relation, to state: SequenceState) throws(EngineError) {
    guard let key = key(of: sequence) else { return }
    reservations[sequence.heap] = nil
    try store?.update(key) { _ in state.encoded }
  }

  func fetchSequence(_ sequence: Relation) throws(EngineError) {
    if let key = key(of: sequence) { try fetchSequences(in: KeyInterval(prefix: key)) }
  }

  func fetchSequences(in interval: KeyInterval = SystemKeyspace.sequences) throws(EngineError) {
    returnReservations()
    for (key, value) in try store?.readLatest(interval) ?? [] {
      let state = try SequenceState(stored: value)
      sql.database.setSequence(SystemKeyspace.number(in: key), state, isTemporary: true)
    }
  }

  /// Fetches a state that ALTER SEQUENCE will copy to new storage.
  func willAlter(_ sequence: Relation) throws(EngineError) {
    try fetchSequence(sequence)
    alteredSequences.removeAll { $0.sequence.heap == sequence.heap }
    alteredSequences.append((sequence, sql.database.sequences[sequence.heap]))
  }

  /// - Throws: 40001 if an altered sequence would repeat values that other sessions have taken.
  func validateAlteredSequences() throws(EngineError) {
    for (sequence, state) in alteredSequences
    where own.catalog.relation(sequence.id)?.heap != sequence.heap {
      guard let key = key(of: sequence) else { continue }
      let stored = try store?.read([.init(prefix: key)], in: SystemKeyspace.id, isExclusive: true)
      guard stored?.first?.value != state?.encoded else { continue }
      throw .serialization(
        "could not serialize access due to concurrent use of sequence \"\(sequence.name)\"")
    }
  }
}

extension SequenceState {
  var encoded: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: last)
    bytes.append(flag: isCalled)
    return bytes
  }

  fileprivate init(stored bytes: [UInt8]) throws(EngineError) {
    self = try RecordReader.decode(stored: bytes) { (reader) throws(RecordError) in
      SequenceState(last: try reader.signed(), isCalled: try reader.flag())
    }
  }

  /// The state after up to `count` calls of `nextval`, which stop at the sequence's limit.
  fileprivate func advanced(by count: Int, _ sequence: SequenceParameters) -> (SequenceState, Int) {
    let (step, isUp) = (Int128(sequence.increment), sequence.increment > 0)
    let base: Int128 = isCalled ? Int128(last) : Int128(last) - step
    let limit = Int128(isUp ? sequence.maximum : sequence.minimum)
    let taken: Int128 = min(Int128(count), (limit - base) / step)
    if taken > 0 {
      return (SequenceState(last: Int64(base + taken * step), isCalled: true), Int(taken))
    }
    guard sequence.cycles else { return (self, 0) }
    return (SequenceState(last: isUp ? sequence.minimum : sequence.maximum, isCalled: true), 1)
  }
}
