import EngineAPI
import EngineHost
import Workbench

extension MetaCommand {
  static let engineCommands: [MetaCommand] = [
    MetaCommand(
      name: "crash", group: .engine, destroysData: true, syntax: "[FAMILY]",
      summary: "simulate a power failure and show how the database recovers",
      details: [
        "Writes that were not synced to disk are lost, and all of the family's connections are "
          + "closed. The prompt shows how much a crash would lose: `kv*3>` means that three "
          + "acknowledged records are not yet on stable storage."
      ]
    ) { (call) throws(EngineError) in
      let family = try call.family()
      let host = try call.workbench.engines.host(family)
      try host.crash()
      return .view(name: "recovery", host.engine.recovery)
    },
    MetaCommand(
      name: "restart", group: .engine, syntax: "[FAMILY]",
      summary: "shut down the engine cleanly and restart it"
    ) { (call) throws(EngineError) in
      let host = try call.workbench.engines.host(try call.family())
      try host.restart()
      return .view(name: "recovery", host.engine.recovery)
    },
    MetaCommand(
      name: "checkpoint", group: .engine, syntax: "[FAMILY]",
      summary: "write a snapshot and truncate the log"
    ) { (call) throws(EngineError) in
      return try call.workbench.engines.host(try call.family()).perform(.checkpoint)
    },
    MetaCommand(
      name: "flush", group: .engine, syntax: "[FAMILY]",
      summary: "flush in-memory buffers to disk"
    ) { (call) throws(EngineError) in
      return try call.workbench.engines.host(try call.family()).perform(.flush)
    },
    MetaCommand(
      name: "compact", group: .engine, syntax: "[step]",
      summary: "compact storage; with `step`, run only one compaction step"
    ) { (call) throws(EngineError) in
      guard call.arguments.isEmpty || call.arguments == ["step"] else { throw call.usageError() }
      let host = try call.workbench.engines.host(try call.family(at: .max))
      return try host.perform(.compact(oneStep: !call.arguments.isEmpty))
    },
  ]
}
