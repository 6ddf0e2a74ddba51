import EngineAPI
import EngineHost

extension Session {
  /// Whether statements have a password, which must not be written to a file.
  package func hasPassword(in text: String) -> Bool {
    if rejectsToolArguments(text) { return true }
    guard mayHoldCredential(text) else { return false }
    return statesPassword(in: text) ?? (PasswordText.isIn(text) || PasswordText.isLogin(text))
  }

  fileprivate func rejectsToolArguments(_ text: String) -> Bool {
    ClientTool.hasPasswordOption(text) && facts(ofText: text) == nil
  }

  /// Whether the family's parser finds a password; nil if it finds none, but rejects a statement.
  fileprivate func statesPassword(in text: String) -> Bool? {
    if PasswordText.isInAddressOrTool(text) { return true }
    let bytes = Array(text.utf8)
    return bytes.withUnsafeBufferPointer { bytes in
      var (start, isParsed) = (0, true)
      while start < bytes.count {
        var statement = UnsafeBufferPointer(rebasing: bytes[start...])
        switch extent(of: statement.span, isAtEnd: true) {
        case .statement(let count) where count > 0:
          statement = UnsafeBufferPointer(rebasing: statement[..<count])
        case .blank where PasswordField.hasValue(inData: ArraySlice(statement)): return true
        case .blank: return isParsed ? false : nil
        default: break
        }
        let facts = facts(of: .text(statement, .none))
        if facts?.contains(.holdsCredential) == true { return true }
        if facts == nil, PasswordText.isLogin(String(decoding: statement, as: UTF8.self)) {
          return true
        }
        (start, isParsed) = (start + statement.count, isParsed && facts != nil)
      }
      return isParsed ? false : nil
    }
  }
}

extension Workbench {
  /// A statement or command for display, or a placeholder if it has a password. It may belong to
  /// any family and begin with a session's label. Call this before shortening the text.
  package func hidingPassword(_ text: String) -> String {
    if ClientTool.hasPasswordOption(text), ClientTool.hasPassword(in: text) {
      return PasswordText.placeholder
    }
    let first = text.prefix { $0 != " " }
    let hasLabel = !first.allSatisfy(\.isLetter) || families.index(named: String(first)) != nil
    let isCommand = first.hasPrefix("\\")
    let statements = hasLabel ? [text, String(text[first.endIndex...].dropFirst())] : [text]
    let sessions = activeHosts.filter(\.areSessionsReadable)
      .compactMap(\.hostedSessions.first?.session)
    let findings = statements.flatMap { statement in
      sessions.filter { $0.mayHoldCredential(statement) }
        .compactMap { $0.statesPassword(in: statement) }
    }
    let isGuessed =
      (findings.isEmpty || isCommand)
      && statements.contains {
        SecretWords.isIn($0) && (PasswordText.isIn($0) || PasswordText.isLogin($0))
      }
    return isGuessed || findings.contains(true) ? PasswordText.placeholder : text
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
    if SecretWords.isIn(text), ClientTool.hasPassword(in: text) { return true }
    var session: (any Session)?
    var statement = ""
    // The current session is opened only if a line is for it.
    func holdsPassword() -> Bool {
      guard !statement.isEmpty else { return false }
      guard let reader = session ?? currentReader?.session else { return PasswordText.isIn(text) }
      if reader.rejectsToolArguments(statement) { return true }
      guard reader.mayHoldCredential(statement) || SecretWords.isIn(text) else { return false }
      return reader.statesPassword(in: statement) ?? PasswordText.isIn(text)
    }
    for line in text.split(whereSeparator: \.isNewline) {
      let bytes = Array(line.utf8.drop(while: ASCII.isSpace))
      if bytes.isEmpty { continue }
      if bytes[0] == UInt8(ascii: "\\"), !bytes.starts(with: "\\.".utf8) {
        if PasswordText.isIn(String(line)) { return true }
        continue
      }
      guard let route = self.route(bytes.span, in: bytes.indices) else {
        statement += line + "\n"
        continue
      }
      if holdsPassword() { return true }
      session = reader(at: route, in: bytes)?.session
      statement = String(decoding: bytes[route.bodyStart...], as: UTF8.self) + "\n"
    }
    return holdsPassword()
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
