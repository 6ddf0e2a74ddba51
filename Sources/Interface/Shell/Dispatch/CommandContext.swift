import EngineHost
import EngineAPI
import Workbench

/// What an action runs on. A lesson's sandbox is what this lacks: outside files and hooks.
struct CommandContext {
  /// The name of the running command, for errors.
  let name: String
  /// The whole command, for the name of its step.
  let line: String
  let log: SittingLog
  /// The console of a prompt or script; nil in pipe mode.
  let console: Console?
  let files: any FileStore

  var workbench: Workbench { log.workbench }

  /// The console, for commands that require one. Throws in pipe mode.
  func requireConsole() throws(EngineError) -> Console {
    guard let console else {
      throw .usage("\\\(name) works at the prompt and in scripts, but not in pipe mode")
    }
    return console
  }

  /// The family that an argument has named, or the current one.
  func family(_ named: Int? = nil) throws(EngineError) -> Int {
    guard !workbench.families.isEmpty else { throw .noFamilies() }
    return named ?? workbench.current.familyIndex
  }

  /// Makes the statements that `work` sends one step, named after the command.
  func asOneStep<Result>(_ work: () throws(EngineError) -> Result) throws(EngineError) -> Result {
    let name = ArraySlice(workbench.passwords.hiding(line).utf8)
    workbench.steps.holdNext(as: Excerpt.line(of: name, lengthMax: 200))
    defer { workbench.steps.release() }
    return try work()
  }

  /// Warns that `off` is an ordinary name to this command.
  func warn(ifOff name: String?, _ advice: String) {
    if name == "off" { workbench.notices.append(Notice("`off` is a name here; \(advice)")) }
  }
}

extension Outcome {
  /// A one-line message from the workbench.
  static func message(_ text: String) -> Outcome { .tag(text, notices: []) }

  /// A table of text, with nil for an empty cell.
  static func table(
    _ names: [String], numeric: String? = nil, notices: [Notice] = [], rows: [[String?]]
  ) -> Outcome {
    var batch = RowBatch(columnCount: names.count)
    for row in rows {
      assert(row.count == names.count)
      for cell in row { batch.append(cell) }
    }
    let columns = names.map { Column($0, type: "text", kind: $0 == numeric ? .number : .text) }
    let list = RowList(columns: columns, batch: batch)
    list.notices = notices
    return .rows(list)
  }
}
