import EngineAPI

/// A file of zeros that holds disk space back for the statements that free space.
///
/// Only a checkpoint shortens the log, and it has to be written first. Without a reserve, a disk
/// that is full to the last byte could not be emptied. The file is created once the log is as large
/// as the reserve, so a small database does not have it. Recovery ignores it.
struct DiskReserve {
  static let sizeBytes = 1 << 20
  private static let fileName = "reserve"

  /// Whether creating the file was tried since the engine opened or the last checkpoint ended.
  private var wasTried = false
  /// Whether the last commit failed for lack of space.
  var isDiskFull = false

  mutating func keep(on disk: any Disk) {
    guard !wasTried else { return }
    wasTried = true
    do throws(DiskError) {
      guard try !disk.names().contains(Self.fileName) else { return }
      let zeros = [UInt8](repeating: 0, count: Self.sizeBytes)
      try disk.open(Self.fileName, create: true).write(zeros, at: 0)
    } catch {
      // The log has a better use for the last free space.
      _ = release(on: disk)
    }
  }

  /// - Returns: whether there was a reserve, and its space is free now.
  mutating func release(on disk: any Disk) -> Bool {
    wasTried = true
    return (try? disk.remove(Self.fileName)) != nil
  }

  mutating func noteCheckpoint() { (wasTried, isDiskFull) = (false, false) }
}
