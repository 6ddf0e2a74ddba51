import EngineAPI

/// The help pages: one for each command, and those of the query language and of pasted lines.
enum StreamManual {
  static let manual = Manual(
    pages: CommandTable.shared.commands.filter { !$0.isHidden }.map(\.page) + pasted + queries)
}
