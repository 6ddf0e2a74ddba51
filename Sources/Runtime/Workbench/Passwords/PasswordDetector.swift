import EngineAPI
import EngineHost

/// Finds passwords in text of any family, with the parsers of the engines that are open.
package struct PasswordDetector {
  let engines: Engines

  /// A statement or command for display, or a placeholder if it has a password. It may belong to
  /// any family and begin with a session's label. Call this before shortening the text.
  package func hiding(_ text: String) -> String {
    if ClientTool.hasPasswordOption(text), ClientTool.hasPassword(in: text) {
      return PasswordText.placeholder
    }
    let first = text.prefix { $0 != " " }
    let hasLabel =
      !first.allSatisfy(\.isLetter) || engines.families.index(named: String(first)) != nil
    let isCommand = first.hasPrefix("\\")
    let statements = hasLabel ? [text, String(text[first.endIndex...].dropFirst())] : [text]
    let sessions = engines.activeHosts.filter(\.areSessionsReadable)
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

  /// Whether a view quotes a statement that has a password.
  package func isIn(_ viewModel: any ViewModel) -> Bool {
    viewModel.figure().texts.contains { isIn($0) }
  }

  /// Whether ``hiding(_:)`` hides the text, or already has.
  package func isIn(_ text: String) -> Bool { hiding(text) == PasswordText.placeholder }
}
