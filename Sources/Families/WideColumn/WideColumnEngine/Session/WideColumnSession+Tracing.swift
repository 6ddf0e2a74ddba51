import EngineAPI
import Storage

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
    engine.activity.beginWrite()
    let result = try run()
    lastTrace = .write(engine.activity.lastWrite ?? WriteTrace())
    return result
  }

  /// Formats trace steps as TRACING notices.
  static func tracingNotices(_ steps: [String]) -> [String] { steps.map { "Tracing: \($0)" } }

  /// The outcome of a write at the prompt.
  /// - Parameter rows: the `[applied]` result of a lightweight transaction.
  func outcome(ofWrite rows: TypedRows?) -> Outcome {
    if let rows { return .rows(rows.list) }
    guard isTracing, engine.node.coordinator == nil, case .write(let trace)? = lastTrace else {
      return .tag("", notices: [])
    }
    return .tag("", notices: Self.tracingNotices(engine.steps(of: trace)))
  }
}

extension WideColumnEngine {
  func explain(_ trace: WriteTrace) -> WriteViewModel {
    let log = store.log.log
    return WriteViewModel(
      tables: trace.parts.map { part in
        let table = schema.tablesByID[part.table]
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
