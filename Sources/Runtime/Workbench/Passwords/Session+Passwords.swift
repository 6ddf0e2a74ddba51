import EngineAPI
import EngineHost

extension Session {
  /// Whether statements have a password, which must not be written to a file.
  package func hasPassword(in text: String) -> Bool {
    if rejectsToolArguments(text) { return true }
    guard mayHoldCredential(text) else { return false }
    return statesPassword(in: text) ?? (PasswordText.isIn(text) || PasswordText.isLogin(text))
  }

  func rejectsToolArguments(_ text: String) -> Bool {
    ClientTool.hasPasswordOption(text) && facts(ofText: text) == nil
  }

  /// Whether the family's parser finds a password; nil if it finds none, but rejects a statement.
  func statesPassword(in text: String) -> Bool? {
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
        start += statement.count
        isParsed = isParsed && facts != nil
      }
      return isParsed ? false : nil
    }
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
