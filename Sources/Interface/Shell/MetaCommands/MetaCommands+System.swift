import EngineAPI
import Workbench

/// psql's commands that use the operating system.
extension MetaCommand {
  static let systemCommands: [MetaCommand] = [
    MetaCommand(
      name: "cd", group: .scripts, syntax: "[FOLDER]",
      psql: .wordsIgnoringSemicolon,
      summary: "change the folder for relative file names",
      details: ["The default is your home folder."]
    ) { arguments in
      let path = arguments["FOLDER"] ?? "~/"
      return Action(effect: .script, needs: .noEngine) { context throws(EngineError) in
        try context.requireConsole().files.changeDirectory(to: path)
        return nil
      }
    },
    MetaCommand(
      name: "e", aliases: ["edit"], group: .scripts, syntax: "[FILE]",
      summary: "edit the last statement or a file, then run it",
      useCase: "write a long query in your text editor",
      details: [
        "If a statement is unfinished, that statement is edited. The editor is `$PSQL_EDITOR`, "
          + "`$EDITOR`, `$VISUAL` or `vi`. Nothing runs if you quit without saving. "
          + "The command works only when typed at a terminal."
      ]
    ) { arguments in
      let path = arguments["FILE"]
      return Action(effect: .script, needs: .allEngines, recording: .omitted) {
        context throws(EngineError) in
        try context.terminalHook(\.edit)(path)
        return nil
      }
    },
    MetaCommand(
      name: "!", group: .scripts, syntax: "[COMMAND]",
      text: .verbatim, summary: "run a shell command; with no argument, start a shell",
      details: ["The command works only when typed at a terminal."]
    ) { arguments in
      let command = arguments.text
      return Action(effect: .script, needs: .allEngines, recording: .omitted) {
        context throws(EngineError) in
        try context.terminalHook(\.runShell)(command)
        return nil
      }
    },
  ]
}

extension CommandContext {
  /// A hook that starts a program. The command must be the whole entry that the user typed, so no
  /// script, lesson or recovery log can use it.
  fileprivate func terminalHook<Hook>(_ key: (TerminalHooks) -> Hook?)
    throws(EngineError) -> Hook
  {
    guard let console, console.script.runDepth == 0, let hook = key(console.hooks),
      let entry = console.script.typedEntry,
      (try? Dispatcher(console: console, location: nil).parse(entry))?.arguments.line == line
    else { throw .usage("\\\(name) works only when typed by itself at a terminal") }
    return hook
  }
}
