import EngineAPI
import EngineHost

/// The memory and the idle time that the undo history uses.
extension Workbench {
  /// The newest images survive a statement that runs out of memory, so that it can be undone.
  private static let keptImageCount = 2

  /// Frees a part of the oldest history, unless all of it would not be enough.
  /// - Returns: whether it has freed something.
  public func releaseHistory(for wantedBytes: Int) -> Bool {
    let hosts = slots.flatMap(\.hosts.values).map {
      ($0, $0.historySizeBytes(keepingImages: Self.keptImageCount))
    }
    guard hosts.reduce(0, { $0 + min($1.1, wantedBytes) }) >= wantedBytes,
      let largest = hosts.max(by: { $0.1 < $1.1 })?.0
    else { return false }
    return largest.releaseHistory(keepingImages: Self.keptImageCount)
  }

  /// Whether a statement is running that adds data, in a family without a limit of its own.
  public var isAddingData: Bool {
    guard let executing, let hosted = lastSession else { return false }
    return hosted.host.family.support(OwnMemoryLimit.self) == nil && hosted.addsData(executing)
  }

  /// Whether a cluster's trailing copy has to be rebuilt.
  public var hasIdleWork: Bool { openHosts.contains(where: \.isTrailBehind) }

  /// Does a few milliseconds of that work.
  public func doIdleWork() { openHosts.first(where: \.isTrailBehind)?.catchUpTrail() }
}
