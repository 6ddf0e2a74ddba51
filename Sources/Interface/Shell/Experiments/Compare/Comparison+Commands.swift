import Experiments
import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

extension Comparison {
  /// Where a backslash command runs during a comparison.
  private enum Destination {
    /// At the user's console, as usual.
    case console
    /// On every side. It only shows something or moves through time, so it is not a step.
    case sides
    /// On every side, as a step of the history.
    case step(RecordedOperation.Kind)
    case refused
  }

  /// Runs a command on the sides.
  /// - Returns: false if the console should run it instead.
  func run(_ call: MetaCall, at location: ScriptLocation?) throws(EngineError) -> Bool {
    let name = call.command.name
    if name == "session", call.arguments.count == 1, RoutingTable.isName(call.rest) {
      switchTo(family: address.family, session: call.rest)
      return true
    }
    let line = call.rest.isEmpty ? "\\\(name)" : "\\\(name) \(call.rest)"
    // Typed, `\watch` would show nothing; the panes do its job.
    switch name == "watch" && collected == nil ? .refused : Self.destination(of: call, line) {
    case .console: return false
    case .refused:
      throw .usage(
        "\\\(name) is not available during a comparison", hint: "\\compare off ends the comparison."
      )
    case .sides: try run(try lineForSides(call), of: call, as: nil, at: location)
    case .step(let kind): try run(line, of: call, as: kind, at: location)
    }
    if name == "close", call.arguments.first ?? address.session == address.session {
      switchTo(family: address.family, session: Workbench.mainSession)
    }
    return true
  }

  private static func destination(of call: MetaCall, _ line: String) -> Destination {
    switch call.command.name {
    case "help", "quit", "families", "compare", "demo", "shake", "replay", "guide", "pane", "panes",
      "screenshot", "session":
      return .console
    case "play" where !["on", "off", "last"].contains(call.arguments.first ?? "on"): return .console
    case "set" where ["AUTOCOMMIT", "ON_ERROR_ROLLBACK"].contains(call.arguments.first):
      return .refused
    case "advance" where call.arguments.last == "played": return .sides
    case "learn", "last", "baseline": return .refused
    case "fork" where !call.arguments.isEmpty: return .step(.command(line))
    case "nodes", "sessions", "step", "fault": return .sides
    case "topology" where call.arguments.isEmpty: return .sides
    case "clock" where call.arguments.isEmpty: return .sides
    case "copy" where call.arguments.contains { $0.lowercased() == "to" }: return .refused
    case "import", "copy", "sample", "reset", "close": return .step(.command(line))
    case "load": return call.rest.isEmpty ? .sides : .step(.event)
    case "clock": return .step(.event)
    // A correct system keeps every acknowledged write, as it does in a clean restart.
    case "crash", "restart": return .step(.command("\\restart \(call.rest)"))
    case "skew", "drift": return .step(.command(RecordedOperation.clockFault))
    default: break
    }
    switch call.command.group {
    case .results, .scripts: return .console
    case .views, .catalog, .time: return .sides
    case .faults, .engine: return .step(.event)
    case .session, .data, .cluster: return .refused
    }
  }

  /// Moves through time by steps, because `\undo` would skip a statement that failed on only one
  /// side. Going back stops at the start of the comparison, where the settings were applied.
  private func lineForSides(_ call: MetaCall) throws(EngineError) -> String {
    let name = call.command.name
    guard ["undo", "redo", "rewind", "back"].contains(name) else {
      return "\\\(name)\(call.isLong ? "+" : "") \(call.rest)".trimmed
    }
    guard let count = call.rest.isEmpty ? 1 : Int(call.rest), count > 0 else {
      throw .usage("in a comparison, \\\(name) takes only a number of steps")
    }
    if name == "redo" { return "\\forward \(count)" }
    let counts = sides.map { side in
      side.workbench.timeline.pastSteps(countMax: count).steps.count {
        $0.number > side.firstUndoStep
      }
    }
    guard let possible = counts.min(), possible > 0 else {
      throw .usage("cannot go back: this is the start of the comparison")
    }
    return "\\back \(possible)"
  }

  /// Runs a command on one side.
  /// - Parameter load: the load that the command starts, if any.
  private func result(of line: String, load: LoadDefinition?, on side: Side) -> RecordedResult {
    func run() -> RecordedResult {
      RecordedResult { () throws(EngineError) in
        let call = try MetaCall(
          parsing: line, workbench: side.workbench, console: side.console, files: console.files)
        // The samples' loads differ between families, and the simple ones do not.
        if load != nil, isMixed {
          return .message(try LoadExperiment(side.workbench).start(call.rest))
        }
        let outcome = try call.run()
        return side.written.bytes.isEmpty
          ? outcome ?? .printed("", then: nil) : .printed(side.written.take(), then: outcome)
      }
    }
    // A load's clients copy the settings of the current session.
    return load == nil ? run() : side.withSessionSetup(for: line, run)
  }

  private func run(
    _ line: String, of call: MetaCall, as kind: RecordedOperation.Kind?,
    at location: ScriptLocation?
  )
    throws(EngineError)
  {
    prepareSides()
    let isLoad = call.command.name == "load"
    var load: LoadDefinition?
    if isLoad, kind != nil, call.rest != "off" { load = try LoadDefinition(parsing: call.rest) }
    let hasStatement = load?.title.isEmpty == false
    var flags = sides.map { _ in true }
    if hasStatement || call.command.name == "copy" { flags = try recipients() }
    let loadTimes = sides.map(\.workbench.loads.time)
    let undoSteps = sides.map(\.workbench.newestUndoStep)
    let results = zip(sides, flags).map { $1 ? result(of: line, load: load, on: $0) : nil }
    let failures = results.compactMap(\.self).map(\.failure)
    if let failure = failures[0], failures.allSatisfy({ $0 == failure }) { throw failure }
    let number = kind.map { _ in nextStepNumber }
    for (index, (side, result)) in zip(sides, results).enumerated() {
      let hasRun = result != nil && result?.failure == nil
      if kind != nil, !hasRun || isLoad, side.workbench.newestUndoStep == undoSteps[index] {
        side.addEmptyUndoStep(named: line)
      }
      side.syncAfterTimeTravel()
      guard let kind, let number else { continue }
      let sharesData =
        hasRun && load != nil && (hasStatement || !isMixed && side.workbench.samples.load() != nil)
      let recorded = isLoad && !hasRun ? "" : line
      side.record(hasRun ? kind : .event, recorded, step: number, sharesDataWithLoad: sharesData)
    }
    if kind != nil { alignLoads(since: loadTimes) }
    let viewModels = results.map { result -> (any ViewModel)? in
      if case .view(_, let viewModel)? = result?.makeOutcome?() { viewModel } else { nil }
    }
    if kind == nil, collected == nil, viewModels.allSatisfy({ $0 != nil }) {
      let showsLoad = viewModels.allSatisfy { $0 is LoadViewModel } && viewModel.hasLoad
      let views = Figure.columns(
        showsLoad ? viewModel.strips : viewModels.compactMap { $0?.figure() })
      return show(step(line, number: nil, results: results), body: views, at: location)
    }
    let shown = zip(results, viewModels).map { result, viewModel -> RecordedResult? in
      guard kind != nil, result?.failure == nil else { return result }
      // A fault is summarized by its view's conclusion, and in a file by its own line.
      if collected != nil { return nil }
      return viewModel.map { viewModel in
        RecordedResult { .message(viewModel.claim?.words ?? "done") }
      }
        ?? result
    }
    show(step(line, number: number, results: shown), at: location)
  }
}
