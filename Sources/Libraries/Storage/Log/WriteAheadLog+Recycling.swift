import EngineAPI

/// Creation, removal and recycling of WAL segments.
///
/// One obsolete segment is kept as `<prefix>-spare`. It is zero-filled and reused as the next
/// segment. Appending to it changes neither the file's size nor its block allocation, so a sync
/// writes only the records. The last record of a segment is therefore followed by the end of the
/// file or by zeros. If the disk is full, the spare is deleted to free space.
///
/// **Source:** PostgreSQL's manual, 30.5 "WAL Internals", on segments that are renamed and reused.
extension WriteAheadLog {
  /// Segments larger than this are deleted instead of recycled.
  static let spareSizeBytesMax = 16 << 20

  /// Runs `work`. If the disk is full, deletes the spare segment and retries once.
  public func retryingIfDiskFull<Result>(
    _ work: () throws(StorageError) -> Result
  ) throws(StorageError) -> Result {
    do throws(StorageError) { return try work() } catch {
      guard case .device(let cause) = error, cause.code == .full, removeSpare() else { throw error }
      return try work()
    }
  }

  /// - Returns: whether a spare segment existed and was removed.
  func removeSpare() -> Bool {
    do throws(DiskError) {
      try disk.remove(LogFormat.spareName(prefix: prefix))
      try disk.syncNames()
      return true
    } catch {
      // The caller reports the original disk-full error instead of this one.
      return false
    }
  }

  /// Removes the segments that end at or before `lsn`, keeping one as the spare for recycling.
  public func removeSegments(before lsn: LSN) throws(StorageError) {
    let bases = try Self.segmentBases(on: disk, prefix: prefix)
    var isAnyRemoved = false
    for (base, next) in zip(bases, bases.dropFirst()) where next <= lsn && base != segmentBase {
      try retire(LogFormat.fileName(prefix: prefix, base: base))
      isAnyRemoved = true
    }
    if isAnyRemoved { try onDisk { () throws(DiskError) in try disk.syncNames() } }
  }

  private func retire(_ name: String) throws(StorageError) {
    let spare = LogFormat.spareName(prefix: prefix)
    try onDisk { () throws(DiskError) in
      let size = try disk.open(name, create: false).sizeBytes
      if size <= Self.spareSizeBytesMax, try !disk.names().contains(spare) {
        try disk.rename(name, to: spare)
      } else {
        try disk.remove(name)
      }
    }
  }

  static func createSegment(
    on disk: any Disk, prefix: String, base: LSN
  ) throws(StorageError) -> (any DiskFile, String) {
    let name = LogFormat.fileName(prefix: prefix, base: base)
    let spare = LogFormat.spareName(prefix: prefix)
    return try onDisk { () throws(DiskError) in
      if try disk.names().contains(spare) {
        let file = try disk.open(spare, create: false)
        let zeros = [UInt8](repeating: 0, count: try file.sizeBytes)
        try file.write(zeros, at: 0)
        try file.write(LogFormat.segmentHeader(base: base), at: 0)
        try file.sync()
        try disk.rename(spare, to: name)
        try disk.syncNames()
        return (try disk.open(name, create: false), name)
      }
      let file = try disk.open(name, create: true)
      try file.truncate(toSizeBytes: 0)
      try file.write(LogFormat.segmentHeader(base: base), at: 0)
      try file.sync()
      try disk.syncNames()
      return (file, name)
    }
  }
}
