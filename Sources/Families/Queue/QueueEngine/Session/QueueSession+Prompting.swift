import EngineAPI
import TextAnalysis

/// Prompt completion of commands, options, queues and exchanges.
extension QueueSession: PromptSupport {
  private static let candidateCountMax = 100

  var promptMark: String {
    guard let channel = channelIfOpen else { return "" }
    let host = channel.connection.host.name
    return (host == VirtualHost.defaultName ? "" : "[\(host)]")
      + (channel.transaction.map { $0.isEmpty ? "(tx mode)" : "(TX)" } ?? "")
      + (channel.unacked.isEmpty ? "" : "(\(channel.unacked.count) unacked)")
  }

  /// The start offset of the line that contains `offset`, and its bytes up to `offset`.
  private static func line(_ text: String, _ offset: Int) -> (start: Int, bytes: [UInt8]) {
    let bytes = Array(text.utf8.prefix(offset))
    let start = bytes.lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    return (start, Array(bytes[start...]))
  }

  func completions(in text: String, at offset: Int) -> CompletionList {
    let (start, line) = Self.line(text, offset)
    var words = WordSplitter.words(of: line).words
    let isNew = words.isEmpty || line.last.map(ASCII.isSpace) == true
    let typed = isNew ? nil : words.popLast()
    let prefix = String(decoding: typed.map { line[$0.range] } ?? [], as: UTF8.self)
    let replaced = start + line.count - prefix.utf8.count..<offset
    let all = candidates(after: words.map(\.bytes), prefix)
    let found = all.filter { $0.text.hasPrefix(prefix) && $0.text != prefix }
    return CompletionList(
      replaced: replaced, candidates: Array(found.prefix(Self.candidateCountMax)),
      isTruncated: found.count > Self.candidateCountMax)
  }

  private func candidates(after words: [[UInt8]], _ prefix: String) -> [CompletionList.Candidate] {
    guard let first = words.first else {
      return QueueManual.manual.pages.filter { !$0.name.contains(" ") && !$0.name.hasPrefix("x-") }
        .map { .init($0.name, summary: $0.summary) } + [
          .init(ControlTool.name, summary: "administration")
        ]
    }
    if first == Array(ControlTool.name.utf8) {
      return words.count == 1
        ? ControlTool.subcommands.map { .init($0.name, summary: $0.summary) } : []
    }
    guard let (command, count) = CommandTable.find(words) else { return [] }
    if let equals = prefix.firstIndex(of: "=") {
      let name = String(prefix[..<equals])
      return values(of: name, command).map { .init("\(name)=\(QuotedWord.text(of: $0))") }
    }
    let position = words.count - count
    if position < command.words.count {
      return names(for: command.words[position]).map { .init(QuotedWord.text(of: $0)) }
    }
    let used = words.dropFirst(count).map { word in
      String(decoding: word.prefix { $0 != UInt8(ascii: "=") }, as: UTF8.self)
    }
    var options = command.options.filter { !used.contains($0.name) && $0.name != "nowait" }.map {
      CompletionList.Candidate($0.kind == .flag ? $0.name : $0.name + "=", summary: $0.summary)
    }
    if command.takesProperties {
      options += MessageProperties.kinds.filter { !used.contains($0.name) }
        .map { .init($0.name + "=", summary: $0.summary) }
    }
    if command.name == "queue.declare" {
      let names = Set(QueueArguments.classic + QueueArguments.quorum + QueueArguments.stream)
      options += names.sorted().map { .init($0 + "=", summary: "argument") }
    }
    return options
  }

  private func names(for word: Command.Word) -> [String] {
    guard let host = openHost else { return [] }
    switch word {
    case .queue: return host.queues.sortedNames
    case .exchange, .source: return host.exchanges.sortedNames.filter { !$0.isEmpty }
    case .destination:
      return (host.queues.sortedNames + host.exchanges.sortedNames.filter { !$0.isEmpty }).sorted()
    case .mode: return BrokerWAL.SyncPolicy.allCases.map(\.rawValue)
    default: return []
    }
  }

  private func values(of name: String, _ command: Command) -> [String] {
    switch name {
    case "exchange": names(for: .exchange)
    case "routing_key": names(for: .queue)
    case "type": Exchange.Kind.allCases.map(\.rawValue) + [Exchange.delayedType]
    case "delivery_mode": ["1", "2"]
    case "x-overflow": ["drop-head", "reject-publish", "reject-publish-dlx"]
    case "x-queue-type": ["classic", "quorum", "stream"]
    case "x-stream-offset": ["first", "last", "next"]
    case "x-queue-mode": ["default", "lazy"]
    default: command.option(name)?.kind == .flag ? ["true", "false"] : []
    }
  }

  private var openHost: VirtualHost? {
    let address = Connection.address(ofSession: name)
    return engine.broker.connections[address.connection]?.host
      ?? engine.broker.metadata.hosts[VirtualHost.defaultName]
  }

  func hint(after text: String) -> String? {
    let line = Self.line(text, text.utf8.count).bytes
    let words = WordSplitter.words(of: line).words.map(\.bytes)
    guard let (command, count) = CommandTable.find(words),
      words.count - count <= command.words.count
    else { return nil }
    let isFinished = line.last.map(ASCII.isSpace) == true
    var parts = QueueManual.syntax(of: command).split(separator: " ").map(String.init)
    parts.removeFirst(min(parts.count, words.count - count))
    guard !parts.isEmpty else { return nil }
    return (isFinished ? "" : " ") + parts.joined(separator: " ")
  }

  func tokens(in text: String) -> [Token] {
    var tokens: [Token] = []
    var start = 0
    for line in Array(text.utf8).split(separator: 0x0A, omittingEmptySubsequences: false) {
      tokens += Self.tokens(ofLine: Array(line)).map { token in
        Token(token.range.lowerBound + start..<token.range.upperBound + start, token.kind)
      }
      start += line.count + 1
    }
    return tokens
  }

  private static func tokens(ofLine line: [UInt8]) -> [Token] {
    let (words, isComplete) = WordSplitter.words(of: line)
    guard let first = words.first else { return [] }
    if first.bytes.first == UInt8(ascii: "#") { return [Token(0..<line.count, .comment)] }
    var tokens = [Token(first.range, .keyword)]
    for (index, word) in words.enumerated().dropFirst() {
      let text = line[word.range]
      let isLast = index == words.count - 1
      if isLast, !isComplete {
        tokens.append(Token(word.range, .error))
      } else if let equals = text.firstIndex(of: UInt8(ascii: "=")),
        text[..<equals].allSatisfy({ ASCII.isWord($0) || $0 == UInt8(ascii: "-") || $0 == 0x2E })
      {
        tokens.append(Token(word.range.lowerBound..<equals, .parameter))
        if equals + 1 < word.range.upperBound {
          tokens.append(Token(equals + 1..<word.range.upperBound, .string))
        }
      } else if [UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "{")].contains(text.first) {
        tokens.append(Token(word.range, .string))
      } else if text.allSatisfy(ASCII.isDigit) {
        tokens.append(Token(word.range, .number))
      }
    }
    return tokens
  }
}

/// Import and export of definitions files.
extension QueueSession: ImportExportSupport {
  /// `\copy definitions from FILE` and `\copy definitions to FILE`.
  func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer? {
    let words = WordSplitter.words(of: Array(text.utf8)).words
      .map { String(decoding: $0.bytes, as: UTF8.self) }
    guard words.count == 3, words[0] == "definitions",
      ["from", "to"].contains(words[1].lowercased())
    else {
      throw .usage(
        "\\copy imports and exports only definitions in this family",
        hint: "\\copy definitions from definitions.json")
    }
    return words[1].lowercased() == "from"
      ? FileTransfer(
        .intoSession, path: words[2], statement: "\(ControlTool.name) import_definitions")
      : FileTransfer(
        .intoFile, path: words[2], statement: "\(ControlTool.name) export_definitions")
  }
}
