import EngineAPI
import RemoteClient

/// Derives a connection's ``SessionState`` from the statements that ran on it.
///
/// `SET`, `RESET` and plain calls of `set_config` can be replayed. Temporary tables, advisory locks
/// and settings changed in any other way cannot. Only the text of a statement is inspected, not the
/// functions that it calls, so no reconnection goes unreported.
struct PostgreSQLSessionTracker {
  private static let advisoryLocks = [
    "pg_advisory_lock", "pg_advisory_lock_shared", "pg_try_advisory_lock",
    "pg_try_advisory_lock_shared",
  ]

  private(set) var state = SessionState()
  /// `SET` statements that take effect only if the open transaction commits.
  private var uncommitted: [[UInt8]] = []

  /// The `SET` and `SET LOCAL` statements of the open transaction.
  private var ofTransaction: [[UInt8]] = []

  /// The `SET` statements in effect.
  var settings: [[UInt8]] { state.setup.compactMap(\.first) + ofTransaction }

  /// - Parameters:
  ///   - tag: the command tag; nil if the statement failed.
  ///   - isInTransaction: whether a transaction is open after the statement.
  mutating func record(_ text: [UInt8], tag: String?, isInTransaction: Bool) {
    let words = Self.leadingWords(of: text)
    let isCall = words.first == "select" && Self.isSetConfig(text)
    let isSetting = words.first == "set" || words.first == "reset" || isCall
    let isScript = Self.isScript(text)
    // A lock outlives the failure of the statement that took it.
    if !isCall || isScript,
      let found = Self.unrestorable(in: text, mayHideSet: words.first == "do" || isScript)
    {
      state.unrestorable = found
    }
    if tag == "DISCARD ALL" {
      self = Self()
    } else if isSetting, tag != nil, !isScript {
      let isLocal = ["local", "transaction", "constraints"].contains(words.dropFirst().first ?? "")
      if !isLocal { uncommitted.append(text) }
      if !isLocal || words.dropFirst().first == "local" { ofTransaction.append(text) }
    } else if tag == "ROLLBACK", isInTransaction, !uncommitted.isEmpty {
      // Rolling back to a savepoint has undone an unknown number of `SET` statements.
      state.unrestorable = "settings"
    }
    state.hasTransaction = isInTransaction
    guard !isInTransaction || tag == "COMMIT" else { return }
    if tag != nil, tag != "ROLLBACK" { for text in uncommitted { remember(text) } }
    (uncommitted, ofTransaction) = ([], [])
  }

  private mutating func remember(_ text: [UInt8]) {
    if Self.leadingWords(of: text) == ["reset", "all"] {
      // `RESET ALL` keeps the role. It is replayed too, for what else those statements have set.
      state.setup.removeAll { !Self.mayChangeRole($0[0]) }
      if state.setup.isEmpty { return }
    }
    state.remember([text])
  }

  private static func mayChangeRole(_ text: [UInt8]) -> Bool {
    let words = leadingWords(of: text)
    guard words.first != "select" else {
      return text.text.lowercased().contains(/'(role|session_authorization)'/)
    }
    guard let name = words.dropFirst().first(where: { $0 != "session" }) else { return true }
    return ["role", "authorization", "session_authorization"].contains(name)
  }

  /// Whether a query only calls `set_config` with constants, for the whole session, as dumps do.
  private static func isSetConfig(_ text: [UInt8]) -> Bool {
    guard text.count < 4096, Array(text.prefix(40)).text.lowercased().contains("set_config") else {
      return false
    }
    let calls =
      #/
      \s* select (?: \s* (?:pg_catalog\.)? set_config
        \( \s* '[^']*' \s*,\s* '(?:[^']|'')*' \s*,\s* false \s* \) \s* ,? )+ [\s;]*
      /#
    return text.text.wholeMatch(of: calls.ignoresCase()) != nil
  }

  /// Whether a statement outside a transaction may leave locks behind.
  static func mayKeepLocks(after text: [UInt8]) -> Bool {
    ["begin", "start"].contains(leadingWords(of: text).first) || isScript(text)
      || unrestorable(in: text, mayHideSet: false) != nil
  }

  private static func isScript(_ text: [UInt8]) -> Bool {
    text.drop { $0 != UInt8(ascii: ";") }.contains(where: ASCII.isWord)
  }

  /// Whether a statement ends a transaction.
  static func ending(_ request: [[UInt8]]) -> SessionState.Ending? {
    let words = leadingWords(of: request.first ?? [])
    guard !words.contains("to"), !words.contains("prepared"), !words.contains("chain") else {
      return nil
    }
    switch words.first {
    case "commit", "end": return .commit
    case "rollback", "abort": return .rollback("ROLLBACK")
    default: return nil
    }
  }

  private static func unrestorable(in text: [UInt8], mayHideSet: Bool) -> String? {
    var rest = text[...]
    var previous: ArraySlice<UInt8> = []
    var beforePrevious: ArraySlice<UInt8> = []
    while let start = rest.firstIndex(where: ASCII.isWord) {
      let word = rest[start...].prefix(while: ASCII.isWord)
      let startsStatement = previous.isEmpty || rest[..<start].contains(UInt8(ascii: ";"))
      rest = rest[word.endIndex...]
      defer { (beforePrevious, previous) = (previous, word) }
      if isOne(word, of: advisoryLocks) { return "advisory locks" }
      if matches(word, "set_config") { return "settings" }
      if matches(word, "pg_temp") { return "temporary tables" }
      if matches(word, "temp") || matches(word, "temporary"),
        isOne(previous, of: ["create", "replace", "local", "global", "into"]),
        !matches(beforePrevious, "insert")
      {
        return "temporary tables"
      }
      if mayHideSet, matches(word, "set"),
        startsStatement || isOne(previous, of: ["begin", "then", "else", "loop", "execute"])
      {
        return "settings"
      }
    }
    return nil
  }

  private static func matches(_ word: ArraySlice<UInt8>, _ keyword: String) -> Bool {
    word.count == keyword.utf8.count && word.lazy.map(ASCII.lowercased).elementsEqual(keyword.utf8)
  }

  private static func isOne(_ word: ArraySlice<UInt8>, of keywords: [String]) -> Bool {
    keywords.contains { matches(word, $0) }
  }

  /// Up to three words in lower case, without comments.
  static func leadingWords(of text: [UInt8]) -> [String] {
    var rest = text[...]
    var words: [String] = []
    var commentDepth = 0
    while words.count < 3, let byte = rest.first {
      if rest.starts(with: "/*".utf8) || commentDepth > 0 && rest.starts(with: "*/".utf8) {
        commentDepth += byte == UInt8(ascii: "/") ? 1 : -1
        rest = rest.dropFirst(2)
      } else if commentDepth == 0, rest.starts(with: "--".utf8) {
        rest = rest.drop { $0 != 0x0A }
      } else if commentDepth == 0, ASCII.isWord(byte) {
        let word = rest.prefix(while: ASCII.isWord)
        words.append(word.map(ASCII.lowercased).text)
        rest = rest[word.endIndex...]
      } else if commentDepth == 0, byte == UInt8(ascii: ";"), !words.isEmpty {
        break
      } else {
        rest = rest.dropFirst()
      }
    }
    return words
  }
}
