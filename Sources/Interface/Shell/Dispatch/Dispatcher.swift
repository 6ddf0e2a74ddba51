import EngineAPI
import Rendering
import Topologies
import Workbench

/// Runs one backslash command at a console.
///
///     line ─► variables ─► grammar ─► Action ─► modes ─► run ─► printer
///                                        └──────► the sitting's log
///
/// It knows no command by name. What is recorded, compared or refused follows from the ``Effect``.
struct Dispatcher {
  let console: Console
  let location: ScriptLocation?

  private var printer: ResultPrinter { console.printer }
  private var workbench: Workbench { console.workbench }

  func run(_ line: String) -> ExitStatus {
    console.sittingLog.appendPlayedTime()
    console.announce(line, at: nil)
    console.notify(.started(line, label: workbench.current.label))
    defer { workbench.hub.didChangeCluster?() }
    var status: ExitStatus
    do throws(EngineError) {
      let command = try parse(line)
      let running = RunningCommand(command, typed: line, at: console)
      var hasThrown = false
      do throws(EngineError) { status = try run(command) } catch {
        status = report(error, of: line)
        hasThrown = true
      }
      running.end(status: status, hasThrown: hasThrown)
    } catch {
      let (log, isSecret) = (console.sittingLog, PasswordText.removed(fromCommand: line) == nil)
      log.recorder?.willRun(isSecret: isSecret, at: .max, of: console)
      status = report(error, of: line)
      log.append(SittingLine(isSecret ? .secret : .typo, ""))
    }
    console.experiments.showHint(at: console)
    console.tools.poll(at: console, to: printer.target)
    return status
  }

  func parse(_ line: String) throws(EngineError) -> ParsedCommand {
    var arguments = try CommandArguments(parsing: line, in: workbench, files: console.files)
    if console.script.restriction != nil, arguments.command.role != .endsRestriction {
      throw .usage("commands are restricted; only \\unrestrict KEY is allowed")
    }
    if try arguments.substituteVariables(of: line, at: console) == .hasOpenQuote {
      printer.warn(["unterminated quoted string"])
    }
    var command = try ParsedCommand(arguments)
    command.location = location
    return command
  }

  private func run(_ command: ParsedCommand) throws(EngineError) -> ExitStatus {
    let receipt = try console.modes.offer { mode throws(EngineError) in
      try mode.receive(command, at: console)
    }
    if case .taken(let status) = receipt { return status }
    workbench.notices.take()
    let outcome = try command.run(into: console.sittingLog, at: console, files: console.files)
    printer.warn(workbench.notices.take())
    if let outcome { try show(outcome, of: command.action) }
    console.show(workbench.takeEvents(), beside: nil)
    if console.watch.isOn {
      console.showWatched()
    } else if console.screen?.isOpen != true {
      console.itemRecorders.detachAll()
    }
    return console.script.fileFailure.take() ?? .ok
  }

  private func show(_ outcome: Outcome, of action: Action) throws(EngineError) {
    if case .view(_, let result) = outcome, action.effect == .experiment || result is LoadViewModel,
      let words = (result as? any ExperimentResult)?.conclusion ?? result.claim?.words
    {
      console.experiments.verdict = words
      console.notify(.verdict(words))
    }
    var isResult = true
    if case .tag = outcome { isResult = action.effect.hasResult }
    try printer.redirecting(to: isResult ? printer.redirection : nil) { () throws(EngineError) in
      printer.showNotices(of: outcome)
      // A recorded lesson has only the output of its own lines.
      let untracked = printer.redirection ?? printer.output
      try console.render(outcome, to: action.recording == .omitted ? untracked : printer.target)
    }
  }

  private func report(_ error: EngineError, of line: String) -> ExitStatus {
    let hinted = printer.hints.aliases?.addingHint(error, of: line, in: workbench.current.family)
    return console.report(hinted ?? error, in: "", at: location)
  }
}
