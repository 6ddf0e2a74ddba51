import DataFormats
import EngineAPI
import Storage

/// The reports of `nodetool` about tables. They read the trees that `\view cql.lsm` draws.
///
/// **Source:** Cassandra 4.0, `TableStatsPrinter` and `TableHistograms`. **Differs:** a figure that
/// Loupe does not measure is NaN or is left out.
struct TableReport {
  let trees: [TableTree]
  let now: Int64

  /// A size as Cassandra prints it for people.
  static func text(ofSize bytes: Int) -> String {
    switch bytes {
    case ..<1024: "\(bytes) B"
    case ..<(1 << 20): "\(Math.format(Double(bytes) / 1024, decimals: 1)) KiB"
    default: "\(Math.format(Double(bytes) / 1_048_576, decimals: 1)) MiB"
    }
  }

  static func ratio(_ part: Int, of total: Int, decimals: Int, ifNone: String = "NaN") -> String {
    total == 0 ? ifNone : Math.format(Double(part) / Double(total), decimals: decimals)
  }

  // MARK: - tablestats

  func statistics(tableCount: Int, isHumanReadable: Bool) throws(EngineError) -> [String] {
    let rule = String(repeating: "-", count: 16)
    func size(_ bytes: Int) -> String { isHumanReadable ? Self.text(ofSize: bytes) : "\(bytes)" }
    var lines = ["Total number of tables: \(tableCount)", rule]
    for keyspace in Set(trees.map(\.table.keyspace)).sorted() {
      let members = trees.filter { $0.table.keyspace == keyspace }
      lines += [
        "Keyspace : \(keyspace)",
        "  Read Count: \(members.reduce(0) { $0 + $1.metrics.sstablesPerRead.count })",
        "  Read Latency: NaN ms",
        "  Write Count: \(members.reduce(0) { $0 + $1.metrics.writeCount })",
        "  Write Latency: NaN ms", "  Pending Flushes: \(members.count { $0.tree.isFlushing })",
      ]
      for table in members {
        let census = try PartitionCensus(table.tree, now: now)
        let own = storage(of: table, census, size) + reads(of: table, census, size)
        lines += own.map { "    \($0)" } + [""]
      }
      lines.append(rule)
    }
    return lines
  }

  private func storage(
    of table: TableTree, _ census: PartitionCensus, _ size: (Int) -> String
  ) -> [String] {
    let state = table.tree.viewModel(subject: "")
    var lines = ["Table: \(table.table.name)", "SSTable count: \(state.tableCount)"]
    if case .leveled = table.table.properties.compactionStrategy {
      lines.append("SSTables in each level: \(state.levels.map(\.tables.count))")
    }
    return lines + [
      "Space used (live): \(size(table.sstableSizeBytes))",
      "Space used (total): \(size(table.sstableSizeBytes))",
      // Cassandra's value for SSTables that are not compressed.
      "SSTable Compression Ratio: -1.0",
      "Number of partitions (estimate): \(census.tokens.count)",
      "Memtable cell count: \(state.memtable.entryCount)",
      "Memtable data size: \(size(state.memtable.sizeBytes))",
      "Memtable switch count: \(state.writes.flushCount + (state.flushing == nil ? 0 : 1))",
      "Local read count: \(table.metrics.sstablesPerRead.count)", "Local read latency: NaN ms",
      "Local write count: \(table.metrics.writeCount)", "Local write latency: NaN ms",
      "Pending flushes: \(state.flushing == nil ? 0 : 1)",
    ]
  }

  private func reads(
    of table: TableTree, _ census: PartitionCensus, _ size: (Int) -> String
  ) -> [String] {
    let counters = table.tree.readCounters
    let wrong = counters.bloomFalsePositives
    let checks = wrong + counters.bloomTruePositives + counters.bloomNegatives
    let slices = table.metrics.recentSlices(now: now)
    let sliceCount = slices.reduce(0) { $0 + $1.count }
    func perSlice(_ name: String, _ values: [(sum: Int, max: Int)]) -> [String] {
      let mean = Self.ratio(values.reduce(0) { $0 + $1.sum }, of: sliceCount, decimals: 1)
      return [
        "Average \(name) per slice (last five minutes): \(mean)",
        "Maximum \(name) per slice (last five minutes): \(values.map(\.max).max() ?? 0)",
      ]
    }
    func fraction(_ part: Int, of total: Int) -> String {
      Self.ratio(part, of: total, decimals: 5, ifNone: "0.00000")
    }
    var lines = [
      "Bloom filter false positives: \(wrong)",
      "Bloom filter false ratio: \(fraction(wrong, of: checks))",
      "Bloom filter space used: \(size(census.filterSizeBytes))",
      "Compacted partition minimum bytes: \(census.sizes.percentile(0) ?? 0)",
      "Compacted partition maximum bytes: \(census.sizes.percentile(100) ?? 0)",
      "Compacted partition mean bytes: \(census.sizes.sum / max(1, census.sizes.count))",
    ]
    lines += perSlice("live cells", slices.map(\.rows))
    lines += perSlice("tombstones", slices.map(\.tombstones))
    let droppable = fraction(
      census.droppableCount, of: census.cellCounts.sum + census.rangeTombstoneCount)
    return lines + ["Droppable tombstone ratio: \(droppable)"]
  }

  // MARK: - tablehistograms

  func histograms() throws(EngineError) -> [String] {
    func line(_ cells: [String]) -> String {
      zip(cells.dropFirst(), [14, 15, 11, 17, 13]).reduce(
        cells[0] + String(repeating: " ", count: 10 - cells[0].count)
      ) { $0 + String(repeating: " ", count: max(1, $1.1 - $1.0.count)) + $1.0 }
    }
    let ranks = [50, 75, 95, 98, 99].map { ("\($0)%", $0) } + [("Min", 0), ("Max", 100)]
    var sections: [[String]] = []
    for table in trees {
      let census = try PartitionCensus(table.tree, now: now)
      var lines = [
        "\(table.table.keyspace)/\(table.table.name) histograms",
        line([
          "Percentile", "Read Latency", "Write Latency", "SSTables", "Partition Size", "Cell Count",
        ]), line(["", "(micros)", "(micros)", "", "(bytes)"]),
      ]
      for (name, percent) in ranks {
        let sstables = table.metrics.sstablesPerRead.percentile(percent).map { "\($0).00" }
        let stored = [census.sizes, census.cellCounts].map { $0.percentile(percent)?.description }
        lines.append(line(([name, nil, nil, sstables] + stored).map { $0 ?? "NaN" }))
      }
      if table.tree.tableSummaries.isEmpty {
        lines.append(
          "There are no SSTables to measure partitions in; `nodetool flush` writes them.")
      }
      sections.append(lines)
    }
    return Array(sections.joined(separator: [""]))
  }

  // MARK: - Compaction and SSTables

  func compactions() -> [String] {
    let states = trees.map { ($0, $0.tree.viewModel(subject: "")) }
    let pending = states.filter { $1.compaction != nil || $0.compactsItself && $1.due != nil }
    let running = states.compactMap { tree, state in
      state.compaction.map {
        [
          "Compaction", tree.table.keyspace, tree.table.name, "\($0.readEntryCount)",
          "\($0.entryCount)", "cells", Math.format($0.fraction * 100, decimals: 2) + "%",
        ]
      }
    }
    let header = ["compaction type", "keyspace", "table", "completed", "total", "unit", "progress"]
    return ["pending tasks: \(pending.count)"] + pending.map { "- \($0.0.table.qualifiedName): 1" }
      + (running.isEmpty ? [] : [""] + RingReport.aligned([header] + running))
  }

  /// Newest first.
  func history() -> [String] {
    let all = trees.flatMap { tree in tree.metrics.compactions.events.map { (tree.table, $0) } }
    guard !all.isEmpty else { return ["Compaction History:", "There is no compaction history"] }
    let rows = all.reversed().sorted { $0.1.atMilliseconds > $1.1.atMilliseconds }.map {
      table, entry -> [String] in
      let time = CQLType.timestamp.scalarText(BigEndian.bytes(entry.atMilliseconds)) ?? ""
      return [
        UUIDText.text(entry.id), table.keyspace, table.name,
        String(time.prefix(23).map { $0 == " " ? "T" : $0 }), "\(entry.inputSizeBytes)",
        "\(entry.outputSizeBytes)",
      ]
    }
    let header = [
      "id", "keyspace_name", "columnfamily_name", "compacted_at", "bytes_in", "bytes_out",
    ]
    return ["Compaction History:"] + RingReport.aligned([header] + rows)
  }

  /// The files that have a cell or a range tombstone of a partition.
  func files(with partition: [UInt8]) throws(EngineError) -> [String] {
    var names: [String] = []
    for table in trees {
      let end = StorageKey.successor(of: partition)
      let deletes = table.tree.rangeDeletes(from: partition, to: end).map(\.source)
      for filter in table.tree.bloomViewModel(partition, to: end).filters where filter.isInRange {
        guard let contents = table.tree.contents(ofTable: filter.table) else { continue }
        var isFound = deletes.contains(.table(number: filter.table, level: filter.level))
        if !isFound, filter.mayContain {
          try PartitionCensus.scan(contents, of: table.tree) { key, _ in
            if key.starts(with: partition) { isFound = true }
          }
        }
        let zeros = String(repeating: "0", count: max(0, 8 - "\(filter.table)".count))
        if isFound {
          names.append("\(TableTree.name(table.table.id))-\(zeros)\(filter.table).table")
        }
      }
    }
    return names.sorted()
  }
}
