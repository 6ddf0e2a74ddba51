import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Supports the line editor while the user types: statement completeness, syntax highlighting,
/// inline syntax hints and Tab completion.
///
/// Input that starts with a backslash is handled using the command table. Input with a family
/// prefix goes to that family's session, with adjusted offsets. Anything else goes to the current
/// session.
public final class PromptAssistant {
  /// The maximum number of completion candidates.
  static let candidateCountMax = 200

  private let console: Console
  private var workbench: Workbench { console.workbench }

  public init(_ console: Console) { self.console = console }

  /// The input without its routing prefix, and the session that parses it.
  private struct Body {
    var session: any Session
    var family: Family
    /// The byte offset of the body in the input.
    var offset: Int
    var text: String
  }

  /// - Parameter atProducer: whether a console producer needs no empty line after its records.
  public func isComplete(_ text: String, atProducer: Bool = false) -> Bool {
    if text.hasPrefix("! ") { return isComplete(String(text.dropFirst(2))) }
    if text.hasPrefix("#"), !text.contains("\n") { return true }
    if isCommand(text) || Self.isBlank(text) || commandRoute(of: text) != nil { return true }
    guard let body = body(of: text) else { return true }
    var bytes = Array(body.text.utf8)
    // Add the newline that pressing Enter would insert.
    bytes.append(0x0A)
    if TrailingCommand.candidate(in: bytes[...], body.session) != nil { return true }
    var start = 0
    while start < bytes.count {
      switch body.session.extent(
        of: bytes.span.extracting(start..<bytes.count), isAtEnd: false)
      {
      case .statement(let count), .statementUnlessContinued(let count): start += count
      case .blank: return true
      case .incomplete:
        let rest = String(decoding: bytes[start...], as: UTF8.self)
        guard atProducer, case .producer? = body.family.shellSupport.terminalTool?(rest) else {
          return false
        }
        return true
      }
    }
    return true
  }

  /// The tokens to highlight, in order and non-overlapping.
  public func tokens(in text: String) -> [Token] {
    if isCommand(text) { return commandTokens(in: text) }
    guard let body = body(of: text) else { return [] }
    var tokens = (body.session.promptSupport?.tokens(in: body.text) ?? []).map { token in
      Token(
        token.range.lowerBound + body.offset..<token.range.upperBound + body.offset, token.kind)
    }
    if body.offset > 0 {
      let count = text.utf8.prefix { !Whitespace.contains($0) }.count
      tokens.insert(Token(0..<count, .identifier), at: 0)
    }
    return tokens
  }

  public func hint(after text: String) -> String? {
    if isCommand(text) { return commandHint(after: text) }
    guard let body = body(of: text) else { return nil }
    return body.session.promptSupport?.hint(after: body.text)
  }

  /// - Parameter offset: the cursor position, in UTF-8 bytes of `text`.
  public func completions(in text: String, at offset: Int) -> CompletionList {
    if isCommand(text) { return CommandCompletion(console).completions(in: text, at: offset) }
    if let list = routedCommandCompletions(in: text, at: offset) { return list }
    var list = CompletionList(replaced: offset..<offset, candidates: [])
    if let body = body(of: text), body.offset <= offset, let prompting = body.session.promptSupport
    {
      list = prompting.completions(in: body.text, at: offset - body.offset)
      list.replaced =
        list.replaced.lowerBound + body.offset..<list.replaced.upperBound + body.offset
    }
    addFamilies(to: &list, text, offset)
    return list
  }

  /// Whether a text holds a secret that must not be written to the history file.
  public func isSensitive(_ text: String) -> Bool { workbench.hasPassword(inLines: text) }

  // Helpers.

  private func isCommand(_ text: String) -> Bool {
    text.utf8.first { !Whitespace.contains($0) } == UInt8(ascii: "\\")
  }

  /// The prefix of a line like `cql@n2 \view memtable`; nil for any other line.
  private func commandRoute(of text: String) -> RoutingTable.Route? {
    let bytes = Array(text.utf8)
    guard let first = bytes.firstIndex(where: { !Whitespace.contains($0) }),
      let route = workbench.route(bytes.span, in: first..<bytes.count),
      bytes[route.bodyStart...].first == UInt8(ascii: "\\")
    else { return nil }
    return route
  }

  private func routedCommandCompletions(in text: String, at offset: Int) -> CompletionList? {
    guard let route = commandRoute(of: text), case let start = route.bodyStart, start < offset
    else { return nil }
    let origin = (family: workbench.current.familyIndex, session: workbench.current.sessionName)
    workbench.current.switchTo(family: route.familyIndex)
    defer { workbench.current.switchTo(family: origin.family, session: origin.session) }
    let command = String(decoding: text.utf8.dropFirst(start), as: UTF8.self)
    var list = CommandCompletion(console).completions(in: command, at: offset - start)
    list.replaced = list.replaced.lowerBound + start..<list.replaced.upperBound + start
    return list
  }

  private static func isBlank(_ text: String) -> Bool { text.utf8.allSatisfy(Whitespace.contains) }

  /// A failure to open is reported when Enter is pressed, not while typing.
  private func body(of text: String) -> Body? {
    let bytes = Array(text.utf8)
    guard let first = bytes.firstIndex(where: { !Whitespace.contains($0) }) else {
      return workbench.currentReader.map {
        Body(session: $0.session, family: $0.host.family, offset: 0, text: text)
      }
    }
    let lineEnd = bytes[first...].firstIndex(of: 0x0A) ?? bytes.count
    if let route = workbench.route(bytes.span, in: first..<lineEnd) {
      let hostedSession = workbench.reader(at: route, in: bytes)
      return hostedSession.map {
        Body(
          session: $0.session, family: $0.host.family, offset: route.bodyStart,
          text: String(decoding: bytes[route.bodyStart...], as: UTF8.self))
      }
    }
    return workbench.currentReader.map {
      Body(session: $0.session, family: $0.host.family, offset: 0, text: text)
    }
  }

  /// Adds the family names, which are valid as the first word.
  private func addFamilies(to list: inout CompletionList, _ text: String, _ offset: Int) {
    let typed = String(decoding: Array(text.utf8.prefix(offset)), as: UTF8.self)
    guard !typed.isEmpty, !typed.utf8.contains(where: Whitespace.contains) else { return }
    guard list.candidates.isEmpty || list.replaced == 0..<offset else { return }
    let families = workbench.families.filter { $0.name.hasPrefix(typed) && $0.name != typed }
    guard !families.isEmpty else { return }
    list.replaced = 0..<offset
    list.candidates += families.map { .init($0.name, summary: $0.system) }
  }

  // Backslash commands.

  private func commandTokens(in text: String) -> [Token] {
    let bytes = Array(text.utf8)
    guard let start = bytes.firstIndex(of: UInt8(ascii: "\\")) else { return [] }
    let end = bytes[start...].firstIndex(where: Whitespace.contains) ?? bytes.count
    let name = String(decoding: bytes[(start + 1)..<end], as: UTF8.self)
    let isKnown = MetaCommand.named(name) != nil
    let isBeginning = end == bytes.count && MetaCommand.all.contains { $0.name.hasPrefix(name) }
    return [Token(start..<end, isKnown || isBeginning ? .keyword : .error)]
  }

  private func commandHint(after text: String) -> String? {
    let trimmed = text.drop { $0 == " " }.dropFirst()
    guard let space = trimmed.firstIndex(of: " "),
      let command = MetaCommand.named(String(trimmed[..<space])), !command.syntax.isEmpty
    else { return nil }
    return trimmed[space...].allSatisfy { $0 == " " } ? command.shownSyntax : nil
  }
}
