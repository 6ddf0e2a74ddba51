import EngineAPI
import Storage

/// General errors of the kv engine, in Redis 7.0's wording.
extension EngineError {
  /// An error reply. Its first word is the error code.
  static func reply(
    _ text: String, _ category: Category = .usage, at span: SourceSpan? = nil, hint: String? = nil
  ) -> EngineError {
    let code = text.prefix { $0 != " " }
    return EngineError(String(code), category, text, at: span, hint: hint)
  }

  static let wrongType = reply(
    "WRONGTYPE Operation against a key holding the wrong kind of value", .conflict)
  static let syntax = reply("ERR syntax error", .syntax).because(.unexpectedToken)
  static let notInteger = reply("ERR value is not an integer or out of range")
  static let notFloat = reply("ERR value is not a valid float")
  static let noSuchKey = reply("ERR no such key", .reference)
  static let indexOutOfRange = reply("ERR index out of range")
  static let overflow = reply("ERR increment or decrement would overflow")
  static let notFinite = reply("ERR increment would produce NaN or Infinity")
  static let stringTooLong = reply(
    "ERR string exceeds maximum allowed size (proto-max-bulk-len)", .limit)
  static let outOfMemory = reply(
    "OOM command not allowed when used memory > 'maxmemory'.", .limit)
  static let unbalancedQuotes = reply("ERR unbalanced quotes in request", .syntax)
  static let timeoutNotFloat = reply("ERR timeout is not a float or out of range")
  static let timeoutNegative = reply("ERR timeout is negative")

  /// The error for writes while the log cannot be written.
  static func notLogged(_ error: StorageError) -> EngineError {
    reply(
      "MISCONF Errors writing to the AOF file: \(error)", .device,
      hint: "Acknowledged writes are safe. Writes resume when the disk accepts them again.")
  }

  static func onlyWhileSubscribed(_ command: String) -> EngineError {
    reply(
      "ERR Can't execute '\(command)': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT "
        + "/ RESET are allowed in this context")
  }

  /// The error for a Redis command that Loupe deliberately omits.
  static func unsupportedCommand(_ command: String, _ what: String) -> EngineError {
    reply(
      "ERR \(command.uppercased()): \(what) is not supported by Loupe", .unsupported)
  }

  static func invalidExpireTime(_ command: String) -> EngineError {
    reply("ERR invalid expire time in '\(command)' command")
  }

  static func wrongArgumentCount(_ command: String) -> EngineError {
    reply("ERR wrong number of arguments for '\(command)' command", .syntax)
  }

  static func unknownCommand(_ words: Words, nearest: String?) -> EngineError {
    let arguments = words.dropFirst().prefix(20).map { "'\($0.text.prefix(128))' " }.joined()
    let name = String(words[0].text.prefix(128))
    let message = "ERR unknown command '\(name)', with args beginning with: \(arguments)"
    // Clients detect a missing feature by the start of this message, and they never see a hint.
    if let explanation = MissingCommands.explanation(of: name) {
      return reply("\(message)(\(explanation))", .reference)
    }
    return reply(message, .reference, hint: nearest.map { "Did you mean `\($0.uppercased())`?" })
  }

  static func unknownSubcommand(_ word: Word, of command: String) -> EngineError {
    reply(
      "ERR unknown subcommand '\(word.text.prefix(128))'. Try \(command.uppercased()) HELP.",
      .reference)
  }
}
