import EngineAPI
import EngineHost
import Topologies

extension Workbench {
  /// Clusters stand beside forks, under names that no fork can have.
  private static let clusterMark = "@"

  /// Runs a family on several nodes, beginning with what it holds now. That is a copy in memory:
  /// the family itself stays as it is, in the fork where it is.
  package func replicate(_ familyIndex: Int, on topology: Topology) throws(EngineError) {
    let family = try topology.replicating(families[familyIndex], among: families)
    let current = try host(familyIndex)
    let source = isReplicated(familyIndex) ? slots[familyIndex].clusterSource ?? current : current
    if let conversation = source.unsettledSession { throw .unsettled(conversation) }
    let replicated = try source.moved(to: MemoryDisk(), as: recipe(for: family, on: .memory))
    leaveCluster(familyIndex)
    slots[familyIndex].addCluster(replicated, named: Self.clusterMark + topology.name)
    forgetPlaces()
    switchTo(family: familyIndex)
  }

  /// Forgets a family's clusters, and goes back to where they began.
  /// - Returns: whether there was one.
  @discardableResult
  package func leaveCluster(_ familyIndex: Int) -> Bool {
    let isInside = isReplicated(familyIndex)
    let names = slots[familyIndex].forks.map(\.name).filter { $0.hasPrefix(Self.clusterMark) }
    for name in names { _ = slots[familyIndex].remove(name) }
    if isInside { _ = slots[familyIndex].select(slots[familyIndex].clusterOrigin) }
    forgetPlaces()
    if currentSessionName.contains("@") { switchTo(family: currentFamilyIndex) }
    // A copy of a cluster is a fork like others, and stays.
    return !names.isEmpty || isInside
  }

  /// Whether a family runs on several nodes now.
  package func isReplicated(_ familyIndex: Int) -> Bool {
    slots[familyIndex].current.map { Topology.isReplicated($0.engine) } ?? false
  }

  /// The cluster that commands are for: of the current family, or the only one that there is.
  private func clusterHost() throws(EngineError) -> EngineHost {
    let replicated = families.indices.filter(isReplicated)
    let index = replicated.contains(currentFamilyIndex) ? currentFamilyIndex : replicated.first
    guard let index, index == currentFamilyIndex || replicated.count == 1 else {
      throw .noCluster(families.isEmpty ? "FAMILY" : families[currentFamilyIndex].name)
    }
    return try host(index)
  }

  /// Does something to the cluster, as a statement that can be taken back.
  package func runClusterCommand(_ command: String) throws(EngineError) -> Outcome {
    let host = try clusterHost()
    let conversation = try host.hostedSession(named: ClusterCommand.sessionName)
    return try host.execute(Array("\\\(command)".utf8).span, in: conversation)
  }

  /// The nodes of the cluster.
  package func nodes() throws(EngineError) -> any Snapshot {
    let host = try clusterHost()
    try host.advance()
    return try host.engine.snapshot(of: "\(host.family.name).nodes", arguments: [])
  }
}
