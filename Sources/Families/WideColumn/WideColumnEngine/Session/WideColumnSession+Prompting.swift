import EngineAPI

/// Prompt support: completion, syntax hints and highlighting.
extension WideColumnSession {
  func completions(in text: String, at offset: Int) -> CompletionList {
    let bytes = Array(text.utf8.prefix(offset))
    var start = bytes.count
    while start > 0, ASCII.isWord(bytes[start - 1]) { start -= 1 }
    let typed = String(decoding: bytes[start...], as: UTF8.self)
    let before = CQLLexer.tokens(of: Array(bytes[..<start])).filter { $0.kind != .end }
    let words = before.map { token in
      String(decoding: bytes[token.start..<token.end], as: UTF8.self)
    }
    let all = CompletionSource(catalog: engine.schema.catalog, keyspace: keyspace)
      .candidates(after: words)
    let lower = typed.lowercased()
    let matching = all.filter { $0.text.lowercased().hasPrefix(lower) && $0.text != typed }
    return CompletionList(
      replaced: start..<bytes.count, candidates: Array(matching.prefix(Self.candidateCountMax)),
      isTruncated: matching.count > Self.candidateCountMax)
  }

  private static let candidateCountMax = 200

  /// The remaining syntax of a partially typed statement.
  func hint(after text: String) -> String? {
    let typed = text.drop { $0 == " " }
    guard let page = WideColumnManual.page(forPrefixOf: String(typed)) else { return nil }
    let words = typed.split(separator: " ").count
    guard typed.last == " ", words >= page.name.split(separator: " ").count else { return nil }
    let done = words - page.name.split(separator: " ").count
    let rest = page.syntax.split(separator: " ").dropFirst(done).joined(separator: " ")
    return rest.isEmpty ? nil : rest
  }

  func tokens(in text: String) -> [Token] { CQLHighlighter.tokens(in: text) }
}

/// Generates the completion candidates for a position in a statement.
struct CompletionSource {
  let catalog: Catalog
  /// The session's current keyspace.
  let keyspace: String?

  private static let keywordsBeforeTableName = [
    "FROM", "INTO", "UPDATE", "TABLE", "TRUNCATE", "ON", "DESCRIBE", "DESC",
    "COPY",
  ]
  private static let statementKeywords = [
    "SELECT", "INSERT INTO", "UPDATE", "DELETE", "BEGIN BATCH", "CREATE", "ALTER", "DROP",
    "TRUNCATE", "USE", "DESCRIBE", "CONSISTENCY", "TRACING", "nodetool",
  ]

  /// - Parameter words: the statement's words before the cursor.
  func candidates(after words: [String]) -> [CompletionList.Candidate] {
    guard let last = words.last, last != ";" else { return keywords(Self.statementKeywords) }
    let upper = last.uppercased()
    let current = words.split(separator: ";").last ?? []
    if current.first?.lowercased() == "nodetool" { return nodetool(after: current.dropFirst()) }
    if upper == "USING" { return keywords(["CONSISTENCY", "TIMESTAMP", "TTL"]) }
    if upper == "USE" || upper == "KEYSPACE" { return keyspaces }
    if upper == "CONSISTENCY" { return keywords(Consistency.allCases.map(\.rawValue)) }
    if upper == "CREATE" || upper == "DROP" || upper == "ALTER" {
      return keywords(["KEYSPACE", "TABLE", "INDEX", "TYPE", "MATERIALIZED VIEW"])
    }
    if last == ".", words.count >= 2 { return tables(of: words[words.count - 2]) }
    if Self.keywordsBeforeTableName.contains(upper) {
      return (keyspace.map(tables(of:)) ?? []) + keyspaces
    }
    let columns = table(in: words).map { table in
      table.columns.map { CompletionList.Candidate($0.name, summary: $0.type.name) }
    }
    return (columns ?? []) + keywords(Keywords.all.map { $0.uppercased() })
  }

  private func nodetool(after words: ArraySlice<String>) -> [CompletionList.Candidate] {
    let verbs = NodetoolVerb.allCases.map {
      CompletionList.Candidate($0.rawValue, summary: $0.summary)
    }
    guard let first = words.first else { return verbs }
    guard let verb = NodetoolVerb(word: first) else { return [] }
    if words.last == "-" { return verb == .repair ? keywords(["full", "pr"]) : [] }
    // The lexer splits an option into `-` and a word.
    let names = zip(words, words.dropFirst()).filter { $0 != "-" && $1 != "-" }.map(\.1)
    guard names.count < (verb.takesKey ? 2 : verb.argumentCounts.upperBound) else {
      return []
    }
    if verb == .help { return verbs }
    // The arguments of tablestats are qualified names.
    let keyspace =
      verb != .tableStats ? names.first : names.last == "." ? names.dropLast().last : nil
    return keyspace.map(tables(of:))
      ?? keyspaces.filter { !VirtualTables.isSystem($0.text) }
  }

  private func keywords(_ words: [String]) -> [CompletionList.Candidate] {
    words.map { CompletionList.Candidate($0) }
  }

  private var keyspaces: [CompletionList.Candidate] {
    (catalog.sortedKeyspaces.map(\.name) + VirtualTables.keyspaces).map {
      CompletionList.Candidate(CQLType.quotedIfNeeded($0), summary: "keyspace")
    }
  }

  private func tables(of keyspace: String) -> [CompletionList.Candidate] {
    if VirtualTables.isSystem(keyspace) {
      return VirtualTables.tables.filter { $0.keyspace == keyspace }.map {
        CompletionList.Candidate($0.name, summary: "table")
      }
    }
    guard let schema = catalog.keyspaces[keyspace] else { return [] }
    return schema.sortedTables.map {
      CompletionList.Candidate(CQLType.quotedIfNeeded($0.name), summary: "table")
    }
      + schema.sortedViews.map {
        CompletionList.Candidate(CQLType.quotedIfNeeded($0.name), summary: "materialized view")
      }
  }

  /// The table that the statement names; nil if it has not been typed yet.
  private func table(in words: [String]) -> TableSchema? {
    let keywordIndex = words.lastIndex {
      ["FROM", "INTO", "UPDATE", "ON"].contains($0.uppercased())
    }
    guard let keywordIndex, keywordIndex + 1 < words.count else { return nil }
    if keywordIndex + 3 < words.count, words[keywordIndex + 2] == "." {
      return catalog.table(words[keywordIndex + 1], words[keywordIndex + 3])
        ?? VirtualTables.table(words[keywordIndex + 1], words[keywordIndex + 3])
    }
    return keyspace.flatMap { catalog.table($0, words[keywordIndex + 1]) }
  }
}
