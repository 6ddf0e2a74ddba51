import EngineHost
import Topologies

/// The running engines of one family: one per fork or cluster, and none before its first use.
struct FamilySlot {
  /// The fork that `\topology` created. There is at most one.
  struct Cluster {
    var topology: Topology
    /// Whether the cluster started from the main fork, in which case a data folder saves it.
    var isFromMain: Bool

    var name: String { FamilySlot.name(of: topology) }
  }

  private(set) var forks: [(name: String, host: EngineHost)] = []
  private var currentIndex = 0
  /// The fork that the cluster started from, and to which the family returns when it leaves the
  /// cluster.
  private(set) var clusterOrigin = Workbench.mainFork
  private(set) var cluster: Cluster?

  /// A cluster is listed among the forks, under a name that no fork can have.
  static func name(of topology: Topology) -> String { "@" + topology.name }

  var current: EngineHost? { forks.isEmpty ? nil : forks[currentIndex].host }

  /// The host on the family's disk. Its forks are in memory.
  var main: EngineHost? { forks.first?.host }

  var currentName: String { forks.isEmpty ? Workbench.mainFork : forks[currentIndex].name }

  /// The standalone host that a cluster was started from.
  var clusterSource: EngineHost? { forks.first { $0.name == clusterOrigin }?.host ?? main }

  /// The cluster, if it started from the main fork.
  var mainCluster: EngineHost? {
    guard let cluster, cluster.isFromMain else { return nil }
    return forks.first { $0.name == cluster.name }?.host
  }

  /// The hosts whose data a folder saves.
  var savedHosts: [EngineHost] { [main, mainCluster].compactMap { $0 } }

  /// Adds a cluster that starts from the current fork.
  mutating func addCluster(_ host: EngineHost, on topology: Topology) {
    clusterOrigin = currentName
    cluster = Cluster(topology: topology, isFromMain: currentIndex == 0)
    add(host, named: Self.name(of: topology))
  }

  mutating func add(_ host: EngineHost, named name: String) {
    forks.append((name, host))
    currentIndex = forks.count - 1
  }

  mutating func replace(_ host: EngineHost, with other: EngineHost) {
    if let index = forks.firstIndex(where: { $0.host === host }) { forks[index].host = other }
  }

  mutating func select(_ name: String) -> Bool {
    guard let index = forks.firstIndex(where: { $0.name == name }) else { return false }
    currentIndex = index
    return true
  }

  mutating func remove(_ name: String) -> Bool {
    guard let index = forks.firstIndex(where: { $0.name == name }), index > 0 else { return false }
    forks.remove(at: index).host.dropSessions()
    if name == cluster?.name { cluster = nil }
    if currentIndex == index { currentIndex = 0 } else if currentIndex > index { currentIndex -= 1 }
    return true
  }
}
