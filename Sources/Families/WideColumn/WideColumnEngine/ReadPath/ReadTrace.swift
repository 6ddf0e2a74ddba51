import EngineAPI
import Storage

/// What a read touched: shown by `\why`, `cql.readpath` and TRACING. Filled while rows are pulled.
final class ReadTrace {
  /// As typed; nil if it had parameters, as it can't be run again without them.
  var statement: [UInt8]?
  /// What the session used.
  var keyspace: String?
  var table = ""
  /// How partitions were found: `1 partition by its key`, `all partitions`, `index v_idx`.
  var access = ""
  /// The name of the index that found the rows.
  var index: String?
  /// The read has not reached the last partition that `access` names, as when LIMIT stops it.
  var isPartial = false
  /// The table's ``TableTree/mergeCount`` at the time of the read.
  var mergeCount = 0
  var partitionCount = 0
  /// Rows put together from cells.
  var rowCount = 0
  /// Rows that a filter left out.
  var filteredCount = 0
  var resultCount = 0
  /// The WHERE clause, from which `\why` explains an empty result or an unused index.
  var restrictions: Restrictions?
  /// What the store counted.
  var counters = ReadCounters()
  var tableID: UInt32 = 0
  /// Sorted tables that were not ruled out.
  var tableNumbers: Set<UInt64> = []
  /// The prefix of the last partition that was looked up; nil for a scan.
  var lastPartition: [UInt8]?
}

extension ReadTrace {
  static let fullScan = "all partitions"

  /// How the partitions were found, and whether the read stopped early.
  var accessText: String {
    guard isPartial else { return access }
    let planned = access == Self.fullScan ? "a scan in token order" : access
    return "\(planned), stopped after \(counted(partitionCount, "partition"))"
  }

  /// What runs the same statement in another session; empty if that can't be done.
  var again: [Experiment.Step] {
    guard let statement else { return [] }
    let use = keyspace.map { [Experiment.Step.run("USE \(CQLType.quotedIfNeeded($0));")] } ?? []
    return use + [.run(String(decoding: statement, as: UTF8.self))]
  }

  /// A cursor has done its work.
  func add(_ cursor: CellCursor) {
    if let iterator = cursor.iterator { add(iterator.counters, iterator.tableNumbers) }
  }

  func add(_ more: ReadCounters, _ tables: [UInt64]) {
    counters.tombstonesSteppedOver += more.tombstonesSteppedOver
    counters.versionsSteppedOver += more.versionsSteppedOver
    counters.coveredSteppedOver += more.coveredSteppedOver
    counters.blocksFromCache += more.blocksFromCache
    counters.blocksFromDisk += more.blocksFromDisk
    counters.bloomNegatives += more.bloomNegatives
    tableNumbers.formUnion(tables)
  }
}
