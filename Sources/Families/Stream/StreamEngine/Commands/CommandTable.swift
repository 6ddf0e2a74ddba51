import EngineAPI

/// The table of all commands, indexed by name.
struct CommandTable: Sendable {
  static let shared = CommandTable()

  let commands: [Command]
  private let indexes: [String: Int]
  /// The first words of two-word commands, such as `topic`.
  private let commandGroups: Set<String>

  private init() {
    let groups: [[Command]] = [
      TopicCommands.all, ProduceCommands.all, ConsumeCommands.all, ConsumerCommands.all,
      GroupCommands.all, TransactionCommands.all, LogCommands.all, SettingCommands.all,
      PerformanceCommands.all, StateCommand.commands,
    ]
    commands = groups.flatMap { $0 }
    indexes = Dictionary(
      commands.enumerated().map { ($1.name, $0) }, uniquingKeysWith: { first, _ in first })
    commandGroups = Set(
      commands.compactMap { command in
        command.name.firstIndex(of: ".").map { String(command.name[..<$0]) }
      })
  }

  /// Finds the command that `words` start with, and the number of words in its name.
  func find(_ words: [Word]) -> (command: Command, wordCount: Int)? {
    guard let first = words.first, !first.isQuoted else { return nil }
    // Fast path: an exact match needs no normalization.
    if let index = indexes[first.text] { return (commands[index], 1) }
    let name = Self.normalized(first.text)
    if words.count > 1, commandGroups.contains(name),
      let index = indexes["\(name).\(Self.normalized(words[1].text))"]
    {
      return (commands[index], 2)
    }
    return indexes[name].map { (commands[$0], 1) }
  }

  /// Lowercases a name and replaces `_` with `-`.
  private static func normalized(_ name: String) -> String {
    String(
      decoding: name.utf8.map { $0 == UInt8(ascii: "_") ? 0x2D : ASCII.lowercased($0) },
      as: UTF8.self)
  }

  func unknownCommandError(_ words: [Word]) -> EngineError {
    if let refusal = MissingTools.refusal(of: words) { return refusal }
    let typed = words.first?.text ?? ""
    let visible = commands.filter { !$0.isHidden }
    if commandGroups.contains(Self.normalized(typed)) {
      let names = visible.filter { $0.name.hasPrefix("\(Self.normalized(typed)).") }.map(
        \.displayName)
      let whole = words.prefix(2).map(\.text).joined(separator: " ")
      return .kafka(
        "UnknownCommandException", .syntax,
        words.count > 1 ? "there is no command '\(whole)'" : "'\(typed)' needs a subcommand",
        hint: NearestName.hint(whole, among: names) ?? "There are: "
          + names.map { $0.dropFirst(typed.count + 1) }.joined(separator: ", "))
    }
    let harmless = visible.filter { !$0.facts.contains(.destroysData) }.map(\.displayName)
    return .kafka(
      "UnknownCommandException", .syntax, "there is no command '\(typed.prefix(60))'",
      hint: NearestName.hint(typed, among: harmless) ?? "`\\help` lists the commands")
  }
}
