import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Copies of the workbench under different settings, which all get the same input.
///
///     Console ─ statement ─► Comparison ─┬─► ComparedSide ─► HistoryCheck ─► verdict
///                                        └─► ComparedSide ─► HistoryCheck ─► verdict
///
/// Invariants:
/// 1. The user's own engines only split the input into statements. They run none of them.
/// 2. Every side has the same seed, and a virtual clock.
final class Comparison {
  typealias Side = ComparedSide
  typealias Step = ComparisonViewModel.Step

  private static let frameCountMax = 200

  let sides: [Side]
  unowned let console: Console
  /// The family and session that were current before the comparison.
  private let origin: (family: Int, session: String)
  /// The session that lines without a prefix go to, while its family is the current one.
  private var chosen: (family: Int, session: String)
  /// The session that the prefix of the current line names.
  var route: (family: Int, session: String)?
  /// While a file is compared, its steps are collected here instead of being shown.
  var collected: ComparisonViewModel?
  private var cachedPanel: (revisions: [Int], figure: Figure)?

  init(_ settings: [String], at console: Console) throws(EngineError) {
    let workbench = console.workbench
    _ = try workbench.host(workbench.currentFamilyIndex)
    var sides: [Side] = []
    for setting in settings {
      do throws(EngineError) { sides.append(try Side(setting, of: console)) } catch {
        let names = workbench.currentFamily?.shellSupport.namedSettings.keys.sorted() ?? []
        throw .usage(
          "cannot apply the setting '\(setting)': \(error.message)",
          hint: error.hint
            ?? "A setting is a topology, a statement, or one of: "
            + (["default"] + names).joined(separator: ", ") + ".")
      }
    }
    (self.sides, self.console) = (sides, console)
    origin = (workbench.currentFamilyIndex, workbench.currentSessionName)
    chosen = origin
    switchTo(family: origin.family, session: origin.session)
  }

  /// Returns the console to the user's own data.
  func close() {
    console.workbench.switchTo(family: origin.family, session: origin.session)
    console.comparison = nil
  }

  // Sessions.

  var address: (family: Int, session: String) {
    let family = console.workbench.currentFamilyIndex
    return route ?? (family, chosen.family == family ? chosen.session : Workbench.mainSession)
  }

  func switchTo(family: Int, session: String) {
    (chosen, route) = ((family, session), nil)
    console.workbench.switchTo(family: family)
    prepareSides()
  }

  /// Ends the effect of a line's prefix.
  func endLine() {
    guard route.take() != nil else { return }
    prepareSides()
  }

  func prepareSides() {
    for side in sides {
      side.select(family: address.family, session: address.session)
      side.syncAfterTimeTravel()
    }
  }

  /// `sql~compare/A(TX)> `, with the marks of the first side that has any.
  var prompt: String {
    endLine()
    let sessions = sides.compactMap(\.workbench.currentSessionIfOpen)
    let mark = sessions.compactMap { $0.session.promptSupport?.promptMark }.first { !$0.isEmpty }
    let text =
      console.workbench.familyNames[address.family] + "~compare"
      + HostedSession.suffix(of: address.session) + (mark ?? "")
      + (sessions.contains(where: \.isWaiting) ? "…" : "")
    return TerminalText.escaped(text, keepsColors: false) + "> "
  }

  /// Ctrl-C: cancels the current session's blocked statement on each side.
  func cancelWaits() {
    for side in sides {
      guard let session = side.workbench.currentSessionIfOpen, session.isWaiting else { continue }
      side.workbench.cancelWait(of: session)
      let result = RecordedResult { () throws(EngineError) in throw .interrupted() }
      side.complete(result, in: session, step: side.history.stepCount)
      _ = side.workbench.takeEvents()
    }
  }

  // Statements.

  /// Runs a statement on every side. An error there is a result, and does not stop a script.
  func run(_ statement: String, at location: ScriptLocation?) -> ExitStatus? {
    prepareSides()
    let number = nextStepNumber
    let results = sides.map { $0.run(statement, step: number) }
    let line = statement.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    var step = step(line, number: number, results: results)
    step.client = String(HostedSession.suffix(of: address.session).dropFirst())
    step.isDifferent = step.isDifferent || results.contains { !results[0].value.matches($0.value) }
    show(step, at: location)
    guard console.workbench.interrupt.isSet else { return nil }
    return console.report(.interrupted(), in: "", at: location)
  }

  var nextStepNumber: Int { (sides.map(\.history.stepCount).max() ?? 0) + 1 }

  /// - Parameter results: nil for a side that has nothing to show.
  func step(_ line: String, number: Int?, results: [RecordedResult?]) -> Step {
    let presentation = console.printer.presentation
    let results = results.map { result in
      guard let error = result?.failure, console.workbench.hasPassword(in: line) else {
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
      number: number, line: console.workbench.hidingPassword(line),
      results: zip(own, events).map { $0 + $1 },
      failures: results.map { $0?.failure != nil },
      isDifferent: events.contains { $0 != events[0] },
      plainResults: zip(sides, results).map { side, result in
        guard let result, result.failure != nil || !line.hasPrefix("\\") else { return "" }
        return side.plainText(of: result)
      })
  }

  // Display.

  var viewModel: ComparisonViewModel {
    ComparisonViewModel(settings: sides.map(\.setting), verdicts: sides.map(\.verdict))
  }

  /// The verdicts and witnesses. They are computed again only after a history has changed.
  var verdictPanel: Figure {
    for side in sides { side.syncAfterTimeTravel() }
    let revisions = sides.map(\.history.revision)
    if let cachedPanel, cachedPanel.revisions == revisions { return cachedPanel.figure }
    let figure = viewModel.figure()
    cachedPanel = (revisions, figure)
    return figure
  }

  /// - Parameter body: replaces the step's results.
  func show(_ step: Step, body: Figure? = nil, at location: ScriptLocation?) {
    let known = sides.map(\.shownAnomaly)
    var viewModel = viewModel
    viewModel.steps = [step]
    for (side, verdict) in zip(sides, viewModel.verdicts) {
      side.shownAnomaly = verdict.violation?.name
    }
    if collected != nil { return collect(viewModel) }
    if [.json, .jsonl].contains(console.printer.presentation.format) {
      try? console.printer.renderer.render(
        .view(name: "compare", viewModel), to: console.printer.target)
      return
    }
    // A script does not echo its statements.
    var parts =
      (location == nil || console.echo != nil ? [] : [step.heading]) + [body ?? step.columns]
    for (index, verdict) in viewModel.verdicts.enumerated() where known[index] == nil {
      guard let violation = verdict.violation else { continue }
      let hint = console.screen?.isOpen == true ? "" : " (\\compare shows the witness)"
      let name = FigureText("✗ \(violation.name) under \(sides[index].setting)", .bad)
      parts.append(.notes([FigureNote("", "\(name)\(hint, .dim)")]))
    }
    console.printer.renderer.render(.stack(parts), to: console.printer.target)
  }

  private func collect(_ viewModel: ComparisonViewModel) {
    collected?.steps += viewModel.steps
    guard console.screen != nil, collected?.frames.count ?? 0 < Self.frameCountMax,
      let line = viewModel.steps.first?.line
    else { return }
    let figure = viewModel.figure(with: sides.map(\.state))
    collected?.frames.append(Playback.Frame(line, figure, isFault: line.hasPrefix("\\")))
  }
}
