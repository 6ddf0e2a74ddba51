/// A goal that several commands serve. Help teaches one of them, and lists the others under it.
struct CommandPurpose: Sendable {
  var goal: String
  var command: String
  /// The other commands, each with the case in which it is the better choice.
  var others: [(name: String, use: String)]

  static let all: [CommandPurpose] = [
    CommandPurpose(
      goal: "go back", command: "undo",
      others: [
        ("back", "set the clock back too, or to visit every step"),
        ("fork", "experiment on a copy, and switch between the copies"),
        ("baseline", "return to the same data before each test"),
        ("rewind", "revert several statements of one family"),
      ]),
    CommandPurpose(
      goal: "move time", command: "advance",
      others: [
        ("play", "watch a cluster run, or to step through a script"),
        ("step", "see a cluster's events one by one"),
        ("settle", "wait until a cluster has recovered"),
        ("clock", "read the clock, or to move it while a cluster exists"),
        ("forward", "repeat the steps that \\back reverted"),
      ]),
    CommandPurpose(
      goal: "show internals", command: "panes",
      others: [
        ("view", "print one view, or to list the views"), ("pane", "choose the panes by name"),
        ("watch", "print views again in a script, or to repeat a statement"),
      ]),
    CommandPurpose(
      goal: "see differences", command: "compare",
      others: [
        ("vs", "see a predefined query in each family's language"),
        ("guide", "read how the real systems differ"),
        ("decide", "get a recommendation for a workload"),
      ]),
  ]

  var listedOthers: [(String, String)] {
    others.filter { MetaCommand.named($0.name)?.isListed == true }.map { ("\\\($0)", "to \($1)") }
  }

  /// For an alternative to a command that help teaches, a paragraph on when to use which.
  static func advice(on name: String) -> [String] {
    all.compactMap { purpose in
      purpose.others.first { $0.name == name }.map {
        "Prefer `\\\(purpose.command)` to \(purpose.goal). Use `\\\(name)` to \($0.use)."
      }
    }
  }
}
