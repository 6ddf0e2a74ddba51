import EngineAPI

/// Salvaging a log. It ends at its first unreadable record, because later records may depend on
/// that one.
///
/// **Source:** RocksDB's `kPointInTimeRecovery`.
extension WriteAheadLog {
  /// Leaves only the records that follow `start` without a gap, so that the log opens.
  static func cutAtDamage(on disk: any Disk, prefix: String, from start: LSN, _ salvage: Salvage)
    throws(StorageError)
  {
    var end = start
    for base in try segmentBases(on: disk, prefix: prefix) where base >= start {
      let name = LogFormat.fileName(prefix: prefix, base: base)
      if base == end {
        end = try cutSegment(name, base: base, on: disk, salvage)
      } else {
        try dropSegment(base, on: disk, prefix: prefix, salvage)
      }
    }
    for name in try onDisk({ () throws(DiskError) in try disk.names() }) {
      guard let closed = LogFormat.closedLSN(ofFile: name, prefix: prefix), closed > end else {
        continue
      }
      salvage.note(
        "the log '\(disk.path(of: prefix))' has lost its last \(counted(closed - end, "byte"))")
      try onDisk { () throws(DiskError) in try disk.remove(name) }
    }
  }

  /// Removes the records after a checkpoint that has lost some of the data that they change.
  static func drop(on disk: any Disk, prefix: String, from start: LSN, _ salvage: Salvage)
    throws(StorageError)
  {
    for base in try segmentBases(on: disk, prefix: prefix) where base >= start {
      try dropSegment(base, on: disk, prefix: prefix, salvage)
    }
  }

  private static func dropSegment(
    _ base: LSN, on disk: any Disk, prefix: String, _ salvage: Salvage
  )
    throws(StorageError)
  {
    let name = LogFormat.fileName(prefix: prefix, base: base)
    let file = try onDisk { () throws(DiskError) in try disk.open(name, create: false) }
    var (reader, count) = (try LogReader(file: file, base: base), 0)
    while try reader.next() != nil { count += 1 }
    if count > 0 {
      salvage.note(
        "'\(disk.path(of: name))' has \(counted(count, "record")) that cannot be applied, because "
          + "earlier data is missing")
    }
    try onDisk { () throws(DiskError) in try disk.remove(name) }
  }

  /// - Returns: the LSN after the segment's last readable record.
  private static func cutSegment(_ name: String, base: LSN, on disk: any Disk, _ salvage: Salvage)
    throws(StorageError) -> LSN
  {
    let (file, header) = try onDisk { () throws(DiskError) in
      let file = try disk.open(name, create: false)
      return (file, try file.read(at: 0, count: LogFormat.segmentHeaderSize))
    }
    if let version = LogFormat.laterVersion(inSegmentHeader: header, base: base) {
      throw .newerFormat(file: disk.path(of: name), format: version)
    }
    // The header holds nothing that the file's name does not.
    try onDisk { () throws(DiskError) in try file.write(LogFormat.segmentHeader(base: base), at: 0)
    }
    var reader = try LogReader(file: file, base: base)
    while try reader.next() != nil {}
    if try reader.end() != .clean {
      let (offset, count) = (reader.offset, reader.sizeBytes - reader.offset)
      salvage.note(
        "'\(disk.path(of: name))' is unreadable at offset \(offset), so its last "
          + "\(counted(count, "byte")) \(agreeing(count, "is", "are")) left out")
      try onDisk { () throws(DiskError) in try file.truncate(toSizeBytes: offset) }
    }
    return reader.lsn
  }
}
