import EngineHost
import EngineAPI
import Rendering
import Workbench

extension MetaCommand {
  static let compareCommand = MetaCommand(
    name: "compare", group: .cluster,
    syntax: "[\"SETTING\" (vs \"SETTING\") … [FILE | last] | off | here vs there FILE]",
    laterLines: .block(endings: ["off"]) { words, console in
      console.comparison == nil && !words.isEmpty && console.mayHaveMeantSetting(words.last)
    },
    summary: "run the same statements under several settings, side by side",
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
    ]
  ) { (call) throws(EngineError) in try CompareCommand.run(call) }
}

/// Implements `\compare`.
private enum CompareCommand {
  private static let sideCountMax = 4

  static func run(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let (console, words) = (try call.requireConsole(), call.arguments)
    if words.isEmpty || words == ["off"] {
      guard let comparison = console.comparison else {
        throw .usage(
          "no comparison is open", hint: "\\compare \"SETTING\" vs \"SETTING\" starts one.")
      }
      comparison.prepareSides()
      defer { if !words.isEmpty, comparison.collected == nil { comparison.close() } }
      guard comparison.collected == nil else { return nil }
      if !words.isEmpty { remember(comparison, at: console) }
      return .view(
        name: "compare", comparison.viewModel(finalRead: words.isEmpty ? .copy : .original))
    }
    let path = words.count.isMultiple(of: 2) ? words.last : nil
    let list = path == nil ? words : words.dropLast()
    guard list.count >= 3, path != "vs",
      list.indices.allSatisfy({ $0.isMultiple(of: 2) != (list[$0] == "vs") })
    else { throw call.usageError() }
    let settings = list.filter { $0 != "vs" }
    guard console.comparison == nil else {
      throw .usage("a comparison is already open", hint: "\\compare off ends it.")
    }
    guard settings.count <= sideCountMax else {
      throw .usage("\\compare takes at most \(sideCountMax) settings")
    }
    if settings.sorted() == ["here", "there"] {
      guard let path else { throw call.usageError() }
      let comparison = try ServerComparison(playing: path, at: console)
      if !comparison.differences.isEmpty {
        console.script.noteVerdict(.violation)
        console.script.fileFailure.status = .statementFailed
      }
      return .view(name: "compare", comparison)
    }
    if let path {
      if !console.meansLast(path) {
        console.experiments.comparison = (try console.openScript(path).readAll(), path)
      }
      guard let last = console.experiments.comparison else {
        throw .usage("there is no last comparison", hint: "Leave out `last` to start one.")
      }
      let outcome = try play(last.script, named: last.path ?? "last", under: settings, at: console)
      offerVariation(startingWith: call.lineWithoutLastWord, at: console)
      if console.meansLast(path) { logRepetition(of: call, at: console) }
      return outcome
    }
    let comparison = try Comparison(settings, at: console)
    (console.comparison, comparison.line) = (comparison, "\\compare \(call.rest)")
    // This command is still running.
    console.sittingLog.experiment = (console.sittingLog.depth - 1, [])
    comparison.logPlayedTime()
    console.offerScreen()
    if ![.json, .jsonl].contains(console.printer.presentation.format) {
      console.printer.renderer.render(comparison.viewModel.header, to: console.printer.target)
    }
    return nil
  }

  private static func remember(_ comparison: Comparison, at console: Console) {
    guard let lines = console.sittingLog.experiment.take()?.lines, comparison.nextStepNumber > 1
    else { return }
    console.experiments.comparedLines = lines
    console.experiments.comparison = (Array(SittingScript.text(of: lines).utf8), nil)
    offerVariation(startingWith: comparison.line, at: console)
  }

  /// A recording may lack the last comparison, so it gets its steps again.
  private static func logRepetition(of call: MetaCall, at console: Console) {
    var first = SittingLine(
      .command, call.lineWithoutLastWord, in: console.addressedLabel,
      at: console.workbench.clock.passedMilliseconds)
    var last = SittingLine(.command, "\\compare off")
    (first.leavesSession, last.leavesSession) = (true, true)
    if let path = console.experiments.comparison?.path {
      (first.text, first.dependency) = (first.text + " '\(path)'", .file(path))
      return console.experiments.unloggedLines = [first]
    }
    console.experiments.unloggedLines = [first] + console.experiments.comparedLines + [last]
  }

  private static func offerVariation(startingWith line: String, at console: Console) {
    guard let last = console.experiments.comparison else { return }
    console.experiments.editableText =
      last.path != nil
      ? nil : "\(line)\n\(String(decoding: last.script, as: UTF8.self))\\compare off"
    console.experiments.hint = "\\compare A vs B"
  }

  private static func play(
    _ head: [UInt8], named path: String, under settings: [String], at console: Console
  ) throws(EngineError) -> Outcome {
    let workbench = console.workbench
    let (family, session) = (workbench.current.familyIndex, workbench.current.sessionName)
    let keepsGoing = console.script.keepsGoing
    // The file runs on copies, so its settings, and `\quit`, end with it.
    let saved = (
      console.script.variables, console.printer.redirection, console.printer.presentation,
      console.printer.showsTiming
    )
    defer {
      console.script.keepsGoing = keepsGoing
      if console.printer.redirection !== saved.1 { _ = console.endRedirection() }
      (
        console.script.variables, console.printer.redirection, console.printer.presentation,
        console.printer.showsTiming
      ) = saved
      console.isQuitting = false
      console.screen?.fitPresentation()
      workbench.current.switchTo(family: family, session: session)
    }
    if console.script.picksFamilyByExtension,
      let implied = ScriptFamily(workbench).index(for: path, head: { head[...] })
    {
      workbench.current.switchTo(family: implied)
    }
    let comparison = try Comparison(settings, at: console)
    comparison.collected = comparison.viewModel
    (console.comparison, console.script.keepsGoing) = (comparison, true)
    let status = console.play(MemoryInput(head), named: path)
    if status != .ok { console.script.fileFailure.status = status }
    var viewModel = comparison.collected ?? comparison.viewModel
    viewModel.verdicts = comparison.viewModel(finalRead: .original).verdicts
    comparison.close()
    console.offerScreen()
    return .view(name: "compare", viewModel)
  }
}
