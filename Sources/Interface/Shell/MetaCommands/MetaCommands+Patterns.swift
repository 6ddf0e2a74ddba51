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
      name: name, group: .cluster, syntax: "[SEED] [PARAMETER=VALUE …]", isListed: false,
      summary: summary,
      details: ["This is the same as `\\demo \(name)`."]
    ) { arguments throws(EngineError) in try demonstration(name, arguments, playsStory: false) }
  }

  /// Runs a demo. Ctrl-C cancels it.
  static func demonstration(_ name: String, _ arguments: CommandArguments, playsStory: Bool)
    throws(EngineError) -> Action
  {
    // The seed can also follow the parameters.
    let words = arguments.all("SEED") + arguments.all("PARAMETER=VALUE")
    let seeds = words.filter { !$0.contains("=") }
    guard seeds.count <= 1, let seed = UInt64(seeds.first ?? "1") else {
      throw arguments.usageError()
    }
    let demonstration = try Demonstration.named(name, among: Demonstration.all)
      .configured(with: words.filter { $0.contains("=") })
    return Action(effect: .display, needs: .allEngines) { context throws(EngineError) in
      let report = try SimulationControl.run(until: context.workbench.interrupt) {
        demonstration.play(seed: seed, families: context.workbench.families)
      }
      let demo = Outcome.view(name: "demo", DemonstrationViewModel(report, of: demonstration))
      guard playsStory, try context.console?.screen?.playStory(of: demo) == true else {
        return demo
      }
      return nil
    }
  }
}
