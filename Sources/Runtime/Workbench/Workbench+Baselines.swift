import Topologies
import EngineAPI
import EngineHost

/// A point-in-time copy of the committed data of all families, which a test suite can restore.
struct Baseline {
  /// An image of each family that was open.
  var images: [(familyIndex: Int, image: EngineHost.Image)] = []
  /// A copy of each cluster, whose time stands still.
  var clusters: [(familyIndex: Int, topology: Topology, host: EngineHost)] = []
  let recoveryCache = RecoveryCache()
  var flows: [LiveFlow]
  var clockMovedMilliseconds: Int64
}

extension Workbench {
  /// Replaces an earlier baseline of the same name.
  package func saveBaseline(named name: String) throws(EngineError) {
    baselines[name] = try makeBaseline()
  }

  func makeBaseline() throws(EngineError) -> Baseline {
    try expectMemoryForBaselines()
    try waitForStatements()
    var baseline = Baseline(flows: flows, clockMovedMilliseconds: clock.movedMilliseconds)
    for (index, host) in openHostsByFamily {
      var source = host
      if let cluster = slots[index].cluster, let served = ServedCluster(host.engine) {
        let copy = try copyOfHost(index)
        copy.closeSessions()
        if served.timeMode == .real { try announce(served.addresses, timeMode: .frozen, to: copy) }
        baseline.clusters.append((index, cluster.topology, copy))
        source = slots[index].clusterSource ?? host
      }
      guard let image = try source.image() else {
        throw EngineError(
          "unsupported", .unsupported, "a baseline cannot include this fork of \(host.family.name)")
      }
      baseline.images.append((index, image))
    }
    return baseline
  }

  /// Discards all data, sessions, forks, clusters, faults and clients since a baseline. After an
  /// error, nothing has changed.
  /// - Returns: false if there is no such baseline.
  package func restoreBaseline(named name: String) throws(EngineError) -> Bool {
    try expectMemoryForBaselines()
    guard let baseline = baselines[name] else { return false }
    try restore(baseline)
    return true
  }

  func restore(_ baseline: Baseline) throws(EngineError) {
    try waitForStatements()
    budget.recoveryCache = baseline.recoveryCache
    defer { budget.recoveryCache = nil }
    var restored = families.map { _ in FamilySlot() }
    for (index, image) in baseline.images {
      let host = try EngineHost(image, as: hostConfiguration(for: families[index], on: disks))
      restored[index].add(host, named: Self.mainFork)
    }
    for index in families.indices { noteEpochs(of: index) }
    for (index, topology, host) in baseline.clusters {
      let configuration = hostConfiguration(for: try clusterFamily(index, on: topology), on: disks)
      restored[index].addCluster(try host.copied(as: configuration), on: topology)
    }
    (failovers, requestLog) = ([], nil)
    for (_, host) in slots.flatMap(\.forks) { host.dropSessions() }
    (slots, flows, clientFaults) = (restored, baseline.flows, [])
    setClock(moved: baseline.clockMovedMilliseconds)
    clearCachedState()
    switchTo(family: currentFamilyIndex)
    for client in clients {
      client.isLost = true
      client.resume()
    }
    didChangeCluster?()
  }

  private func expectMemoryForBaselines() throws(EngineError) {
    guard !isInMemory else { return }
    throw EngineError(
      "unsupported", .unsupported, "baselines work only with data in memory",
      hint: "Start Loupe without a data folder.")
  }
}
