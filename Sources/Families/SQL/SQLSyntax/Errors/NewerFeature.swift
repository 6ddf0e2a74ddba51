import EngineAPI

/// A feature of PostgreSQL 16 or later, or of an extension that Loupe lacks. It fails as it does in
/// a plain PostgreSQL 15, and its error gets a hint that names the version or the extension.
///
/// The features are rows of ``table``. They are consulted only after a statement has failed.
public struct NewerFeature: Sendable {
  private let version: Substring
  private let kind: Substring
  private let patterns: [Substring]
  private let title: Substring
  private let advice: Substring

  private static let all: [NewerFeature] = table.split(separator: "\n").map { line in
    let fields = line.split(separator: "|", omittingEmptySubsequences: false)
    return NewerFeature(
      version: fields[0], kind: fields[1], patterns: fields[2].split(separator: ";"),
      title: fields[3], advice: fields[4])
  }

  private func hint(for pattern: Substring) -> String {
    let subject = title.isEmpty ? "The \(kind) \(pattern)" : String(title)
    let fact =
      Int(version) == nil
      ? "\(subject) belongs to the extension \(version), which Loupe does not implement."
      : "\(subject) was added in PostgreSQL \(version); Loupe implements PostgreSQL 15."
    return advice.isEmpty ? fact : "\(fact) \(advice)"
  }

  /// The message fragments that indicate a feature, each with any text that the statement must also
  /// contain.
  private static let indicators: [(fragment: [UInt8], required: [UInt8]?, hint: String)] =
    all.flatMap {
      feature in
      feature.patterns.flatMap { pattern in
        let parts = pattern.split(separator: "&")
        let required = parts.dropFirst().first.map { Array($0.utf8) }
        return feature.fragments(of: parts[0]).map {
          (Array($0.utf8), required, feature.hint(for: pattern))
        }
      }
    }

  /// The error with a hint, if its message is about a newer feature.
  public static func explained(_ error: EngineError, in statement: Span<UInt8>) -> EngineError {
    guard ["42", "22", "0A", "3F"].contains(error.code.prefix(2)) else { return error }
    let message = error.message.utf8.prefix(200).map(ASCII.lowercased)
    for sign in indicators where message.containsSequence(sign.fragment) {
      if let required = sign.required,
        !statement.withUnsafeBufferPointer({ $0.map(ASCII.lowercased) }).containsSequence(required)
      {
        continue
      }
      var explained = error
      explained.hint = sign.hint
      return explained
    }
    return error
  }

  /// The message fragments that report a name as unknown.
  private func fragments(of name: Substring) -> [String] {
    switch kind {
    case "function": ["function \(name)(", "function pg_catalog.\(name)("]
    case "view": ["relation \"\(name)\" does not", "relation \"pg_catalog.\(name)\" does not"]
    case "type": ["type \"\(name)\" does not", "type \"public.\(name)\" does not"]
    case "setting": ["parameter \"\(name)\""]
    case "role": ["role \"\(name)\" does not"]
    case "collation": ["collation \"\(name)\" for", "collation \"pg_catalog.\(name)\" for"]
    case "option":
      ["option \"\(name)\""]
    case "message": [String(name)]
    default: []
    }
  }

  /// The hint for a syntax error, if the text around it has the syntax of a newer feature.
  static func hint(forErrorAt offset: Int32, in text: UnsafeBufferPointer<UInt8>) -> String? {
    let (words, failed) = words(ofStatementAt: offset, in: text)
    for feature in all where feature.kind == "syntax" {
      for pattern in feature.patterns {
        let parts = pattern.split(separator: " ")
        guard let mark = parts.firstIndex(of: "^") else { continue }
        if matches(parts[(mark + 1)...], words[failed...]),
          matches(parts[..<mark].reversed()[...], words[..<failed].reversed()[...])
        {
          return feature.hint(for: pattern)
        }
      }
    }
    // Many newer functions have keywords among their arguments.
    for name in enclosingCalls(in: words[..<failed]) {
      let feature = all.first { $0.kind == "function" && $0.patterns.contains(name) }
      if let feature { return feature.hint(for: name) }
    }
    return nil
  }

  /// A statement's tokens in lowercase, and the index of the token at an offset.
  private static func words(ofStatementAt offset: Int32, in text: UnsafeBufferPointer<UInt8>)
    -> (words: [Substring], index: Int)
  {
    var (lexer, words, index) = (Lexer(text), [Substring](), 0)
    while words.count < index + 16 {
      let token = lexer.next()
      if token.kind == .end || token.kind == .semicolon && token.start >= offset { break }
      let bytes = UnsafeBufferPointer(rebasing: text[Int(token.start)..<Int(token.end)])
      words.append(token.isString ? "'" : String(decoding: bytes, as: UTF8.self).lowercased()[...])
      if token.kind == .semicolon { words = [] }
      if token.start < offset { index = words.count }
    }
    return (words, index)
  }

  /// Whether the words start with a pattern.
  private static func matches(_ parts: ArraySlice<Substring>, _ words: ArraySlice<Substring>)
    -> Bool
  {
    guard let part = parts.first else { return true }
    if part == "…" {
      return words.indices.prefix(200).contains { matches(parts.dropFirst(), words[$0...]) }
    }
    guard let word = words.first else { return part == "$" }
    let isMatch = part.split(separator: "/").contains { choice in
      switch choice {
      case "_": true
      case "1_0": word.first?.isNumber == true && word.contains("_")
      case "*": word == choice
      default: choice.last == "*" ? word.starts(with: choice.dropLast()) : word == choice
      }
    }
    return isMatch && matches(parts.dropFirst(), words.dropFirst())
  }

  /// The words before the parentheses that are still open, innermost first.
  private static func enclosingCalls(in words: ArraySlice<Substring>) -> [Substring] {
    var open: [Substring] = []
    for index in words.indices {
      if words[index] == "(" { open.append(index > 0 ? words[index - 1] : "") }
      if words[index] == ")" { _ = open.popLast() }
    }
    return open.reversed()
  }
}

extension [UInt8] {
  fileprivate func containsSequence(_ part: [UInt8]) -> Bool {
    withUnsafeBytes { text in
      var start = 0
      while let found = ByteSearch.firstIndex(of: part[0], in: text, from: start),
        found + part.count <= text.count
      {
        var count = 1
        while count < part.count, text[found + count] == part[count] { count += 1 }
        if count == part.count { return true }
        start = found + 1
      }
      return false
    }
  }
}
