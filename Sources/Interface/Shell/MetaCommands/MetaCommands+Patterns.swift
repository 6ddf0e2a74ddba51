import Demos
import EngineAPI
import Simulation
import Workbench

extension MetaCommand {
  /// Commands for combining databases and choosing among them.
  static let patternCommands: [MetaCommand] = [
    flowCommand, versusCommand, decideCommand,
    demonstrationCommand(
      "cache", "compare caching strategies by hit rate, stale reads and lost writes"),
    demonstrationCommand("pool", "measure how long clients wait for a pooled connection"),
  ]

  /// Creates a command that is a shortcut for `\demo NAME`.
  private static func demonstrationCommand(_ name: String, _ summary: String) -> MetaCommand {
    MetaCommand(
      name: name, group: .cluster, syntax: "[SEED] [PARAMETER=VALUE …]", summary: summary,
      details: ["This is the same as `\\demo \(name)`."]
    ) { (call) throws(EngineError) in
      try playDemonstration(name, call.arguments, call)
    }
  }

  /// Runs a demo. Ctrl-C cancels it.
  /// - Parameter words: the parameters, and at most one seed.
  static func playDemonstration(_ name: String, _ words: [String], _ call: MetaCall)
    throws(EngineError) -> Outcome
  {
    let seeds = words.filter { !$0.contains("=") }
    guard seeds.count <= 1, let seed = UInt64(seeds.first ?? "1") else { throw call.usageError() }
    let demonstration = try Demonstration.named(name, among: Demonstration.all)
      .configured(with: words.filter { $0.contains("=") })
    let report = try SimulationControl.run(until: call.workbench.interrupt) {
      demonstration.play(seed: seed, families: call.workbench.families)
    }
    return .view(name: "demo", DemonstrationViewModel(report, of: demonstration))
  }
}
