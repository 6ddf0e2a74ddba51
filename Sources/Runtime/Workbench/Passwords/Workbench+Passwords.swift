import EngineAPI
import EngineHost

extension Session {
  /// Whether a statement has a password, which must not be written to a file.
  package func hasPassword(in statement: String) -> Bool {
    promptSupport?.isSensitive(statement) == true || PasswordText.isIn(statement)
  }
}

extension Workbench {
  /// A statement or command for display, or a placeholder if it has a password. It may belong to
  /// any family and begin with a session's label. Call this before shortening the text.
  package func hidingPassword(_ text: String) -> String {
    guard SecretWords.isIn(text) else { return text }
    let first = text.prefix { $0 != " " }
    let hasLabel = !first.allSatisfy(\.isLetter) || families.index(named: String(first)) != nil
    let statements = hasLabel ? [text, String(text[first.endIndex...].dropFirst())] : [text]
    let prompts = activeHosts.filter(\.areSessionsReadable)
      .compactMap(\.hostedSessions.first?.session.promptSupport)
    let hasPassword = statements.contains { statement in
      PasswordText.isIn(statement) || PasswordText.isLogin(statement)
        || prompts.contains { $0.isSensitive(statement) }
    }
    return hasPassword ? PasswordText.placeholder : text
  }

  /// Whether ``hidingPassword(_:)`` hides the text, or already has.
  package func hasPassword(in text: String) -> Bool {
    hidingPassword(text) == PasswordText.placeholder
  }

  /// Whether a view quotes a statement that has a password.
  package func hasPassword(in viewModel: any ViewModel) -> Bool {
    viewModel.figure().texts.contains { hasPassword(in: $0) }
  }

  /// Whether typed lines have a password. Each may be a command or be addressed to any family.
  package func hasPassword(inLines text: String) -> Bool {
    if PasswordText.isIn(text) { return true }
    var session: (any Session)?
    var statement = ""
    // The current session is opened only if a line is for it.
    func isSensitive() -> Bool {
      guard !statement.isEmpty else { return false }
      let reader = session ?? currentReader?.session
      return reader?.promptSupport?.isSensitive(statement) == true
    }
    for line in text.split(whereSeparator: \.isNewline) {
      let bytes = Array(line.utf8.drop(while: ASCII.isSpace))
      if bytes.isEmpty || bytes[0] == UInt8(ascii: "\\") { continue }
      guard let route = self.route(bytes.span, in: bytes.indices) else {
        statement += line + "\n"
        continue
      }
      if isSensitive() { return true }
      session = reader(at: route, in: bytes)?.session
      statement = String(decoding: bytes[route.bodyStart...], as: UTF8.self) + "\n"
    }
    return isSensitive()
  }
}

extension Outcome {
  /// Replaces the explanation of a statement that has a password.
  package static var hiddenExplanation: Outcome {
    .tag("the last statement is not shown, because it has a password", notices: [])
  }
}

extension EngineError {
  /// This error without the parts that can quote its statement.
  package var hidingStatement: EngineError {
    EngineError(code, category, "the message is not shown, because the statement has a password")
  }
}
