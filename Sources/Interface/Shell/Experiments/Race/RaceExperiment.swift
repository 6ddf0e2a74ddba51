import EngineAPI
import Experiments
import Rendering
import EngineHost
import Workbench

/// Runs a race whose statements are complete, under each of its settings.
struct RaceExperiment {
  let draft: RaceDraft
  let console: Console

  private var workbench: Workbench { console.workbench }

  /// Keeps a race for `last`, `\e` and the log, even if its settings turn out to be wrong.
  private func remember() throws(EngineError) {
    guard !draft.script.isEmpty else { return }
    console.experiments.race = draft
    console.experiments.editableText = nil
    guard !draft.isFromFile else { return }
    let time = console.comparison == nil ? workbench.clock.passedMilliseconds : nil
    var lines = [SittingLine(.command, draft.line, in: console.addressedLabel, at: time)]
    for statement in draft.script.setup + draft.script.racing + draft.script.checks {
      let reader = try workbench.hostedSession(
        family: statement.family, session: Workbench.mainSession)
      let label =
        workbench.label(of: (statement.family, statement.session))
      let command = statement.variablePrefix.map { "\\gset \($0)".trimmed }
      var text = statement.text
      // After a semicolon, `\gset` would be a line of its own.
      if command != nil, text.hasSuffix(";"), console.psqlDialect(of: reader) != nil {
        text.removeLast()
      }
      lines.append(SittingLine(statement: text, in: label, sentBy: command, reader.session))
    }
    lines.append(SittingLine(.command, "\\race end"))
    // A race takes no `\warn`, and has no meaning without one of its statements.
    guard !lines.contains(where: { $0.kind == .secret }) else {
      return console.sittingLog.replacement = [SittingLine(.secret, "")]
    }
    console.sittingLog.replacement = lines
    lines[0].session = ""
    console.experiments.editableText = SittingScript.text(of: lines).trimmed
  }

  /// The settings are applied only once the statements are known. If `\race` failed earlier, the
  /// rest of a pasted race would run on the user's own data.
  private func sides(under settings: [String], for race: RaceScript) throws(EngineError)
    -> [ComparedSide]
  {
    if let comparison = console.comparison { return comparison.sides }
    // The settings are those of a family that races.
    let (family, session) = (workbench.current.familyIndex, workbench.current.sessionName)
    defer { workbench.current.switchTo(family: family, session: session) }
    if let first = race.racing.first, !race.racing.contains(where: { $0.family == family }) {
      workbench.current.switchTo(family: first.family)
    }
    return try ComparedSide.all(try SideSetting.all(settings, in: workbench), of: console)
  }

  func run() throws(EngineError) -> Outcome {
    let (whole, earlierPin) = (draft.script, workbench.clock.pin())
    defer { workbench.clock.unpin(to: earlierPin) }
    try remember()
    guard draft.isAtServer else { return try explore(at: nil) }
    guard console.comparison == nil else {
      throw .usage("end the comparison before a race on a server")
    }
    let server = try RaceServer(for: whole, in: workbench)
    let result = Result { () throws(EngineError) in try explore(at: server) }
    try server.close()
    return try result.get()
  }

  private func explore(at server: RaceServer?) throws(EngineError) -> Outcome {
    let whole = draft.script
    var viewModel = RaceViewModel(sides: [])
    let sides = try sides(under: draft.settings, for: whole)
    let isMixed = sides.contains { $0.family != sides[0].family }
    for side in sides {
      let own = whole.keeping(family: side.family)
      guard side.setting == "default" || !own.racing.isEmpty || whole.racing.isEmpty else {
        throw .usage(
          "the setting '\(side.setting)' is for \(workbench.familyNames[side.family]), which the "
            + "race does not use")
      }
      var exploration = try RaceExploration(
        isMixed ? own : whole, on: side, variables: console.script.variables, server: server)
      viewModel.sides.append(try exploration.run())
    }
    if viewModel.hasAnomaly || viewModel.sides.contains(where: { $0.judgment.evidence == nil }) {
      console.script.noteVerdict(viewModel.hasAnomaly ? .violation : .untested)
    }
    // No isolation level prevents a deadlock.
    let suggestsLevel =
      viewModel.sides.flatMap(\.anomalies).contains { $0.name != Anomaly.deadlock }
      && !draft.settings.contains("serializable")
      && workbench.families[sides[0].family].shellSupport.namedSettings["serializable"] != nil
    if console.comparison == nil {
      console.experiments.hint =
        "\\race \(server == nil ? "" : "there ")\(suggestsLevel ? "serializable" : "SETTING")"
    }
    return .view(name: "race", viewModel)
  }
}
