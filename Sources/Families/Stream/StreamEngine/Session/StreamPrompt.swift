import EngineAPI

/// Prompt support: syntax highlighting, and completion of commands, topics, groups and options.
final class StreamPrompt: PromptSupport {
  private static let candidatesMax = 100

  let session: StreamSession
  private let manual: ManualPrompt

  init(_ session: StreamSession) {
    self.session = session
    manual = ManualPrompt(StreamManual.statements)
  }

  /// The prompt suffix: the current consumer group, and `(TX)` while a transaction is open.
  var promptMark: String {
    let group = session.currentGroup.map { "[\($0)]" } ?? ""
    return session.producer.isInTransaction ? "\(group)(TX)" : group
  }

  func hint(after text: String) -> String? { manual.hint(after: text) }

  func tokens(in text: String) -> [Token] {
    var tokens = manual.tokens(in: text)
    let start = tokens.last?.range.upperBound ?? 0
    let bytes = Array(text.utf8)
    var offset = start
    while offset < bytes.count {
      while offset < bytes.count, ASCII.isSpace(bytes[offset]) { offset += 1 }
      let begin = offset
      while offset < bytes.count, !ASCII.isSpace(bytes[offset]) { offset += 1 }
      let word = bytes[begin..<offset]
      if let sign = word.firstIndex(of: UInt8(ascii: "=")), sign > begin,
        word[..<sign].allSatisfy({ ASCII.isWord($0) || $0 == 0x2E || $0 == 0x2D })
      {
        tokens.append(Token(begin..<sign, .parameter))
        if sign + 1 < offset { tokens.append(Token(sign + 1..<offset, .string)) }
      } else if !word.isEmpty, word.allSatisfy(ASCII.isDigit) {
        tokens.append(Token(begin..<offset, .number))
      }
    }
    return tokens
  }

  func completions(in text: String, at offset: Int) -> CompletionList {
    let typed = Array(text.utf8.prefix(offset))
    let start = typed.lastIndex(where: ASCII.isSpace).map { $0 + 1 } ?? 0
    let words = typed[..<start].split(whereSeparator: ASCII.isSpace)
      .map { Word(bytes: Array($0)) }
    let prefix = String(decoding: typed[start...], as: UTF8.self)
    guard let (command, wordCount) = CommandTable.shared.find(words) else {
      return manual.completions(in: text, at: offset)
    }
    let behind = words.count - wordCount
    var names = command.optionNames.filter { $0 != "header." }.map {
      command.flags.contains($0) ? $0 : "\($0)="
    }
    if let sign = prefix.firstIndex(of: "=") {
      names = values(of: String(prefix[..<sign]), command).map { "\(prefix[...sign])\($0)" }
    } else if behind == 0 {
      names = firstArgumentCandidates(of: command) + names
    }
    let found = names.filter { $0.hasPrefix(prefix) && $0 != prefix }
    return CompletionList(
      replaced: start..<offset,
      candidates: found.prefix(Self.candidatesMax).map { .init($0, summary: summary(of: $0)) },
      isTruncated: found.count > Self.candidatesMax)
  }

  private func summary(of name: String) -> String {
    guard name.hasSuffix("=") else { return "" }
    let key = String(name.dropLast())
    return TopicKeys.key(named: key)?.summary ?? ClientKeys.key(named: key)?.summary ?? ""
  }

  /// Returns the completions for a command's first argument, based on its syntax.
  private func firstArgumentCandidates(of command: Command) -> [String] {
    let broker = session.engine.broker
    if command.syntax.hasPrefix("TOPIC/PARTITION") {
      return broker.sortedTopics.flatMap(\.partitions).prefix(Self.candidatesMax).map {
        "\($0.name.topic)/\($0.name.partition)"
      }
    }
    if command.group == "groups" { return broker.groups.sorted.map(\.name) }
    let wantsTopic =
      command.syntax.hasPrefix("TOPIC") || command.syntax.hasPrefix("[TOPIC")
      || command.name.hasPrefix("topic.") && command.name != "topic.create"
    return wantsTopic ? broker.sortedTopics.map(\.name) : []
  }

  private func values(of option: String, _ command: Command) -> [String] {
    switch option {
    case "group", "group.id": return session.engine.broker.groups.sorted.map(\.name)
    case "topic": return session.engine.broker.sortedTopics.map(\.name)
    case "from", "to": return ["beginning", "end"]
    case "reset": return ["earliest", "latest", "none"]
    case "isolation": return ["read_committed", "read_uncommitted"]
    case "type": return ["COMMIT", "ABORT"]
    default: break
    }
    switch command.settings.first(where: { $0.name == option })?.kind {
    case .word(let words), .list(let words): return words
    case .boolean: return ["true", "false"]
    default: return []
    }
  }
}

/// Every topology exposes a session's prompt, so the protocol handler resolves topic IDs here.
extension StreamPrompt: TopicDirectory {
  func topicName(withID id: TopicID) -> String? { session.topicName(withID: id) }
}
