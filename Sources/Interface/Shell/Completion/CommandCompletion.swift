import ChangeCapture
import Demos
import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Topologies
import Workbench

/// Completion after a backslash: command names and their arguments.
struct CommandCompletion {
  /// A statement prefix that a table name follows, in every family that has tables.
  static let beforeRelation = "SELECT * FROM "

  private let console: Console
  private var workbench: Workbench { console.workbench }

  init(_ console: Console) { self.console = console }

  func completions(in text: String, at offset: Int) -> CompletionList {
    let bytes = Array(text.utf8.prefix(offset))
    let start = Self.wordStart(in: bytes)
    let word = String(decoding: bytes[start...], as: UTF8.self)
    let line = String(decoding: bytes[..<start], as: UTF8.self)
    let words = CommandArguments.words(of: line)
    var candidates: [CompletionList.Candidate]
    if let name = words.first {
      guard let command = MetaCommand.named(String(name.dropFirst())) else {
        return CompletionList(replaced: offset..<offset, candidates: [])
      }
      candidates = self.candidates(for: command, after: Array(words.dropFirst()), word)
    } else {
      candidates = MetaCommand.all.map {
        .init("\\\($0.name)", summary: $0.summary)
      }
    }
    // A path containing spaces matches even if its opening quote was not typed.
    candidates = candidates.filter { $0.text.hasPrefix(word) || $0.text.hasPrefix("\"" + word) }
    let isCut = candidates.count > PromptAssistant.candidateCountMax
    return CompletionList(
      replaced: start..<offset,
      candidates: Array(candidates.prefix(PromptAssistant.candidateCountMax)), isTruncated: isCut)
  }

  /// The start of the last word, which may contain quoted spaces.
  private static func wordStart(in text: [UInt8]) -> Int {
    var start = 0
    var quote: UInt8?
    for (offset, byte) in text.enumerated() {
      if let open = quote {
        if byte == open { quote = nil }
      } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
        quote = byte
      } else if Whitespace.contains(byte) {
        start = offset + 1
      }
    }
    return start
  }

  private func candidates(for command: MetaCommand, after words: [String], _ word: String)
    -> [CompletionList.Candidate]
  {
    if case .transfer = command.argument { return own(of: command, after: words, word) }
    let grammar = command.grammar
    var found = grammar.terms(after: words).flatMap { term -> [CompletionList.Candidate] in
      switch term.type {
      case nil: [.init(term.text)]
      case .family: workbench.families.map { .init($0.name, summary: $0.system) }
      case .node:
        nodes.map { .init((term.text.hasPrefix("@") || word.hasPrefix("@") ? "@" : "") + $0) }
      case .file:
        paths(word) + (command.argument == .tours ? own(of: command, after: words, word) : [])
      case .view: topics(startingWith: word)
      case .viewArgument: topicArguments(after: words).map { .init($0) }
      case .format: OutputFormat.allCases.map { .init($0.rawValue) }
      case .rate: [.init("50/s")]
      case .sideSetting: settings(startingWith: word)
      case .lesson: HelpSystem(workbench, console).lessons
      case .setting: []
      case .word, .text: own(of: command, after: words, word)
      case .count, .duration, .delay, .seconds, .size: []
      }
    }
    for option in grammar.options.map(NamedValue.init) {
      let values =
        ParameterType(placeholder: option.value) == .format
        ? OutputFormat.allCases.map(\.rawValue) : [""]
      found += option.hasValue ? values.map { .init("\(option.name)=\($0)") } : [.init(option.name)]
    }
    var seen = Set<String>()
    return found.filter { seen.insert($0.text).inserted }
  }

  private var nodes: [String] {
    let own = console.shownWorkbench
    return own.families.isEmpty ? [] : own.engines.nodeNames(of: own.current.familyIndex)
  }

  /// The current family's named settings, the topologies and the families. A setting of several
  /// words is quoted.
  private func settings(startingWith word: String) -> [CompletionList.Candidate] {
    let named = workbench.current.family?.shellSupport.namedSettings ?? [:]
    let others = ["default"] + Topology.words.filter { !$0.contains("=") } + workbench.familyNames
    let all = named.sorted { $0.key < $1.key }.map { ($0.key, $0.value) } + others.map { ($0, "") }
    return all.map { name, summary in
      .init(name.contains(" ") || word.hasPrefix("\"") ? "\"\(name)\"" : name, summary: summary)
    }
  }

  /// The candidates for a placeholder whose meaning the command gives.
  private func own(of command: MetaCommand, after words: [String], _ word: String)
    -> [CompletionList.Candidate]
  {
    switch command.argument {
    case .none: return []
    case .session: return sessions
    case .importedFile: return importCandidates(after: words, word)
    case .name(let beginning): return words.isEmpty ? names(word, after: beginning) : []
    case .transfer(let directions):
      guard let last = words.last else { return names(word, after: Self.beforeRelation) }
      return directions.contains(last.lowercased()) ? paths(word) : directions.map { .init($0) }
    case .help: return helpTopics(after: words)
    case .variable: return console.script.variables.sorted.map { .init($0.name, summary: $0.value) }
    case .fork:
      let names =
        workbench.families.isEmpty
        ? [] : workbench.engines.forks(of: workbench.current.familyIndex).names
      return names.map { .init($0) }
    case .words(let words): return words.map { .init($0) }
    case .tours: return Tour.all.map { .init($0.name, summary: $0.title) }
    case .pageOptions: return words.isEmpty ? [] : ItemPage.Options.names.map { .init($0 + "=") }
    case .changeSource:
      let sources = workbench.families.filter {
        $0.support(ChangeCaptureSupport.self)?.sources != nil
      }
      return words.isEmpty ? sources.map { .init($0.name) } : []
    }
  }

  /// Completes `\import`: a file name first, then options.
  private func importCandidates(after words: [String], _ word: String)
    -> [CompletionList.Candidate]
  {
    let typed = NamedValue(word)
    let name = typed.hasValue ? typed.name : words.last == "into" ? "into" : nil
    guard let option = ImportOptions.all.first(where: { $0.name == name }) else {
      return ImportOptions.all.dropFirst().map { .init($0.name + "=", summary: $0.summary) }
    }
    let values = option.syntax.split(separator: " ").filter {
      $0.contains(where: \.isLowercase) && !$0.contains(where: \.isUppercase)
    }
    return values.map { .init((typed.hasValue ? typed.name + "=" : "") + $0) }
  }

  /// File names, quoted if they contain spaces. A folder's quote stays open so that the path can
  /// continue.
  private func paths(_ word: String) -> [CompletionList.Candidate] {
    let typed = CommandArguments.words(of: word).first ?? ""
    let quote = word.first.flatMap { "'\"".contains($0) ? $0 : nil }
    return console.files.paths(startingWith: typed).map { path in
      guard quote != nil || path.contains(where: \.isWhitespace) else { return .init(path) }
      let mark = String(quote ?? "\"")
      return .init(mark + path + (path.hasSuffix("/") ? "" : mark))
    }
  }

  /// The names that the current session offers after the statement prefix `beginning`.
  private func names(_ word: String, after beginning: String) -> [CompletionList.Candidate] {
    guard let prompting = (try? workbench.currentSession())?.session.promptSupport else {
      return []
    }
    let text = beginning + word
    let list = prompting.completions(in: text, at: text.utf8.count)
    let kept = String(
      decoding: text.utf8.prefix(list.replaced.lowerBound).dropFirst(beginning.utf8.count),
      as: UTF8.self)
    // Drop keywords, which unlike names have no summary.
    return list.candidates.filter { !$0.summary.isEmpty }.map {
      let name = $0.text.hasSuffix("(") ? $0.text.dropLast() : $0.text[...]
      return .init(kept + String(name), summary: $0.summary)
    }
  }

  private var sessions: [CompletionList.Candidate] {
    guard workbench.current.family != nil, workbench.engines.isOpen(workbench.current.familyIndex)
    else {
      return []
    }
    let host = try? workbench.engines.host(workbench.current.familyIndex)
    return (host?.hostedSessions ?? []).map { .init($0.name) }
  }

  /// The completions for the arguments of the last topic typed.
  private func topicArguments(after words: [String]) -> [String] {
    for (index, word) in words.enumerated().reversed() {
      guard let found = try? workbench.views.findTopic(word),
        let host = try? workbench.engines.host(found.familyIndex)
      else { continue }
      let known = Array(words[(index + 1)...])
      guard workbench.views.isNodeView(found.topic.name, of: found.familyIndex) else {
        return host.engine.arguments(of: found.topic.name, after: known)
      }
      let nodes = workbench.engines.nodeNames(of: found.familyIndex).map { "@" + $0 }
      // The node is the last argument.
      if known.last.map(nodes.contains) == true { return [] }
      return host.engine.arguments(of: found.topic.name, after: known) + nodes
    }
    return []
  }

  private func topics(startingWith word: String) -> [CompletionList.Candidate] {
    if word.contains("."),
      let index = workbench.families.index(named: String(word.prefix { $0 != "." }))
    {
      let own = (try? workbench.engines.viewedHost(index))?.engine.topics ?? []
      return own.map { .init($0.name, summary: $0.summary) }
    }
    // A family that fails to open offers no topics. The error is reported when it is opened
    // explicitly.
    let topics = (try? workbench.views.topics()) ?? workbench.views.sharedTopics
    let family = workbench.current.family?.name ?? ""
    return topics.map {
      CompletionList.Candidate(
        ViewCatalog.shortName($0.name, family: family), summary: $0.summary)
    }
  }

  /// Multiword topics, such as `XGROUP CREATE`, are completed one word at a time.
  private func helpTopics(after words: [String]) -> [CompletionList.Candidate] {
    let prefix = words.isEmpty ? "" : words.joined(separator: " ") + " "
    var seen: Set<String> = []
    var candidates: [CompletionList.Candidate] = []
    for (name, summary) in HelpSystem(workbench, console).topics where name.hasPrefix(prefix) {
      let rest = name.dropFirst(prefix.count)
      let word = String(rest.prefix { $0 != " " })
      guard seen.insert(word).inserted else { continue }
      candidates.append(.init(word, summary: word == rest ? summary : ""))
    }
    return candidates
  }
}
