import EngineAPI
import Workbench

extension MetaCommand {
  static let folderCommands: [MetaCommand] = [
    MetaCommand(
      name: "save", group: .data, syntax: "DIR",
      summary: "save all data to a new folder and store later changes there",
      useCase: "keep your work on disk, so that it persists after you quit",
      details: [
        "The data of each family that you have used is written to a subfolder of DIR, as "
          + "are all later changes. Your sessions stay open. Reopen the folder with `loupe DIR` or "
          + "`\\open DIR`.",
        "DIR must be new or empty. Clusters are also saved; they restart with all injected "
          + "faults cleared. Forks stay in memory. You cannot undo changes made before a save.",
      ],
      examples: [.init("\\save shop", "stores data in the folder shop from now on")]
    ) { arguments throws(EngineError) in
      let path = try arguments.folder()
      return Action(effect: .storage, needs: .allEngines, recording: .directive(.save)) {
        context throws(EngineError) in
        let unsaved = try context.workbench.folders.save(into: try context.files.createFolder(path))
        return Outcome.message("saved in \(path); later changes are stored there too")
          .after(unsaved)
      }
    },
    MetaCommand(
      name: "open", group: .data, syntax: "DIR", laterLines: .redirected,
      summary: "open a saved folder",
      useCase: "continue later with the data that you saved",
      details: [
        "DIR is a folder created by \\save or `loupe DIR`. Opening it closes all current "
          + "sessions. The "
          + "command fails if it would discard unsaved data; run \\save first."
      ],
      examples: [.init("\\open shop", "same as running `loupe shop`")], nearMiss: { $0.importHint }
    ) { arguments throws(EngineError) in
      let path = try arguments.folder()
      return Action(effect: .storage, needs: .allEngines, inputs: [.folder(path)]) {
        context throws(EngineError) in
        let names = try context.workbench.folders.open(try context.files.openFolder(path))
        return .message("now in \(path): \(names.joined(separator: ", "))")
      }
    },
    MetaCommand(
      name: "salvage", group: .data, syntax: "DIR",
      summary: "copy all that is readable in a damaged data folder to a new one",
      useCase: "rescue the data of a corrupt folder or an incomplete backup",
      details: [
        "Use it if a family does not open, or a node stays stopped, because a file is missing or "
          + "damaged. It reads the open folder without changing it, and lists what it had to leave "
          + "behind. DIR must be new or empty.",
        "A log is copied up to its first unreadable record, and a snapshot up to its first "
          + "unreadable chunk. A damaged node is rebuilt from its replicas. Check the result: rows "
          + "may be missing or outdated.",
      ],
      examples: [.init("\\salvage rescued", "writes the folder rescued, for `\\open rescued`")]
    ) { arguments throws(EngineError) in
      let (path, typed) = (try arguments.folder(), arguments.text)
      return Action(effect: .files, needs: .allEngines) { context throws(EngineError) in
        let report = try context.workbench.folders.salvage(
          into: try context.files.createFolder(path))
        return Outcome.message(
          "salvaged into \(path); `\\open \(typed)` opens the copy"
        )
        .after(report)
      }
    },
    MetaCommand(
      name: "recover", group: .data, syntax: "[NUMBER] | list | drop [NUMBER]",
      summary: "bring back the unsaved work of an earlier session",
      details: [
        "While your data is only in memory, Loupe keeps a copy of it next to the history file. "
          + "The copy stays if Loupe is killed, or if you leave with unsaved changes. `\\recover` "
          + "opens the newest one, with its forks, clusters, flows and variables. It asks before "
          + "it replaces unsaved work. Open transactions, faults, loads and the undo history are "
          + "lost.",
        "`list` numbers the copies, and `drop` deletes one. Five are kept, for 30 days and within "
          + "1 GiB. `loupe --no-history` writes none.",
      ], examples: [.init("\\recover 2", "opens the second newest copy")]
    ) { arguments throws(EngineError) in
      try RecoverCommand.action(arguments)
    },
  ]
}

extension CommandArguments {
  fileprivate func folder() throws(EngineError) -> String {
    guard let path = self["DIR"], !path.isEmpty else { throw usageError() }
    return path
  }
}

extension Outcome {
  /// This outcome, preceded by the given complete lines of output.
  func after(_ lines: String) -> Outcome { lines.isEmpty ? self : .printed(lines, then: self) }
}
