import EngineHost

/// The running engines of one family: one per fork or cluster, and none before its first use.
struct FamilySlot {
  private(set) var forks: [(name: String, host: EngineHost)] = []
  private var currentIndex = 0
  /// The fork that a cluster began from, and that is gone back to.
  private(set) var clusterOrigin = Workbench.mainFork

  var current: EngineHost? { forks.isEmpty ? nil : forks[currentIndex].host }

  /// What the family's disk holds; its forks are in memory.
  var main: EngineHost? { forks.first?.host }

  var currentName: String { forks.isEmpty ? Workbench.mainFork : forks[currentIndex].name }

  /// What a cluster runs, as it was before.
  var clusterSource: EngineHost? { forks.first { $0.name == clusterOrigin }?.host ?? main }

  /// Adds a cluster that goes on from the current fork.
  mutating func addCluster(_ host: EngineHost, named name: String) {
    clusterOrigin = currentName
    add(host, named: name)
  }

  mutating func add(_ host: EngineHost, named name: String) {
    forks.append((name, host))
    currentIndex = forks.count - 1
  }

  /// Forks and clusters stay as they are.
  mutating func replaceMain(with host: EngineHost) {
    if forks.isEmpty { add(host, named: Workbench.mainFork) } else { forks[0].host = host }
  }

  mutating func select(_ name: String) -> Bool {
    guard let index = forks.firstIndex(where: { $0.name == name }) else { return false }
    currentIndex = index
    return true
  }

  mutating func remove(_ name: String) -> Bool {
    guard let index = forks.firstIndex(where: { $0.name == name }), index > 0 else { return false }
    forks.remove(at: index).host.forgetSessions()
    if currentIndex == index { currentIndex = 0 } else if currentIndex > index { currentIndex -= 1 }
    return true
  }
}
