import EngineAPI
import EngineHost
import Workbench

/// A backslash command that has been parsed into its action, and has not run yet.
package struct ParsedCommand {
  let arguments: CommandArguments
  package var action: Action
  /// Its line in a script file.
  var location: ScriptLocation?

  var command: MetaCommand { arguments.command }

  /// - Throws: `usage`, which names the argument that is missing, surplus or of the wrong type.
  init(_ typed: CommandArguments) throws(EngineError) {
    do throws(EngineError) {
      arguments = try typed.checked()
      action = try typed.command.parse(arguments)
    } catch { throw typed.addingNearMiss(to: error) }
  }

  /// Runs the action, if its effect and needs allow that now.
  /// - Parameter console: nil in pipe mode.
  func run(into log: SittingLog, at console: Console?, files: any FileStore) throws(EngineError)
    -> Outcome?
  {
    let workbench = log.workbench
    if !action.effect.isAllowedOnServer, case .family(let named) = action.subject {
      let family = named ?? workbench.current.familyIndex
      try workbench.servers.expectLocalEngine(family, for: "\\" + command.name)
    }
    if action.needs == .allEngines { try workbench.engines.waitForStatements() }
    workbench.budget.statement.set(Array(arguments.line.utf8).span)
    defer { if action.effect.restoresSessions { workbench.hub.closeAbandonedSessions() } }
    let step = workbench.steps.last
    defer { log.note(action, after: step) }
    let context = CommandContext(
      name: command.name, line: arguments.line, log: log, console: console, files: files)
    do throws(EngineError) {
      guard action.effect.isOneStep else { return try action.run(context) }
      return try context.asOneStep { () throws(EngineError) in try action.run(context) }
    } catch { throw arguments.addingNearMiss(to: error) }
  }
}
