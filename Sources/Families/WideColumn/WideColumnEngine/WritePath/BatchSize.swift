import EngineAPI

/// The limit on a batch that writes to several partitions: `batch_size_fail_threshold_in_kb`.
///
/// **Source:** Cassandra 4.0, `BatchStatement.verifyBatchSize` and `dataSize` of rows and cells.
/// **Differs:** the sizes of deletions and of collection keys are approximate.
enum BatchSize {
  /// A row's timestamp and deletion time.
  static let rowOverheadBytes = 21
  /// A cell's timestamp, TTL and expiry.
  static let cellOverheadBytes = 16

  /// - Returns: the warning for a batch above `batch_size_warn_threshold_in_kb`.
  static func check(_ mutation: Mutation, _ tables: [UInt32: TableSchema], _ limits: Thresholds)
    throws(EngineError) -> Notice?
  {
    // Writes to one partition key of a keyspace are one mutation, even in different tables.
    var partitions: Set<[UInt8]> = []
    var sizeBytes = 0
    for part in mutation.parts {
      guard let table = tables[part.table] else { continue }
      let keyspace = Array(table.keyspace.utf8)
      var rows: Set<ArraySlice<UInt8>> = []
      for change in part.changes {
        switch change {
        case .put(let key, let stored):
          guard let location = CellLocation(key, table) else { continue }
          if rows.insert(key[..<location.rowEnd]).inserted {
            sizeBytes += rowOverheadBytes + location.clustering.sizeBytes
            partitions.insert(keyspace + key[..<location.partitionEnd])
          }
          guard location.columnID != StorageKey.markerID else { continue }
          let value = Cell(stored: stored, at: .min)?.value
          sizeBytes += cellOverheadBytes + location.path.count + (value?.count ?? 0)
        case .delete(let range, _, _):
          guard let prefix = KeyRange.partition(ofKey: range.lower)?.prefix else { continue }
          partitions.insert(keyspace + prefix)
          if range.lower.count > prefix.count { sizeBytes += cellOverheadBytes }
        }
      }
    }
    guard partitions.count > 1 else { return nil }
    let bytesMax = limits.batchSizeFailureKibibytes << 10
    guard sizeBytes > bytesMax else {
      let threshold = limits.batchSizeWarningKibibytes << 10
      guard sizeBytes > threshold else { return nil }
      let names = Set(mutation.parts.compactMap { tables[$0.table]?.qualifiedName }).sorted()
      return .warning(
        "Batch for [\(names.joined(separator: ", "))] is of size \(text(sizeBytes)), exceeding "
          + "specified threshold of \(text(threshold)) by \(text(sizeBytes - threshold)).")
    }
    throw EngineError(
      "InvalidRequestException", .limit, "Batch too large",
      hint: "It writes \(sizeBytes) bytes to \(partitions.count) partitions, and the limit is"
        + " \(bytesMax >> 10) KiB. Send the statements separately, or one batch per partition."
    ).because(.batchTooLarge)
  }

  private static func text(_ sizeBytes: Int) -> String {
    let thousandths = (sizeBytes * 1000 + 512) / 1024
    return "\(thousandths / 1000).\(String(1000 + thousandths % 1000).dropFirst())KiB"
  }
}
