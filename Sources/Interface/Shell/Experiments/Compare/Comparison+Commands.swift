import Experiments
import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// The commands of a comparison. Each side runs the same action.
extension Comparison {
  func receive(_ command: ParsedCommand, at console: Console) throws(EngineError) -> Receipt {
    let action = command.action
    switch action.compared.destination ?? action.effect.destination {
    case .console: return .passed
    case .session(let name): select((address.family, name))
    case .sidesOfFile where collected == nil, .refused:
      throw .usage(
        "\\\(command.command.name) is not available during a comparison",
        hint: "\\compare off ends the comparison.")
    case .sides, .sidesOfFile:
      let (command, line) = try inLockstep(command)
      try run(command, shownAs: line, as: nil, at: console)
    case .step:
      let line = command.arguments.line
      var kind = RecordedOperation.Kind.event
      if case .data = action.effect, action.compared.load == nil { kind = .command(line) }
      try run(
        command, shownAs: line, as: action.compared.reference.map { .command($0) } ?? kind,
        at: console)
    }
    if case .session(let name) = action.compared.closes, name ?? address.session == address.session
    {
      select((address.family, Workbench.mainSession))
    }
    return .taken(.ok)
  }

  /// Moves through time by steps, because `\undo` would skip a statement that failed on only one
  /// side. Going back stops at the start of the comparison, where the settings were applied.
  private func inLockstep(_ command: ParsedCommand) throws(EngineError) -> (
    ParsedCommand, line: String
  ) {
    var (count, isForward) = (1, false)
    switch command.action.effect {
    case .time(.back(.steps(let steps))), .time(.back(.changes(let steps))): count = steps
    case .time(.back): break
    case .time(.forward(.changes(let steps))):
      count = steps
      isForward = true
    default: return (command, command.arguments.line)
    }
    guard command.arguments.words.allSatisfy({ Int($0) != nil }) else {
      throw .usage("in a comparison, \\\(command.command.name) takes only a number of steps")
    }
    if !isForward {
      let counts = sides.map { side in
        side.workbench.timeline.pastSteps(countMax: count).steps.count {
          $0.number > side.firstUndoStep
        }
      }
      count = counts.min() ?? 0
      guard count > 0 else { throw .usage("cannot go back: this is the start of the comparison") }
    }
    var move = command
    move.action = TimelineCommand.move(.steps(count), isForward: isForward)
    return (move, "\\\(isForward ? "forward" : "back") \(count)")
  }

  private func result(of command: ParsedCommand, on side: Side, files: any FileStore)
    -> RecordedResult
  {
    func run() -> RecordedResult {
      RecordedResult { () throws(EngineError) in
        // The samples' loads differ between families, and the simple ones do not.
        if isMixed, case .start(let load, let typed) = command.action.compared.load {
          return .message(try LoadExperiment(side.workbench).start(load, typed: typed))
        }
        // The statements that the command sends have no lines of their own.
        let log = side.console.sittingLog
        log.depth += 1
        defer { log.depth -= 1 }
        let outcome = try command.run(into: log, at: side.console, files: files)
        return side.written.bytes.isEmpty
          ? outcome ?? .printed("", then: nil) : .printed(side.written.take(), then: outcome)
      }
    }
    // A load's clients copy the settings of the current session.
    guard case .start = command.action.compared.load else { return run() }
    return side.withSessionSetup(for: command.arguments.line, run)
  }

  /// - Parameter kind: nil if it is not a step.
  private func run(
    _ command: ParsedCommand, shownAs line: String, as kind: RecordedOperation.Kind?,
    at console: Console
  )
    throws(EngineError)
  {
    prepareSides()
    let (compared, location) = (command.action.compared, command.location)
    let flags = compared.isInFamilyLanguage ? try recipients() : sides.map { _ in true }
    let loadTimes = sides.map(\.workbench.loads.time)
    let undoSteps = sides.map(\.workbench.newestUndoStep)
    var earlierVerdicts = sides.map { _ in [GuaranteeVerdict]() }
    if case .start? = compared.load { earlierVerdicts = sides.map(\.verdictsOfEndedLoads) }
    let results = zip(sides, flags).map {
      $1 ? result(of: command, on: $0, files: console.files) : nil
    }
    let failures = results.compactMap(\.self).map(\.failure)
    if let failure = failures[0], failures.allSatisfy({ $0 == failure }) { throw failure }
    let number = kind.map { _ in nextStepNumber }
    for (index, (side, result)) in zip(sides, results).enumerated() {
      let (hasRun, isLoad) = (result != nil && result?.failure == nil, compared.load != nil)
      if kind != nil, !hasRun || isLoad, side.workbench.newestUndoStep == undoSteps[index] {
        side.addEmptyUndoStep(named: line)
      }
      side.syncAfterTimeTravel()
      guard let kind, let number else { continue }
      var facts = hasRun ? CommandFacts(command.action) : nil
      if case .start(let load, _)? = compared.load {
        facts?.earlierVerdicts = earlierVerdicts[index]
        facts?.loadSharesData =
          !load.statement.isEmpty
          || load.name == nil && !isMixed && side.workbench.samples.load() != nil
      }
      side.record(hasRun ? kind : .event, line, step: number, as: facts)
    }
    if kind != nil { alignLoads(since: loadTimes) }
    let viewModels = results.map { result -> (any ViewModel)? in
      if case .view(_, let viewModel)? = result?.makeOutcome?() { viewModel } else { nil }
    }
    if kind == nil, collected == nil, viewModels.allSatisfy({ $0 != nil }) {
      let showsLoad = viewModels.allSatisfy { $0 is LoadViewModel } && viewModel.hasLoad
      let views = Figure.columns(
        showsLoad ? viewModel.strips : viewModels.compactMap { $0?.figure() })
      return show(
        step(line, number: nil, results: results), body: views, from: location, at: console)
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
    show(step(line, number: number, results: shown), from: location, at: console)
  }
}
