import EngineAPI

/// A script while it runs: who has called it, what it may do, what it has done.
struct ScriptRun {
  /// Commands and lines that are kept for `\why`.
  static let stepsKeptMax = 8

  var caller: KeyValueSession
  /// As errors name it: a digest, or a function.
  var name: String
  /// The command that started it.
  var words = Words(start: nil, count: 0)
  var isFunction = false
  var isReadOnly: Bool
  /// Memory was over `maxmemory` when it began, and it may not add to it.
  var isOverMemory: Bool
  /// In cluster mode: whether the script may use keys of several slots of its shard.
  var allowsCrossSlotKeys = true
  /// In cluster mode: the slot of its declared keys, or else of the first key that it used.
  var slot: Int?
  var hasWritten = false
  /// Whether it has called a write command, even one that changed nothing.
  var hasCalledWrite = false
  /// Set by SCRIPT KILL and FUNCTION KILL.
  var isKilled = false
  /// Why it has to end; nil if it may go on.
  var stop: StatementBudget.Stop?
}

extension StatementBudget.Stop {
  /// What a script answers that was ended.
  var scriptError: EngineError {
    switch self {
    case .interrupted: .interrupted()
    case .memory(let wanted, let free):
      .reply(
        "OOM the script needs more memory than is available (\(wanted) bytes needed, \(free) free)",
        .limit)
    }
  }
}

extension EngineError {
  /// The program was built without Lua.
  static let noScripting = reply(
    "ERR scripts need Lua 5.1, and this program was built without it", .unsupported,
    hint: "Install liblua5.1-0-dev (Debian, Ubuntu) and build Loupe again.")
}
