import EngineAPI

/// The context of a running script: its caller, permissions and progress.
struct ScriptRun {
  /// The maximum number of commands and log lines retained for `\why`.
  static let stepsKeptMax = 8

  var caller: KeyValueSession
  /// The script's digest or the function's name, as used in error messages.
  var name: String
  /// The command that started it.
  var words = Words(start: nil, count: 0)
  var isFunction = false
  var isReadOnly: Bool
  /// Whether memory exceeded `maxmemory` at the start, in which case the script may not use more.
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
  /// The reason to abort the script, or nil if it may continue.
  var stop: StatementBudget.Stop?
}

extension StatementBudget.Stop {
  /// The error reply of an aborted script.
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
  /// The error for a build without Lua.
  static let noScripting = reply(
    "ERR scripts need Lua 5.1, and this program was built without it", .unsupported,
    hint: "Install liblua5.1-0-dev (Debian, Ubuntu) and build Loupe again.")
}
