import EngineAPI

/// Recovery from a write that failed because the disk was full.
extension WriteAheadLog {
  /// The number of records that are only in the buffer, so that the end of the process loses them.
  /// The cost is proportional to it.
  public var bufferedRecordCount: Int {
    buffer.withUnsafeBytes { bytes in
      var (offset, count) = (0, 0)
      while offset < bytes.count {
        let header = RecordHeader(bytes, at: offset)
        offset += LogFormat.recordHeaderSize + header.size
        if !header.isMark { count += 1 }
      }
      return count
    }
  }

  /// Truncates the partial data of a failed ``write()``, so that crash recovery cannot replay it.
  /// The buffer is unchanged: write it again when space is available, or shorten it with
  /// ``removeBuffered(from:)``.
  public func clearFailedWrite() throws(StorageError) {
    try onDisk { () throws(DiskError) in
      try file.truncate(toSizeBytes: fileOffset(of: writtenLSN))
      try file.sync()
    }
  }
}

extension StorageError {
  /// Whether a write failed because the disk is full, in which case nothing has changed.
  public var isOutOfSpace: Bool {
    if case .device(let error) = self {
      error.code == .full && error.operation == .write
    } else {
      false
    }
  }
}
