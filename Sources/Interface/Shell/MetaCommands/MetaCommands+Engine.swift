import EngineAPI
import EngineHost
import Workbench

extension MetaCommand {
  static let engineCommands: [MetaCommand] = [
    MetaCommand(
      name: "crash", group: .engine, destroysData: true, syntax: "[FAMILY]",
      summary: "simulate a power failure and show how the database recovers",
      useCase: "pull the plug and test durability: see if writes survive or are lost",
      details: [
        "Writes that were not synced to disk are lost, and all of the family's connections are "
          + "closed. The prompt shows how much a crash would lose: `kv*3>` means that three "
          + "acknowledged records are not yet on stable storage."
      ],
      nearMiss: { $0.namesNode ? "`\\stop \($0.first)` crashes one node." : nil }
    ) { arguments throws(EngineError) in
      try Reopening.action(arguments, cutsPower: true)
    },
    MetaCommand(
      name: "restart", group: .engine, syntax: "[FAMILY]",
      summary: "shut down the engine cleanly and restart it",
      nearMiss: {
        $0.namesNode ? "`\\stop \($0.first)` and then `\\start \($0.first)` restart one node." : nil
      }
    ) { arguments throws(EngineError) in
      try Reopening.action(arguments, cutsPower: false)
    },
    MetaCommand(
      name: "checkpoint", group: .engine, syntax: "[FAMILY]",
      summary: "write a snapshot and truncate the log"
    ) { arguments throws(EngineError) in
      maintenance(.checkpoint, of: try arguments.family())
    },
    MetaCommand(
      name: "flush", group: .engine, syntax: "[FAMILY]",
      summary: "flush in-memory buffers to disk"
    ) { arguments throws(EngineError) in
      maintenance(.flush, of: try arguments.family())
    },
    MetaCommand(
      name: "compact", group: .engine, syntax: "[step]",
      summary: "compact storage; with `step`, run only one compaction step",
      useCase: "merge data files and reclaim disk space"
    ) { arguments in
      maintenance(.compact(oneStep: arguments.has("step")), of: nil)
    },
  ]

  private static func maintenance(_ work: MaintenanceTask, of family: Int?) -> Action {
    Action(effect: .fault, needs: .oneEngine, subject: .family(family)) {
      context throws(EngineError) in
      try context.workbench.engines.host(try context.family(family)).perform(work)
    }
  }
}
