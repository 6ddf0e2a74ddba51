import EngineAPI
import EngineHost

/// A point-in-time copy of the committed data of all families, which a test suite can restore.
struct Baseline {
  /// An image of each family that was open.
  var images: [(familyIndex: Int, image: EngineHost.Image)] = []
  var flows: [LiveFlow]
  var clockMovedMilliseconds: Int64
}

extension Workbench {
  /// Replaces an earlier baseline of the same name.
  package func saveBaseline(named name: String) throws(EngineError) {
    try expectMemoryForBaselines()
    try waitForStatements()
    var baseline = Baseline(flows: flows, clockMovedMilliseconds: clock.movedMilliseconds)
    for (index, host) in openHostsByFamily {
      guard let image = try host.image() else {
        throw EngineError(
          "unsupported", .unsupported, "a baseline cannot include \(host.family.name)'s cluster",
          hint: "Save the baseline first, and start the cluster after each restore.")
      }
      baseline.images.append((index, image))
    }
    baselines[name] = baseline
  }

  /// Discards all data, sessions, forks, clusters, faults and clients since a baseline. After an
  /// error, nothing has changed.
  /// - Returns: false if there is no such baseline.
  package func restoreBaseline(named name: String) throws(EngineError) -> Bool {
    try expectMemoryForBaselines()
    guard let baseline = baselines[name] else { return false }
    try waitForStatements()
    var restored = families.map { _ in FamilySlot() }
    for (index, image) in baseline.images {
      let host = try EngineHost(image, as: hostConfiguration(for: families[index], on: disks))
      restored[index].add(host, named: Self.mainFork)
    }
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
    return true
  }

  private func expectMemoryForBaselines() throws(EngineError) {
    guard !isInMemory else { return }
    throw EngineError(
      "unsupported", .unsupported, "baselines work only with data in memory",
      hint: "Start Loupe without a data folder.")
  }
}
