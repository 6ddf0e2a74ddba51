import Experiments
import EngineAPI
import EngineHost
import Rendering
import Simulation
import Workbench

/// Copies of the workbench under different settings, which all get the same input.
///
///     Console ─ statement ─► Comparison ─┬─► ComparedSide ─► HistoryCheck ─► verdict
///                                        └─► ComparedSide ─► HistoryCheck ─► verdict
///
/// Invariants:
/// 1. The user's own engines only split the input into statements. They run none of them.
/// 2. Every side has the same seed, and a virtual clock.
/// 3. Under a load, a step takes the same time on every side, to within a millisecond.
final class Comparison: RoutingMode, SittingReader {
  typealias Side = ComparedSide
  typealias Step = ComparisonViewModel.Step

  /// A statement that takes this long on some side shows its latency even without `\timing`.
  private static let noticeableLatency = 100 * Ticks.millisecond
  private static let frameCountMax = 200

  let name = "comparison"
  let endingCommand = "\\compare off"
  let collectsStatements = false
  let sides: [Side]
  /// The user's own.
  let workbench: Workbench
  let printer: ResultPrinter
  /// The family and session that were current before the comparison.
  private let origin: SessionAddress
  /// The session that lines without a prefix go to, while its family is the current one.
  private var chosen: SessionAddress
  var route: SessionAddress?
  /// The command that has opened it.
  private let line: String
  let depth: Int
  /// Its part of the sitting's log, for `last` and `\e`.
  private var lines: [SittingLine] = []
  /// While a file is compared, its steps are collected here instead of being shown.
  var collected: ComparisonViewModel?
  /// The clusters that the settings imply, as `FAMILY TOPOLOGY`.
  private let impliedClusters: [String]
  private let omitsLoad: Bool

  init(_ settings: [String], line: String, at console: Console) throws(EngineError) {
    let workbench = console.workbench
    _ = try workbench.engines.host(workbench.current.familyIndex)
    let settings = try SideSetting.all(settings, in: workbench)
    let sides = try Side.all(settings, of: console)
    self.sides = sides
    self.workbench = workbench
    self.line = line
    printer = console.printer
    // The opening command is still running.
    depth = console.sittingLog.depth - 1
    origin = workbench.currentAddress
    chosen = origin
    omitsLoad = workbench.loads.isRunning
    let implied = settings.filter(\.isTopologyImplied)
    impliedClusters = Set(
      implied.map { "\(workbench.familyNames[$0.family]) \($0.topology ?? "")" }
    ).sorted()
    if sides.contains(where: { $0.family == origin.family }) {
      // A side's own cluster may lack the prompt's node.
      let (client, family) = (ClientIdentity(parsing: origin.session), origin.family)
      let isServed = sides.allSatisfy {
        let nodes = $0.workbench.engines.nodeNames(of: family)
        return nodes.isEmpty || client.node.map { nodes.contains("n\($0 + 1)") } != false
      }
      select((family, isServed ? origin.session : client.owner))
    } else {
      select((sides[0].family, Workbench.mainSession))
    }
  }

  /// Whether the sides are of different families. Each then runs only its own.
  var isMixed: Bool { sides.contains { $0.family != sides[0].family } }

  /// For each side, whether it runs a line in the language of the addressed family.
  func recipients() throws(EngineError) -> [Bool] {
    let flags = sides.map { $0.family == address.family }
    guard flags.contains(true) else {
      let names = workbench.familyNames
      throw .usage(
        "no side of this comparison runs \(names[address.family])",
        hint: isMixed
          ? "Begin the line with a side's family, such as `\(names[sides[0].family])`."
          : "Its settings are \(names[sides[0].family])'s. Type \\compare off, and then "
            + "`\(names[address.family])`, before you compare again.")
    }
    return flags
  }

  var shownWorkbench: Workbench { sides[0].workbench }

  // Beginning and end.

  /// Begins to take the input of a prompt or a script.
  func open(at console: Console) {
    let log = console.sittingLog
    console.modes.push(self)
    log.add(self)
    // The sides play in lockstep, so the first one that can play speaks for all.
    for (index, side) in sides.enumerated() {
      side.console.player.didPlay = { [weak self] duration, _, continuesStep in
        guard let self,
          sides[..<index].allSatisfy({
            !$0.workbench.loads.isRunning && $0.workbench.clusters.time == nil
          })
        else { return }
        log.note(
          played: duration, in: workbench.label(of: address), step: nil,
          continuesStep: continuesStep)
      }
    }
  }

  func write(_ line: SittingLine) { lines.append(line) }

  /// `\compare` and `\compare off`. In a compared file, they do nothing.
  func verdict(ends: Bool, at console: Console) -> Outcome? {
    prepareSides()
    guard collected == nil else { return nil }
    defer { if ends { close(at: console) } }
    if ends, nextStepNumber > 1 {
      console.experiments.comparedLines = lines
      console.experiments.compared = (Array(SittingScript.text(of: lines).utf8), nil)
      console.experiments.offerVariation(startingWith: line)
    }
    return .view(name: "compare", viewModel(finalRead: ends ? .original : .copy))
  }

  /// Returns the console to the user's own data.
  func close(at console: Console) {
    workbench.current.switchTo(family: origin.family, session: origin.session)
    console.sittingLog.remove(self)
    console.modes.remove(self)
  }

  func leave(_ console: Console) { _ = console.runText(endingCommand) }

  // Sessions.

  var address: SessionAddress {
    let family = workbench.current.familyIndex
    return route ?? (family, chosen.family == family ? chosen.session : Workbench.mainSession)
  }

  func select(_ address: SessionAddress) {
    chosen = address
    route = nil
    workbench.current.switchTo(family: address.family)
    prepareSides()
  }

  func endLine() {
    guard route.take() != nil else { return }
    prepareSides()
  }

  func prepareSides() {
    for side in sides {
      side.select(family: isMixed ? side.family : address.family, session: address.session)
      side.syncAfterTimeTravel()
    }
  }

  /// `sql~compare/A(TX)> `, with the marks of the first side that has any.
  func prompt(at console: Console) -> String? {
    endLine()
    let sessions = sides.compactMap(\.workbench.currentSessionIfOpen)
    let mark = sessions.compactMap { $0.session.promptSupport?.promptMark }.first { !$0.isEmpty }
    let text =
      workbench.familyNames[address.family] + "~compare"
      + HostedSession.suffix(of: address.session) + (mark ?? "")
      + (sessions.contains(where: \.isWaiting) ? "…" : "")
    return TerminalText.escaped(text, keepsColors: false) + "> "
  }

  /// Ctrl-C: cancels the current session's blocked statement on each side.
  func interrupt(at console: Console) -> Receipt {
    console.sittingLog.appendPlayedTime()
    var hasCanceled = false
    for side in sides {
      guard let session = side.workbench.currentSessionIfOpen, session.isWaiting else { continue }
      side.workbench.engines.cancelWait(of: session)
      side.receive(.failure(.interrupted()), in: session, step: side.history.stepCount)
      _ = side.workbench.takeEvents()
      hasCanceled = true
    }
    guard hasCanceled else { return .passed }
    console.sittingLog.append(
      SittingLine(.directive, Directive.cancel(session: console.addressedLabel).text))
    return .taken(.ok)
  }

  // Statements.

  /// Runs a statement on every side. An error there is a result, and does not stop a script.
  func receive(_ statement: Span<UInt8>, _ origin: StatementOrigin, at console: Console) -> Receipt
  {
    console.script.variables.status = StatementStatus()
    do throws(EngineError) {
      if let dialect = console.psqlDialect(of: origin.session),
        StatementFiles(console.files, workbench).copy(in: statement, of: dialect, origin.session)?
          .direction == .intoFile
      {
        throw .severalResults()
      }
      try run(statement.statementText, origin, at: console)
      return .taken(.ok)
    } catch { return .taken(console.report(error, in: "", at: origin.location)) }
  }

  func refusal(ofSending name: String) -> EngineError { .severalResults() }

  private func run(_ statement: String, _ origin: StatementOrigin, at console: Console)
    throws(EngineError)
  {
    prepareSides()
    let (number, flags) = (nextStepNumber, try recipients())
    let loadTimes = sides.map(\.workbench.loads.time)
    var processorTimes = sides.map { _ in 0 }
    let results = sides.enumerated().map { index, side -> RecordedResult? in
      guard flags[index] else {
        side.skip(statement, step: number)
        return nil
      }
      let start = console.stopwatch.monotonicNanoseconds
      defer { processorTimes[index] = Int(console.stopwatch.monotonicNanoseconds - start) }
      return side.run(side.substituting(statement), step: number)
    }
    alignLoads(since: loadTimes)
    let line = statement.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    var step = step(line, number: number, results: results)
    step.client = String(HostedSession.suffix(of: address.session).dropFirst())
    let values = results.compactMap { $0?.value }
    step.isDifferent = step.isDifferent || values.contains { !values[0].matches($0) }
    step.latencies = sides.map(\.history.lastLatency)
    step.timings = sides.indices.map {
      flags[$0] ? timing(step.latencies[$0], among: step.latencies, processorTimes[$0]) : ""
    }
    show(step, from: origin.location, at: console)
    if workbench.interrupt.isSet { throw .interrupted() }
    if let prefix = origin.variablePrefix {
      try setVariables(from: results, prefix: prefix, in: console.script)
    }
  }

  /// A value on which all sides agree is an ordinary variable. Otherwise, each side has its own.
  private func setVariables(
    from results: [RecordedResult?], prefix: String, in script: ScriptContext
  ) throws(EngineError) {
    var values = sides.map { _ in [String: VariableValue?]() }
    let own = results.enumerated().compactMap { side, result in result.map { (side, $0) } }
    let found = own.map { side, result in
      Result { () throws(EngineError) in
        let family = try sides[side].workbench.currentSession().host.family
        return try Sending.variables(in: result, prefix: prefix, of: family)
      }
    }
    for case ((let side, _), .success(let pairs)) in zip(own, found) {
      values[side] = Dictionary(pairs) { $1 }
    }
    // An error is a side's result, and has been shown.
    if values.allSatisfy(\.isEmpty), own[0].1.failure == nil { _ = try found[0].get() }
    for name in Set(values.flatMap(\.keys)) {
      let all = own.map { values[$0.0][name] ?? nil }
      script.variables.set(name, to: Set(all).count == 1 ? all[0] : nil)
      for (side, _) in own { sides[side].variables.set(name, to: values[side][name] ?? nil) }
    }
  }

  /// Runs each side's load for as long as the step took on the slowest side.
  func alignLoads(since starts: [Tick?]) {
    let durations = zip(sides, starts).map { side, start -> Tick? in
      guard let start, let now = side.workbench.loads.time, now >= start else { return nil }
      return now - start
    }
    let longest = durations.compactMap(\.self).max() ?? 0
    for case (let side, let duration?) in zip(sides, durations) {
      side.runLoad(for: longest - duration)
    }
  }

  /// The line under a side's result; empty if there is nothing to report.
  private func timing(_ latency: Tick?, among all: [Tick?], _ processorTime: Tick) -> FigureText {
    var parts: [FigureText] = []
    let showsTiming = printer.showsTiming
    if let latency, showsTiming || all.contains(where: { $0 ?? 0 >= Self.noticeableLatency }) {
      parts.append(
        FigureText(
          "took \(Ticks.text(latency))", latency >= Self.noticeableLatency ? .warning : .dim))
    }
    if showsTiming { parts.append(FigureText("processor \(Ticks.text(processorTime))", .dim)) }
    return FigureText(joining: parts, separator: ", ")
  }

  var nextStepNumber: Int { (sides.map(\.history.stepCount).max() ?? 0) + 1 }

  /// - Parameter results: nil for a side that has nothing to show.
  func step(_ line: String, number: Int?, results: [RecordedResult?]) -> Step {
    let presentation = printer.presentation
    let results = results.map { result in
      guard let error = result?.thrownError, workbench.passwords.isIn(line) else {
        return result
      }
      return RecordedResult { () throws(EngineError) in throw error.hidingStatement }
    }
    func lines(as format: OutputFormat) -> [[String]] {
      zip(sides, results).map { side, result in
        result.map { side.lines(of: $0, as: format, usesASCII: presentation.usesASCII) } ?? []
      }
    }
    // A rule and a mark take three columns each, and a panel takes one.
    let width = (presentation.figureWidth + (collected == nil ? 3 : 2)) / sides.count - 6
    var own = lines(
      as: [.box, .vertical].contains(presentation.format) ? presentation.format : .aligned)
    // A table that is too wide is shown with one field per line.
    let isTooWide = zip(results, own).contains { result, lines in
      guard case .rows(let rows)? = result?.makeOutcome?() else { return false }
      return lines.dropFirst(rows.notices.count).contains { TextWidth.columns(of: $0) > width }
    }
    if isTooWide { own = lines(as: .vertical) }
    let events = sides.map {
      $0.takeEvents(step: number ?? $0.history.stepCount, usesASCII: presentation.usesASCII)
    }
    return Step(
      number: number, line: workbench.passwords.hiding(line),
      results: zip(own, events).map { $0 + $1 },
      failures: results.map { $0?.failure != nil },
      isDifferent: events.contains { $0 != events[0] },
      plainResults: zip(sides, results).map { side, result in
        guard let result, result.failure != nil || !line.hasPrefix("\\") else { return "" }
        return side.plainText(of: result)
      })
  }

  // Display.

  var viewModel: ComparisonViewModel { viewModel(finalRead: nil) }

  /// - Parameter finalRead: `original` only if the comparison ends.
  func viewModel(finalRead: FinalRead.Target?) -> ComparisonViewModel {
    ComparisonViewModel(
      settings: sides.map(\.setting), verdicts: sides.map { $0.verdict(finalRead: finalRead) },
      settingNotices: sides.flatMap(\.settingNotices), differingStep: differingStep,
      impliedClusters: impliedClusters, omitsLoad: omitsLoad,
      hasCluster: sides.contains(where: \.isCluster),
      width: printer.presentation.figureWidth)
  }

  private var differingStep: Int? {
    guard !isMixed else { return nil }
    let results = sides.map { side in
      let statements = side.history.operations.filter { $0.kind == .statement && $0.step > 0 }
      return Dictionary(statements.map { ($0.step, $0.completion?.value ?? .any) }) { $1 }
    }
    return results[0].filter { step, value in
      results.contains { $0[step].map(value.matches) == false }
    }.keys.max()
  }

  /// - Parameter body: replaces the step's results.
  func show(_ step: Step, body: Figure? = nil, from location: ScriptLocation?, at console: Console)
  {
    let known = sides.map(\.shownAnomalies)
    var viewModel = viewModel
    viewModel.steps = [step]
    for (side, verdict) in zip(sides, viewModel.verdicts) {
      side.shownAnomalies = verdict.anomalies.map { found in
        (found.name, verdict.violations.first { $0.name == found.name }?.step)
      }
    }
    if collected != nil { return collect(viewModel, keepsFrame: console.screen != nil) }
    if [.json, .jsonl].contains(printer.presentation.format) {
      try? printer.renderer.render(
        .view(name: "compare", viewModel), to: printer.target)
      return
    }
    // A script does not echo its statements.
    let heading = location == nil || console.hooks.echo != nil ? [] : [step.heading]
    var parts: [Figure] = []
    let names = Conclusion.names(of: viewModel.settings)
    for (index, verdict) in viewModel.verdicts.enumerated() {
      let new = sides[index].shownAnomalies.filter { own in !known[index].contains { $0 == own } }
        .map(\.name)
      guard !new.isEmpty else { continue }
      let hasWitness = verdict.violations.contains { new.contains($0.name) }
      let hint =
        console.screen?.isOpen != true && hasWitness ? " (\\compare shows the witness)" : ""
      let name = FigureText("✗ \(new.inProse) under \(names[index])", .bad)
      parts.append(.notes([FigureNote("", "\(name)\(hint, .dim)")]))
    }
    let (settings, width) = (viewModel.settings, printer.presentation.figureWidth)
    let screen = console.screen
    let mergesEvents =
      screen?.isOpen == true && screen?.narration == nil && !step.failures.contains(true)
      && screen?.transcript.runsClusterCommand == true
    let body = body ?? (mergesEvents ? step.mergedEvents : nil)
    write(at: console) { [parts] columns in
      .stack(
        heading + [
          body ?? (columns < width ? step.figure(columns: columns, settings) : step.columns)
        ] + parts)
    }
  }

  private func collect(_ viewModel: ComparisonViewModel, keepsFrame: Bool) {
    collected?.steps += viewModel.steps
    guard keepsFrame, collected?.frames.count ?? 0 < Self.frameCountMax,
      let line = viewModel.steps.first?.line
    else { return }
    let figure = viewModel.figure(with: viewModel.hasLoad ? viewModel.strips : sides.map(\.state))
    collected?.frames.append(Playback.Frame(line, figure, isFault: line.hasPrefix("\\")))
  }
}

extension Console {
  var comparison: Comparison? { modes.runner as? Comparison }
}
