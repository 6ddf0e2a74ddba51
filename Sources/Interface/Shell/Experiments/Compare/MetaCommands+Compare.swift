import EngineHost
import EngineAPI
import Rendering
import Workbench

extension MetaCommand {
  static let compareCommand = MetaCommand(
    name: "compare", group: .cluster,
    syntax: "[\"SETTING\" (vs \"SETTING\") … [FILE | last] | off | here vs there FILE]",
    laterLines: .block(endings: ["off"], holdsPrompt: false) { words, console in
      console.comparison == nil && !words.isEmpty
        && ScriptArgument(words.last, console.files).mayBeSetting(in: console.workbench)
    },
    summary: "run the same statements under several settings, side by side",
    useCase: "see the difference between two isolation levels, consistency levels or databases",
    details: [
      "Each setting is tested on a separate copy of your data, so your original data is not "
        + "changed. "
        + "Without FILE, every statement, fault and session switch applies to all copies "
        + "until you run `\\compare off`. `≠` marks results that differ. `\\compare` with "
        + "no argument shows each setting's verdict, lost writes, availability and latency. "
        + "`\\load` runs on every side. `last` runs the steps of the last comparison under "
        + "these settings, and `\\e` opens them in your editor.",
      "SETTING can be a topology in `\\topology` syntax, a statement, or `default`. In "
        + "sql, it can also be an isolation level or `synchronous_commit off`. In kv, it can "
        + "be `appendfsync always`. In cql, it can be an uppercase consistency level or "
        + "`leveled TABLE`. doc takes `w:1` or `w:majority`, and stream takes `acks=1` or "
        + "`acks=all`. Use semicolons to combine settings.",
      "A setting can begin with a family, as in `doc replicaset`. Faults and time then go to "
        + "every side, and a statement goes to the sides of its own family.",
      "For each setting, a checker searches for a serial order of the statements and "
        + "transactions. That order must respect their real-time order and produce the "
        + "recorded results. The checker ignores values that depend on the clock or on "
        + "randomness. Each violation is "
        + "shown with the operations that prove it (the witness). If the checker cannot "
        + "decide, it reports `not checked` and gives the reason.",
      "`here vs there` runs the script on the current family's built-in engine and on the "
        + "connected server, so the script can modify data in both. If the results differ, "
        + "the command shows the first "
        + "difference and fails.",
    ],
    examples: [
      .init("\\compare \"read committed\" vs serializable", "compares two isolation levels"),
      .init(
        "\\compare \"replicas async\" vs raft failover.sql", "shows which rows survive a failover"),
      .init("\\compare w:2 vs w:majority last", "repeats a comparison with other settings"),
      .init("\\compare \"doc w:majority\" vs \"cql ONE\"", "compares MongoDB with Cassandra"),
      .init("\\compare here vs there schema.sql", "compares the results with PostgreSQL's"),
    ],
    nearMiss: { call in
      guard call.words.count == 1 else { return nil }
      return CommandArguments.endings.contains(call.first)
        ? "Did you mean `\\compare off`?"
        : "Name a second setting, as in `\\compare \(call.first) vs SETTING`."
    }
  ) { arguments throws(EngineError) in
    try CompareCommand.action(arguments)
  }
}

/// A `\compare` that begins a comparison.
private struct CompareCommand {
  private static let sideCountMax = 4

  let settings: [String]
  /// The command without its file.
  let line: String
  let console: Console

  static func action(_ arguments: CommandArguments) throws(EngineError) -> Action {
    let words = arguments.words
    guard !words.isEmpty, words != ["off"] else {
      return Action(effect: .experiment, needs: .allEngines) { context throws(EngineError) in
        let console = try context.requireConsole()
        guard let comparison = console.comparison else {
          throw .usage(
            "no comparison is open", hint: "\\compare \"SETTING\" vs \"SETTING\" starts one.")
        }
        return comparison.verdict(ends: !words.isEmpty, at: console)
      }
    }
    let path = words.count.isMultiple(of: 2) ? words.last : nil
    let list = path == nil ? words : words.dropLast()
    let settings = list.filter { $0 != "vs" }
    let usesServer = settings.sorted() == ["here", "there"]
    guard list.count >= 3, path != "vs", path != nil || !usesServer,
      list.indices.allSatisfy({ $0.isMultiple(of: 2) != (list[$0] == "vs") })
    else { throw arguments.usageError() }
    guard settings.count <= sideCountMax else {
      throw .usage("\\compare takes at most \(sideCountMax) settings")
    }
    let line = path == nil ? arguments.line : arguments.lineWithoutLastWord
    let repeats = ScriptArgument(path, arguments.files).meansLast
    return Action(effect: .experiment, needs: .allEngines, inputs: path.map { [.file($0)] } ?? []) {
      context throws(EngineError) in
      let command = CompareCommand(
        settings: settings, line: line, console: try context.requireConsole())
      guard command.console.comparison == nil else {
        throw .usage("a comparison is already open", hint: "\\compare off ends it.")
      }
      guard let path else { return try command.open() }
      return try usesServer
        ? command.compareServer(on: path) : command.compare(repeats ? nil : path)
    }
  }

  private func open() throws(EngineError) -> Outcome? {
    let start = ColdStart(console)
    if start != nil, SideSetting.otherFamily(having: settings, in: console.workbench) != nil {
      // The explanation belongs on the screen.
      console.screen?.offer()
    }
    start?.prepare(settings: settings)
    let comparison: Comparison
    do { comparison = try Comparison(settings, line: line, at: console) } catch {
      var error = error
      if let owner = SideSetting.otherFamily(having: settings, in: console.workbench) {
        let name = console.workbench.families[owner].name
        error.hint = "These are settings of \(name). Type `\(name)` to switch to it first."
      }
      throw error
    }
    comparison.open(at: console)
    console.screen?.offer()
    if comparison.sides.allSatisfy(\.isCluster) {
      start?.offer(["\\load 50/s", "\\partition n1", "\\heal", "\\compare off"])
    }
    if ![.json, .jsonl].contains(console.printer.presentation.format) {
      console.printer.renderer.render(comparison.viewModel.header, to: console.printer.target)
    }
    return nil
  }

  private func compareServer(on path: String) throws(EngineError) -> Outcome {
    let comparison = try ServerComparison(playing: path, at: console)
    if !comparison.differences.isEmpty {
      console.script.noteVerdict(.violation)
      console.script.fileFailure.status = .statementFailed
    }
    return .view(name: "compare", comparison)
  }

  /// - Parameter path: nil for the steps of the last comparison.
  private func compare(_ path: String?) throws(EngineError) -> Outcome {
    let experiments = console.experiments
    if let path {
      experiments.compared = (try ScriptFile(path, at: console).open().readAll(), path)
    }
    guard let last = experiments.compared else {
      throw .usage("there is no last comparison", hint: "Leave out `last` to start one.")
    }
    let outcome = try play(last.script, named: last.path ?? "last")
    experiments.offerVariation(startingWith: line)
    if path == nil { logRepetition() }
    return outcome
  }

  /// A recording may lack the last comparison, so it gets its steps again.
  private func logRepetition() {
    var first = SittingLine(
      .command, line, in: console.addressedLabel, at: console.workbench.clock.passedMilliseconds)
    var last = SittingLine(.command, "\\compare off")
    (first.leavesSession, last.leavesSession) = (true, true)
    if let path = console.experiments.compared?.path {
      first.text += " '\(path)'"
      first.dependency = .file(path)
      return console.sittingLog.replacement = [first]
    }
    console.sittingLog.replacement = [first] + console.experiments.comparedLines + [last]
  }

  private func play(_ head: [UInt8], named path: String) throws(EngineError) -> Outcome {
    let (workbench, script, printer) = (console.workbench, console.script, console.printer)
    // The file runs on copies, so its settings, and `\quit`, end with it.
    defer {
      console.isQuitting = false
      console.screen?.fitPresentation()
    }
    let (origin, keepsGoing, variables) = (
      workbench.currentAddress, script.keepsGoing, script.variables
    )
    let (redirection, presentation, showsTiming) = (
      printer.redirection, printer.presentation, printer.showsTiming
    )
    defer {
      script.keepsGoing = keepsGoing
      script.variables = variables
      if printer.redirection !== redirection { _ = console.endRedirection() }
      printer.redirection = redirection
      printer.presentation = presentation
      printer.showsTiming = showsTiming
      workbench.current.switchTo(family: origin.family, session: origin.session)
    }
    if script.picksFamilyByExtension,
      let implied = ScriptFamily(workbench).index(for: path, head: { head[...] })
    {
      workbench.current.switchTo(family: implied)
    }
    let comparison = try Comparison(settings, line: line, at: console)
    comparison.collected = comparison.viewModel
    console.modes.push(comparison)
    script.keepsGoing = true
    let status = ScriptFile(path, at: console).play(MemoryInput(head))
    if status != .ok { script.fileFailure.status = status }
    var viewModel = comparison.collected ?? comparison.viewModel
    viewModel.verdicts = comparison.viewModel(finalRead: .original).verdicts
    comparison.close(at: console)
    console.screen?.offer()
    return .view(name: "compare", viewModel)
  }
}

extension LastExperiments {
  func offerVariation(startingWith line: String) {
    guard let last = compared else { return }
    editableText =
      last.path != nil
      ? nil : "\(line)\n\(String(decoding: last.script, as: UTF8.self))\\compare off"
    hint = "\\compare A vs B"
  }
}
