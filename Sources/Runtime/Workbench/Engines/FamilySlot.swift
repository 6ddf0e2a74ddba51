import Experiments
import EngineHost
import Topologies

/// The engines of one family: one per fork or cluster, and none before its first use. A cluster
/// that `\topology` has replaced stays here, suspended, for as long as that can be undone.
struct FamilySlot {
  private static let changeCountMax = 8

  var layout = ForkLayout() { didSet { current = hosts[layout.selection.current] } }
  /// By lineage.
  private(set) var hosts: [Int: EngineHost] = [:]
  private(set) var current: EngineHost?

  var forks: [(name: String, host: EngineHost)] {
    layout.forks.compactMap { fork in hosts[fork.lineage].map { (fork.name, $0) } }
  }

  var cluster: ForkLayout.Cluster? { layout.selection.cluster }

  /// The host on the family's disk. Its forks are in memory.
  var main: EngineHost? { layout.forks.first.flatMap { hosts[$0.lineage] } }

  var currentName: String { layout.name(of: layout.selection.current) ?? Workbench.mainFork }

  /// The standalone host that a cluster was started from.
  var clusterSource: EngineHost? { layout.source.flatMap { hosts[$0] } }

  /// The cluster, if it started from the main fork.
  var mainCluster: EngineHost? { cluster.flatMap { $0.isFromMain ? hosts[$0.lineage] : nil } }

  /// By lineage: the figures of the loads that ran before `\save`.
  var savedLoads: [Int: LoadViewModel] = [:]

  /// The hosts whose data a folder saves.
  var savedHosts: [EngineHost] { [main, mainCluster].compactMap { $0 } }

  /// Replaces the cluster with one that starts from the current fork.
  mutating func addCluster(_ host: EngineHost, on topology: Topology) {
    let cluster = ForkLayout.Cluster(
      lineage: host.lineage, topology: topology, isFromMain: current === main)
    put(host)
    layout.selection = .init(
      current: host.lineage, cluster: cluster, origin: layout.selection.current)
  }

  /// Removes the cluster from the forks. If a cluster is current, its source becomes current.
  mutating func leaveCluster() {
    if let current, Topology.isReplicated(current.engine), let source = layout.source {
      layout.selection.current = source
    }
    layout.selection.cluster = nil
  }

  mutating func add(_ host: EngineHost, named name: String) {
    put(host)
    layout.forks.append((name, host.lineage))
    layout.selection.current = host.lineage
  }

  /// Adds or replaces the host of a lineage.
  mutating func put(_ host: EngineHost) {
    hosts[host.lineage] = host
    current = hosts[layout.selection.current]
  }

  mutating func select(_ name: String) -> Bool {
    guard let lineage = layout.forks.first(where: { $0.name == name })?.lineage else {
      return false
    }
    // Changes to the data that a cluster left behind would not fit into one sequence of steps.
    if layout.changedLineages.contains(lineage), lineage != layout.changedSelection?.current {
      forgetChanges()
    }
    layout.selection.current = lineage
    return true
  }

  mutating func remove(_ name: String) -> Bool {
    guard let index = layout.forks.firstIndex(where: { $0.name == name }), index > 0 else {
      return false
    }
    let lineage = layout.forks[index].lineage
    if layout.changedLineages.contains(lineage) { forgetChanges() }
    if lineage == layout.selection.current { _ = select(Workbench.mainFork) }
    layout.forks.remove(at: index)
    if lineage == cluster?.lineage { layout.selection.cluster = nil }
    releaseHosts()
    return true
  }

  /// Notes that a step has led from another selection to the current one.
  mutating func noteChange(_ step: UInt64, from before: ForkLayout.Selection) {
    let isContinued = layout.changedSelection?.current == before.current
    for lineage in layout.changedLineages { hosts[lineage]?.redoStack = [] }
    current?.redoStack = []
    layout.changes.removeAll { !$0.isApplied }
    layout.changes.append(.init(step: step, before: before, after: layout.selection))
    forgetChanges(keeping: isContinued ? Self.changeCountMax : 1)
  }

  /// Makes all but the newest changes permanent.
  mutating func forgetChanges(keeping count: Int = 0) {
    for change in layout.changes.dropLast(count) {
      let left = hosts[change.before.current]
      left?.journal.hideCommand(ofStep: change.step)
      guard change.isApplied else {
        left?.redoStack = []
        continue
      }
      hosts[change.after.current]?.journal.barrier = (
        change.step, "the history before `\\topology` is no longer kept"
      )
    }
    layout.changes = layout.changes.suffix(count)
    releaseHosts()
  }

  /// Frees the engines that are no longer forks.
  mutating func releaseHosts() {
    let used = layout.usedLineages
    for (lineage, host) in hosts where layout.name(of: lineage) == nil {
      if used.contains(lineage) {
        host.suspend()
      } else {
        hosts.removeValue(forKey: lineage)?.dropSessions()
      }
    }
  }
}
