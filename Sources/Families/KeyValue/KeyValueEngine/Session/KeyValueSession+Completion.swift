import EngineAPI

/// Tab completion of commands, subcommands, options, settings and keys.
extension KeyValueSession {
  /// The maximum number of keys scanned for one completion, matching or not.
  private static let scannedKeysMax = 2_000
  /// The number of hash table slots scanned per step. `stepCountMax` limits the steps.
  private static let slotsPerStep = 256
  private static let stepCountMax = 64
  private static let keyCandidatesMax = 50

  /// The allowed values of enumerated arguments that the syntax does not list.
  private static let argumentWords: [String: [String]] = [
    "operation": ["AND", "NOT", "OR", "XOR"],
    "type": ["hash", "list", "set", "stream", "string", "zset"],
  ]

  func completions(in text: String, at offset: Int) -> CompletionList {
    var text = text
    return text.withUTF8 { buffer in
      let end = max(0, min(offset, buffer.count))
      return completions(in: Word(rebasing: Word(buffer)[..<end]))
    }
  }

  /// Completion candidates for the last word of `text`.
  private func completions(in text: Word) -> CompletionList {
    let start = Self.lineStart(in: text, before: text.count)
    var parts = PromptWord.all(in: text, line: start..<text.count)
    let none = CompletionList(replaced: text.count..<text.count, candidates: [])
    if text.first == UInt8(ascii: "*") { return none }
    if let first = parts.first, text[first.range.lowerBound] == UInt8(ascii: "#") { return none }
    var current = PromptWord(range: text.count..<text.count)
    if let last = parts.last, last.range.upperBound == text.count {
      current = last
      parts.removeLast()
    }
    // There is nothing to complete after a closing quote.
    if current.isMalformed || current.isQuoted && !current.isOpen { return none }
    let words = parts.map { Word(rebasing: text[$0.range]) }
    let prefix = current.content(in: text)
    let completion = Completion(
      prefix: prefix, argument: parts.dropFirst().first?.content(in: text) ?? [],
      isQuoted: current.isQuoted,
      isLowercase: Self.isLowercase(prefix.isEmpty ? words.first.map(Array.init) ?? [] : prefix))
    let (candidates, isTruncated) = self.candidates(after: words[...], completion)
    return CompletionList(replaced: current.range, candidates: candidates, isTruncated: isTruncated)
  }

  /// The partially typed word being completed.
  private struct Completion {
    var prefix: [UInt8]
    /// The command's first argument, usually its key.
    var argument: [UInt8]
    var isQuoted: Bool
    /// Whether candidates are offered in lowercase.
    var isLowercase: Bool

    /// Returns `name` in the user's letter case if it matches the prefix, otherwise nil.
    func name(_ name: String) -> String? {
      let fits =
        name.utf8.count >= prefix.count
        && zip(name.utf8, prefix).allSatisfy { Self.uppercased($0) == Self.uppercased($1) }
      guard fits else { return nil }
      return isLowercase ? name.lowercased() : name
    }

    private static func uppercased(_ byte: UInt8) -> UInt8 {
      byte >= UInt8(ascii: "a") && byte <= UInt8(ascii: "z") ? byte &- 0x20 : byte
    }
  }

  private static func isLowercase(_ word: [UInt8]) -> Bool {
    word.contains { $0 >= UInt8(ascii: "a") && $0 <= UInt8(ascii: "z") }
  }

  private func candidates(
    after words: ArraySlice<Word>, _ completion: Completion
  ) -> (candidates: [CompletionList.Candidate], isTruncated: Bool) {
    let commands = PromptCommands.shared
    if words.isEmpty {
      return (completion.isQuoted ? [] : pageCandidates(commands.commands, completion), false)
    }
    guard let (page, nameCount) = commands.page(of: words) else { return ([], false) }
    if nameCount == 1, !commands.subcommands[page].isEmpty {
      let isSecond = words.count == 1 && !completion.isQuoted
      return (isSecond ? pageCandidates(commands.subcommands[page], completion) : [], false)
    }
    let syntax = commands.syntaxes[page]
    let walk = SyntaxWalk(syntax, words.dropFirst(nameCount), isComplete: false)
    guard !walk.isMismatch else { return ([], false) }
    let expected = walk.expected
    var candidates = completion.isQuoted ? [] : wordCandidates(expected, syntax, completion)
    if commands.valueType(ofPage: page) == "hash",
      expected.contains(where: { syntax.string($0) == "field" })
    {
      let fields = fieldCandidates(
        ofHash: completion.argument, beginningWith: completion.prefix,
        isQuoted: completion.isQuoted)
      return (candidates + fields.candidates, fields.isTruncated)
    }
    guard expected.contains(where: { syntax.nodes[$0].isKey }) else { return (candidates, false) }
    let keys = keyCandidates(completion, ofType: commands.valueType(ofPage: page))
    candidates += keys.candidates
    return (candidates, keys.isTruncated)
  }

  /// Candidates for command or subcommand names, sorted.
  private func pageCandidates(
    _ pages: [Int], _ completion: Completion
  ) -> [CompletionList.Candidate] {
    let commands = PromptCommands.shared
    return pages.compactMap { page in
      completion.name(commands.subcommandName(page)).map {
        CompletionList.Candidate($0, summary: commands.pages[page].summary)
      }
    }
  }

  /// Candidates for options, in syntax order, and for arguments with a fixed set of values.
  private func wordCandidates(
    _ nodes: [Int], _ syntax: CommandSyntax, _ completion: Completion
  ) -> [CompletionList.Candidate] {
    var names: [String] = []
    for node in nodes {
      let word = syntax.string(node)
      switch syntax.nodes[node].kind {
      case .literal: if let name = completion.name(word) { names.append(name) }
      default:
        names += Self.argumentWords[word, default: []].compactMap(completion.name)
        if word == "parameter" {
          names += ConfigCommand.parameterNames.compactMap(completion.name)
        }
        if word == "command-name" || word == "command" {
          names += PromptCommands.shared.commands.compactMap {
            completion.name(PromptCommands.shared.pages[$0].name)
          }
        }
      }
    }
    return names.map { CompletionList.Candidate($0) }
  }

  // MARK: - Keys

  /// The sorted keys of the current database that match the prefix. Only the first few thousand
  /// keys are scanned, so typing stays responsive on a large database.
  private func keyCandidates(
    _ completion: Completion, ofType type: String?
  ) -> (candidates: [CompletionList.Candidate], isTruncated: Bool) {
    let table = engine.keyspace.databases[databaseIndex].pointee.table
    let now = engine.environment.time.nowMilliseconds
    var found: [(key: [UInt8], type: String)] = []
    var scannedCount = 0
    var cursor: UInt64 = 0
    var stepCount = 0
    repeat {
      cursor = table.scan(from: cursor, count: Self.slotsPerStep) { entry in
        scannedCount += 1
        guard entry.key.starts(with: completion.prefix), entry.expiry.map({ $0 > now }) ?? true,
          type == nil || type == entry.typeName
        else { return }
        found.append((entry.key.copied, entry.typeName))
      }
      stepCount += 1
    } while cursor != 0 && scannedCount < Self.scannedKeysMax && stepCount < Self.stepCountMax
    found.sort { $0.key.lexicographicallyPrecedes($1.key) }
    let candidates = found.prefix(Self.keyCandidatesMax).map { key, type in
      CompletionList.Candidate(
        completion.isQuoted ? QuotedBytes.text(of: key) : QuotedBytes.plain(key), summary: type)
    }
    return (candidates, cursor != 0 || found.count > Self.keyCandidatesMax)
  }
}
