import EngineAPI

extension CQLParser {
  /// The keywords that start a cqlsh command. Such a command ends at the end of the line.
  static let shellWords: Set<String> = [
    "CAPTURE", "CLEAR", "CLS", "CONSISTENCY", "COPY", "DESC", "DESCRIBE", "EXIT", "EXPAND",
    "HELP", "LOGIN", "NODETOOL", "PAGING", "QUIT", "SERIAL", "SHOW", "SOURCE", "TRACING",
    "UNICODE",
  ]

  var isShellCommand: Bool { Self.shellWords.contains(keyword) || isHelpAlias }

  /// Whether the statement starts with `?`, which is an alias for HELP.
  private var isHelpAlias: Bool { position == 0 && token.kind == .marker }

  /// Parses a cqlsh command; nil if the statement is not one.
  mutating func shellCommand() throws(EngineError) -> ShellCommand? {
    guard isShellCommand else { return nil }
    let name = isHelpAlias ? "HELP" : keyword
    guard isAtPrompt || name != "NODETOOL" else { return nil }
    position += 1
    switch name {
    case "DESC", "DESCRIBE":
      let description = try description()
      guard accept("WITH") else { return .describe(description, hasInternals: false) }
      try expect("INTERNALS")
      return .describe(description, hasInternals: true)
    case "CONSISTENCY": return .consistency(takeWord())
    case "SERIAL":
      try expect("CONSISTENCY")
      return .serialConsistency(takeWord())
    case "TRACING": return .tracing(try toggle())
    case "EXPAND": return .expand(try toggle())
    case "PAGING": return .paging(try paging())
    case "HELP":
      var topics: [String] = []
      while let topic = takeWord() { topics.append(topic) }
      return .help(topics)
    case "CLEAR", "CLS": return .clear
    case "EXIT", "QUIT": return .exit
    case "NODETOOL":
      let line = Array(text[tokens[position - 1].end...])
      position = tokens.count - 1
      return .nodetool(line)
    case "SHOW": return .show(takeRest())
    default:
      _ = takeRest()
      return .unsupported(name)
    }
  }

  /// Consumes the next word and returns it in uppercase; nil at the end of the statement.
  private mutating func takeWord() -> String? {
    guard token.kind != .end, !isAt(symbol: ";") else { return nil }
    position += 1
    return String(decoding: text[tokens[position - 1].range].map(ASCII.uppercased), as: UTF8.self)
  }

  private mutating func takeRest() -> String {
    var words: [String] = []
    while let word = takeWord() { words.append(word) }
    return words.joined(separator: " ")
  }

  private mutating func toggle() throws(EngineError) -> Bool? {
    if accept("ON") { return true }
    if accept("OFF") { return false }
    guard token.kind == .end || isAt(symbol: ";") else {
      throw noViableAlternative(among: ["ON", "OFF"])
    }
    return nil
  }

  private mutating func paging() throws(EngineError) -> ShellCommand.Paging? {
    if token.kind == .integer, let size = Int(string(of: token)), size > 0 {
      position += 1
      return .pageSize(size)
    }
    return try toggle().map { $0 ? .on : .off }
  }

  private mutating func description() throws(EngineError) -> ShellCommand.Description {
    let isAlone =
      token(ahead: 1).kind == .end || isAt(symbol: ";", ahead: 1) || isAt("WITH", ahead: 1)
    switch keyword {
    case "CLUSTER" where isAlone: return taking(.cluster)
    case "SCHEMA" where isAlone: return taking(.schema(full: false))
    case "FULL":
      position += 1
      try expect("SCHEMA")
      return .schema(full: true)
    case "KEYSPACES" where isAlone: return taking(.keyspaces)
    case "TABLES", "COLUMNFAMILIES": return taking(.tables)
    case "TYPES" where isAlone: return taking(.types)
    case "FUNCTIONS" where isAlone: return taking(.functions)
    case "AGGREGATES" where isAlone: return taking(.aggregates)
    case "ONLY":
      position += 1
      try expect("KEYSPACE")
      return keyspaceDescription(isOnly: true)
    case "KEYSPACE":
      position += 1
      return keyspaceDescription(isOnly: false)
    case "MATERIALIZED" where isAt("VIEW", ahead: 1):
      position += 2
      return .view(try qualifiedName())
    default: return isAlone ? .anything(try keyspaceOrQualifiedName()) : try namedDescription()
    }
  }

  private mutating func keyspaceDescription(isOnly: Bool) -> ShellCommand.Description {
    let isNamed = isAtIdentifier() && !isAt("WITH")
    return .keyspace(isNamed ? asKeyspace(takeIdentifier()).text : nil, isOnly: isOnly)
  }

  private mutating func namedDescription() throws(EngineError) -> ShellCommand.Description {
    let word = keyword
    guard !isAt(symbol: ".", ahead: 1) else { return .anything(try qualifiedName()) }
    switch word {
    case "TABLE", "COLUMNFAMILY":
      position += 1
      return .table(try qualifiedName())
    case "TYPE":
      position += 1
      return .type(try qualifiedName())
    case "INDEX":
      position += 1
      return .index(try qualifiedName())
    case "FUNCTION":
      position += 1
      return .function(try qualifiedName())
    case "AGGREGATE":
      position += 1
      return .aggregate(try qualifiedName())
    default:
      if token.kind == .end || isAt(symbol: ";") { return .schema(full: false) }
      return .anything(try qualifiedName())
    }
  }

  private mutating func taking(
    _ description: ShellCommand.Description
  ) -> ShellCommand.Description {
    position += 1
    return description
  }
}
