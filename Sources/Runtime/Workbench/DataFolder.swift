import EngineAPI
import EngineHost

/// A directory in the real file system that stores data, with one subdirectory per family.
public struct DataFolder {
  /// As it was named.
  public var path: String
  public var disks: DiskProvider
  /// The families that have data there already.
  public var familyNames: Set<String>
  /// Gives a new folder its name. Until then nothing has that name.
  public var finish: () throws(DiskError) -> Void
  /// Removes a new folder that is not wanted after all.
  public var discard: () -> Void

  public init(
    path: String, disks: DiskProvider, familyNames: Set<String> = [],
    finish: @escaping () throws(DiskError) -> Void = {}, discard: @escaping () -> Void = {}
  ) {
    self.path = path
    self.disks = disks
    self.familyNames = familyNames
    self.finish = finish
    self.discard = discard
  }
}
