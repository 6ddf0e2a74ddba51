import Core

extension MetaCommand {
  static let folderCommands: [MetaCommand] = [
    MetaCommand(
      name: "save", group: .data, syntax: "DIR",
      summary: "keep everything in a new folder, and go on there",
      details: [
        "Every family that is in use is written to a folder in DIR, with its sessions. From then "
          + "on all changes are kept there; `loupe DIR` or `\\open DIR` come back to them.",
        "DIR must be new or empty. Forks and clusters stay in memory, and \\undo goes back no "
          + "further than this.",
      ],
      examples: [.init("\\save shop", "kept in shop from here on")], argument: .file
    ) { (call) throws(EngineError) in
      guard call.arguments.count == 1, call.arguments != [""] else { throw call.wrongUsage() }
      try call.workbench.save(into: try call.files.createFolder(call.arguments[0]))
      return Outcome.said("kept in \(call.arguments[0]) from here on")
        .after(call.workbench.unsavedWarnings(of: call.workbench.families.indices))
    },
    MetaCommand(
      name: "open", group: .data, syntax: "DIR", summary: "go on with what a folder keeps",
      details: [
        "DIR is what \\save or `loupe DIR` has made. Sessions are closed. What is in memory only "
          + "would be lost: then nothing is done, and \\save comes first."
      ],
      examples: [.init("\\open shop", "as `loupe shop` would begin")], argument: .file
    ) { (call) throws(EngineError) in
      guard call.arguments.count == 1, call.arguments != [""] else { throw call.wrongUsage() }
      let folder = try call.files.openFolder(call.arguments[0])
      try call.workbench.open(folder)
      return .said(
        "now in \(call.arguments[0]): \(folder.familyNames.sorted().joined(separator: ", "))")
    },
    MetaCommand(
      name: "recover", group: .data, syntax: "[drop]",
      summary: "take up what a session had done that ended unexpectedly",
      details: [
        "While data is in memory only, statements are written to a file beside the history, which "
          + "a clean end removes. What is left of a lost session is run again here, in its order; "
          + "times and random values are new, and statements with passwords are missing.",
        "`drop` forgets it. `loupe --no-history` writes no such file.",
      ], argument: .words(["drop"])
    ) { (call) throws(EngineError) in
      guard call.arguments.isEmpty || call.arguments == ["drop"] else { throw call.wrongUsage() }
      // What was typed to the engines here must not reach a server.
      for server in call.workbench.servers {
        try call.workbench.expectOwnEngine(server.familyIndex)
      }
      guard let recover = call.console?.recover else {
        throw .usage("there is nothing to recover: no statements are written down here")
      }
      return try recover(!call.arguments.isEmpty)
    },
  ]
}

extension Outcome {
  /// The same outcome, preceded by some whole lines.
  func after(_ lines: String) -> Outcome { lines.isEmpty ? self : .written(lines, then: self) }
}
