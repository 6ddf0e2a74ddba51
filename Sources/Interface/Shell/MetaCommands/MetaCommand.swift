import EngineAPI

/// A backslash command, with its syntax, its help text and the parser of its ``Action``.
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
  enum ArgumentKind: Equatable, Sendable {
    case none, session, help, variable, fork
    case words([String])
    /// The options that page through a view's items.
    case pageOptions
    /// The tours, beside the files.
    case tours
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

  /// How a command reads the text after its name, and where variables are substituted in it.
  enum TextKind: Sendable {
    /// As words that fit ``MetaCommand/syntax``.
    case grammar
    /// As words that the command checks itself.
    case words
    /// As it was typed, without variables.
    case verbatim
    /// In the family's language.
    case statement
    /// In the family's language, up to the last `to`.
    case statementToFile
    /// As a rate and options, and then in the family's language.
    case rateAndStatement
  }

  /// The part that a command has in reading a script, beyond its action.
  enum Role: Equatable, Sendable {
    case branch(Conditions.Keyword)
    /// It ends the statement before it, and decides how that is run.
    case sending(Sending.Use)
    /// The rows that it copies can follow it in the script.
    case inlineCopy
    /// It is the only command that runs after `\restrict`.
    case endsRestriction
  }

  /// The command name, without the backslash.
  var name: String
  var aliases: [String] = []
  var group: Group
  /// No hint suggests such a command, because users tend to run whatever a hint suggests.
  var destroysData = false
  /// Whether it stops or cuts something off. A pane's key then waits for Enter before it runs it.
  var disrupts = false
  var inLesson = LessonUse.change
  /// The declaration of its parameters, such as `[FAMILY]`; see ``CommandGrammar``.
  var syntax: String = ""
  /// Further forms that only programs send, and that completion does not offer.
  var programSyntax: String?
  var text = TextKind.grammar
  /// Set if psql has the command too.
  var psql: PsqlArguments.Style?
  var role: Role?
  var laterLines = LaterLines.unaffected
  /// Whether lists and searches offer it. The others repeat a command or serve a tool.
  var isListed = true
  /// A one-line description for command lists.
  var summary: String
  /// What users want when they look for it, in their words. The help search knows these.
  var useCase = ""
  /// Whether the help page states the use case, because the summary does not show it.
  var explainsUseCase = false
  /// Further help text, one paragraph per element.
  var details: [String] = []
  var examples: [Example] = []
  var argument: ArgumentKind = .none
  /// The hint for a failed call that was probably meant for another command.
  var nearMiss: (@Sendable (NearMiss) -> String?)?
  var parse: @Sendable (CommandArguments) throws(EngineError) -> Action

  var grammar: CommandGrammar { CommandGrammar(syntax) }

  /// The syntax as a user reads it.
  var shownSyntax: String { syntax.replacing("'|'", with: "|") }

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

  /// The command that a line begins with.
  static func named(by line: some StringProtocol) -> MetaCommand? {
    let word = line.drop(while: \.isWhitespace).prefix { !$0.isWhitespace }
    return word.hasPrefix("\\") ? named(String(word.dropFirst())) : nil
  }

  static var names: [String] { all.map(\.name) }
}
