import Demos
import EngineAPI
import Simulation
import Workbench

extension MetaCommand {
  /// Commands about databases that work together, and the choice among them.
  static let patternCommands: [MetaCommand] = [
    flowCommand, versusCommand, decideCommand,
    demonstrationCommand(
      "cache", "compare caching strategies by hit rate, stale reads and lost writes"),
    demonstrationCommand("pool", "measure how long clients wait for a pooled connection"),
  ]

  /// A demonstration with a name of its own at the prompt.
  private static func demonstrationCommand(_ name: String, _ summary: String) -> MetaCommand {
    MetaCommand(
      name: name, group: .cluster, syntax: "[SEED]", summary: summary,
      details: ["The same as `\\demo \(name)`."]
    ) { (call) throws(EngineError) in
      try call.expect(0...1)
      guard let seed = call.arguments.isEmpty ? 1 : UInt64(call.arguments[0]) else {
        throw call.wrongUsage()
      }
      return try play(try Demonstration.named(name, among: Demonstration.all), seed: seed, call)
    }
  }

  /// Plays a demonstration until Ctrl-C.
  static func play(_ demonstration: Demonstration, seed: UInt64, _ call: MetaCall)
    throws(EngineError) -> Outcome
  {
    let report = try Simulating.run(until: call.workbench.interrupt) {
      demonstration.play(seed: seed, families: call.workbench.families)
    }
    return .view(name: "demo", report)
  }
}
