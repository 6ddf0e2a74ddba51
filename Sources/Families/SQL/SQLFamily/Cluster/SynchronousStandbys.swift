import EngineAPI
import SQLSyntax

/// A value of `synchronous_standby_names`: `ANY 1 (n2, n3)`, `FIRST 2 (n2, n3, n4)` or `n2, n3`.
///
/// **Source:** PostgreSQL 15, manual, 20.6.2 "Primary Server".
struct SynchronousStandbys {
  static let settingName = "synchronous_standby_names"

  /// How many standbys a commit waits for; 0 for asynchronous replication.
  private(set) var count = 0
  /// `ANY`: any of the listed standbys count. Otherwise, the first connected ones do.
  private(set) var isQuorum = false
  /// The standby names in lowercase. `*` matches every standby.
  private var names: [String] = []

  init() {}

  /// - Throws: 42601 or 22023.
  init(parsing text: String) throws(EngineError) {
    var tokens = Self.tokens(in: text.lowercased())[...]
    guard !tokens.isEmpty else { return }
    func invalid(_ detail: String, code: SQLState = .syntaxError) -> EngineError {
      var error = EngineError(
        code, .usage, "invalid value for parameter \"\(Self.settingName)\": \"\(text)\"")
      error.detail = detail
      return error
    }
    let syntaxError = invalid("Write ANY n (names), FIRST n (names), or a list of names.")
    count = 1
    isQuorum = tokens.first == "any"
    let hasMethod = isQuorum || tokens.first == "first"
    if hasMethod { tokens.removeFirst() }
    if hasMethod || tokens.dropFirst().first == "(" {
      guard let number = tokens.popFirst().flatMap({ Int($0) }), tokens.popFirst() == "(",
        tokens.popLast() == ")"
      else { throw syntaxError }
      guard number > 0 else {
        throw invalid(
          "The number of synchronous standbys must be greater than zero.",
          code: .invalidParameterValue)
      }
      count = number
    }
    for item in tokens.split(separator: ",", omittingEmptySubsequences: false) {
      guard item.count == 1, let name = item.first, !["(", ")", "any", "first"].contains(name),
        name.count(where: { $0 == "\"" }).isMultiple(of: 2)
      else { throw syntaxError }
      names.append(name.filter { $0 != "\"" })
    }
  }

  private static func tokens(in text: String) -> [String] {
    var (tokens, isQuoted) = ([""], false)
    for character in text {
      if character == "\"" { isQuoted.toggle() }
      if !isQuoted, character.isWhitespace || "(),".contains(character) {
        tokens += character.isWhitespace ? [""] : [String(character), ""]
      } else {
        tokens[tokens.count - 1].append(character)
      }
    }
    return tokens.filter { !$0.isEmpty }
  }

  /// A standby's `sync_priority`: 0 if it is not listed, and lower numbers come first.
  func priority(of name: String) -> Int {
    let name = name.lowercased()
    guard let index = names.firstIndex(where: { $0 == name || $0 == "*" }) else { return 0 }
    return isQuorum ? 1 : index + 1
  }
}
