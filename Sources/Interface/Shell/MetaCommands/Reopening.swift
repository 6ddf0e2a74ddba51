import EngineAPI
import EngineHost
import Topologies
import Workbench

/// What `\crash` and `\restart` do.
enum Reopening {
  static func action(_ arguments: CommandArguments, cutsPower: Bool) throws(EngineError)
    -> Action
  {
    let family = try arguments.family()
    // A correct system keeps every acknowledged write, as it does in a clean restart.
    let compared = ComparedCommand(
      reference: "\\restart \(arguments["FAMILY"] ?? "")", closes: .all, cutsPower: cutsPower)
    return Action(effect: .fault, needs: .oneEngine, subject: .family(family), compared: compared) {
      context throws(EngineError) in
      let host = try context.workbench.engines.host(try context.family(family))
      let lostCount = cutsPower ? host.engine.unsyncedWrites.recordCount : 0
      try cutsPower ? host.crash() : host.restart()
      // The recovery can say nothing about records that never reached the disk.
      if lostCount > 0, !(host.engine is ClusterEngine), let console = context.console,
        console.isOwnPrompt, console.script.runDepth == 0
      {
        console.printer.showHint(
          "The power failure lost \(counted(lostCount, "unsynced record")).")
      }
      return .view(name: "recovery", host.engine.recovery)
    }
  }
}
