import EngineAPI
import Storage

extension PartitionViewModel {
  /// Reports a fully deleted partition first, then upcoming expiry, then dead cells, and otherwise
  /// that the highest timestamp wins.
  var claim: Claim? {
    guard let read = target.read else { return nil }
    if cellCount + deletions.count == 0 {
      return Claim("this partition has no data", shownBy: [.run(read, due: "")])
    }
    let dropped =
      [
        Experiment.Step(.pass(milliseconds: max(0, graceMilliseconds) + 1)),
        Experiment.Step(.housekeeping(.flush)),
        Experiment.Step(.housekeeping(.compact(oneStep: false))),
      ] + [expectation("deadCount", expected: 0)]
    let time = graceMilliseconds > 0 ? " in \(Self.duration(graceMilliseconds))" : " now"
    if liveCount == 0 {
      return Claim(
        "the deleted data still takes up space; compaction can drop the tombstones\(time)",
        shownBy: [.run(read, due: "")] + dropped)
    }
    if nextExpiryCount > 0 {
      let cells = counted(nextExpiryCount, "cell expires", "cells expire")
      return Claim(
        "\(cells) in \(Self.duration(nextExpiryMilliseconds)); an expired cell acts as a tombstone",
        shownBy: [
          Experiment.Step(.pass(milliseconds: nextExpiryMilliseconds)),
          expectation("liveCount", expected: liveCount - nextExpiryCount),
        ])
    }
    if deadCount > 0 {
      let dead = deadCount + coveredCount
      return Claim(
        "a read has to skip \(counted(dead, "dead cell")) (tombstones, or data that has been "
          + "deleted or has expired); compaction can drop the tombstones\(time)", shownBy: dropped)
    }
    guard let lateDelete else { return nil }
    return Claim(
      "the highest timestamp wins, so a DELETE with timestamp \(timestampMin - 1) would delete "
        + "nothing",
      shownBy: [.run(lateDelete), expectation("liveCount", expected: liveCount)])
  }

  private func expectation(_ value: String, expected: Int) -> Experiment.Step {
    .inspect(value, of: "cql.partition", target.arguments, due: expected)
  }
}

extension TableInspector {
  /// - Parameter text: the partition key as the user typed it.
  func partitionViewModel(
    _ partition: PartitionKey, text: String, now: Int64
  ) throws(EngineError) -> PartitionViewModel {
    let table = table
    let range = KeyRange(prefix: partition.prefix)
    var options = ReadOptions(from: range.lower, to: range.upper)
    options.includesTombstones = true
    let writer = CellKeyFormatter(table: table)
    var viewModel = PartitionViewModel(
      table: table.qualifiedName, key: writer.partitionText(partition), token: partition.token,
      target: viewTarget([text, table.qualifiedName], partition))
    let grace = Int64(table.properties.graceSeconds) * 1000
    for deletion in tree.tree.rangeDeletes(from: range.lower, to: range.upper) {
      viewModel.add(deletion, writer.rangeText(deletion, in: partition), grace: grace, now: now)
    }
    try withStorageErrors { () throws(StorageError) in
      let iterator = try tree.tree.iterator(options)
      var lastRow: ArraySlice<UInt8>?
      try iterator.seekToFirst()
      while iterator.isValid {
        let key = iterator.key
        if let header = StoredCell.Header(iterator.value), let location = CellLocation(key, table) {
          if lastRow != key[..<location.rowEnd], !location.isStatic { viewModel.rowCount += 1 }
          lastRow = key[..<location.rowEnd]
          let source = Self.sourceName(iterator.source)
          viewModel.add(location, header, iterator.value, source, writer, grace: grace, now: now)
        }
        try iterator.next()
      }
      viewModel.coveredCount = iterator.counters.coveredSteppedOver
    }
    if viewModel.timestampMin > .min {
      viewModel.lateDelete = ExperimentStatements(table: table)
        .delete(partition, timestamp: viewModel.timestampMin - 1)
    }
    return viewModel
  }

  static func sourceName(_ source: EntrySource) -> String {
    switch source {
    case .memtable: "memtable"
    case .flushing: "flushing"
    case .table(let number, let level): "L\(level) #\(number)"
    }
  }
}

extension PartitionViewModel {
  fileprivate mutating func add(
    _ deletion: RangeDelete, _ text: String, grace: Int64, now: Int64
  ) {
    let left = deletion.deletedAtMilliseconds + grace - now
    graceMilliseconds = max(graceMilliseconds, left)
    deadCount += 1
    deletions.append(
      CellState(
        row: text, column: "", value: nil, timestamp: deletion.timestamp, millisecondsLeft: nil,
        graceMilliseconds: left, source: TableInspector.sourceName(deletion.source)))
  }

  fileprivate mutating func add(
    _ location: CellLocation, _ header: StoredCell.Header, _ stored: [UInt8], _ source: String,
    _ writer: CellKeyFormatter, grace: Int64, now: Int64
  ) {
    cellCount += 1
    var state = CellState(
      row: location.isStatic ? "static" : writer.clusteringText(location.clustering),
      column: writer.columnText(location.columnID, path: location.path), value: nil,
      timestamp: header.timestamp, millisecondsLeft: nil, source: source)
    switch header.kind {
    case .tombstone(let time): state.graceMilliseconds = time + grace - now
    case .live: state.value = Self.text(location, stored, writer.table)
    case .expiring(let end, _):
      state.value = Self.text(location, stored, writer.table)
      state.millisecondsLeft = end - now
      if end <= now { state.graceMilliseconds = end + grace - now } else { noteExpiry(end - now) }
    }
    if let left = state.graceMilliseconds {
      deadCount += 1
      graceMilliseconds = max(graceMilliseconds, left)
    } else {
      liveCount += 1
      timestampMin = min(timestampMin, header.timestamp)
    }
    if cells.count < Self.linesShownMax { cells.append(state) }
  }

  private mutating func noteExpiry(_ milliseconds: Int64) {
    if milliseconds < nextExpiryMilliseconds {
      nextExpiryMilliseconds = milliseconds
      nextExpiryCount = 0
    }
    if milliseconds == nextExpiryMilliseconds { nextExpiryCount += 1 }
  }

  static func text(
    _ location: CellLocation, _ stored: [UInt8], _ table: TableSchema, lengthMax: Int = 120
  ) -> String {
    guard let slot = table.slot(ofID: location.columnID) else { return "" }
    let value = Cell(stored: stored, at: .min, in: table)?.value ?? []
    let text =
      switch table.columns[slot].type {
      case .set(_, false): ""
      case .list(let element, false), .map(_, let element, false): element.literal(value)
      case .user(let type) where !type.isFrozen:
        type.fields.indices.contains(CellPath.fieldIndex(of: location.path))
          ? type.fields[CellPath.fieldIndex(of: location.path)].type.literal(value) : ""
      case let type: type.literal(value)
      }
    return text.count > lengthMax ? text.prefix(lengthMax - 1) + "…" : text
  }
}
