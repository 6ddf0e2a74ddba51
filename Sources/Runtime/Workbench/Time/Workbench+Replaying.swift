import EngineAPI
import EngineHost

/// What the replay of a sitting needs besides its statements: its seed and its time.
extension Workbench {
  /// Whether nothing has happened that starting over would lose.
  package var isUnused: Bool {
    isInMemory && servers.isEmpty && !options.servesClients && baselines.isEmpty
      && !hasUnsavedChanges && slots.allSatisfy { $0.hosts.count <= 1 }
      && pastSteps(countMax: 1).steps.isEmpty && futureSteps(countMax: 1).steps.isEmpty
  }

  /// Whether the data folder holds anything.
  package var hasStoredData: Bool { families.contains { disks.folder?.hasData(of: $0) == true } }

  /// Closes the engines of an unused workbench, so that they open with another seed and time.
  package func startOver(seed: UInt64, nowMilliseconds: Int64) {
    assert(isUnused, "nothing is lost")
    for host in slots.flatMap(\.hosts.values) { host.dropSessions() }
    slots = families.map { _ in FamilySlot() }
    clearCachedState()
    options.seed = seed
    clock.release()
    clock.pass(milliseconds: nowMilliseconds - clock.nowMilliseconds)
  }

  /// Lets time pass as it does at an idle prompt, without sleeping. It is not a step.
  package func pause(milliseconds: Int64) throws(EngineError) {
    let end = min(clock.nowMilliseconds + max(0, milliseconds), WorkbenchClock.lastMilliseconds)
    advanceFlows()
    try flushBuffers()
    var last = Int64.min
    while let deadline = nextDeadlineMilliseconds, deadline <= end, deadline > last {
      try budget.checkLimits()
      clock.pass(milliseconds: max(0, deadline - clock.nowMilliseconds))
      try advanceDue()
      last = deadline
    }
    clock.pass(milliseconds: max(0, end - clock.nowMilliseconds))
  }

  /// A workbench like this one, but in memory, empty, and without a network.
  package func emptyCopy() -> Workbench {
    var options = options
    (options.keepsJournal, options.expectsGoingBack, options.servesClients) = (true, false, false)
    let copy = Workbench(
      families: families, disks: .memory,
      clock: clock.isVirtual ? .init(virtual: VirtualClock()) : .init(clock.stopwatch),
      budget: budget, options: options)
    return copy
  }
}
