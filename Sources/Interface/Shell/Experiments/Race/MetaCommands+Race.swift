import EngineAPI
import Rendering
import EngineHost
import Workbench

extension MetaCommand {
  static let raceCommand = MetaCommand(
    name: "race", group: .scripts,
    syntax: "[there] [\"SETTING\" [vs \"SETTING\"] …] [FILE | last] | end | off",
    laterLines: .block(endings: ["end", "off"], holdsPrompt: true) { words, console in
      ScriptArgument(words.last, console.files).mayBeSetting(in: console.workbench)
    },
    summary: "try every order of concurrent transactions, and show the anomalies",
    useCase: "find a race condition by trying every interleaving of concurrent transactions",
    details: [
      "Type the statements of two to four sessions, each with a prefix such as `sql/A`, or put "
        + "them in FILE. `\\race end` runs up to 1,000 orders on copies of your data, those with "
        + "the fewest switches between sessions first. `\\race off` discards the statements.",
      "An order has an anomaly if it deadlocks, or if running the sessions one after another "
        + "cannot give its results and its final data. The smallest order of each kind is shown "
        + "with a column for each session, and a script exits with status 4.",
      "It also switches inside sql and doc statements, and sends statements at the same time on a "
        + "ring or to several leaders. A race in which nothing overlapped gets a `?` and status 1, "
        + "unless its statements are atomic on its topology.",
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
  ) { arguments throws(EngineError) in
    try RaceCommand.action(arguments)
  }
}

/// Implements `\race`.
private enum RaceCommand {
  static func action(_ arguments: CommandArguments) throws(EngineError) -> Action {
    var words = arguments.words
    guard words != ["end"], words != ["off"] else { return endOfRace(runs: words == ["end"]) }
    let isAtServer = words.first == "there"
    if isAtServer { words.removeFirst() }
    let last = ScriptArgument(words.last, arguments.files)
    let namesFile =
      !last.meansLast && (words.count == 1 && last.namesScript || words.count.isMultiple(of: 2))
    let path = namesFile ? words.popLast() : nil
    if last.meansLast { words.removeLast() }
    guard path != "vs", words.count < 8, words.last != "vs",
      words.indices.allSatisfy({ $0.isMultiple(of: 2) != (words[$0] == "vs") })
    else { throw arguments.usageError() }
    if let path, !last.namesScript, arguments.files.realPath(path) == nil {
      throw .usage(
        "there is no file '\(path)'", hint: "A setting of several words needs double quotes.")
    }
    let hasSettings = !words.isEmpty
    let draft = RaceDraft(
      settings: hasSettings ? words.filter { $0 != "vs" } : ["default"],
      line: last.meansLast ? arguments.lineWithoutLastWord : arguments.line,
      isFromFile: path != nil, isAtServer: isAtServer)
    // A typed race is logged as a whole when it runs.
    return Action(
      effect: .experiment, needs: .allEngines, recording: path == nil ? .omitted : .line,
      inputs: path.map { [.file($0)] } ?? []
    ) { context throws(EngineError) in
      let console = try context.requireConsole()
      guard !console.modes.collectsStatements else {
        throw .usage(
          "a race is already being typed", hint: "\\race end runs it, and \\race off discards it.")
      }
      guard console.comparison == nil || !hasSettings else {
        throw .usage(
          "during a comparison, \\race uses its settings", hint: "Leave out the setting.")
      }
      if let path { return try RaceMode(draft, at: console).run(file: path, at: console) }
      guard last.meansLast else { return RaceMode(draft, at: console).begin(at: console) }
      guard var repeated = console.experiments.race else {
        throw .usage("there is no last race", hint: "\\race starts one.")
      }
      if hasSettings || console.comparison != nil || repeated.isFromFile {
        repeated.settings = draft.settings
        repeated.line = draft.line
      }
      repeated.isFromFile = false
      repeated.isAtServer = isAtServer
      return try RaceExperiment(draft: repeated, console: console).run()
    }
  }

  private static func endOfRace(runs: Bool) -> Action {
    Action(effect: .experiment, needs: .allEngines, recording: .omitted) {
      context throws(EngineError) in
      let console = try context.requireConsole()
      guard let race: RaceMode = console.modes.first() else {
        throw .usage("no race is being typed", hint: "\\race starts one.")
      }
      console.modes.remove(race)
      return runs ? try RaceExperiment(draft: race.draft, console: console).run() : nil
    }
  }
}
