import EngineAPI

/// Going on after a write that the disk refused for want of room.
extension WriteAheadLog {
  /// Clears what a failed ``write()`` left in the file, so that no crash can make records of it.
  /// The buffer stays as it is: written again when there is room, or shortened by
  /// ``removeBuffered(from:)``.
  public func clearFailedWrite() throws(StorageError) {
    try onDisk { () throws(DiskError) in
      try file.truncate(toSizeBytes: fileOffset(of: writtenLSN))
      try file.sync()
    }
  }
}

extension StorageError {
  /// A write was refused because the disk is full; all is as it was before.
  public var isOutOfSpace: Bool {
    if case .device(let error) = self {
      error.code == .full && error.operation == .write
    } else {
      false
    }
  }
}
