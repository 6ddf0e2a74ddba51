import EngineAPI

extension MetaCommand {
  var usage: String { "\\\(name)" + (syntax.isEmpty ? "" : " \(shownSyntax)") }

  /// The page of `\help NAME`.
  var page: [HelpBlock] {
    let sentence: String = summary.prefix(1).uppercased() + summary.dropFirst() + "."
    var blocks: [HelpBlock] = [
      .title(usage), .blank,
      .paragraph(sentence + (explainsUseCase ? " Use it to \(useCase)." : "")),
    ]
    for paragraph in CommandPurpose.advice(on: name) + details {
      blocks += [.blank, .paragraph(paragraph)]
    }
    if !aliases.isEmpty {
      blocks += [.blank, .paragraph("Also: " + aliases.map { "\\\($0)" }.joined(separator: ", "))]
    }
    if !examples.isEmpty {
      blocks += [.blank, .heading("Examples"), .rows(examples.map { ($0.text, $0.effect) })]
    }
    if let purpose = CommandPurpose.all.first(where: { $0.command == name }) {
      blocks += [.blank, .heading("Other ways to \(purpose.goal)"), .rows(purpose.listedOthers)]
    }
    return blocks
  }
}

extension MetaCommand.Group {
  var commands: [MetaCommand] { MetaCommand.all.filter { $0.group == self && $0.isListed } }

  var commandNames: String { commands.map { "\\\($0.name)" }.joined(separator: " ") }

  /// The page of `\help GROUP`.
  var page: [HelpBlock] {
    let list: [HelpBlock] = [
      .heading(title), .blank, .rows(commands.map { ($0.usage, $0.summary) }),
    ]
    return related.map { list + [.blank, .paragraph($0)] } ?? list
  }

  /// The commands of other groups that the reader of the page needs.
  private var related: String? {
    switch self {
    case .cluster:
      "\\help faults explains the commands that inject faults and control a cluster: "
        + Self.faults.commandNames
    case .faults: "\\topology starts a cluster, and \\undo reverts a fault. See \\help cluster."
    case .time:
      "Usually, \\undo and \\redo are all you need to go back. \\advance moves time forward."
    case .views: "Start with \\panes, which keeps views beside the prompt."
    default: nil
    }
  }
}
