import EngineAPI
import EngineHost

/// A directory in the real file system that stores data, with one subdirectory per family.
public struct DataFolder {
  /// The path as the user specified it.
  public var path: String
  public var disks: DiskProvider
  /// The families that already have data in the folder.
  public var familyNames: Set<String>
  /// Moves a new folder to its final path, which does not exist until then.
  public var finish: () throws(DiskError) -> Void
  /// Removes a new folder that has not been finished.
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
