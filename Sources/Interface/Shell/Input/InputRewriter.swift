import EngineAPI
import Rendering
import Workbench

/// Rewrites interactive input into the statement or command to run.
///
///     help, exit, quit, ?                     \help, \quit
///     \view, in the middle of a statement     the command runs; the unfinished statement is kept
///     an unknown command there                the statement fails with it
///     exit, in the middle of a statement      prints a hint on how to quit
///     SHOW TABLES, GET a (to sql)             runs without `;`; the error suggests an equivalent
///     postgres=# …, $ sudo …                  the line without its prompt; see ``CopiedText``
///     anything else                           a statement
///
/// Scripts and pipes bypass this class: there, the family alone decides what a statement is.
public final class InputRewriter {
  private let console: Console
  private let assistant: PromptAssistant
  private let aliases: CommandAliases
  private var unfinished = (text: "", listener: "")
  private var lastStatement = ""
  /// The text that `\e` has saved, which runs next as if it had been typed.
  public var editedText: String?

  /// The text for `\e`: the unfinished statement, or else the last experiment or statement.
  public var editableText: String {
    draft.isEmpty ? console.experiments.editableText ?? lastStatement : draft
  }

  /// An unfinished statement that was interrupted by a command. It is discarded if that command
  /// switched to another family or server.
  private var draft: String {
    get { unfinished.text.isEmpty || unfinished.listener == destination ? unfinished.text : "" }
    set { unfinished = (newValue, destination) }
  }

  private var destination: String {
    let family = console.workbench.current.familyIndex
    return
      "\(family) \(console.workbench.servers.chosen(of: family)?.engine.connection.endpoint ?? "")"
  }

  public init(_ console: Console) {
    self.console = console
    assistant = PromptAssistant(console)
    aliases = CommandAliases(console.workbench)
    console.hooks.keepDraft = { [weak self] in self?.draft = $0 }
  }

  /// The prompt for the next line: the continuation prompt if a statement is unfinished.
  public var prompt: String { draft.isEmpty ? console.prompt : console.continuationPrompt }

  /// Processes input submitted with Enter.
  /// - Returns: the text to run and add to the history; nil if there is nothing to run yet.
  public func take(_ text: String) -> String? {
    if draft.isEmpty, case let plain = CopiedText(console).plain(text), plain != text {
      // The prompts may have named several families, so only the last part shows the end.
      guard plain.contains("\n"), isComplete(text) else { return take(plain: plain) }
      lastStatement = plain
      return plain
    }
    return take(plain: text)
  }

  private func take(plain text: String) -> String? {
    let (before, whole) = (draft, draft + text)
    // Text in an inactive `\if` branch does not become part of the unfinished statement.
    guard before.isEmpty || console.script.conditions.isActive else { return text }
    draft = ""
    if whole.hasSuffix(" \\e"), case let beginning = String(whole.dropLast(2)),
      !assistant.isComplete(beginning), !endsInsideLiteral(beginning)
    {
      draft = beginning
      return "\\e"
    }
    if let aside = trailingCommand(in: whole) {
      // An unknown command may be a mistyped part of the statement, so they fail together.
      let word = aside.line.prefix { !$0.isWhitespace }
      let isUnknown = word.hasPrefix("\\") && MetaCommand.named(String(word.dropFirst())) == nil
      if isUnknown, !assistant.isComplete(aside.beginning + aside.line.replacing("\\", with: " ")) {
        // The rest of the statement must not run by itself either.
        draft = whole + "\n"
        console.printer.output.write(
          "\(word) is not a command, so this statement will fail. Ctrl-C discards it\n")
        return nil
      }
      if isUnknown || ![nil, .repeat].contains(Sending.use(of: word)) {
        lastStatement = whole
        return whole
      }
      if aside.line.hasPrefix("\\") {
        if console.script.conditions.isActive { draft = aside.beginning }
        return aside.line
      }
      // Keep the line as part of the statement, since `help` may be an ordinary identifier.
      draft = whole + "\n"
      let command = PlainWord(aside.line) == .quit ? "\\q to leave" : "\\help for help"
      console.printer.output.write("Use \(command), or Ctrl-C to discard the statement\n")
      return nil
    }
    if let word = plainWord(whole) {
      let isAtTerminal = console.printer.presentation.isTerminal
      return word == .quit && isAtTerminal && console.leaveMode() ? nil : word.command
    }
    guard isComplete(plain: whole) else {
      draft = whole + "\n"
      return nil
    }
    if !whole.trimmed.hasPrefix("\\") { lastStatement = whole }
    return whole
  }

  /// Whether a statement has been begun and not finished.
  public var hasDraft: Bool { !draft.isEmpty }

  /// Whether anything other than commands has been typed.
  public var hasTakenStatement: Bool { !lastStatement.isEmpty }

  /// Handles Ctrl-C by discarding the unfinished statement.
  public func discardDraft() { draft = "" }

  // Commands typed on their own or in the middle of a statement.

  /// Also applies after a family name: `sql help` means `\help sql`.
  private func plainWord(_ text: String) -> PlainWord? {
    if let word = PlainWord(search: text) ?? PlainWord(text) { return word }
    let words = text.split(whereSeparator: \.isWhitespace)
    guard words.count > 1,
      let family = console.workbench.families.canonicalName(of: String(words[0])),
      case .help(let topic)? = PlainWord(words.dropFirst().joined(separator: " "))
    else { return nil }
    return .help(topic: topic.isEmpty ? family : "\(family) \(topic)")
  }

  /// Splits off the last line if it is a shell command that follows an unfinished statement.
  private func trailingCommand(in text: String) -> (beginning: String, line: String)? {
    guard let lineFeed = text.lastIndex(of: "\n") else { return nil }
    let beginning = String(text[...lineFeed])
    let line = String(text[lineFeed...].drop(while: \.isWhitespace))
    guard line.hasPrefix("\\") || PlainWord(line) != nil, !assistant.isComplete(beginning) else {
      return nil
    }
    return endsInsideLiteral(beginning) ? nil : (beginning, line)
  }

  /// Whether text ends inside quotes, a comment or inline data, where a backslash is literal. That
  /// is the case if closing all parentheses and adding `;` does not complete it.
  private func endsInsideLiteral(_ text: String) -> Bool {
    let brackets = String(repeating: ")", count: text.count { $0 == "(" })
    return !assistant.isComplete(text + brackets + ";")
  }

  /// Whether the last line is a command that follows complete statements.
  private func endsInCommand(_ text: String) -> Bool {
    guard let lineFeed = text.lastIndex(of: "\n") else { return false }
    return text[lineFeed...].first { !$0.isWhitespace } == "\\"
      && assistant.isComplete(String(text[...lineFeed]))
  }
}

/// The editor's requests, passed to ``PromptAssistant`` with the unfinished statement prepended.
extension InputRewriter {
  public func isComplete(_ text: String) -> Bool {
    console.isRecord(text) || isComplete(plain: statements(in: text))
  }

  private func statements(in text: String) -> String {
    draft.isEmpty ? CopiedText(console).lastStatements(of: text) ?? text : draft + text
  }

  private func isComplete(plain whole: String) -> Bool {
    plainWord(whole) != nil || trailingCommand(in: whole) != nil || endsInCommand(whole)
      || assistant.isComplete(whole, atProducer: console.runsTools) || aliases.isForeign(whole)
  }

  /// The tokens to highlight, in order and non-overlapping.
  public func tokens(in text: String) -> [Token] {
    guard !console.isRecord(text) else { return [] }
    let size = draft.utf8.count
    guard size > 0 else { return assistant.tokens(in: text) }
    return assistant.tokens(in: draft + text).compactMap { token in
      guard token.range.upperBound > size else { return nil }
      return Token(
        max(0, token.range.lowerBound - size)..<token.range.upperBound - size, token.kind)
    }
  }

  /// The inline syntax hint. On an empty continuation line, it explains how to end the statement.
  public func hint(after text: String) -> String? {
    guard !console.isRecord(text) else { return nil }
    let whole = text.hasSuffix("\n") ? statements(in: text) : draft + text
    guard whole.hasSuffix("\n"), !whole.allSatisfy(\.isWhitespace) else {
      return assistant.hint(after: whole)
    }
    if assistant.isComplete(whole + ";") { return "; runs it, Ctrl-C discards it" }
    if assistant.isComplete(whole + "\\.") { return "\\. ends the rows, Ctrl-C discards them" }
    if assistant.isComplete(whole, atProducer: true) {
      return "an empty line sends the records, Ctrl-C discards them"
    }
    return "a quote, bracket or comment is open; Ctrl-C discards it"
  }

  /// - Parameter offset: the cursor position, in UTF-8 bytes of `text`.
  public func completions(in text: String, at offset: Int) -> CompletionList {
    let size = draft.utf8.count
    var list = assistant.completions(in: draft + text, at: offset + size)
    list.replaced =
      max(0, list.replaced.lowerBound - size)..<max(0, list.replaced.upperBound - size)
    return list
  }

  /// The matches of `? WORDS`, while it is being typed.
  public func suggestions(for text: String) -> [CompletionList.Candidate] {
    guard text.hasPrefix("?"), draft.isEmpty, case .help(let words)? = PlainWord(search: text),
      words.count > 1
    else { return [] }
    return HelpSystem(console.workbench, console).search(words, isTyping: true).map {
      CompletionList.Candidate($0.input, summary: $0.brief)
    }
  }

  /// Whether text contains a secret that must not be written to a file.
  public func isSensitive(_ text: String) -> Bool { assistant.isSensitive(text) }

  /// Whether an entry of the history could be typed in the current family.
  public func fits(historyEntry entry: String) -> Bool {
    let (workbench, bytes) = (console.workbench, Array(entry.utf8))
    guard let family = workbench.current.family, !entry.hasPrefix("\\"),
      workbench.route(bytes.span, in: bytes.indices) == nil
    else { return true }
    return assistant.isComplete(entry)
      && FamilyHints.owningFamily(of: entry, from: family, workbench) ?? family.name == family.name
  }
}
