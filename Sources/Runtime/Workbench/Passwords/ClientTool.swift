import EngineAPI

/// The real systems' command-line tools, whose lines users paste at the prompt.
enum ClientTool {
  /// The start of a program's name, and the starts of its options that take a password. The same
  /// letter means a port or a virtual host to other programs.
  private static let passwordOptions: [(program: String, options: [String])] = [
    ("redis-", ["-a", "--pass"]), ("valkey-", ["-a", "--pass"]),
    ("mongo", ["-p", "--password"]), ("cqlsh", ["-p", "--password"]),
    ("cypher-shell", ["-p", "--password", "--new-password"]), ("nodetool", ["-pw", "--password"]),
    ("rabbitmqadmin", ["-p", "--password"]), ("mysql", ["-p", "--password"]),
    ("curl", ["-u", "-U", "--user", "--proxy-user", "--oauth2-bearer"]),
  ]

  /// Whether a text runs a tool with a password: in an option, a variable, or a command for it.
  static func hasPassword(in text: String) -> Bool {
    let words = text.split { $0.isWhitespace || "'\"`".contains($0) }
    return passwordOptions.contains { program, options in
      guard let start = words.firstIndex(where: { name(of: $0).hasPrefix(program) }) else {
        return false
      }
      if words[..<start].contains(where: { $0.hasPrefix("REDISCLI_AUTH=") }) { return true }
      return words.indices.dropFirst(start + 1).prefix(64).contains { index in
        let word = words[index]
        if options.contains(where: { word.hasPrefix($0) }) { return true }
        guard program == "curl" else { return startsLogin(words, at: index, of: start) }
        // curl's short options can be joined, as in `-su`.
        let isJoined = word.hasPrefix("-") && word.dropFirst().allSatisfy(\.isLetter)
        return isJoined && word.hasSuffix("u") || word.lowercased().contains("authorization:")
      }
    }
  }

  /// Whether a text starts like a tool's arguments with `-p` and something other than a port. The
  /// tool's name may be missing, because `cqlsh` and `mongosh` also route a line to their family.
  static func hasPasswordOption(_ text: String) -> Bool {
    let opening = text.utf8.prefix(256)
    guard opening.contains(UInt8(ascii: "-")) else { return false }
    let words = opening.split(whereSeparator: ASCII.isSpace)
    return words.indices.contains { index in
      guard words[index].starts(with: "-p".utf8) else { return false }
      let value = words[index].count > 2 ? words[index].dropFirst(2) : words[(index + 1)...].first
      return value?.allSatisfy(ASCII.isDigit) == false
    }
  }

  private static func name(of word: Substring) -> Substring {
    word.split(separator: "/").last ?? word
  }

  /// `redis-cli AUTH x` or `cqlsh -e "LOGIN ann x"`, but not a sentence that names a tool.
  private static func startsLogin(_ words: [Substring], at index: Int, of tool: Int) -> Bool {
    let isArgument = index == tool + 1 || words[tool + 1].hasPrefix("-")
    return isArgument && PasswordText.isLogin(words[index...].prefix(16).joined(separator: " "))
  }
}
