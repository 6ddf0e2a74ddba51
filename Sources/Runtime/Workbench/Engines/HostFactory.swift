import EngineAPI
import EngineHost
import Topologies

/// Configures and starts the hosts of one workbench. They share its clock, budget and step numbers.
final class HostFactory {
  let families: [Family]
  let clock: WorkbenchClock
  let budget: StatementBudget
  let steps: StepNumbers
  var options: Workbench.Options

  init(
    _ families: [Family], _ clock: WorkbenchClock, _ budget: StatementBudget,
    _ options: Workbench.Options, steps: StepNumbers = StepNumbers()
  ) {
    self.families = families
    self.clock = clock
    self.budget = budget
    self.options = options
    self.steps = steps
  }

  /// - Parameter isInMemory: false for a host in a data folder.
  func configuration(for family: Family, isInMemory: Bool = true) -> EngineHost.Configuration {
    var configuration = EngineHost.Configuration(
      family: family, clock: clock, budget: budget,
      seed: StableHash.hash(family.name, seed: options.seed), steps: steps,
      hasCheapImages: isInMemory,
      journalDisabledReason: options.keepsJournal ? nil : "this mode has no undo history",
      callDepthMax: options.callDepthMax)
    configuration.resumesWaits = options.servesClients
    configuration.keepsTrail = options.expectsGoingBack && options.keepsJournal
    configuration.realStopwatch = options.realStopwatch
    configuration.systemMemory = options.systemMemory
    configuration.makeLoad = { [budget, seed = options.seed] engine, clock in
      LoadRunner(engine, of: family, clock: clock, budget: budget, seed: seed)
    }
    return configuration
  }

  /// Starts a host in memory.
  func start(_ snapshot: EngineHost.Snapshot) throws(EngineError) -> EngineHost {
    try EngineHost(snapshot, as: configuration(for: snapshot.family))
  }
}
