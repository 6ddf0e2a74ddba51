import EngineAPI
import Storage

/// Checkpoints, which allow the WAL to be truncated.
extension SQLEngine {
  /// Writes a checkpoint and removes the WAL that precedes it.
  ///
  /// The order of the steps makes a crash at any point recoverable: sync the WAL, give the
  /// checkpoint its final name, create the new segment, and only then remove old files. Once the
  /// checkpoint may exist, the previous segment must not grow. If a later step fails, the engine
  /// therefore reloads from disk, as after a crash.
  /// - Parameter usesReserve: whether to release the ``DiskReserve`` if the disk is full.
  func checkpoint(usesReserve: Bool = true) throws(EngineError) {
    let log = database.log
    if let failure = log.failure { throw failure }
    // A standby skips a restartpoint that would have to describe the primary's open transactions.
    guard let file = log.log, replication?.redo?.allowsRestartpoint != false else { return }
    let lsn: UInt64
    let counters = replication?.redo?.counters ?? database.counters
    do throws(StorageError) {
      database.walPositions.updateShift()
      log.appendSequences(database.sequences)
      try log.sync(now: environment.time.nowMilliseconds)
      lsn = file.endLSN
      if try CheckpointFile.format.newest(on: environment.disk) == lsn { return }
      file.checkpointSizeBytes = try file.retryingIfDiskFull { () throws(StorageError) in
        try writeCheckpoint(at: lsn, counters)
      }
    } catch {
      guard error.isOutOfSpace else { throw error.engineError }
      guard usesReserve, log.reserve.release(on: environment.disk) else { throw .diskFull(error) }
      return try checkpoint()
    }
    do throws(StorageError) {
      try CheckpointFile.format.publish(lsn: lsn, on: environment.disk)
      try file.startSegment()
      let retained = min(database.oldestRestartLSN, replication?.retainedLSN ?? .max)
      try file.removeSegments(before: min(lsn, retained))
      try CheckpointFile.format.remove(before: lsn, on: environment.disk)
      log.noteCheckpoint(counters)
      log.reserve.noteCheckpoint()
      database.sharedBuffers.checkpoint()
    } catch {
      try reloadFromDisk(after: error)
      throw error.engineError
    }
  }

  /// Runs an automatic checkpoint if one is due. After a failure, the next attempt is postponed
  /// until the WAL has doubled in size.
  func checkpointIfDue(_ session: SQLSession) {
    if database.log.log?.segmentSizeBytes ?? 0 >= DiskReserve.sizeBytes {
      database.log.reserve.allocate(on: environment.disk)
    }
    guard pausedRuns.isEmpty, database.log.needsCheckpoint(database.heaps) else { return }
    do throws(EngineError) { try checkpoint(usesReserve: false) } catch {
      session.warn("the automatic checkpoint failed: \(error.message)")
      database.log.log?.postponeCheckpoint()
    }
  }

  /// - Returns: the checkpoint's size in bytes.
  private func writeCheckpoint(at lsn: UInt64, _ counters: LogRecord.Counters)
    throws(StorageError) -> Int
  {
    var writer = try CheckpointRecordWriter(CheckpointFile.format, lsn: lsn, on: environment.disk)
    try writer.add(.counters) { bytes in
      bytes.append(number: counters.nextObject)
      bytes.append(number: counters.nextTransaction)
    }
    for object in loggedCatalog.sorted
    where object.isLogged && !DatabaseDefinition.isUnchanged(object) {
      try writer.add(.object) { bytes in
        bytes.append(number: object.id)
        bytes.append(sized: ObjectCodec.encoded(object))
      }
    }
    let running = holders.compactMap(\.transaction).filter {
      database.log.isWriting($0.id)
    }
    let storageIDs = storagesInUse(running)
    for id in [WALPositions.shiftID] + storageIDs {
      guard let state = database.sequences[id] else { continue }
      try writer.add(.sequence) { bytes in
        bytes.append(number: id)
        bytes.append(number: state.last)
        bytes.append(flag: state.isCalled)
      }
    }
    for transaction in running.sorted(by: { $0.id < $1.id }) {
      try writer.add(.running) { Self.append(transaction, to: &$0) }
    }
    for slot in database.slots.values.sorted(by: { $0.name < $1.name }) {
      try writer.add(.slot) { LogicalDecodingRecord.slot(slot).append(to: &$0) }
    }
    for part in prepared {
      guard let transaction = part.holder.transaction else { continue }
      try writer.add(.prepared) { bytes in
        bytes.append(number: transaction.id)
        bytes.append(number: transaction.startMicroseconds)
        part.state.append(to: &bytes)
      }
    }
    try write(storageIDs.compactMap { database.heaps[$0] }, &writer)
    try writePages(of: storageIDs, &writer)
    return try writer.finish()
  }

  private func writePages(of heapIDs: [ObjectID], _ writer: inout CheckpointRecordWriter)
    throws(StorageError)
  {
    for id in heapIDs {
      guard let encoded = database.heaps[id]?.layout.encoded else { continue }
      try writer.add(.heapPages) { bytes in
        bytes.append(number: id)
        bytes.append(sized: encoded)
      }
    }
    for storage in database.indexes.keys.sorted() {
      guard let pages = database.indexes[storage]?.pages, pages.isWorthStoring,
        pages.heap.layout.file.cache !== database.localBuffers
      else { continue }
      try writer.add(.indexPages) { bytes in
        bytes.append(number: storage)
        pages.structure.append(to: &bytes)
      }
    }
  }

  private func write(_ heaps: [Heap], _ writer: inout CheckpointRecordWriter) throws(StorageError) {
    for heap in heaps {
      try writer.add(.heap) { bytes in
        bytes.append(number: heap.id)
        bytes.append(count: heap.versionCount)
        bytes.append(count: heap.deletedCount)
        bytes.append(heap.vacuumMark)
      }
    }
    for found in heaps.compactMap({ database.statistics.requested($0.id) }) {
      try writer.add(.statistics) { bytes in
        bytes.append(number: found.heap)
        var inner: [UInt8] = []
        StatisticsCodec.append(found, to: &inner)
        bytes.append(sized: inner)
      }
    }
    for heap in heaps { try write(heap, &writer) }
  }

  private static func append(_ transaction: Transaction, to bytes: inout [UInt8]) {
    bytes.append(number: transaction.id)
    bytes.append(list: transaction.liveIDs) { $0.append(number: $1) }
    let changes = transaction.catalogChanges.filter(\.isLogged)
    bytes.append(list: changes) { bytes, change in
      bytes.append(number: change.writer)
      bytes.append(number: change.id)
      bytes.append(optional: change.before) { $0.append(sized: ObjectCodec.encoded($1)) }
    }
  }

  /// The storage IDs of existing tables and sequences, and of those that a rollback would restore.
  private func storagesInUse(_ running: [Transaction]) -> [ObjectID] {
    var objects = loggedCatalog.sorted
    for transaction in running { objects += transaction.catalogChanges.compactMap(\.before) }
    var ids: Set<ObjectID> = []
    for case .relation(let relation) in objects where !relation.isTemporary && relation.heap != 0 {
      ids.insert(relation.heap)
    }
    return ids.sorted()
  }

  private func write(_ heap: Heap, _ writer: inout CheckpointRecordWriter) throws(StorageError) {
    let (manager, isStandby) = (database.transactions, self.isStandby)
    for index in 0..<heap.versionCount {
      let version = heap.version(index)
      guard !version.isRemoved, manager.status(of: version.xmin) != .aborted else { continue }
      var ender = version.xmax
      if ender != TransactionManager.none {
        switch manager.status(of: ender) {
        case .committed: continue
        case .aborted: ender = TransactionManager.none
        case .running: break
        }
      }
      try writer.add(.version) { bytes in
        bytes.append(number: heap.id)
        bytes.append(count: index)
        bytes.append(number: isStandby ? TransactionManager.frozen : version.xmin)
        bytes.append(number: ender)
        let isElsewhere = version.next == RowVersion.movedPartitions
        bytes.append(count: isElsewhere ? 0 : max(0, version.next - index))
        bytes.append(list: heap.row(index)) { ValueCodec.append($1, to: &$0) }
      }
    }
  }
}

extension CatalogObject {
  /// Whether the object is written to the WAL. Temporary and fixed built-in objects are not.
  var isLogged: Bool {
    if id < Catalog.firstUserID {
      return id == Catalog.publicSchema || id == Catalog.proceduralLanguage
        || id == Role.superuserID || DatabaseDefinition.isBuiltInObject(id)
    }
    if case .relation(let relation) = self, relation.isTemporary { return false }
    if case .schema = self { return !Catalog.isTemporary(id) }
    return !Catalog.isTemporary(schemaID)
  }
}

extension CatalogChange {
  var isLogged: Bool { before?.isLogged ?? (id >= Catalog.firstUserID || id == Role.superuserID) }
}
