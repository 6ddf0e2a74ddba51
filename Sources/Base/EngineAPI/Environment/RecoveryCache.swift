/// Lets engines that open the same files again skip recovery, as each restore of a baseline does.
///
/// An engine stores what it has recovered, and later engines start from a copy of that. They must
/// behave exactly as if they had read the files. The nodes of a cluster share one cache.
public final class RecoveryCache {
  private static let entryCountMax = 40

  /// The most recently stored entry is last.
  private var entries: [(files: DiskImage, state: AnyObject)] = []

  public init() {}

  /// The states that were recovered from these files.
  public func states(for files: DiskImage) -> [AnyObject] {
    entries.filter { $0.files == files }.map(\.state)
  }

  /// Stores a state, which must not change afterward.
  public func store(_ state: AnyObject, for files: DiskImage) {
    entries.append((files, state))
    if entries.count > Self.entryCountMax { entries.removeFirst() }
  }
}
