import EngineAPI
import Workbench

/// The help text that guides a user to the right command.
///
/// Several commands go back, move time or show a view. The overview teaches one of each: `\undo`,
/// `\advance` and `\view`. The pages of the others refer to these.
enum HelpOverview {
  private static let commandsByTask: [(task: String, commands: [(String, String)])] = [
    (
      "Start",
      [
        ("\\learn", "take the course, one lesson at a time"),
        ("\\sample shop", "load sample data into the current family"),
        ("\\import FILE", "load a CSV, JSON or Excel file"),
        ("\\save DIR", "keep your data in a folder"),
      ]
    ),
    (
      "Inspect",
      [
        ("\\panes", "show live views beside the prompt"),
        ("\\view [NAME]", "print one view of internal state, or list them"),
        ("\\why", "explain how the last statement was executed"),
      ]
    ),
    (
      "Try out",
      [
        ("\\undo, \\redo", "revert the last change, or reapply it"),
        ("\\advance 10s", "move time forward, so that keys and timers expire"),
        ("\\session B", "switch to another client session"),
      ]
    ),
    (
      "Cluster",
      [
        ("\\topology cluster", "run the current family on simulated nodes"),
        ("\\nodes", "show each node's role and state"),
        ("\\demo", "list the distributed-systems demos"),
      ]
    ),
    (
      "Break",
      [
        ("\\crash", "simulate a power failure, and recover"),
        ("\\stop n1", "crash a node; \\start n1 restarts it"),
        ("\\partition n1", "cut a node off; \\heal restores the network"),
      ]
    ),
  ]

  /// The page of `\help`, which fits an 80×24 screen and leads to all other pages.
  static func tasks(in workbench: Workbench) -> [String] {
    let names = workbench.families.map(\.name)
    let other = names.prefix(2).last ?? ""
    let introduction = [
      "Type a statement. `\(other)` switches to \(other); `\(other) …` runs one statement there.",
      "\\families describes \(names.joined(separator: ", ")).",
    ]
    let width = commandsByTask.map(\.task.count).max() ?? 0
    let rows = commandsByTask.flatMap { task, commands in
      commands.enumerated().map { index, command -> (String, String) in
        let label = index == 0 ? task : ""
        return (
          label + String(repeating: " ", count: width + 2 - label.count) + command.0, command.1
        )
      }
    }
    let own = workbench.currentFamily?.name ?? other
    let references = [
      "\\help NAME explains a command, statement or term. Try \\help \(own).",
      "See also \\help commands, \\help faults, \\help keys, \\help glossary. \\q quits.",
    ]
    return introduction + [""] + HelpColumns.lines(rows, indent: 0) + [""] + references
  }

  /// The page of `\help commands`: every command's name, by group.
  static var commands: [String] {
    ["\\help NAME explains a command. For a group's summary, try \\help basics.", ""]
      + HelpColumns.lines(MetaCommand.Group.allCases.map { ($0.rawValue, $0.commandNames) })
  }

  /// The commands of other groups that the reader of a group's page needs.
  static func related(to group: MetaCommand.Group) -> String? {
    switch group {
    case .cluster:
      "\\help faults explains the commands that inject faults and control a cluster: "
        + MetaCommand.Group.faults.commandNames
    case .faults: "\\topology starts a cluster, and \\undo reverts a fault. See \\help cluster."
    case .time:
      "Usually, \\undo and \\redo are all you need to go back. \\advance moves time forward."
    case .views: "Start with \\view to print one view, or \\panes to keep views beside the prompt."
    default: nil
    }
  }

  /// For an alternative to a command that the overview teaches, a paragraph on when to use which.
  static func preference(over name: String) -> [String] {
    let advice: (preferred: String, exception: String)
    switch name {
    case "rewind": advice = ("`\\undo` to go back", "revert several statements of one family")
    case "back": advice = ("`\\undo` to go back", "set the clock back too, or to visit every step")
    case "forward": advice = ("`\\redo` to reapply a change", "move one step at a time")
    case "clock":
      advice = ("`\\advance` to move time", "read the clock, or to move it while a cluster exists")
    case "step": advice = ("`\\advance` to move time", "see a cluster's events one by one")
    case "play":
      advice = ("`\\advance` to move time", "step through a script or watch a cluster run")
    case "watch": advice = ("`\\view` or `\\panes` to see views", "print views again in a script")
    case "pane": advice = ("`\\view` or `\\panes` to see views", "choose the panes by name")
    default: return []
    }
    return ["Prefer \(advice.preferred). Use `\\\(name)` to \(advice.exception)."]
  }
}

extension MetaCommand.Group {
  var commands: [MetaCommand] { MetaCommand.all.filter { $0.group == self } }

  fileprivate var commandNames: String { commands.map { "\\\($0.name)" }.joined(separator: " ") }
}
