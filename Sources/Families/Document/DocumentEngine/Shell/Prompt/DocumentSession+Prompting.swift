import EngineAPI
import JavaScript

/// Prompt support: the current database, syntax highlighting and argument hints.
extension DocumentSession: PromptSupport {
  /// The current database in brackets, unless it is the default, `test`.
  var promptMark: String {
    guard let name = shell.current?.name, name != "test" else { return "" }
    return "[\(name)]"
  }

  private static let keywords: Set<String> = [
    "async", "await", "break", "case", "catch", "class", "const", "continue", "default", "delete",
    "do", "else", "extends", "false", "finally", "for", "function", "if", "in", "instanceof", "let",
    "new", "null", "of", "return", "static", "super", "switch", "this", "throw", "true", "try",
    "typeof", "undefined", "var", "void", "while", "use", "show", "it",
  ]

  func tokens(in text: String) -> [Token] {
    let bytes = Array(text.utf8)
    return bytes.withUnsafeBufferPointer { bytes in
      var lexer = ScriptLexer(bytes)
      var tokens: [Token] = []
      var last = lexer.next()
      while last.kind != .end {
        let next = lexer.next()
        if let kind = kind(
          of: last, before: next, bytes, isMember: tokens.last?.isDot(bytes) ?? false)
        {
          tokens.append(Token(last.range, kind))
        } else if last.isDot {
          tokens.append(Token(last.range, .punctuation))
        }
        last = next
      }
      return tokens
    }
  }

  private func kind(
    of token: ScriptToken, before next: ScriptToken, _ text: UnsafeBufferPointer<UInt8>,
    isMember: Bool
  ) -> Token.Kind? {
    switch token.kind {
    case .string, .template, .regularExpression: return .string
    case .number, .bigInteger: return .number
    case .invalid: return token.range.upperBound == text.count ? .string : .error
    case .name:
      let word = String(decoding: text[token.range], as: UTF8.self)
      if !isMember, Self.keywords.contains(word) { return .keyword }
      if word.hasPrefix("$") { return .keyword }
      return next.isOpenParenthesis ? .function : .identifier
    default: return nil
    }
  }

  /// The arguments of the method whose parenthesis has just been opened.
  func hint(after text: String) -> String? {
    guard text.last == "(", !engine.isPaused(self) else { return nil }
    let word = text.dropLast().reversed().prefix { $0.isLetter || $0.isNumber || $0 == "_" }
    let name = String(word.reversed())
    guard !name.isEmpty else { return nil }
    let isMethod = text.dropLast(name.count + 1).last == "."
    let pages = DocumentManual.manual.pages.filter { page in
      isMethod ? page.name.hasSuffix(".\(name)()") : page.name == "\(name)()"
    }
    let type = ChainReader(String(text.dropLast(name.count + 2)), self).type
    let page = pages.first { $0.group == type?.group } ?? pages.first
    return page.map { String($0.syntax.dropFirst()) }
  }
}

extension ScriptToken {
  fileprivate var isDot: Bool { kind == .punctuator(.dot) || kind == .punctuator(.optionalDot) }
  fileprivate var isOpenParenthesis: Bool { kind == .punctuator(.openParenthesis) }
}

extension Token {
  fileprivate func isDot(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
    kind == .punctuation && text[range.upperBound - 1] == UInt8(ascii: ".")
  }
}
