import EngineAPI

/// The facts of a command, from the command table.
extension KeyValueSession {
  func facts(of submission: Submission) -> StatementFacts? {
    guard case .text(let text, _) = submission else {
      return submission.storedWords.flatMap(Self.facts)
    }
    let facts = Self.facts(ofWords: CommandText.words(of: Array(text)))
    // An invalid or incomplete command can have a password too.
    return Self.hasPassword(Word(text)) ? (facts ?? []).union(.holdsCredential) : facts
  }

  private static func facts(ofWords words: [[UInt8]]) -> StatementFacts? {
    guard let command = words.first?.withUnsafeBytes({ CommandTable.shared.command($0) }),
      command.accepts(wordCount: words.count)
    else { return nil }
    return command.facts
  }

  private static func hasPassword(_ text: Word) -> Bool {
    guard SecretWords.firstRange(in: text) != nil else { return false }
    let lines = lines(of: text)
    guard text.first == UInt8(ascii: "*") else { return lines.contains { hasPassword(words: $0) } }
    // In RESP, each word is on its own line, after a length line.
    return hasPassword(words: lines.joined().filter { !$0.hasPrefix("$") && !$0.hasPrefix("*") })
  }

  /// The lowercased words of each line.
  private static func lines(of text: Word) -> [[String]] {
    var lines: [[String]] = []
    var start = 0
    while start < text.count {
      let end = ByteSearch.firstIndex(of: 0x0A, in: text, from: start) ?? text.count
      lines.append(
        PromptWord.all(in: text, line: start..<end).map {
          String(decoding: $0.content(in: text), as: UTF8.self).lowercased()
        })
      start = end + 1
    }
    return lines
  }

  /// A login, by redis-cli's rules, or a value under a key or field that is named like a password.
  private static func hasPassword(words: [String]) -> Bool {
    guard let name = words.first, words.count > 1 else { return false }
    let arguments = words.dropFirst()
    func hasField(from start: Int, step: Int) -> Bool {
      stride(from: start, to: words.count - 1, by: step).contains {
        !words[$0].contains(" ") && PasswordField.isName(words[$0].utf8)
      }
    }
    if arguments.contains(where: { PasswordField.hasValue(inData: ArraySlice($0.utf8)) }) {
      return true
    }
    switch name {
    case "auth": return true
    case "hello": return arguments.contains("auth")
    case "acl": return arguments.first == "setuser"
    case "config":
      return arguments.first == "set" && arguments.contains { SecretWords.isIn($0) }
    case "migrate": return arguments.contains("auth") || arguments.contains("auth2")
    case "hset", "hmset", "hsetnx": return hasField(from: 2, step: 2)
    case "mset", "msetnx": return hasField(from: 1, step: 2)
    case "xadd": return hasField(from: 3, step: 1)
    case "set", "setnx", "setex", "psetex", "getset", "append":
      return hasField(from: 1, step: words.count)
    default: return false
    }
  }
}

extension Command {
  var facts: StatementFacts {
    CommandTraits.facts[name] ?? (flags.contains(.denyOutOfMemory) ? .addsData : [])
  }
}
