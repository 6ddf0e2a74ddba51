import EngineAPI

/// What the lines after a command lose if it is refused. They were written for the place that the
/// command would have sent them to, and must not reach the user's own data instead.
enum LaterLines: Sendable {
  case unaffected
  /// They would have gone to another database or a copy, or been reverted. With a real server,
  /// the script stops.
  case redirected
  /// They would have formed a block, up to the command with one of these words. They are skipped.
  /// - Parameters:
  ///   - holdsPrompt: whether typed entries are skipped too, even without a real server.
  ///   - isOpening: whether the arguments were meant to open a block.
  case block(
    endings: [String], holdsPrompt: Bool,
    isOpening: @Sendable (_ arguments: [String], Console) -> Bool)
}

/// A block, such as a race, whose opening line was refused.
final class RefusedBlock: Mode {
  let name = "refused block"
  /// The name of the command that opens and ends it.
  private let opener: String
  let holdsPrompt: Bool
  /// Whether the line only resembles that command.
  let isMisspelled: Bool
  private let endings: [String]
  /// The lines that were skipped since the user was last told.
  var skippedCount = 0

  /// - Returns: nil unless the line was meant to open a block.
  init?(refusing line: String, at console: Console) {
    guard let command = MetaCommand.meant(by: line), !console.modes.collectsStatements,
      case .block(let endings, let holdsPrompt, let isOpening) = command.laterLines,
      case let arguments = CommandArguments.words(of: line.trimmed.splitAtFirstWord.rest),
      !endings.contains(arguments.first ?? ""), isOpening(arguments, console)
    else { return nil }
    opener = command.name
    self.endings = endings
    self.holdsPrompt = holdsPrompt
    isMisspelled = MetaCommand.named(by: line) == nil
  }

  func prompt(at console: Console) -> String? { "\(opener) (refused)> " }

  enum Reading {
    case skip, end
    /// A corrected opening, which replaces this block.
    case reopen
    case run
  }

  func reading(ofCommand line: String, at console: Console) -> Reading {
    let rest = line.trimmed.splitAtFirstWord.rest
    guard MetaCommand.named(by: line)?.name == opener else {
      return console.effect(ofCommand: line)?.runsInsideBlocks == true ? .run : .skip
    }
    if endings.contains(rest) { return .end }
    // Without arguments, `\compare` belongs to the block, whose verdict it shows.
    return rest.isEmpty && RefusedBlock(refusing: line, at: console) == nil ? .skip : .reopen
  }

  /// - Parameter isOpen: whether further lines will be skipped.
  func notice(isOpen: Bool) -> Notice? {
    let lines = counted(skippedCount, "line was", "lines were")
    let past = skippedCount == 0 ? nil : "\(lines) not run, because the \\\(opener) was refused"
    guard isOpen else { return past.map { Notice($0) } }
    return Notice(
      (past ?? "the lines of this block will not run")
        + "; type a corrected \\\(opener), or \\\(opener) off")
  }
}

extension MetaCommand {
  /// The command that a line names, or probably misspells.
  fileprivate static func meant(by line: String) -> MetaCommand? {
    let name = String(line.trimmed.splitAtFirstWord.word.dropFirst())
    return named(name) ?? NearestName.find(name, among: names).flatMap(named(_:))
  }
}
