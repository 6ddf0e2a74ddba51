import EngineAPI
import EngineHost
import Topologies

/// A point-in-time copy of the committed data of all families, which a test suite can restore.
final class Baseline {
  let snapshot: Snapshot
  let recoveryCache = RecoveryCache()
  /// How the last restore left each lineage. One that has not been used since needs no other.
  var restored: [Int: (engineNumber: Int, end: UndoHistory.Position)] = [:]
  /// The system time at which it was taken.
  let takenMilliseconds: Int64
  /// Whether each run of a search begins at that time; nil before the first run. The data then
  /// keeps its TTLs, but the server's clock falls behind the program's.
  var rewindsClock: Bool?
  var rewoundMilliseconds: Int64 = 0

  init(_ snapshot: Snapshot, takenMilliseconds: Int64) {
    self.snapshot = snapshot
    self.takenMilliseconds = takenMilliseconds
  }
}

/// The baselines that `\baseline` and the searches of `\trial` save and restore.
///
/// Invariant: they work only while all data is in memory, so restoring one changes no file.
package final class Baselines {
  /// By name.
  private(set) var saved: [String: Baseline]
  private let snapshots: Snapshots
  private let hub: ClientHub

  init(_ saved: [String: Baseline], _ snapshots: Snapshots, _ hub: ClientHub) {
    self.saved = saved
    self.snapshots = snapshots
    self.hub = hub
  }

  private var engines: Engines { hub.engines }
  private var clock: WorkbenchClock { engines.clock }
  private var timekeeper: Timekeeper { snapshots.timekeeper }

  /// Replaces an earlier baseline of the same name.
  package func save(named name: String) throws(EngineError) { saved[name] = try make() }

  func make() throws(EngineError) -> Baseline {
    try expectMemory()
    try engines.waitForStatements()
    return Baseline(
      try snapshots.take(forCopy: snapshotForBaseline),
      takenMilliseconds: clock.stopwatch.nowMilliseconds)
  }

  private func snapshotForBaseline(of host: EngineHost) throws(EngineError) -> EngineHost.Snapshot {
    let snapshot = try host.snapshotOfData()
    guard let served = ServedCluster(host.engine) else { return snapshot }
    guard !snapshot.journal.endsAfterRestartImage else {
      if host.engine.restartFidelity != .complete { snapshots.noteRestart(of: host.family) }
      return snapshot
    }
    // The copy's time stands still until it is restored.
    let copy = try engines.factory.start(snapshot)
    defer { copy.dropSessions() }
    copy.closeSessions()
    if served.timeMode == .real { try hub.announce(served.addresses, timeMode: .frozen, to: copy) }
    return copy.snapshot()
  }

  /// Discards all data, sessions, forks, clusters, faults and clients since a baseline. After an
  /// error, nothing has changed.
  /// - Returns: false if there is no such baseline.
  package func restore(named name: String) throws(EngineError) -> Bool {
    try expectMemory()
    guard let baseline = saved[name] else { return false }
    try restore(baseline)
    return true
  }

  /// Restores a baseline for one run of a search. Call ``endRuns(from:)`` after the last one.
  func restoreForRun(_ baseline: Baseline) throws(EngineError) {
    try engines.waitForStatements()
    let age = clock.stopwatch.nowMilliseconds - baseline.takenMilliseconds
    baseline.rewoundMilliseconds = baseline.rewindsClock == true && !clock.isVirtual ? age : 0
    // An engine discards expired data as it starts, so the clock has to be set first.
    timekeeper.setClock(
      moved: baseline.snapshot.clockMovedMilliseconds - baseline.rewoundMilliseconds)
    try restore(baseline)
    guard baseline.rewindsClock == nil else { return }
    baseline.rewindsClock = engines.openHosts.contains {
      $0.family.support(FaultSupport.self)?.hasExpiryTimer == true && !($0.engine is ClusterEngine)
        && $0.nextDeadlineMilliseconds != nil
    }
  }

  /// Brings the clock back to the present.
  func endRuns(from baseline: Baseline) {
    timekeeper.setClock(
      moved: clock.movedMilliseconds + exchange(&baseline.rewoundMilliseconds, with: 0))
  }

  private func restore(_ baseline: Baseline) throws(EngineError) {
    try engines.waitForStatements()
    engines.budget.recoveryCache = baseline.recoveryCache
    defer { engines.budget.recoveryCache = nil }
    for index in engines.families.indices { hub.noteEpochs(of: index) }
    var snapshot = baseline.snapshot
    snapshot.clockMovedMilliseconds -= baseline.rewoundMilliseconds
    for (index, layout) in snapshot.layouts.enumerated() where hub.clusterEpochs[index] != nil {
      guard let cluster = layout.selection.cluster else { continue }
      // Drivers reject lower terms than they have seen, and terms are part of what is written.
      snapshot.hosts[cluster.lineage]?.family = try hub.clusterFamily(index, on: cluster.topology)
      snapshot.hosts[cluster.lineage]?.journal.removeDigests()
    }
    try snapshots.restore(snapshot) { (old) throws(EngineError) in try start(old, of: baseline) }
    for host in engines.allHosts {
      host.journal.barrier = (engines.steps.last, nil)
      host.redoStack = []
      baseline.restored[host.lineage] = (host.engineNumber, host.journal.end)
    }
    hub.injection.reset()
    engines.current.forgetEngines()
    engines.current.switchTo(family: engines.current.familyIndex)
    hub.loseClients()
    hub.didChangeCluster?()
  }

  private func start(_ state: EngineHost.Snapshot, of baseline: Baseline) throws(EngineError)
    -> EngineHost
  {
    if let host = engines.host(ofLineage: state.lineage),
      let restored = baseline.restored[state.lineage],
      restored == (host.engineNumber, host.journal.end), host.journal.isRecording,
      host.journal.lastUnreachableStep == host.journal.barrier.step
    {
      return host
    }
    let host = try engines.factory.start(state)
    host.closeSessions()
    return host
  }

  private func expectMemory() throws(EngineError) {
    guard !engines.store.isInMemory else { return }
    throw EngineError(
      "unsupported", .unsupported, "baselines work only with data in memory",
      hint: "Start Loupe without a data folder.")
  }
}
