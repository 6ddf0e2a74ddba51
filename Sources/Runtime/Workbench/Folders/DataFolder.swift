import EngineAPI
import EngineHost

/// A directory in the real file system that stores data, with one subdirectory per family.
public struct DataFolder {
  /// The path as the user specified it.
  public var path: String
  public var tree: any FolderTree
  /// Moves a new folder to its final path, which does not exist until then.
  public var finish: () throws(DiskError) -> Void
  /// Removes a new folder that has not been finished.
  public var discard: () -> Void

  public init(
    path: String, tree: any FolderTree, finish: @escaping () throws(DiskError) -> Void = {},
    discard: @escaping () -> Void = {}
  ) {
    self.path = path
    self.tree = tree
    self.finish = finish
    self.discard = discard
  }
}

extension FolderTree {
  /// Whether the folder has files that Loupe wrote for a family. Creates nothing.
  public func hasData(of family: Family) -> Bool {
    contains(family.name) && Subfolder(of: family, in: self).hasFiles
      || FolderInventory(tree: self).lists(family.name) || ClusterStore(family, in: self).exists
  }
}
