import EngineAPI

/// What the lines after a command lose if it is refused. They were written for the place that the
/// command would have sent them to, and must not reach the user's own data instead.
enum LaterLines: Sendable {
  case unaffected
  /// They would have gone to another database or a copy, or been reverted. With a real server,
  /// the script stops.
  case redirected
  /// They would have formed a block, up to the command with one of these words. They are skipped.
  /// - Parameter isOpening: whether the arguments were meant to open a block.
  case block(endings: [String], isOpening: @Sendable (_ arguments: [String], Console) -> Bool)
}

/// A block, such as a race, whose opening line was refused.
struct RefusedBlock {
  /// The name of the command that opens and ends it.
  let name: String
  /// Whether the line only resembles that command.
  let isMisspelled: Bool
  private let endings: [String]
  /// The lines that were skipped since the user was last told.
  var skippedCount = 0

  /// - Returns: nil unless the line was meant to open a block.
  init?(refusing line: String, at console: Console) {
    guard let command = MetaCommand.meant(by: line), console.script.race == nil,
      case .block(let endings, let isOpening) = command.laterLines,
      case let arguments = MetaCall.words(of: line.trimmed.splitAtFirstWord.rest),
      !endings.contains(arguments.first ?? ""), isOpening(arguments, console)
    else { return nil }
    (name, self.endings) = (command.name, endings)
    isMisspelled = MetaCommand.named(by: line) == nil
  }

  enum Reading {
    case skip, end
    /// A corrected opening, which replaces this block.
    case reopen
    case run
  }

  func reading(ofCommand line: String, at console: Console) -> Reading {
    let (word, rest) = line.trimmed.splitAtFirstWord
    guard let command = MetaCommand.named(String(word.dropFirst())) else { return .skip }
    guard command.name == name else { return command.runsInsideBlocks ? .run : .skip }
    if endings.contains(rest) { return .end }
    // Without arguments, `\compare` belongs to the block, whose verdict it shows.
    return rest.isEmpty && Self(refusing: line, at: console) == nil ? .skip : .reopen
  }

  /// - Parameter isOpen: whether further lines will be skipped.
  func notice(isOpen: Bool) -> Notice? {
    let lines = counted(skippedCount, "line was", "lines were")
    let past = skippedCount == 0 ? nil : "\(lines) not run, because the \\\(name) was refused"
    guard isOpen else { return past.map { Notice($0) } }
    return Notice(
      (past ?? "the lines of this block will not run")
        + "; type a corrected \\\(name), or \\\(name) off")
  }
}

extension MetaCommand {
  static func named(by line: String) -> MetaCommand? { named(name(in: line)) }

  /// The command that a line names, or probably misspells.
  fileprivate static func meant(by line: String) -> MetaCommand? {
    named(by: line) ?? NearestName.find(name(in: line), among: names).flatMap(named(_:))
  }

  private static func name(in line: String) -> String {
    String(line.trimmed.splitAtFirstWord.word.dropFirst())
  }
}
