import EngineAPI
import Rendering
import EngineHost
import Workbench

extension MetaCommand {
  static let raceCommand = MetaCommand(
    name: "race", group: .scripts,
    syntax: "[there] [\"SETTING\" [vs \"SETTING\"] …] [FILE | last] | end | off",
    laterLines: .block(endings: ["end", "off"]) { words, console in
      console.mayHaveMeantSetting(words.last)
    },
    summary: "try every order of concurrent transactions, and show the anomalies",
    details: [
      "Type the statements of two to four sessions, each with a prefix such as `sql/A`, or put "
        + "them in FILE. `\\race end` runs up to 1,000 orders on copies of your data, those with "
        + "the fewest switches between sessions first. `\\race off` discards the statements.",
      "An order has an anomaly if running the sessions one after another cannot give its results "
        + "and its final data. The smallest such order is shown with a column for each session, "
        + "and a script exits with status 4. If the orders of whole statements have no "
        + "anomaly, it also switches inside sql and doc statements. A race in which nothing "
        + "overlapped gets a `?` and status 1, unless its statements are atomic in the real "
        + "system.",
      "End a statement with `\\gset` to store its result in variables of its own session. The main "
        + "session's statements run before the race if they come first, and otherwise after it.",
      "SETTING is one of `\\compare`'s. During a comparison, the race runs on every side. "
        + "`last` runs the last race again under other settings, and `\\e` edits it.",
      "`\\race there` runs each order on the PostgreSQL server of \\connect, in a scratch "
        + "database that it fills with the built-in engine's data and drops afterward.",
    ],
    examples: [
      .init("\\race \"repeatable read\"", "collects statements until \\race end"),
      .init("\\race serializable last", "runs the same statements at another level"),
      .init("\\race \"read committed\" vs serializable both.sql", "tests a file at two levels"),
      .init("\\race there last", "confirms the last race on a real server"),
    ]
  ) { (call) throws(EngineError) in try call.requireConsole().race(call) }
}

/// A race whose statements are being typed.
struct RaceDraft {
  var settings: [String]
  /// The command that begins it.
  var line = ""
  var script = RaceScript()
  /// The session that a line with only a prefix has selected, and that of this line's prefix.
  var selected: (family: Int, session: String)?
  var route: (family: Int, session: String)?
  var isFromFile = false
  var isAtServer = false
}

extension Console {
  /// - Throws: if a race is being collected, which takes only statements.
  func expectNoRace(for word: String) throws(EngineError) {
    guard let draft = script.race else { return }
    let command = MetaCommand.named(String(word.dropFirst()))
    guard draft.isFromFile || command?.name != "race" && command?.runsInsideBlocks != true else {
      return
    }
    throw .usage(
      "\(word) is not available in a race",
      hint:
        "A race takes statements, which may end with \\gset. "
        + "At the prompt, \\race end runs them, and \\race off discards them."
    )
  }

  /// The session to which the race's next statement goes.
  var raceAddress: (family: Int, session: String) {
    let (draft, own) = (script.race, currentAddress)
    return draft?.route ?? draft?.selected
      ?? (draft?.isFromFile == true ? (own.family, Workbench.mainSession) : own)
  }

  /// Adds a statement to the race, or with an empty one a `\gset` to the last.
  func collect(
    _ statement: Span<UInt8>, settingVariables prefix: String? = nil, at location: ScriptLocation?
  ) -> ExitStatus? {
    let (family, session) = raceAddress
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }.trimmed
    do throws(EngineError) {
      if script.race?.isAtServer != true {
        do throws(EngineError) { try workbench.servers.expectLocalEngine(family) } catch {
          throw error.suggestingThere("\\race there")
        }
      }
      guard !text.isEmpty else {
        try script.race?.script.setVariables(prefix: prefix ?? "")
        return nil
      }
      if script.runDepth <= 1, script.race?.isFromFile == false {
        let label = workbench.familyNames[family] + HostedSession.suffix(of: session)
        echo?("\(label) \(text)" + (prefix.map { " \\gset \($0)" } ?? ""), nil)
      }
      try script.race?.script.append(
        .init(family: family, session: session, text: text, variablePrefix: prefix))
      return nil
    } catch { return report(error, in: "", at: location) }
  }

  /// Fails if the input has ended inside a race, which has then tested nothing.
  public func expectNoOpenRace() -> ExitStatus {
    guard script.race.take() != nil else { return .ok }
    return report(.usage("the input ends without the \\race end of a \\race"), in: "", at: nil)
  }

  private var currentAddress: (family: Int, session: String) {
    comparison?.address ?? (workbench.current.familyIndex, workbench.current.sessionName)
  }

  fileprivate func race(_ call: MetaCall) throws(EngineError) -> Outcome? {
    var words = call.arguments
    if words == ["end"] || words == ["off"] {
      guard let draft = script.race.take() else {
        throw .usage("no race is being typed", hint: "\\race starts one.")
      }
      return words == ["end"] ? try run(draft) : nil
    }
    guard script.race == nil else {
      throw .usage(
        "a race is already being typed", hint: "\\race end runs it, and \\race off discards it.")
    }
    let isAtServer = words.first == "there"
    if isAtServer { words.removeFirst() }
    let (path, repeats) = (racePath(in: words), meansLast(words.last))
    if path != nil || repeats { words.removeLast() }
    guard path != "vs", words.count < 8, words.last != "vs",
      words.indices.allSatisfy({ $0.isMultiple(of: 2) != (words[$0] == "vs") })
    else { throw call.usageError() }
    guard comparison == nil || words.isEmpty else {
      throw .usage("during a comparison, \\race uses its settings", hint: "Leave out the setting.")
    }
    let settings = words.isEmpty ? ["default"] : words.filter { $0 != "vs" }
    if let path, !namesScript(path), files.realPath(path) == nil {
      throw .usage(
        "there is no file '\(path)'", hint: "A setting of several words needs double quotes.")
    }
    if let path { return try race(file: path, under: settings, isAtServer: isAtServer) }
    if repeats {
      guard var draft = experiments.race else {
        throw .usage("there is no last race", hint: "\\race starts one.")
      }
      if !words.isEmpty || comparison != nil || draft.isFromFile {
        (draft.settings, draft.line) = (settings, call.lineWithoutLastWord)
      }
      (draft.isFromFile, draft.isAtServer) = (false, isAtServer)
      return try run(draft)
    }
    script.race = RaceDraft(settings: settings, line: "\\race \(call.rest)".trimmed)
    script.race?.isAtServer = isAtServer
    let isBlock = isOwnPrompt && script.typedEntry?.contains("\n") != false
    guard printer.presentation.hasPrompt, script.runDepth == 0, !isBlock else { return nil }
    let family = workbench.familyNames[currentAddress.family]
    return .message(
      "Type statements for \(family)/A and \(family)/B, and then \\race end. `quit` discards them.")
  }

  /// Whether an experiment's last argument is evidently a FILE, or `last`.
  func namesScript(_ word: String?) -> Bool {
    guard let word else { return false }
    return Self.looksLikeScript(word) || files.hasContent(word)
  }

  /// Whether the last argument of an experiment that failed could be a setting. A file can have a
  /// setting's name by chance, which is too little to trust a real server's data to.
  func mayHaveMeantSetting(_ word: String?) -> Bool {
    guard let word else { return true }
    return workbench.servers.connected.isEmpty ? !namesScript(word) : !Self.looksLikeScript(word)
  }

  private static func looksLikeScript(_ word: String) -> Bool {
    word == "last" || word.wholeMatch(of: /[^ =]*\.[A-Za-z]+/) != nil
  }

  /// The FILE among the arguments of `\race`.
  func racePath(in words: [String]) -> String? {
    let words = Array(words.dropFirst(words.first == "there" ? 1 : 0))
    guard let last = words.last, !meansLast(last), words != ["end"], words != ["off"] else {
      return nil
    }
    return words.count == 1 && namesScript(last) || words.count.isMultiple(of: 2) ? last : nil
  }

  /// Keeps a race for `last`, `\e` and the log, even if its settings turn out to be wrong.
  private func remember(_ draft: RaceDraft) throws(EngineError) {
    guard !draft.script.isEmpty else { return }
    (experiments.race, experiments.editableText) = (draft, nil)
    guard !draft.isFromFile else { return }
    let time = comparison == nil ? workbench.clock.passedMilliseconds : nil
    var lines = [SittingLine(.command, draft.line, in: addressedLabel, at: time)]
    for statement in draft.script.setup + draft.script.racing + draft.script.checks {
      let reader = try workbench.hostedSession(
        family: statement.family, session: Workbench.mainSession)
      let label =
        workbench.familyNames[statement.family] + HostedSession.suffix(of: statement.session)
      let command = statement.variablePrefix.map { "\\gset \($0)".trimmed }
      var text = statement.text
      // After a semicolon, `\gset` would be a line of its own.
      if command != nil, text.hasSuffix(";"), psqlDialect(of: reader) != nil { text.removeLast() }
      lines.append(line(of: text, in: label, sentBy: command, reader.session))
    }
    lines.append(SittingLine(.command, "\\race end"))
    // A race takes no `\warn`, and has no meaning without one of its statements.
    guard !lines.contains(where: { $0.kind == .secret }) else {
      return experiments.unloggedLines = [SittingLine(.secret, "")]
    }
    experiments.unloggedLines = lines
    lines[0].session = ""
    experiments.editableText = SittingScript.text(of: lines).trimmed
  }

  private func race(file path: String, under settings: [String], isAtServer: Bool)
    throws(EngineError) -> Outcome?
  {
    let source = try openScript(path)
    script.race = RaceDraft(settings: settings, isFromFile: true, isAtServer: isAtServer)
    let status = play(source, named: path)
    guard let draft = script.race.take(), status == .ok else {
      script.fileFailure.status = status
      return nil
    }
    return try run(draft)
  }

  /// The settings are applied only once the statements are known. If `\race` failed earlier, the
  /// rest of a pasted race would run on the user's own data.
  private func sides(under settings: [String], for race: RaceScript) throws(EngineError)
    -> [ComparedSide]
  {
    if let comparison { return comparison.sides }
    // The settings are those of a family that races.
    let (family, session) = (workbench.current.familyIndex, workbench.current.sessionName)
    defer { workbench.current.switchTo(family: family, session: session) }
    if let first = race.racing.first, !race.racing.contains(where: { $0.family == family }) {
      workbench.current.switchTo(family: first.family)
    }
    return try ComparedSide.all(try SideSetting.all(settings, in: workbench), of: self)
  }

  private func run(_ draft: RaceDraft) throws(EngineError) -> Outcome {
    let (whole, earlierPin) = (draft.script, workbench.clock.pin())
    defer { workbench.clock.unpin(to: earlierPin) }
    try remember(draft)
    guard draft.isAtServer else { return try explore(draft, at: nil) }
    guard comparison == nil else { throw .usage("end the comparison before a race on a server") }
    let server = try RaceServer(for: whole, in: workbench)
    let result = Result { () throws(EngineError) in try explore(draft, at: server) }
    try server.close()
    return try result.get()
  }

  private func explore(_ draft: RaceDraft, at server: RaceServer?) throws(EngineError) -> Outcome {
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
        isMixed ? own : whole, on: side, variables: script.variables, server: server)
      viewModel.sides.append(try exploration.run())
    }
    if viewModel.hasAnomaly || !viewModel.sides.allSatisfy(\.isTested) {
      script.noteVerdict(viewModel.hasAnomaly ? .violation : .untested)
    }
    let suggestsLevel =
      viewModel.hasAnomaly && !draft.settings.contains("serializable")
      && workbench.families[sides[0].family].shellSupport.namedSettings["serializable"] != nil
    if comparison == nil {
      experiments.hint =
        "\\race \(server == nil ? "" : "there ")\(suggestsLevel ? "serializable" : "SETTING")"
    }
    return .view(name: "race", viewModel)
  }
}
