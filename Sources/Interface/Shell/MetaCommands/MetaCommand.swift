import EngineAPI
import Workbench

/// A backslash command, with its implementation and help text.
///
/// The command table (``all``) is the single source for execution, completion and help.
struct MetaCommand: Sendable {
  /// A command category. The raw value is a `\help` topic, and must differ from every family's
  /// topics.
  enum Group: String, Sendable, CaseIterable {
    case session = "basics"
    case data
    case results
    case scripts
    case views
    case time = "travel"
    case engine
    case catalog = "lists"
    case cluster
    case faults

    var title: String {
      switch self {
      case .session: "help, sessions and connections"
      case .data: "saving, importing and exporting data"
      case .results: "output formatting"
      case .scripts: "scripts, lessons and variables"
      case .views: "inspecting engine internals"
      case .time: "undo, forks and the clock"
      case .engine: "crash recovery and maintenance"
      case .catalog: "catalog listings"
      case .cluster: "clusters and simulations"
      case .faults: "fault injection and cluster control"
      }
    }
  }

  /// What the command's own placeholders, such as NAME, complete to.
  enum ArgumentKind: Sendable {
    case none, session, help, variable, fork
    case words([String])
    /// A family in which `\flow` can capture changes.
    case changeSource
    /// A file name followed by options.
    case importedFile
    /// A name that the session would complete after this statement prefix.
    case name(after: String)
    /// A table or query, then one of these direction keywords, then a file name.
    case transfer([String])
  }

  struct Example: Sendable {
    var text: String
    var effect: String

    init(_ text: String, _ effect: String) {
      self.text = text
      self.effect = effect
    }
  }

  /// The command name, without the backslash.
  var name: String
  var aliases: [String] = []
  var group: Group
  /// No hint suggests such a command, because users tend to run whatever a hint suggests.
  var destroysData = false
  /// The declaration of its parameters, such as `[FAMILY]`; see ``CommandGrammar``.
  var syntax: String = ""
  /// Further forms that only programs send, and that completion does not offer.
  var programSyntax: String?
  /// Whether its text is in a family's language or follows psql's rules, instead of ``syntax``.
  var readsItsText = false
  /// Whether it would mislead or harm while the current family's statements go to a real server.
  var isBuiltInOnly = false
  var laterLines = LaterLines.unaffected
  /// A one-line description for command lists.
  var summary: String
  /// Further help text, one paragraph per element.
  var details: [String] = []
  var examples: [Example] = []
  var argument: ArgumentKind = .none
  var run: @Sendable (MetaCall) throws(EngineError) -> Outcome?

  /// Whether the command may start while a client's statement is paused. Such a command uses no
  /// engine, or waits for the one that it uses. All others wait for every engine.
  var runsBesideStatements: Bool {
    [.results, .engine, .faults].contains(group) || Self.independentNames.contains(name)
  }

  /// Whether the command neither reads nor changes console settings, so that any console can run
  /// it.
  var leavesConsoleUnchanged: Bool {
    [.engine, .faults].contains(group)
      || ["clients", "echo", "families", "help", "view"].contains(name)
  }

  /// Whether the command runs as usual among the statements of a race or of a refused block.
  var runsInsideBlocks: Bool { ["help", "quit", "echo", "pane", "panes"].contains(name) }

  private static let independentNames: Set = [
    "clients", "echo", "families", "help", "history", "pane", "panes", "qecho", "quit", "session",
    "set", "unset", "view", "warn", "watch",
  ]

  /// Every command, in the order in which `\help` shows them.
  static let all: [MetaCommand] =
    sessionCommands + serverCommands + clientCommands + [guideCommand] + folderCommands + [
      importCommand, exportCommand, copyCommand, sampleCommand,
    ]
    + resultCommands
    + scriptCommands + viewCommands + paneCommands + timeCommands + timelineCommands
    + engineCommands
    + catalogCommands + psqlCommands + systemCommands + clusterCommands + patternCommands
    + designCommands + [raceCommand, loadCommand]

  /// Looks up a command by name or alias.
  static func named(_ name: String) -> MetaCommand? {
    all.first { $0.name == name || $0.aliases.contains(name) }
  }

  static var names: [String] { all.map(\.name) }
}

/// A typed command and the context that it acts on.
struct MetaCall {
  let command: MetaCommand
  let workbench: Workbench
  /// The console of a prompt or script; nil in pipe mode.
  let console: Console?
  let files: any FileStore
  /// The words after the name, without their quotes.
  var arguments: [String]
  /// The text after the name, as typed.
  var rest: String
  /// Whether the name was followed by `+`.
  let isLong: Bool

  /// Parses a line that starts with a backslash.
  /// - Throws: `usage` for an unknown command, suggesting the closest match.
  init(parsing line: String, workbench: Workbench, console: Console?, files: any FileStore)
    throws(EngineError)
  {
    let trimmed = line.trimmed
    guard trimmed.hasPrefix("\\") else {
      throw .usage("Loupe's own commands start with a backslash", hint: "\\help lists them")
    }
    let name = trimmed.dropFirst().prefix { !$0.isWhitespace }
    guard let command = MetaCommand.named(String(name)) else {
      let harmless = MetaCommand.all.filter { !$0.destroysData }
      throw .unknownCommand(String(name), known: harmless.map(\.name))
    }
    self.command = command
    isLong = name.hasSuffix("+")
    self.workbench = workbench
    self.console = console
    self.files = files
    rest = trimmed.dropFirst(name.utf8.count + 1).trimmed
    arguments = Self.words(of: rest)
  }

  func run() throws(EngineError) -> Outcome? {
    if console?.script.restriction != nil, command.name != "unrestrict" {
      throw .usage("commands are restricted; only \\unrestrict KEY is allowed")
    }
    if command.isBuiltInOnly {
      try workbench.servers.expectLocalEngine(
        workbench.current.familyIndex, for: "\\" + command.name)
    }
    if !command.runsBesideStatements { try workbench.engines.waitForStatements() }
    workbench.budget.statement.set(Array("\\\(command.name) \(rest)".utf8).span)
    let restoresSessions = command.group == .time && command.name != "clock"
    defer { if restoresSessions { workbench.hub.closeAbandonedSessions() } }
    do throws(EngineError) { return try command.run(try checked()) } catch {
      var error = error
      if error.category != .interrupted, let nearMiss { error.hint = nearMiss }
      throw error
    }
  }

  /// Splits text at whitespace, except inside single or double quotes. A doubled quote inside
  /// quotes stands for itself.
  static func words(of text: String) -> [String] {
    var words: [String] = []
    var word: String?
    var quote: Unicode.Scalar?
    var rest = text.unicodeScalars[...]
    while let scalar = rest.popFirst() {
      if scalar == quote, rest.first != scalar {
        quote = nil
      } else if quote == nil, scalar.properties.isWhitespace {
        if let done = word.take() { words.append(done) }
      } else {
        if word == nil { word = "" }
        if scalar == quote { rest.removeFirst() }
        if quote == nil, scalar == "'" || scalar == "\"" {
          quote = scalar
        } else {
          word?.unicodeScalars.append(scalar)
        }
      }
    }
    if let word { words.append(word) }
    return words
  }

  // Helpers for command implementations.

  /// The console, for commands that require one. Throws in pipe mode.
  func requireConsole() throws(EngineError) -> Console {
    guard let console else {
      throw .usage("\\\(command.name) works at the prompt and in scripts, but not in pipe mode")
    }
    return console
  }

  /// The family that an argument names, or the current one.
  func family(at index: Int = 0) throws(EngineError) -> Int {
    guard !workbench.families.isEmpty else { throw .noFamilies() }
    guard arguments.count > index else { return workbench.current.familyIndex }
    return try workbench.families.requireIndex(named: arguments[index])
  }

  /// Parses a Boolean. With no argument, returns the opposite of the current value.
  func flag(now: Bool) throws(EngineError) -> Bool {
    guard let word = arguments.first else { return !now }
    guard let isOn = Conditions.boolean(of: word) else { throw usageError() }
    return isOn
  }
}

extension Outcome {
  /// A one-line message from the workbench.
  static func message(_ text: String) -> Outcome { .tag(text, notices: []) }
}
