import EngineAPI

/// Detects a password in text that no parser has accepted: a backslash command, a pasted line of
/// a tool, or a statement that is mistyped or sent to the wrong family.
package enum PasswordText {
  package static let placeholder = "(a statement with a password)"

  /// In statements with one of these words, a password may be far from the word `password`.
  private static let distantWords = ["insert", "merge", "role", "user"]
  /// A command, or nil for any, and the word that its password follows.
  private static let logins: [(command: Substring?, sign: Substring)] = [
    ("auth", "auth"), ("hello", "auth"), ("migrate", "auth"), ("migrate", "auth2"),
    ("acl", "setuser"), ("config", "requirepass"), ("config", "masterauth"), ("login", "login"),
    ("sentinel", "auth-pass"), ("sentinel", "sentinel-pass"), (nil, "add_user"),
    (nil, "change_password"), (nil, "authenticate_user"), (nil, "set-initial-password"),
  ]
  private static let variableParts = ["pass", "pw", "secret", "token"]
  /// After these, `@` names a private copy of a database under `loupe serve`.
  private static let loopbackHosts = ["localhost:", "127.0.0.1:", "[::1]:"]

  package static func isIn(_ text: String) -> Bool {
    guard SecretWords.isIn(text) else { return false }
    if isInAddressOrTool(text) || wrapsLogin(text) { return true }
    let bytes = text.utf8.map { (0x41...0x5A).contains($0) ? $0 + 0x20 : $0 }
    let words = bytes.split { !ASCII.isWord($0) }
    func has(_ word: String) -> Bool { words.contains { $0.elementsEqual(word.utf8) } }
    let mentions = words.filter { PasswordField.isName($0) }
    if mentions.contains(where: { hasValue($0, in: bytes) }) { return true }
    let hasLiteral = bytes.contains(UInt8(ascii: "'")) || bytes.contains(UInt8(ascii: "$"))
    if !mentions.isEmpty, hasLiteral, distantWords.contains(where: has) { return true }
    return setsSecret(bytes)
  }

  /// Whether an address or a tool's option has a password. That is a secret in any statement.
  static func isInAddressOrTool(_ text: String) -> Bool {
    AddressSecret.isIn(text) || hasAmbiguousAddress(text) || ClientTool.hasPassword(in: text)
  }

  /// A backslash command without the passwords of its addresses; nil if a password would remain.
  package static func removed(fromCommand line: String) -> String? {
    let command = AddressSecret.removed(from: line)
    return isIn(command) || hasAmbiguousAddress(line) ? nil : command
  }

  /// Whether a command takes a password by position, as in `AUTH x`. A session knows this exactly,
  /// but a past statement can outlive every session of its family.
  static func isLogin(_ text: String) -> Bool {
    let words = text.lowercased().split { $0.isWhitespace || "'\"".contains($0) }.dropLast()
    return text.contains(".auth(")
      || logins.contains { command, sign in
        (command == nil || words.first == command) && words.contains(sign)
      }
  }

  /// Whether a backslash command has a login among its arguments, as in `\load 5/s AUTH x`.
  private static func wrapsLogin(_ text: String) -> Bool {
    guard text.utf8.contains(UInt8(ascii: "\\")) else { return false }
    return text.split(whereSeparator: \.isNewline).contains { line in
      let words = line.split(whereSeparator: \.isWhitespace)
      guard let command = words.prefix(2).firstIndex(where: { $0.hasPrefix("\\") }) else {
        return false
      }
      let arguments = words[(command + 1)...]
      let starts: Range<Int>
      switch words[command] {
      case "\\load":
        let start = arguments.dropFirst().drop { $0.contains("=") }.startIndex
        starts = start..<start + 1
      case "\\operation", "\\set", "\\!": starts = arguments.indices.dropFirst().prefix(8)
      case "\\help", "\\?": return false
      // Other arguments are names or queries, where only the signs without a position count.
      default: starts = command..<command + 1
      }
      return starts.contains { isLogin(words[$0...].joined(separator: " ")) }
    }
  }

  /// Whether an address may have a password with an unescaped `/`, `?` or space, so that the
  /// password's end is unknown. In `ann:123/x@host`, its start even looks like a port.
  private static func hasAmbiguousAddress(_ text: String) -> Bool {
    guard text.utf8.contains(UInt8(ascii: "@")) else { return false }
    return text.split(whereSeparator: \.isNewline).contains { line in
      let isCommand = line.split(separator: " ").prefix(2).contains { $0.hasPrefix("\\") }
      // Only a command can quote a space, and web addresses in data often have an `@`.
      return (isCommand ? [line] : line.split(separator: " ")).contains { part in
        guard let start = AddressSecret.start(in: part),
          isCommand || line.contains("curl") || !part[..<start].contains("http")
        else { return false }
        let authority = part[start...].prefix { !"/? ".contains($0) }
        let host = authority.split(separator: "@").last ?? ""
        return authority.contains(":") && part[authority.endIndex...].contains("@")
          && !loopbackHosts.contains(where: host.hasPrefix)
      }
    }
  }

  /// `PASSWORD 'x'`, `password=x`, `"password": "x"`, `PASSWORD TO 'x'`, `--password x`.
  private static func hasValue(_ word: ArraySlice<UInt8>, in bytes: [UInt8]) -> Bool {
    let before = bytes[..<word.startIndex]
    if before.suffix(2).elementsEqual("--".utf8) { return true }
    var rest = bytes[word.endIndex...]
    if let quote = before.last, "'\"`".utf8.contains(quote), rest.first == quote {
      rest.removeFirst()
    }
    rest = rest.drop(while: ASCII.isSpace)
    for link in ["to ", "from ", "e", "u&"] where rest.starts(with: link.utf8) {
      return rest.dropFirst(link.utf8.count).first { !ASCII.isSpace($0) } == UInt8(ascii: "'")
    }
    return rest.first.map { "=:'\"$(".utf8.contains($0) } ?? false
  }

  /// `\set pw x`, also as one line of several.
  private static func setsSecret(_ bytes: [UInt8]) -> Bool {
    bytes.split(separator: 0x0A).contains { line in
      let words = line.split(maxSplits: 2, whereSeparator: ASCII.isSpace)
      guard words.count == 3, words[0].elementsEqual("\\set".utf8) else { return false }
      return variableParts.contains { words[1].contains($0.utf8) }
    }
  }
}
