import EngineAPI
import SQLSyntax
import Storage

/// Implements the SQL functions that create, read and drop replication slots.
extension SessionAccess {
  private var database: Database { session.database }
  private var positions: WALPositions { database.walPositions }

  var logEndLSN: UInt64 { database.log.log?.endLSN ?? 0 }

  /// - Returns: the result rows, with values in the order of the function's columns.
  func use(_ request: SlotRequest, _ context: inout EvaluationContext) throws(EngineError)
    -> [[SQLValue]]
  {
    guard session.roles.isSuperuser || session.roles.current.has(.replication) else {
      throw .sql(
        .insufficientPrivilege, "must be superuser or replication role to use replication slots")
    }
    guard !session.engine.isStandby else {
      throw .sql(.featureNotSupported, "logical decoding cannot be used while in recovery")
    }
    try session.gateway?.require(.command("logical decoding"))
    guard session.branches == nil else {
      throw .sql(
        .featureNotSupported, "replication slots are not supported in the router, which has no WAL",
        hint: "Use one shard, as in sql@n1, or \\flow, which reads them all.")
    }
    switch request {
    case .create(let name, let plugin): return [try create(name, plugin)]
    case .drop(let name):
      _ = try slot(name)
      database.slots[name] = nil
      database.log.append(.dropped(name))
      return []
    case .changes(let name, let end, let countMax, let options, let isTaken):
      let limit = (end: end.map(positions.position), countMax: countMax)
      return try changes(of: name, limit, options, isTaken: isTaken, &context)
    case .advance(let name, let lsn):
      return [try advance(name, to: positions.position(of: lsn), context.budget)]
    }
  }

  private func slot(_ name: String) throws(EngineError) -> ReplicationSlot {
    guard let slot = database.slots[name] else {
      throw .sql(.undefinedObject, "replication slot \"\(name)\" does not exist")
    }
    return slot
  }

  private func store(_ slot: ReplicationSlot) {
    database.slots[slot.name] = slot
    database.log.append(.slot(slot))
  }

  // MARK: - Creation

  /// Creates a slot. Waits for in-progress writers, whose WAL records are not fully decodable.
  private func create(_ name: String, _ plugin: String) throws(EngineError) -> [SQLValue] {
    try Self.check(name)
    let currentTransaction = session.transaction?.id
    let writing = database.log.writing
    if let currentTransaction, writing.contains(currentTransaction) {
      throw .sql(
        .activeSQLTransaction,
        "cannot create logical replication slot in transaction that has performed writes")
    }
    guard let plugin = OutputPlugin(rawValue: plugin) else {
      throw .sql(
        .undefinedFile, "could not access file \"\(plugin)\": No such file or directory",
        hint: "There are test_decoding, for reading, and json_decoding, for programs.")
    }
    while database.slots[name] == nil, !database.log.writing.isEmpty {
      try session.wait(forTransactions: database.log.writing.sorted())
    }
    if database.slots[name] != nil {
      throw .sql(.duplicateObject, "replication slot \"\(name)\" already exists")
    }
    try refuse(ServerLimits(session: session).slotError)
    database.log.appendSequences(database.sequences)
    let lsn = logEndLSN
    store(
      ReplicationSlot(
        name: name, plugin: plugin, database: session.databaseID, restart: lsn, confirmed: lsn))
    return [.text(name), .int(Int64(bitPattern: positions.reported(lsn)))]
  }

  private static let nameLengthMax = 63

  private static func check(_ name: String) throws(EngineError) {
    if name.isEmpty { throw .sql(.invalidName, "replication slot name \"\" is too short") }
    if name.utf8.count > nameLengthMax {
      throw .sql(.nameTooLong, "replication slot name \"\(name)\" is too long")
    }
    let isPlain = name.utf8.allSatisfy { byte in
      (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte) || ASCII.isDigit(byte)
        || byte == UInt8(ascii: "_")
    }
    guard isPlain else {
      throw .sql(
        .invalidName, "replication slot name \"\(name)\" contains invalid character",
        hint: "Replication slot names may only contain lower case letters, numbers, and the "
          + "underscore character.")
    }
  }

  // MARK: - Reading

  /// Syncs the WAL and then decodes it, so that a consumer sees only durable commits.
  private func decoded(_ slot: ReplicationSlot, _ budget: StatementBudget) throws(EngineError)
    -> LogDecoder
  {
    if database.log.unsyncedWrites != .none { try syncLog() }
    return try LogDecoder(slot, session, budget)
  }

  func syncLog() throws(EngineError) {
    do throws(StorageError) {
      try database.log.sync(now: session.engine.environment.time.nowMilliseconds)
    } catch {
      if error.isOutOfSpace, database.log.deferWrite() { throw .diskFull(error) }
      try session.engine.reloadFromDisk(after: error)
      session.forgetTransaction()
      throw .notDurable(error)
    }
  }

  private func changes(
    of name: String, _ limit: (end: UInt64?, countMax: Int?), _ texts: [String], isTaken: Bool,
    _ context: inout EvaluationContext
  ) throws(EngineError) -> [[SQLValue]] {
    let slot = try slot(name)
    guard slot.database == session.databaseID else {
      throw .sql(
        .objectNotInPrerequisiteState,
        "replication slot \"\(name)\" was not created in this database")
    }
    let options = try DecodingOptions(texts, of: slot.plugin)
    let decoder = try decoded(slot, context.budget)
    let text = DecodedText(
      plugin: slot.plugin, options: options, history: decoder.history, session: session,
      database: slot.database)
    var rows: [[SQLValue]] = []
    var end = max(slot.confirmed, database.log.log?.durableLSN ?? 0)
    for transaction in decoder.committed {
      if let last = limit.end, transaction.commitLSN >= last {
        end = transaction.commitLSN
        break
      }
      if let most = limit.countMax, rows.count >= most {
        end = transaction.commitLSN
        break
      }
      for line in try text.lines(of: transaction, &context) {
        rows.append([
          LogSequenceNumber.value(positions.reported(line.lsn)), .int(Int64(line.transaction)),
          .text(line.text),
        ])
      }
    }
    if isTaken { confirm(slot, end, decoder) }
    return rows
  }

  /// If a WAL range has no commits and is at most this large, reread it instead of logging an
  /// advance.
  private static let idleSizeBytesMax: UInt64 = 64 << 10

  private func confirm(_ slot: ReplicationSlot, _ lsn: UInt64, _ decoder: LogDecoder) {
    var slot = slot
    let isIdle = !decoder.committed.contains { $0.commitLSN < lsn }
    guard lsn > slot.confirmed + (isIdle ? Self.idleSizeBytesMax : 0) else { return }
    slot.confirmed = lsn
    slot.restart = decoder.restart(confirmed: lsn)
    store(slot)
  }

  private func advance(_ name: String, to lsn: UInt64, _ budget: StatementBudget)
    throws(EngineError) -> [SQLValue]
  {
    let slot = try slot(name)
    if lsn < slot.confirmed {
      throw .sql(
        .objectNotInPrerequisiteState,
        "cannot advance replication slot to \(LogSequenceNumber.text(positions.reported(lsn))), "
          + "minimum is "
          + LogSequenceNumber.text(positions.reported(slot.confirmed)))
    }
    let decoder = try decoded(slot, budget)
    let end = max(slot.confirmed, min(lsn, database.log.log?.durableLSN ?? 0))
    confirm(slot, end, decoder)
    return [.text(name), LogSequenceNumber.value(positions.reported(end))]
  }
}

extension Database {
  /// The oldest restart LSN of any slot. The WAL is retained from this position.
  var oldestRestartLSN: UInt64 { slots.values.map(\.restart).min() ?? .max }
}

extension Transaction {
  var writer: LogRecord.Writer {
    LogRecord.Writer(transaction: id, part: writerID)
  }
}
