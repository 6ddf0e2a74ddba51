import EngineAPI

/// Provides one disk per family, opened on first use.
public struct DiskProvider {
  /// Access to subdirectories of a data folder, by relative path. They have no locks of their own.
  public struct Subfolders {
    /// Opens a subdirectory as a disk, creating it if necessary.
    public var open: (_ path: String) throws(DiskError) -> any Disk
    public var contains: (_ path: String) -> Bool
    /// Deletes a subdirectory and its files, if it exists.
    public var remove: (_ path: String) throws(DiskError) -> Void

    public init(
      open: @escaping (_ path: String) throws(DiskError) -> any Disk,
      contains: @escaping (_ path: String) -> Bool,
      remove: @escaping (_ path: String) throws(DiskError) -> Void
    ) {
      (self.open, self.contains, self.remove) = (open, contains, remove)
    }
  }

  /// Opens a family's disk. Throws `.locked` if another process has it open.
  public var open: (_ family: String) throws(DiskError) -> any Disk
  /// Whether the disks are in memory, in which case images are cheap and nothing needs saving on
  /// exit.
  public var isInMemory: Bool
  /// The subdirectories in which clusters are saved; nil if clusters are not persisted.
  public var subfolders: Subfolders?

  public init(
    isInMemory: Bool, subfolders: Subfolders? = nil,
    open: @escaping (_ family: String) throws(DiskError) -> any Disk
  ) {
    self.isInMemory = isInMemory
    self.subfolders = subfolders
    self.open = open
  }

  /// A provider of in-memory disks, whose data is lost on exit.
  public static var memory: DiskProvider {
    DiskProvider(isInMemory: true) { (_) throws(DiskError) in MemoryDisk() }
  }
}
