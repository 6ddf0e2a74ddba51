import EngineAPI
import Storage

/// Statistics of one write, for `\why` and TRACING.
struct WriteTrace: Equatable, Sendable {
  var parts: [Part] = []
  /// The LSN of the write's commit log record.
  var lsn: UInt64 = 0

  /// The changes to one table.
  struct Part: Equatable, Sendable {
    var table: UInt32
    var cellCount = 0
    var deletionCount = 0
    var indexEntryCount = 0
  }
}

/// The trace of a session's last statement, for `\why`.
enum StatementTrace {
  case read(ReadTrace)
  case write(WriteTrace)
  /// A schema change or TRUNCATE, with its statement text.
  case definition(String)
  case other(String)
}

extension WideColumnSession {
  /// Runs a write and records its trace.
  func tracingWrite<Result>(_ run: () throws(EngineError) -> Result) throws(EngineError) -> Result {
    engine.lastWrite = nil
    let result = try run()
    lastTrace = .write(engine.lastWrite ?? WriteTrace())
    return result
  }

  /// Formats trace steps as TRACING notices.
  static func tracingNotices(_ steps: [String]) -> [String] { steps.map { "Tracing: \($0)" } }

  /// The outcome of a write at the prompt.
  /// - Parameter rows: the `[applied]` result of a lightweight transaction.
  func outcome(ofWrite rows: TypedRows?) -> Outcome {
    if let rows { return .rows(rows.list) }
    guard isTracing, engine.coordinator == nil, case .write(let trace)? = lastTrace else {
      return .tag("", notices: [])
    }
    return .tag("", notices: Self.tracingNotices(engine.steps(of: trace)))
  }
}

extension WideColumnEngine {
  /// Records a mutation's change counts as the last write trace.
  func recordWriteTrace(_ mutation: Mutation) {
    var trace = WriteTrace(lsn: store.log.log.newest.last?.lsn ?? 0)
    for part in mutation.parts {
      var counts = WriteTrace.Part(table: part.table)
      for change in part.changes {
        switch change {
        case .put(let key, _) where key.first == StorageKey.indexSection:
          counts.indexEntryCount += 1
        case .put: counts.cellCount += 1
        case .delete: counts.deletionCount += 1
        }
      }
      trace.parts.append(counts)
    }
    lastWrite = trace
  }

  func explain(_ trace: WriteTrace) -> WriteViewModel {
    let log = store.log.log
    return WriteViewModel(
      tables: trace.parts.map { part in
        let table = tablesByID[part.table]
        return WriteViewModel.TableState(
          table: table?.qualifiedName ?? "(dropped)", cellCount: part.cellCount,
          deletionCount: part.deletionCount, indexEntryCount: part.indexEntryCount,
          isView: table?.isView ?? false)
      }, lsn: trace.lsn, isDurable: trace.lsn < log.durableLSN, durableLSN: log.durableLSN)
  }

  /// The steps of a read, one per line.
  func steps(of trace: ReadTrace) -> [String] {
    let path = explain(trace)
    let sources = path.sources.map { "\($0.name): \($0.verdict)" }
    return ["\(path.table) by \(path.access)"] + sources + [
      "read \(counted(path.rowCount, "row")) of \(counted(path.partitionCount, "partition")),"
        + " \(counted(path.tombstoneCount + path.coveredCount, "dead cell")),"
        + " \(counted(path.blocksFromDisk, "block")) from disk, \(path.blocksFromCache) cached"
    ] + (path.claim.map { [$0.words] } ?? [])
  }

  /// The steps of a write, one per line.
  func steps(of trace: WriteTrace) -> [String] {
    let write = explain(trace)
    guard !write.tables.isEmpty else { return ["nothing was written"] }
    return [
      "appended to the commit log at \(String(trace.lsn, radix: 16))"
        + (write.isDurable ? ", synced" : ", not synced yet")
    ] + write.tables.map { "written to the memtable of \($0.summary)" }
  }
}
